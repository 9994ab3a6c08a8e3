package io.coffer.deploy.config;

import io.coffer.common.config.ConfigKey;
import io.coffer.common.config.ConfigSchema;
import io.coffer.gateway.feature.config.SettingKey;
import io.coffer.gateway.feature.config.SettingKeys;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The keys of the configuration that the cluster can store. They follow from the records, and their meanings from the records' comments. */
public final class StorableKeys {
    /** The resource with the meanings, which {@code ConfigurationPageTest} generates. */
    public static final String MEANINGS = "setting-meanings.tsv";

    public static final String PROVIDERS = "federation.openid";

    private static final Pattern STORABLE = Pattern.compile(
            "(federation\\.(?:ldap|keystone|openid\\[])|tls\\.acme|audit\\.(?:syslog|webhook)|audit(?=\\.deletions)|locks(?=\\.longest-retention$)|alarms(?:\\.email|\\.webhook)?)\\.(.+)");

    /**
     * Matches the keys that the cluster cannot store: those that name files or programs, and a provider's name, which
     * is a part of its stored keys.
     */
    private static final Pattern OF_HOST =
            Pattern.compile(".*-file|audit\\.syslog\\.(certificate|key)|tls\\.acme\\.dns-hook.*|.*\\[]\\.name");

    /** Matches the keys whose values are secret. The address of a webhook often contains a secret. */
    private static final Pattern SECRET = Pattern.compile(".*(password|secret|token|webhook\\.url)");

    /** The keys that choose a server, or that decide whether another one could pose as it. */
    private static final Set<String> DIRECTING =
            Set.of("url", "urls", "issuer", "directory", "server", "address", "plain", "security", "ca");

    /** Loads the keys lazily, so that a process without stored settings never does. */
    private static final class Loaded {
        static final SettingKeys KEYS = load();
    }

    private StorableKeys() {}

    public static SettingKeys all() {
        return Loaded.KEYS;
    }

    /** @param path as in a {@link ConfigKey} */
    public static boolean isStorable(String path) {
        return STORABLE.matcher(path).matches() && !OF_HOST.matcher(path).matches();
    }

    public static boolean isList(SettingKey key) {
        String path = key.section().replace('.' + SettingKey.ANY_ITEM, "[]") + '.' + key.name();
        return ConfigSchema.of(GatewayConfig.class).keys().stream()
                .anyMatch(one -> one.isList() && one.path().equals(path));
    }

    private static SettingKeys load() {
        Map<String, String> meanings = meanings();
        List<SettingKey> keys = new ArrayList<>();
        for (ConfigKey key : ConfigSchema.of(GatewayConfig.class).keys()) {
            Matcher parts = STORABLE.matcher(key.path());
            if (parts.matches() && isStorable(key.path())) {
                keys.add(new SettingKey(
                        parts.group(1).replace("[]", '.' + SettingKey.ANY_ITEM),
                        parts.group(2),
                        kindOf(key),
                        DIRECTING.contains(parts.group(2)),
                        key.defaultValue(),
                        meanings.getOrDefault(key.path(), "")));
            }
        }
        return new SettingKeys(keys);
    }

    private static SettingKey.Kind kindOf(ConfigKey key) {
        if (SECRET.matcher(key.path()).matches()) {
            return SettingKey.Kind.SECRET;
        }
        if (key.path().endsWith(".ca")) {
            return SettingKey.Kind.CERTIFICATES;
        }
        return key.defaultValue().matches("true|false") ? SettingKey.Kind.FLAG : SettingKey.Kind.TEXT;
    }

    private static Map<String, String> meanings() {
        try (InputStream text = Objects.requireNonNull(StorableKeys.class.getResourceAsStream('/' + MEANINGS))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split("\t", 2))
                    .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
