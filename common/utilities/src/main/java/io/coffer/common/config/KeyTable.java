package io.coffer.common.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Keys that a table lists, instead of the components of a record. They may lie in any section, and one component of the outermost record
 * receives them all: the one that is marked with {@link KeysOf}.
 */
public interface KeyTable<T> {
    /**
     * One key.
     *
     * @param path with a dot between its section and its name
     * @param isList whether a file gives it as a list, whose items are then joined with commas
     * @param check throws an {@link IllegalArgumentException} for a bad value
     */
    record Key(String path, boolean isList, String defaultValue, Consumer<String> check) {
        String variable() {
            return ConfigSource.VARIABLE_PREFIX
                    + path.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
        }
    }

    List<Key> keys();

    /** @param values those that were given, by their paths */
    T of(Map<String, String> values);

    /** The values from which {@link #of} has made this result, for display. */
    default Map<String, String> given(Object result) {
        return Map.of();
    }
}
