package io.coffer.common.cluster;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable hash table whose buckets are divided into pages. A changed copy shares the untouched pages, so making it and comparing it with the
 * original both skip them.
 *
 * <p>The order of iteration follows from the hash codes. {@link Map#copyOf} orders the same keys differently in each process, which would make
 * simulations irreproducible.
 */
final class OrderedMap<K, V> extends AbstractMap<K, V> {
    private static final int PAGE = 128;

    private final @Nullable Link<K, V>[][] pages;
    private final int buckets;
    private final int size;

    /** The entries of a bucket, in ascending order of their hashes. */
    private record Link<K, V>(
            int hash, K key, V value, @Nullable Link<K, V> next) {
        Link<K, V> before(@Nullable Link<K, V> other) {
            return new Link<>(hash, key, value, other);
        }
    }

    private OrderedMap(@Nullable Link<K, V>[][] pages, int buckets, int size) {
        this.pages = pages;
        this.buckets = buckets;
        this.size = size;
    }

    /** Copies a map, unless it is already an {@code OrderedMap}. */
    @SuppressWarnings("unchecked") // Java has no generic arrays.
    static <K, V> OrderedMap<K, V> of(Map<K, V> map) {
        if (map instanceof OrderedMap<K, V> ordered) {
            return ordered;
        }
        int buckets = bucketsFor(map.size());
        OrderedMap<K, V> copy = new OrderedMap<>(
                (Link<K, V>[][]) new Link<?, ?>[Math.ceilDiv(buckets, PAGE)][Math.min(buckets, PAGE)],
                buckets,
                map.size());
        map.forEach((key, value) -> copy.set(key, value, null));
        return copy;
    }

    /** The lowest power of two that leaves a quarter of the buckets spare. */
    private static int bucketsFor(int size) {
        return size == 0 ? 1 : Integer.highestOneBit(2 * Math.ceilDiv(4 * size, 3) - 1);
    }

    private static int hash(Object key) {
        int code = key.hashCode();
        return code ^ (code >>> 16);
    }

    /** Returns a copy without the removed keys and with the changed entries. */
    OrderedMap<K, V> with(Map<K, V> changed, Set<K> removed) {
        if (changed.isEmpty() && removed.isEmpty()) {
            return this;
        }
        int newSize = size;
        for (K key : removed) {
            newSize -= containsKey(key) && !changed.containsKey(key) ? 1 : 0;
        }
        for (K key : changed.keySet()) {
            newSize += containsKey(key) ? 0 : 1;
        }
        if (bucketsFor(newSize) != buckets) {
            Map<K, V> all = new HashMap<>(this);
            removed.forEach(all::remove);
            all.putAll(changed);
            return of(all);
        }
        OrderedMap<K, V> copy = new OrderedMap<>(pages.clone(), buckets, newSize);
        removed.forEach(key -> copy.set(key, null, this));
        changed.forEach((key, value) -> copy.set(key, value, this));
        return copy;
    }

    /** Changes a map under construction, without touching the pages of its original. A null value removes the key. */
    private void set(K key, @Nullable V value, @Nullable OrderedMap<K, V> original) {
        int hash = hash(key);
        int bucket = hash & (buckets - 1);
        int page = bucket / PAGE;
        if (original != null && shares(original, page)) {
            pages[page] = pages[page].clone();
        }
        pages[page][bucket % PAGE] = relink(first(bucket), hash, key, value);
    }

    private @Nullable Link<K, V> relink(@Nullable Link<K, V> link, int hash, K key, @Nullable V value) {
        Link<K, V> rest = link;
        if (link != null && link.hash <= hash) {
            if (!link.key.equals(key)) {
                return link.before(relink(link.next, hash, key, value));
            }
            rest = link.next;
        }
        return value == null ? rest : new Link<>(hash, key, value, rest);
    }

    @SuppressWarnings("ReferenceEquality") // Shared pages are the same array, so references are compared.
    private boolean shares(OrderedMap<K, V> other, int page) {
        return buckets == other.buckets && pages[page] == other.pages[page];
    }

    private @Nullable Link<K, V> first(int bucket) {
        return pages[bucket / PAGE][bucket % PAGE];
    }

    /** Returns the changes that turn another map into this one. */
    ClusterMapDelta.Changes<K, V> since(OrderedMap<K, V> earlier) {
        Map<K, V> changed = new HashMap<>();
        Set<K> removed = new HashSet<>();
        forEachUnshared(earlier, (key, value) -> {
            if (!Objects.equals(value, earlier.get(key))) {
                changed.put(key, value);
            }
        });
        earlier.forEachUnshared(this, (key, _) -> {
            if (!containsKey(key)) {
                removed.add(key);
            }
        });
        return new ClusterMapDelta.Changes<>(changed, removed);
    }

    private void forEachUnshared(OrderedMap<K, V> other, BiConsumer<K, V> action) {
        for (int page = 0; page < pages.length; page++) {
            if (shares(other, page)) {
                continue;
            }
            for (Link<K, V> first : pages[page]) {
                for (Link<K, V> link = first; link != null; link = link.next) {
                    action.accept(link.key, link.value);
                }
            }
        }
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        int hash = key == null ? 0 : hash(key);
        for (Link<K, V> link = first(hash & (buckets - 1)); link != null; link = link.next) {
            if (link.hash == hash && link.key.equals(key)) {
                return link.value;
            }
        }
        return null;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Entries();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private final class Entries implements Iterator<Entry<K, V>> {
        private int bucket;
        private @Nullable Link<K, V> ahead;

        @Override
        public boolean hasNext() {
            while (ahead == null && bucket < buckets) {
                ahead = first(bucket++);
            }
            return ahead != null;
        }

        @Override
        public Entry<K, V> next() {
            Link<K, V> link = hasNext() ? ahead : null;
            if (link == null) {
                throw new NoSuchElementException();
            }
            ahead = link.next;
            return Map.entry(link.key, link.value);
        }
    }
}
