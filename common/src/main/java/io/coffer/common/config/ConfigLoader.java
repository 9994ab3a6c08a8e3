package io.coffer.common.config;

import io.coffer.common.config.ConfigNode.Mapping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Loads configuration into a record.
 *
 * <p>A component {@code maxHeadBytes} is the key {@code max-head-bytes}, and in a section {@code s3} the variable
 * {@code COFFER_S3_MAX_HEAD_BYTES}. A component may be a string, boolean, number, enum, {@link java.time.Duration}, a type
 * with a static {@code parse(String)} (such as {@link io.coffer.common.unit.DataSize} and {@link HostPort}), another record (a
 * section), and a list or optional of those. Variables override the file; in them, a list is separated by commas, and lists
 * of sections can't be given. A {@link KeyTable} can add further keys.
 *
 * <p>Defaults are what a record's constructor without parameters sets. Without one, every key must be given except lists and
 * optionals. A record's canonical constructor checks the values: its {@link IllegalArgumentException} becomes the message.
 *
 * <p>An unknown key is refused with one line that names it and the nearest known key.
 */
public final class ConfigLoader {

    private ConfigLoader() {}

    public static <R extends Record> R load(Class<R> type, ConfigSource source) throws ConfigException {
        return load(type, source, List.of());
    }

    /** Loads one of several records that share a source. The keys of the others are accepted and left to them. */
    public static <R extends Record> R load(Class<R> type, ConfigSource source, List<ConfigKey> others)
            throws ConfigException {
        return load(type, source, others, Map.of());
    }

    /** @param derived variables that the program has computed from other keys, and that override the source */
    public static <R extends Record> R load(
            Class<R> type, ConfigSource source, List<ConfigKey> others, Map<String, String> derived)
            throws ConfigException {
        List<ConfigKey> keys = new ArrayList<>(ConfigSchema.of(type).keys());
        keys.addAll(others);
        refuseUnknownVariables(keys, source);
        Mapping file = YamlReader.read(source.name(), source.yaml());
        Map<String, String> variables = new HashMap<>(source.environment());
        variables.putAll(derived);
        return new RecordBinder(source.name(), variables, others, GivenKeys.of(file, source.environment(), keys))
                .bind(type, file);
    }

    /**
     * Loads one section from values that are written as in variables.
     *
     * @param values by their whole paths; those of other sections are ignored
     */
    public static <R extends Record> R loadSection(Class<R> type, String section, Map<String, String> values)
            throws ConfigException {
        Mapping root = new Mapping(ConfigNode.NO_LINE, new HashMap<>());
        for (Map.Entry<String, String> value : values.entrySet()) {
            if (value.getKey().startsWith(section + '.')) {
                put(root, value.getKey().substring(section.length() + 1), value.getValue());
            }
        }
        return new RecordBinder("", Map.of(), List.of(), GivenKeys.NONE).bindSection(type, section, root);
    }

    private static void put(Mapping section, String key, String text) {
        int dot = key.indexOf('.');
        if (dot < 0) {
            section.entries().put(key, new ConfigNode.Scalar(ConfigNode.NO_LINE, text));
        } else if (section.entries()
                        .computeIfAbsent(key.substring(0, dot), _ -> new Mapping(ConfigNode.NO_LINE, new HashMap<>()))
                instanceof Mapping inner) {
            put(inner, key.substring(dot + 1), text);
        }
    }

    private static void refuseUnknownVariables(List<ConfigKey> keys, ConfigSource source) throws ConfigException {
        List<String> known = keys.stream().map(ConfigKey::variable).toList();
        for (Map.Entry<String, String> variable : source.environment().entrySet()) {
            String name = variable.getKey();
            if (name.startsWith(ConfigSource.VARIABLE_PREFIX)
                    && !known.contains(name)
                    && !source.otherVariables().contains(name)) {
                throw new ConfigException("unknown variable " + name + Nearest.hint(name, known));
            }
        }
    }
}
