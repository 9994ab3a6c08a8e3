package io.coffer.common.cluster;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of a map with the iteration order of a {@link HashMap}. {@link Map#copyOf} orders the same keys differently in each
 * process, which would make simulations irreproducible.
 */
final class OrderedMap<K, V> extends AbstractMap<K, V> {
    private final Map<K, V> content;

    private OrderedMap(Map<K, V> content) {
        this.content = content;
    }

    /** Copies a map unless it is one of these already. */
    static <K, V> Map<K, V> of(Map<K, V> map) {
        return map instanceof OrderedMap ? map : new OrderedMap<>(Collections.unmodifiableMap(new HashMap<>(map)));
    }

    @Override
    public @Nullable V get(Object key) {
        return content.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return content.containsKey(key);
    }

    @Override
    public int size() {
        return content.size();
    }

    @Override
    public Set<K> keySet() {
        return content.keySet();
    }

    @Override
    public Collection<V> values() {
        return content.values();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return content.entrySet();
    }
}
