package io.coffer.common.config;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables that Kubernetes gives every pod for each service of its namespace. Those of a service named {@code coffer} or
 * {@code coffer-s3} begin like settings.
 */
final class ServiceVariables {
    private static final Pattern NAME = Pattern.compile(
            "(?<service>.+?)_(?:SERVICE_HOST|SERVICE_PORT(?:_.+)?|PORT_[0-9]+_(?:TCP|UDP|SCTP)(?:_PROTO|_PORT|_ADDR)?|(?<url>PORT))");
    private static final Pattern URL = Pattern.compile("(?:tcp|udp|sctp)://.+");

    private ServiceVariables() {}

    /** The other variables. A look-alike such as {@code COFFER_PORT=9000} stays among them, so that it is refused. */
    static Map<String, String> removeFrom(Map<String, String> environment) {
        Map<String, String> others = new HashMap<>(environment);
        others.entrySet().removeIf(variable -> {
            Matcher name = NAME.matcher(variable.getKey());
            return name.matches()
                    && environment.containsKey(name.group("service") + "_SERVICE_HOST")
                    && (name.group("url") == null
                            || URL.matcher(variable.getValue()).matches());
        });
        return others;
    }
}
