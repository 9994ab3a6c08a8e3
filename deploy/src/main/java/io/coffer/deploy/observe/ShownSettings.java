package io.coffer.deploy.observe;

import io.coffer.common.config.ConfigSchema;
import io.coffer.gateway.core.audit.Redaction;
import java.util.regex.Pattern;

/** Prints the effective configuration without its secrets. They are recognised by the words in their keys, so that new settings are covered too. */
final class ShownSettings {
    /** The addresses of webhooks and the arguments of commands often contain secrets. */
    private static final Pattern SECRET =
            Pattern.compile("(token|secret|password|passphrase|credentials?|hmac|key)$|hook|command");

    /** The name of a file is no secret, and neither is a switch or a duration. */
    private static final Pattern HARMLESS_KEY = Pattern.compile("-files?$|timeout$");

    private static final Pattern HARMLESS_VALUE = Pattern.compile("|true|false|" + Pattern.quote(ConfigSchema.NOT_SET));

    /** The user and the query of a URL. */
    private static final Pattern URL_SECRETS = Pattern.compile("(?<=://)\\S*(?=@)|(?<=\\?)[^\\s,]+");

    private static final int MAX_VALUE = 2000;

    private ShownSettings() {}

    static String of(Record configuration) {
        StringBuilder text = new StringBuilder();
        ConfigSchema.values(configuration)
                .forEach((key, value) ->
                        text.append(key).append(": ").append(shown(key, value)).append('\n'));
        return text.toString();
    }

    private static String shown(String key, String value) {
        if (SECRET.matcher(key).find()
                && !HARMLESS_KEY.matcher(key).find()
                && !HARMLESS_VALUE.matcher(value).matches()) {
            return Redaction.HIDDEN;
        }
        return Redaction.forLog(URL_SECRETS.matcher(value).replaceAll(Redaction.HIDDEN), MAX_VALUE);
    }
}
