package io.coffer.gateway.feature.config;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.audit.Redaction;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A requested change of the stored settings.
 *
 * @param set values in plain text, by their keys
 * @param unset keys and whole sections, which are removed first
 * @param force whether it is stored although some hosts will ignore it
 */
public record SettingsChange(Map<String, String> set, List<String> unset, boolean force) {
    /** The values of one key before and after a change, as operators may see them. An empty one is not stored, or is the empty text. */
    public record ChangedSetting(String key, String from, String to) {}

    public SettingsChange {
        set = Collections.unmodifiableMap(new TreeMap<>(set));
        unset = List.copyOf(unset);
    }

    /** The keys and sections that it names. */
    List<String> paths() {
        return Stream.concat(set.keySet().stream(), unset.stream()).toList();
    }

    /** A value that is set again keeps its sealed form, so the result equals the present settings if nothing changes. */
    StoredSettings applyTo(StoredSettings present, SettingKeys keys, Sealer sealer, String author)
            throws SettingsException {
        Map<String, StoredSettings.Value> next = new TreeMap<>(present.values());
        for (String prefix : unset) {
            if (present.within(prefix).isEmpty()) {
                keys.requirePrefix(prefix);
            }
            next.keySet().removeIf(key -> SettingKeys.isWithin(key, prefix));
        }
        for (Map.Entry<String, String> given : set.entrySet()) {
            SettingKey key = keys.require(given.getKey());
            String text = key.stored(given.getValue());
            if (key.isSecret() && (text.isEmpty() || text.endsWith(Redaction.HIDDEN))) {
                throw SettingsException.invalid(key.path() + " needs its real value; unset it to remove it");
            }
            StoredSettings.Value old = present.values().get(key.path());
            boolean same = old != null && old.open(key.path(), sealer).equals(Optional.of(text));
            next.put(key.path(), old != null && same ? old : StoredSettings.Value.of(key, text, sealer));
        }
        if (next.equals(present.values())) {
            return present;
        }
        StoredSettings result = new StoredSettings(author, next);
        requireSecretsAgain(present, result, keys);
        return result;
    }

    /** Without this rule, a key that may change settings could read every secret by sending it to a server of its own. */
    private void requireSecretsAgain(StoredSettings before, StoredSettings after, SettingKeys keys)
            throws SettingsException {
        for (String path : changedKeys(before, after)) {
            SettingKey changed =
                    keys.find(path).filter(SettingKey::directsSecrets).orElse(null);
            if (changed == null) {
                continue;
            }
            List<String> kept = keys.of(changed.section()).stream()
                    .filter(SettingKey::isSecret)
                    .map(SettingKey::path)
                    .filter(secret -> after.values().containsKey(secret) && !set.containsKey(secret))
                    .toList();
            if (!kept.isEmpty()) {
                throw SettingsException.invalid(path + " changes, so give " + String.join(" and ", kept)
                        + " again, or unset it: a stored secret is never sent to another server");
            }
        }
    }

    static List<String> changedKeys(StoredSettings before, StoredSettings after) {
        return Stream.concat(before.values().keySet().stream(), after.values().keySet().stream())
                .distinct()
                .filter(key ->
                        !Objects.equals(before.values().get(key), after.values().get(key)))
                .sorted()
                .toList();
    }

    /** The values include secrets. */
    @Override
    public String toString() {
        return "SettingsChange" + paths();
    }
}
