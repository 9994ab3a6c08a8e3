package io.coffer.gateway.feature.config;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import io.coffer.gateway.store.tier.LockSettings;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that the cluster stores. {@code docs/internals/formats/documents.md} describes the text.
 *
 * @param author the ARN of the principal that has made the last change
 * @param values by their keys
 */
record StoredSettings(String author, Map<String, Value> values) {
    static final StoredSettings NONE = new StoredSettings("", Map.of());

    private static final String SEALED = "sealed";
    private static final String PLAIN = "plain";

    /** Quotation marks and zero-width spaces. Release 0.5.0 accepted them in the bound on locks, and stored it as it was typed. */
    private static final String PASTED = "[\"'\u2018-\u201f\u00ab\u00bb\u200b\u2060\ufeff]";

    /** @param text in Base64 if it is sealed */
    record Value(String text, boolean sealed) {
        static Value of(SettingKey key, String text, Sealer sealer) {
            if (!key.isSecret()) {
                return new Value(text, false);
            }
            ByteBuffer bytes = sealer.seal(owner(key.path()), text.getBytes(StandardCharsets.UTF_8));
            return new Value(
                    StandardCharsets.US_ASCII
                            .decode(Base64.getEncoder().encode(bytes))
                            .toString(),
                    true);
        }

        /** Empty if it was sealed with another cluster key. */
        Optional<String> open(String key, Sealer sealer) {
            if (!sealed) {
                return Optional.of(text);
            }
            try {
                ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
                return Optional.of(new String(sealer.open(owner(key), bytes), StandardCharsets.UTF_8));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        private static String owner(String key) {
            return "setting " + key;
        }
    }

    StoredSettings {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    static NamedValue<StoredSettings, RequestException> in(MetadataService metadata) {
        return new NamedValue<>(metadata, ValueNames.SETTINGS, NONE, StoredSettings::decode, StoredSettings::encode);
    }

    /** The values at and below a path. */
    Map<String, Value> within(String prefix) {
        Map<String, Value> found = new TreeMap<>(values);
        found.keySet().removeIf(key -> !SettingKeys.isWithin(key, prefix));
        return found;
    }

    /** The same in plain text. */
    Map<String, String> open(String prefix, Sealer sealer) throws SettingsException {
        Map<String, String> texts = new TreeMap<>();
        for (Map.Entry<String, Value> entry : within(prefix).entrySet()) {
            String key = entry.getKey();
            texts.put(
                    key,
                    entry.getValue()
                            .open(key, sealer)
                            .orElseThrow(() -> SettingsException.invalid(
                                    key + " cannot be unsealed with this cluster key: set it again")));
        }
        return texts;
    }

    StoredSettings resealed(Resealer resealer) {
        Map<String, Value> next = new TreeMap<>(values);
        next.replaceAll((key, value) ->
                value.sealed() ? new Value(resealer.text(Value.owner(key), value.text()), true) : value);
        return new StoredSettings(author, next);
    }

    /** The values in plain text, to compare settings whose secrets may have been sealed again. */
    Map<String, Optional<String>> opened(Sealer sealer) {
        Map<String, Optional<String>> texts = new TreeMap<>();
        values.forEach((key, value) -> texts.put(key, value.open(key, sealer)));
        return texts;
    }

    ByteBuffer encode() {
        StringBuilder text = new StringBuilder(escaped(author)).append('\n');
        values.forEach((key, value) -> text.append(
                        String.join("\t", key, value.sealed() ? SEALED : PLAIN, escaped(value.text())))
                .append('\n'));
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    static StoredSettings decode(ByteBuffer bytes) {
        String[] lines = StandardCharsets.UTF_8.decode(bytes).toString().split("\n", -1);
        Map<String, Value> values = new TreeMap<>();
        for (int i = 1; i < lines.length - 1; i++) {
            String[] fields = lines[i].split("\t", -1);
            String text = unescaped(fields[2]);
            if (fields[0].equals(LockSettings.LONGEST_RETENTION)) {
                text = text.replaceAll(PASTED, "");
            }
            values.put(fields[0], new Value(text, fields[1].equals(SEALED)));
        }
        return new StoredSettings(unescaped(lines[0]), values);
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String unescaped(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
