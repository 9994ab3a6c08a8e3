package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.unit.HeapShare;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Finds the caches of a wired gateway and metaserver by following their fields, and compares their limits with the shares that SmallestHeapTest adds up. */
final class CacheLimitsTest {
    private static final int SMALL_CACHE_ENTRIES = 1000;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> waiting = new ArrayDeque<>();
    private final List<Long> limits = new ArrayList<>();

    @Test
    void theLimitsOfTheCachesAreSharesThatNoOtherCacheHas() throws ReflectiveOperationException {
        try (MemoryGateways store = new MemoryGateways()) {
            reach(store);
            while (!waiting.isEmpty()) {
                visit(waiting.remove());
            }
        }

        List<Long> shares = new ArrayList<>(Collections.nCopies(6, HeapShare.BUCKETS.bytes() / 6));
        Stream.of(
                        HeapShare.BUCKET_DOCUMENTS,
                        HeapShare.UNKNOWN_KEYS,
                        HeapShare.SIGNING_KEYS,
                        HeapShare.KEYS_OF_SIGNATURE_V2,
                        HeapShare.KEYSTONE_LOGINS,
                        HeapShare.UNWRAPPED_KEYS,
                        HeapShare.RECENT_ANSWERS,
                        HeapShare.ENCRYPTION_TAGS,
                        HeapShare.METASERVER_REPLIES,
                        HeapShare.KNOWN_PARTITIONS,
                        HeapShare.TIER_VERSIONS,
                        HeapShare.EVENT_MARKS,
                        HeapShare.PROVEN_EXTENTS)
                .forEach(share -> shares.add(share.bytes()));
        shares.addAll(Collections.nCopies(4, HeapShare.LOAD_RANKINGS.bytes() / 4));
        shares.add(HeapShare.ARCHIVE_ORDERS.bytes() / 4);
        assertThat(limits).hasSizeGreaterThan(10);
        for (Long limit : limits) {
            assertThat(shares.remove(limit))
                    .as("an unused share of %d bytes among %s", limit, shares)
                    .isTrue();
        }
    }

    private void reach(@Nullable Object object) {
        if (object != null && seen.add(object)) {
            waiting.add(object);
        }
    }

    private void visit(Object object) throws ReflectiveOperationException {
        Class<?> type = object.getClass();
        if (object instanceof BoundedCache<?, ?>) {
            limits.add((Long) read(BoundedCache.class.getDeclaredField("maxWeight"), object));
        } else if (type.getName().startsWith("com.github.benmanes.caffeine")) {
            long maximum = (Long) askCaffeine(object, "maximum");
            if ((Boolean) askCaffeine(object, "isWeighted")) {
                limits.add(maximum);
            } else {
                assertThat(maximum)
                        .as("the entries of a cache without a share")
                        .isLessThanOrEqualTo(SMALL_CACHE_ENTRIES);
            }
        } else if (object instanceof Collection<?> all) {
            Stream.of(all.toArray()).forEach(this::reach);
        } else if (object instanceof Optional<?> optional) {
            optional.ifPresent(this::reach);
        } else if (object instanceof AtomicReference<?> reference) {
            reach(reference.get());
        } else if (object instanceof Map<?, ?> map) {
            reach(map.values());
        }
        for (;
                type.getName().startsWith("io.coffer.") && !type.getName().startsWith("io.coffer.proto.");
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!field.getType().isPrimitive()) {
                    reach(read(field, object));
                }
            }
        }
    }

    private static Object read(Field field, Object owner) throws IllegalAccessException {
        field.setAccessible(true);
        return field.get(owner);
    }

    private static Object askCaffeine(Object cache, String name) throws ReflectiveOperationException {
        Method method = Class.forName("com.github.benmanes.caffeine.cache.BoundedLocalCache")
                .getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(cache);
    }
}
