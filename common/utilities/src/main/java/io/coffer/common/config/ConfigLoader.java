package io.coffer.common.config;

import io.coffer.common.config.ConfigNode.Mapping;
import io.coffer.common.config.ConfigNode.Nothing;
import io.coffer.common.config.ConfigNode.Scalar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
        List<ConfigKey> own = ConfigSchema.of(type).keys();
        List<ConfigKey> keys = Stream.concat(own.stream(), others.stream()).toList();
        refuseUnknownVariables(keys, source);
        Mapping root = YamlReader.read(source.name(), source.yaml());
        GivenKeys given = GivenKeys.of(root, source.environment(), keys);
        for (ConfigKey key : own) {
            String text =
                    derived.getOrDefault(key.variable(), source.environment().get(key.variable()));
            if (text != null) {
                put(root, key.path(), new Scalar(ConfigNode.NO_LINE, text, key.variable()));
            }
        }
        return type.cast(new RecordBinder(source.name(), keys, given).record(type, root, "", null));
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
                put(
                        root,
                        value.getKey().substring(section.length() + 1),
                        new Scalar(ConfigNode.NO_LINE, value.getValue(), null));
            }
        }
        return type.cast(new RecordBinder("", List.of(), GivenKeys.NONE).record(type, root, section + ".", null));
    }

    /** Sets the value at a dotted path. A section that is wrongly given as a value or a list stays, so that the binder refuses it. */
    private static void put(Mapping section, String path, Scalar value) {
        String[] parts = path.split("\\.", 2);
        ConfigNode node = section.entries().getOrDefault(parts[0], new Nothing(ConfigNode.NO_LINE));
        if (parts.length == 1) {
            node = value;
        } else if (node instanceof Nothing) {
            node = new Mapping(node.line(), new HashMap<>());
        }
        section.entries().put(parts[0], node);
        if (node instanceof Mapping inner) {
            put(inner, parts[1], value);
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
