package io.coffer.gateway.feature.config;

import io.coffer.common.text.SecretText;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.core.audit.Redaction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key that the cluster can store.
 *
 * @param section such as {@code federation.ldap}. In a list, it ends with {@link #ANY_ITEM} until an item is named
 * @param name its path within the section
 * @param directsSecrets whether it decides who receives the secrets of its section
 */
public record SettingKey(
        String section, String name, Kind kind, boolean directsSecrets, String defaultValue, String meaning) {
    /** Stands for the name of an item in a list of sections. */
    public static final String ANY_ITEM = "NAME";

    private static final Pattern ORIGIN = Pattern.compile("https?://[\\w.:\\[\\]-]+(?=[/?]|$)");

    /** The spellings of a duration that all releases read. */
    private static final Pattern PLAIN_DURATION = Pattern.compile("[0-9.]+ ?(m|(?i:d|h|min|s|ms|us|ns))");

    /** The form of a value. */
    public enum Kind {
        TEXT,
        FLAG,
        CERTIFICATES,
        SECRET
    }

    public String path() {
        return section + '.' + name;
    }

    public boolean isSecret() {
        return kind == Kind.SECRET;
    }

    SettingKey in(String item) {
        return new SettingKey(item, name, kind, directsSecrets, defaultValue, meaning);
    }

    /** A value as it is stored. A duration such as {@code 2 minutes} gets its plain spelling. */
    String stored(String value) {
        if (isSecret()) {
            return SecretText.strip(value);
        }
        if (!PLAIN_DURATION.matcher(defaultValue).matches()
                || PLAIN_DURATION.matcher(value.strip()).matches()) {
            return value;
        }
        try {
            return Durations.print(Durations.parse(value));
        } catch (IllegalArgumentException _) {
            // The component refuses it, and names the key.
            return value;
        }
    }

    /** A value as operators and logs may see it. A secret address keeps its host. */
    public String shown(String value) {
        if (value.isEmpty()) {
            return "";
        }
        return switch (kind) {
            case TEXT, FLAG -> value;
            case CERTIFICATES -> SettingKeys.CERTIFICATES;
            case SECRET -> {
                Matcher origin = ORIGIN.matcher(value);
                yield (directsSecrets && origin.lookingAt() ? origin.group() + '/' : "") + Redaction.HIDDEN;
            }
        };
    }
}
