package io.coffer.common.config;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A piece of a configuration file, with the line it is on. */
sealed interface ConfigNode {
    /** The line of a value that comes from no file. */
    int NO_LINE = 0;

    int line();

    /** @param variable the variable that gave the text, if one did */
    record Scalar(int line, String text, @Nullable String variable) implements ConfigNode {}

    /** A key without a value. */
    record Nothing(int line) implements ConfigNode {}

    record Sequence(int line, List<ConfigNode> items) implements ConfigNode {}

    record Mapping(int line, Map<String, ConfigNode> entries) implements ConfigNode {}
}
