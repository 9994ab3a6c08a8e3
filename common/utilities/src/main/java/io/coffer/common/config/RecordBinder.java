package io.coffer.common.config;

import io.coffer.common.config.ConfigNode.Mapping;
import io.coffer.common.config.ConfigNode.Nothing;
import io.coffer.common.config.ConfigNode.Scalar;
import io.coffer.common.config.ConfigNode.Sequence;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Puts nodes into records. The path of a section has a trailing dot, unless it is the root.
 *
 * <p>Jackson's binding is not used: it cannot take the defaults of a section from the record around it, and its errors have no line once dotted
 * keys and variables are merged.
 */
final class RecordBinder {
    private static final Pattern NAME_END = Pattern.compile("[.\\[]");
    private static final ConfigNode ABSENT = new Nothing(ConfigNode.NO_LINE);

    private final String file;

    /** The keys of all records that share the file, and those of their tables. */
    private final List<ConfigKey> keys;

    private final GivenKeys givenKeys;

    RecordBinder(String file, List<ConfigKey> keys, GivenKeys givenKeys) {
        this.file = file;
        this.keys = keys;
        this.givenKeys = givenKeys;
    }

    /** @param outerDefaults the defaults of the enclosing record for this section, which replace those of its type */
    Object record(Class<?> type, ConfigNode node, String section, @Nullable Object outerDefaults)
            throws ConfigException {
        Object defaults = outerDefaults == null ? ConfigSchema.defaultsOf(type) : outerDefaults;
        Map<String, ConfigNode> entries = entries(node, section);
        refuseUnknown(ConfigSchema.componentsOf(type), entries, section);
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            KeyTable<?> table = ConfigSchema.tableOf(component);
            if (table != null) {
                values.add(table(table, entries));
            } else if (component.getType() == GivenKeys.class) {
                values.add(givenKeys);
            } else {
                values.add(component(component, node, section, defaults));
            }
        }
        return construct(type, values, node, section);
    }

    private Map<String, ConfigNode> entries(ConfigNode node, String section) throws ConfigException {
        return switch (node) {
            case Nothing _ -> Map.of();
            case Mapping mapping -> mapping.entries();
            case Scalar _ -> throw refusal(node, name(section) + " is a section of keys, not one value");
            case Sequence _ -> throw refusal(node, name(section) + " is a section of keys, not a list");
        };
    }

    private static String name(String section) {
        return section.substring(0, section.length() - 1);
    }

    private void refuseUnknown(List<RecordComponent> components, Map<String, ConfigNode> entries, String section)
            throws ConfigException {
        if (entries.isEmpty()) {
            return;
        }
        List<String> known = new ArrayList<>();
        components.stream()
                .filter(component -> !component.isAnnotationPresent(KeysOf.class))
                .forEach(component -> known.add(section + ConfigSchema.keyOf(component)));
        keys.stream()
                .filter(key -> key.path().startsWith(section))
                .forEach(key -> known.add(section + NAME_END.split(key.path().substring(section.length()), 2)[0]));
        for (Map.Entry<String, ConfigNode> entry : entries.entrySet()) {
            String path = section + entry.getKey();
            if (!known.contains(path)) {
                throw refusal(entry.getValue(), "unknown key " + path + Nearest.hint(path, known));
            }
        }
    }

    private Object table(KeyTable<?> table, Map<String, ConfigNode> root) throws ConfigException {
        Map<String, String> given = new TreeMap<>();
        Set<String> checked = new HashSet<>();
        for (KeyTable.Key key : table.keys()) {
            String section = key.path().substring(0, key.path().indexOf('.') + 1);
            Map<String, ConfigNode> entries = entries(root.getOrDefault(name(section), ABSENT), section);
            if (checked.add(section)) {
                refuseUnknown(List.of(), entries, section);
            }
            ConfigNode node = entries.get(key.path().substring(section.length()));
            if (node != null) {
                String text = text(key, node);
                try {
                    key.check().accept(text);
                } catch (IllegalArgumentException e) {
                    throw refusal(node, key.path(), e.getMessage());
                }
                given.put(key.path(), text);
            }
        }
        return table.of(given);
    }

    private String text(KeyTable.Key key, ConfigNode node) throws ConfigException {
        if (node instanceof Scalar scalar && scalar.variable() != null) {
            return scalar.text();
        }
        if (!key.isList()) {
            return (String) value(String.class, node, key.path());
        }
        List<String> items = new ArrayList<>();
        for (ConfigNode item : items(node, key.path())) {
            if (item instanceof Mapping) {
                throw refusal(item, key.path() + " is a list of texts; one that begins with '{' goes into quotes");
            }
            items.add((String) value(String.class, item, key.path()));
        }
        return String.join(",", items);
    }

    private Object component(RecordComponent component, ConfigNode parent, String section, @Nullable Object defaults)
            throws ConfigException {
        Class<?> element = ConfigSchema.elementOf(component.getGenericType());
        String key = ConfigSchema.keyOf(component);
        String path = section + key;
        ConfigNode node = entries(parent, section).get(key);
        Object fallback = defaults == null ? null : ConfigSchema.valueOf(component, defaults);
        if (node == null && fallback != null) {
            return fallback;
        }
        if (component.getType() == List.class) {
            List<Object> values = new ArrayList<>();
            for (ConfigNode item : node == null ? List.<ConfigNode>of() : items(node, path)) {
                values.add(item(element, item, path));
            }
            return List.copyOf(values);
        }
        if (component.getType() == Optional.class) {
            Object inner = fallback instanceof Optional<?> optional ? optional.orElse(null) : null;
            return node == null ? Optional.empty() : Optional.of(single(element, node, path, inner));
        }
        if (node == null && ValueParser.canParse(element)) {
            throw missing(parent, path);
        }
        return single(element, node == null ? ABSENT : node, path, fallback);
    }

    private Object single(Class<?> type, ConfigNode node, String path, @Nullable Object defaults)
            throws ConfigException {
        return ValueParser.canParse(type) ? value(type, node, path) : record(type, node, path + ".", defaults);
    }

    /**
     * Builds the error for a missing key. For a key in a list's item, it gives the line, which alone identifies the
     * item, and suggests no variable, because no variable can supply such a key.
     */
    private ConfigException missing(ConfigNode parent, String path) {
        return keys.stream()
                .filter(key -> key.path().equals(path) && !key.variable().isEmpty())
                .findFirst()
                .map(key -> refusal(ABSENT, path + " is missing (or the variable " + key.variable() + ")"))
                .orElseGet(() -> refusal(parent, path + " is missing"));
    }

    /** Outside a file, commas separate the items. */
    private List<? extends ConfigNode> items(ConfigNode node, String path) throws ConfigException {
        if (node instanceof Sequence sequence) {
            return sequence.items();
        }
        if (node instanceof Scalar(int line, String text, String variable) && line == ConfigNode.NO_LINE) {
            return Arrays.stream(text.isBlank() ? new String[0] : text.split(",", -1))
                    .map(item -> new Scalar(line, item.strip(), variable))
                    .toList();
        }
        throw refusal(node, path + " is a list: write [a, b], or each item on a line of its own behind '- '");
    }

    private Object item(Class<?> element, ConfigNode item, String path) throws ConfigException {
        if (!ValueParser.canParse(element)) {
            return record(element, item, path + "[].", null);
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
                    throw refusal(item, path, "an item of this list cannot contain a comma");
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
            throw refusal(node, path, e.getMessage());
        }
    }

    private Object construct(Class<?> type, List<Object> values, ConfigNode node, String section)
            throws ConfigException {
        Class<?>[] parameters = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            var constructor = type.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IllegalArgumentException refused) {
                String reason = String.valueOf(refused.getMessage());
                ConfigNode named = named(type, entries(node, section), reason).orElse(node);
                throw refusal(named, section.isEmpty() ? "" : name(section), reason);
            }
            throw new IllegalStateException("can't make a " + type, e);
        }
    }

    /** The value of the first given key that a record names in the reason for its refusal. */
    private static Optional<ConfigNode> named(Class<?> type, Map<String, ConfigNode> entries, String reason) {
        return Arrays.stream(type.getRecordComponents())
                .map(ConfigSchema::keyOf)
                .filter(key -> reason.matches("(?s).*(?<![a-z-])" + Pattern.quote(key) + "(?![a-z-]).*"))
                .flatMap(key -> Optional.ofNullable(entries.get(key)).stream())
                .filter(given -> given instanceof Scalar || given.line() != ConfigNode.NO_LINE)
                .findFirst();
    }

    private ConfigException refusal(ConfigNode node, String path, @Nullable String reason) {
        return node instanceof Scalar scalar && scalar.variable() != null
                ? new ConfigException("variable " + scalar.variable() + ": " + reason)
                : refusal(node, (path.isEmpty() ? "" : path + ": ") + reason);
    }

    private ConfigException refusal(ConfigNode node, String problem) {
        String place = node.line() == ConfigNode.NO_LINE ? file : file + ":" + node.line();
        return new ConfigException(place.isEmpty() ? problem : place + ": " + problem);
    }
}
