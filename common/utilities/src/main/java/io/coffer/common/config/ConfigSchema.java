package io.coffer.common.config;

import io.coffer.common.unit.Durations;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of a configuration record and of its sections. */
public final class ConfigSchema {
    /** Stands in {@link #values} for a key of a table that the configuration does not give. */
    public static final String NOT_SET = "(not set)";

    private final List<ConfigKey> keys;

    private ConfigSchema(List<ConfigKey> keys) {
        this.keys = List.copyOf(keys);
    }

    /** @throws IllegalArgumentException if two keys would share a variable */
    public static ConfigSchema of(Class<? extends Record> type) {
        List<ConfigKey> keys = new ArrayList<>();
        collect(type, "", ConfigSource.VARIABLE_PREFIX, defaultsOf(type), keys);
        Set<String> variables = new HashSet<>();
        for (ConfigKey key : keys) {
            if (!key.variable().isEmpty() && !variables.add(key.variable())) {
                throw new IllegalArgumentException("two keys have the variable " + key.variable());
            }
        }
        return new ConfigSchema(keys);
    }

    public List<ConfigKey> keys() {
        return keys;
    }

    /** The values of a configuration by their keys, as they would be written. They include its secrets. */
    public static Map<String, String> values(Record configuration) {
        Map<String, String> values = new LinkedHashMap<>();
        collectValues(configuration, "", values);
        return values;
    }

    private static void collectValues(Object section, String path, Map<String, String> values) {
        for (RecordComponent component : componentsOf(section.getClass())) {
            Object value = valueOf(component, section);
            KeyTable<?> table = tableOf(component);
            String key = path + keyOf(component);
            if (table != null) {
                Map<String, String> given = table.given(Objects.requireNonNull(value));
                table.keys().forEach(one -> values.put(one.path(), given.getOrDefault(one.path(), NOT_SET)));
            } else if (ValueParser.canParse(elementOf(component.getGenericType()))) {
                values.put(key, print(value));
            } else if (value instanceof List<?> sections) {
                for (int i = 0; i < sections.size(); i++) {
                    collectValues(sections.get(i), key + '[' + i + "].", values);
                }
            } else {
                Optional<?> inner = value instanceof Optional<?> optional ? optional : Optional.ofNullable(value);
                inner.ifPresent(present -> collectValues(present, key + '.', values));
            }
        }
    }

    private static void collect(
            Class<?> type, String path, String variable, @Nullable Object defaults, List<ConfigKey> keys) {
        for (RecordComponent component : componentsOf(type)) {
            KeyTable<?> table = tableOf(component);
            if (table != null) {
                table.keys()
                        .forEach(key ->
                                keys.add(new ConfigKey(key.path(), key.variable(), key.defaultValue(), key.isList())));
                continue;
            }
            String key = path + keyOf(component);
            String name = variable.isEmpty() ? "" : variable + variableOf(component);
            Object value = defaults == null ? null : valueOf(component, defaults);
            Class<?> element = elementOf(component.getGenericType());
            if (!element.isRecord() || ValueParser.canParse(element)) {
                keys.add(new ConfigKey(key, name, print(value), component.getType() == List.class));
            } else if (component.getType() == List.class) {
                collect(element, key + "[].", "", defaultsOf(element), keys);
            } else {
                Object inner = value == null || value instanceof Optional ? defaultsOf(element) : value;
                collect(element, key + ".", name.isEmpty() ? "" : name + "_", inner, keys);
            }
        }
    }

    /** The components that stand for keys. */
    static List<RecordComponent> componentsOf(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .filter(component -> component.getType() != GivenKeys.class)
                .toList();
    }

    /** The table whose keys the component receives; null for an ordinary component. */
    static @Nullable KeyTable<?> tableOf(RecordComponent component) {
        KeysOf mark = component.getAnnotation(KeysOf.class);
        try {
            return mark == null ? null : mark.value().getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("can't make the table of " + component, e);
        }
    }

    private static String print(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case Optional<?> optional -> print(optional.orElse(null));
            case List<?> list -> list.stream().map(ConfigSchema::print).collect(Collectors.joining(", "));
            case Duration duration -> Durations.print(duration);
            case Enum<?> constant -> ValueParser.nameOf(constant);
            default -> value.toString();
        };
    }

    /** {@code maxHeadBytes} is {@code max-head-bytes}. */
    static String keyOf(RecordComponent component) {
        StringBuilder key = new StringBuilder();
        for (char c : component.getName().toCharArray()) {
            if (Character.isUpperCase(c)) {
                key.append('-').append(Character.toLowerCase(c));
            } else {
                key.append(c);
            }
        }
        return key.toString();
    }

    static String variableOf(RecordComponent component) {
        return keyOf(component).replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /** The element type of a list or an optional; any other type is its own element type. */
    static Class<?> elementOf(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic
            when isContainer(generic.getRawType()) -> elementOf(generic.getActualTypeArguments()[0]);
            default -> throw new IllegalArgumentException("a configuration can't hold a " + type);
        };
    }

    private static boolean isContainer(Type type) {
        return type == List.class || type == Optional.class;
    }

    /** The defaults, made by the no-argument constructor; null if the type has none. */
    static @Nullable Object defaultsOf(Class<?> type) {
        try {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (NoSuchMethodException e) {
            return null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type + " has no usable defaults", e);
        }
    }

    static @Nullable Object valueOf(RecordComponent component, Object record) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalArgumentException("can't read " + component, e);
        }
    }
}
