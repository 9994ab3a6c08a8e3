package io.coffer.common.config;

import io.coffer.common.config.ConfigNode.Mapping;
import io.coffer.common.config.ConfigNode.Nothing;
import io.coffer.common.config.ConfigNode.Scalar;
import io.coffer.common.config.ConfigNode.Sequence;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Puts nodes and variables into records. */
final class RecordBinder {
    private static final Pattern NAME_END = Pattern.compile("[.\\[]");

    private final String file;
    private final Map<String, String> environment;

    /** The paths of the keys that tables list. */
    private final List<String> tabled = new ArrayList<>();

    /** The keys of other records in the same file. */
    private final List<ConfigKey> others;

    private final GivenKeys givenKeys;

    RecordBinder(String file, Map<String, String> environment, List<ConfigKey> others, GivenKeys givenKeys) {
        this.givenKeys = givenKeys;
        this.others = others;
        this.file = file;
        this.environment = environment;
    }

    /**
     * Where a component is.
     *
     * @param path the section's path, with a trailing dot unless it is the root
     * @param variable the beginning of its variables; empty where none can set it
     */
    private record Section(String path, String variable) {
        Section inner(RecordComponent component) {
            return new Section(path(component) + ".", variable.isEmpty() ? "" : variable(component) + "_");
        }

        String path(RecordComponent component) {
            return path + ConfigSchema.keyOf(component);
        }

        String variable(RecordComponent component) {
            return variable.isEmpty() ? "" : variable + ConfigSchema.variableOf(component);
        }
    }

    <R extends Record> R bind(Class<R> type, Mapping root) throws ConfigException {
        for (RecordComponent component : type.getRecordComponents()) {
            KeyTable<?> table = ConfigSchema.tableOf(component);
            if (table != null) {
                table.keys().forEach(key -> tabled.add(key.path()));
            }
        }
        return type.cast(
                record(type, root, new Section("", ConfigSource.VARIABLE_PREFIX), ConfigSchema.defaultsOf(type)));
    }

    <R extends Record> R bindSection(Class<R> type, String path, Mapping section) throws ConfigException {
        return type.cast(record(type, section, new Section(path + ".", ""), ConfigSchema.defaultsOf(type)));
    }

    private Object record(Class<?> type, @Nullable ConfigNode node, Section section, @Nullable Object defaults)
            throws ConfigException {
        Map<String, ConfigNode> entries = entries(node, section);
        refuseUnknown(type, entries, section);
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            if (components[i].getType() == GivenKeys.class) {
                values[i] = givenKeys;
                continue;
            }
            KeyTable<?> table = ConfigSchema.tableOf(components[i]);
            if (table != null) {
                values[i] = table(table, entries);
                continue;
            }
            Object fallback = defaults == null ? null : ConfigSchema.valueOf(components[i], defaults);
            boolean needed = fallback == null && ValueParser.canParse(components[i].getType());
            // No variable can supply a key of a list's item, and only the line tells the items apart.
            if (needed
                    && node != null
                    && section.variable.isEmpty()
                    && !entries.containsKey(ConfigSchema.keyOf(components[i]))) {
                throw refusal(node, section.path(components[i]) + " is missing");
            }
            values[i] = component(components[i], entries.get(ConfigSchema.keyOf(components[i])), section, fallback);
        }
        return construct(type, values, node, section);
    }

    private Map<String, ConfigNode> entries(@Nullable ConfigNode node, Section section) throws ConfigException {
        return switch (node) {
            case null -> Map.of();
            case Nothing nothing -> Map.of();
            case Mapping mapping -> mapping.entries();
            case Scalar scalar -> throw refusal(scalar, name(section) + " is a section of keys, not one value");
            case Sequence list -> throw refusal(list, name(section) + " is a section of keys, not a list");
        };
    }

    private static String name(Section section) {
        return section.path.substring(0, Math.max(0, section.path.length() - 1));
    }

    private void refuseUnknown(Class<?> type, Map<String, ConfigNode> entries, Section section) throws ConfigException {
        refuseUnknown(
                ConfigSchema.componentsOf(type).stream()
                        .filter(component -> !component.isAnnotationPresent(KeysOf.class))
                        .map(section::path)
                        .toList(),
                entries,
                section.path);
    }

    private void refuseUnknown(List<String> components, Map<String, ConfigNode> entries, String section)
            throws ConfigException {
        List<String> known = new ArrayList<>(components);
        tabled.stream()
                .filter(path -> path.startsWith(section))
                .map(path -> section.isEmpty() ? path.substring(0, path.indexOf('.')) : path)
                .forEach(known::add);
        List<String> own = List.copyOf(known);
        others.stream()
                .map(ConfigKey::path)
                .filter(path -> path.startsWith(section))
                .map(path -> section + NAME_END.split(path.substring(section.length()), 2)[0])
                .forEach(known::add);
        for (Map.Entry<String, ConfigNode> entry : entries.entrySet()) {
            String path = section + entry.getKey();
            if (!known.contains(path)) {
                throw refusal(entry.getValue(), "unknown key " + path + Nearest.hint(path, known));
            }
            if (section.isEmpty() && own.contains(path) && !components.contains(path)) {
                refuseUnknown(List.of(), entries(entry.getValue(), new Section(path + ".", "")), path + ".");
            }
        }
    }

    private Object table(KeyTable<?> table, Map<String, ConfigNode> root) throws ConfigException {
        Map<String, String> given = new TreeMap<>();
        for (KeyTable.Key key : table.keys()) {
            String section = key.path().substring(0, key.path().indexOf('.'));
            ConfigNode node = entries(root.get(section), new Section(section + ".", ""))
                    .get(key.path().substring(section.length() + 1));
            String text = environment.get(key.variable());
            String place = "variable " + key.variable();
            if (text == null && node != null) {
                text = text(key, node);
                place = file + ":" + node.line() + ": " + key.path();
            }
            if (text != null) {
                try {
                    key.check().accept(text);
                } catch (IllegalArgumentException e) {
                    throw new ConfigException(place + ": " + e.getMessage());
                }
                given.put(key.path(), text);
            }
        }
        return table.of(given);
    }

    private String text(KeyTable.Key key, ConfigNode node) throws ConfigException {
        if (!key.isList()) {
            return (String) value(String.class, node, key.path());
        }
        if (!(node instanceof Sequence sequence)) {
            throw notAList(node, key.path());
        }
        List<String> items = new ArrayList<>();
        for (ConfigNode item : sequence.items()) {
            if (item instanceof Mapping) {
                throw refusal(item, key.path() + " is a list of texts; one that begins with '{' goes into quotes");
            }
            items.add((String) value(String.class, item, key.path()));
        }
        return String.join(",", items);
    }

    private ConfigException notAList(ConfigNode node, String path) {
        return refusal(node, path + " is a list: write [a, b], or each item on a line of its own behind '- '");
    }

    private Object component(
            RecordComponent component, @Nullable ConfigNode node, Section section, @Nullable Object fallback)
            throws ConfigException {
        Class<?> element = ConfigSchema.elementOf(component.getGenericType());
        boolean isValue = ValueParser.canParse(element);
        if (component.getType() == List.class) {
            return list(component, element, node, section, fallback);
        }
        if (component.getType() == Optional.class) {
            boolean given = node != null || isSetByVariable(component, section, isValue);
            Optional<?> otherwise = fallback instanceof Optional<?> value ? value : Optional.empty();
            return given ? Optional.of(single(component, element, node, section, otherwise.orElse(null))) : otherwise;
        }
        return single(component, element, node, section, fallback);
    }

    private boolean isSetByVariable(RecordComponent component, Section section, boolean isValue) {
        String variable = section.variable(component);
        return isValue
                ? environment.containsKey(variable)
                : !variable.isEmpty()
                        && environment.keySet().stream().anyMatch(name -> name.startsWith(variable + "_"));
    }

    private Object single(
            RecordComponent component,
            Class<?> type,
            @Nullable ConfigNode node,
            Section section,
            @Nullable Object fallback)
            throws ConfigException {
        if (!ValueParser.canParse(type)) {
            Object defaults = fallback == null ? ConfigSchema.defaultsOf(type) : fallback;
            return record(type, node, section.inner(component), defaults);
        }
        String variable = section.variable(component);
        String fromEnvironment = environment.get(variable);
        if (fromEnvironment != null) {
            return fromVariable(type, variable, fromEnvironment);
        }
        if (node != null) {
            return value(type, node, section.path(component));
        }
        if (fallback == null) {
            throw new ConfigException(file + ": " + section.path(component) + " is missing"
                    + (variable.isEmpty() ? "" : " (or the variable " + variable + ")"));
        }
        return fallback;
    }

    private List<Object> list(
            RecordComponent component,
            Class<?> element,
            @Nullable ConfigNode node,
            Section section,
            @Nullable Object fallback)
            throws ConfigException {
        List<Object> values = new ArrayList<>();
        String variable = section.variable(component);
        String fromEnvironment = ValueParser.canParse(element) ? environment.get(variable) : null;
        String path = section.path(component);
        if (fromEnvironment != null) {
            for (String item : items(fromEnvironment)) {
                values.add(fromVariable(element, variable, item));
            }
        } else if (node instanceof Scalar joined && joined.line() == ConfigNode.NO_LINE) {
            for (String item : items(joined.text())) {
                values.add(value(element, new Scalar(ConfigNode.NO_LINE, item), path));
            }
        } else if (node instanceof Sequence sequence) {
            for (ConfigNode item : sequence.items()) {
                values.add(item(element, item, path));
            }
        } else if (node != null) {
            throw notAList(node, path);
        } else if (fallback instanceof List<?> defaults) {
            values.addAll(defaults);
        }
        return List.copyOf(values);
    }

    private static List<String> items(String joined) {
        return joined.isBlank()
                ? List.of()
                : Arrays.stream(joined.split(",", -1)).map(String::strip).toList();
    }

    private Object item(Class<?> element, ConfigNode item, String path) throws ConfigException {
        if (!ValueParser.canParse(element)) {
            return record(element, item, new Section(path + "[].", ""), ConfigSchema.defaultsOf(element));
        }
        if (item instanceof Mapping || item instanceof Sequence) {
            throw refusal(item, path + " is a list of single values; one with brackets or a final ':' needs quotes");
        }
        return value(element, item, path);
    }

    private Object value(Class<?> type, ConfigNode node, String path) throws ConfigException {
        if (type == ValueOrList.class && node instanceof Sequence sequence) {
            List<String> items = new ArrayList<>();
            for (ConfigNode item : sequence.items()) {
                items.add((String) item(String.class, item, path));
                if (items.getLast().contains(",")) {
                    throw refusal(item, path + ": an item of this list cannot contain a comma");
                }
            }
            return new ValueOrList(String.join(",", items), true);
        }
        if (!(node instanceof Scalar scalar)) {
            throw refusal(node, path + (node instanceof Nothing ? " has no value" : " is one value"));
        }
        try {
            return ValueParser.parse(type, scalar.text());
        } catch (IllegalArgumentException e) {
            throw refusal(node, path + ": " + e.getMessage());
        }
    }

    private static Object fromVariable(Class<?> type, String variable, String text) throws ConfigException {
        try {
            return ValueParser.parse(type, text);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("variable " + variable + ": " + e.getMessage());
        }
    }

    private Object construct(Class<?> type, Object[] values, @Nullable ConfigNode node, Section section)
            throws ConfigException {
        Class<?>[] parameters = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            var constructor = type.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refused) {
                throw refusal(type, node, section, String.valueOf(refused.getMessage()));
            }
            throw new IllegalStateException("can't make a " + type, e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("can't make a " + type, e);
        }
    }

    /**
     * Locates a record's rejection of its values: at the first key that the reason names, if that key was given, and
     * otherwise at the section.
     */
    private ConfigException refusal(Class<?> type, @Nullable ConfigNode node, Section section, String reason) {
        String problem = (section.path.isEmpty() ? "" : name(section) + ": ") + reason;
        Map<String, ConfigNode> entries = node instanceof Mapping mapping ? mapping.entries() : Map.of();
        for (RecordComponent component : type.getRecordComponents()) {
            String key = ConfigSchema.keyOf(component);
            if (Pattern.compile("(?<![a-z-])" + Pattern.quote(key) + "(?![a-z-])")
                    .matcher(reason)
                    .find()) {
                if (environment.containsKey(section.variable(component))) {
                    return new ConfigException("variable " + section.variable(component) + ": " + reason);
                }
                ConfigNode given = entries.get(key);
                if (given != null) {
                    return refusal(given, problem);
                }
            }
        }
        return node == null
                ? new ConfigException(file.isEmpty() ? problem : file + ": " + problem)
                : refusal(node, problem);
    }

    private ConfigException refusal(ConfigNode node, String problem) {
        return new ConfigException(
                node.line() == ConfigNode.NO_LINE ? problem : file + ":" + node.line() + ": " + problem);
    }
}
