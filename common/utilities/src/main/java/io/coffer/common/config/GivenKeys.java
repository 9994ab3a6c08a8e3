package io.coffer.common.config;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keys that a configuration was given, with their sources. {@link ConfigLoader} fills a component of this type, which is no key itself.
 *
 * @param sources by the paths of {@link ConfigSchema#values}
 */
public record GivenKeys(Map<String, Source> sources) {
    public static final GivenKeys NONE = new GivenKeys(Map.of());

    /** The origin of a value. */
    public enum Source {
        DEFAULT,
        FILE,
        VARIABLE,
        OPTION,
        CLUSTER
    }

    public GivenKeys {
        sources = Collections.unmodifiableMap(new TreeMap<>(sources));
    }

    static GivenKeys of(ConfigNode file, Map<String, String> environment, List<ConfigKey> keys) {
        Map<String, Source> sources = new HashMap<>();
        collect(file, "", sources);
        keys.stream()
                .filter(key -> environment.containsKey(key.variable()))
                .forEach(key -> sources.put(key.path(), Source.VARIABLE));
        return new GivenKeys(sources);
    }

    private static void collect(ConfigNode node, String path, Map<String, Source> sources) {
        switch (node) {
            case ConfigNode.Nothing _ -> {}
            case ConfigNode.Scalar _ -> sources.put(path, Source.FILE);
            case ConfigNode.Mapping mapping ->
                mapping.entries()
                        .forEach((key, inner) -> collect(inner, path.isEmpty() ? key : path + '.' + key, sources));
            case ConfigNode.Sequence list -> {
                sources.put(path, Source.FILE);
                for (int i = 0; i < list.items().size(); i++) {
                    collect(list.items().get(i), path + '[' + i + ']', sources);
                }
            }
        }
    }

    public Source sourceOf(String key) {
        return sources.getOrDefault(key, Source.DEFAULT);
    }

    /** Returns a copy that records that a command-line option has overridden a key. */
    public GivenKeys withOption(String key) {
        Map<String, Source> next = new HashMap<>(sources);
        next.put(key, Source.OPTION);
        return new GivenKeys(next);
    }
}
