package io.coffer.deploy.observe;

import io.coffer.common.config.ConfigSchema;
import io.coffer.common.config.GivenKeys;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.config.SettingKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Prints the effective configuration without its secrets. They are recognised by the words in their keys, so that new settings are covered too. */
public final class ShownSettings {
    /** Matches the keys whose values are hidden. The addresses of webhooks and the arguments of commands often contain secrets. */
    private static final Pattern SECRET =
            Pattern.compile("(token|secret|password|passphrase|credentials?|hmac|key|tracing\\.headers)$|hook|command");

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

    /** @param digest hashes a value that is not shown in full, so that it can still be compared */
    public static NodeSettings report(
            String role, Record configuration, GivenKeys given, UnaryOperator<String> digest) {
        List<NodeSettings.Value> values = new ArrayList<>();
        ConfigSchema.values(configuration).forEach((key, value) -> {
            String shown = shown(key, value);
            values.add(new NodeSettings.Value(
                    key, shown, given.sourceOf(key), shown.equals(value) ? "" : digest.apply(value)));
        });
        return new NodeSettings(role, values, List.of());
    }

    private static String shown(String key, String value) {
        if (key.endsWith(".ca") && !value.isEmpty()) {
            return SettingKeys.CERTIFICATES;
        }
        if (SECRET.matcher(key).find()
                && !HARMLESS_KEY.matcher(key).find()
                && !HARMLESS_VALUE.matcher(value).matches()) {
            return Redaction.HIDDEN;
        }
        return Redaction.forLog(URL_SECRETS.matcher(value).replaceAll(Redaction.HIDDEN), MAX_VALUE);
    }
}
