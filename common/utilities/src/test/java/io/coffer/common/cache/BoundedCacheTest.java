package io.coffer.common.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BoundedCacheTest {
    private record Value(String owner, int weight) {}

    private long nanos;
    private final BoundedCache<Integer, Value> cache =
            new BoundedCache<>(1000, Value::weight, Value::owner, () -> nanos);

    /** Returns how many of the keys were missing. */
    private long ask(int from, int to, String owner, int weight) {
        long missing = 0;
        for (int key = from; key < to; key++) {
            nanos++;
            if (cache.get(key) == null) {
                cache.put(key, new Value(owner, weight));
                missing++;
            }
            assertThat(cache.weight()).isLessThanOrEqualTo(1000);
        }
        return missing;
    }

    @Test
    void aBusyEntryIsKeptHoweverManyWereAskedForBefore() {
        ask(0, 20_000, "one", 1);
        for (int key = 0; key < 200; key++) {
            ask(key, key + 1, "one", 1);
            assertThat(cache.get(key)).isNotNull();
        }
    }

    @Test
    void busyEntriesOutlastAScan() {
        ask(0, 10, "one", 1);
        long missing = 0;
        for (int key = 10; key < 20_000; key += 10) {
            ask(key, key + 10, "one", 1);
            missing += ask(0, 10, "one", 1);
        }
        assertThat(missing).as("of 20,000 reads; eviction at random loses 190").isLessThan(20);
    }

    @Test
    void anOwnerPushesOutOnlyItsOwnEntries() {
        ask(0, 300, "small", 1);
        ask(1000, 3000, "large", 100);
        assertThat(ask(0, 300, "small", 1)).isZero();
    }

    @Test
    void idleEntriesOfOthersMakeRoomForABusyOwner() {
        IntStream.range(0, 1000).forEach(key -> cache.put(key, new Value("owner " + key, 1)));
        nanos += 2 * BoundedCache.IDLE.toNanos();
        for (int round = 0; round < 3; round++) {
            ask(1000, 1500, "busy", 1);
        }
        assertThat(ask(1000, 1500, "busy", 1)).isZero();
    }

    @Test
    void replacedAndRemovedEntriesGiveTheirWeightBack() {
        cache.put(1, new Value("one", 10));
        cache.put(2, new Value("one", 20));
        cache.put(1, new Value("other", 30));
        cache.merge(2, new Value("one", 500), (present, _) -> present);
        cache.removeIf(2, value -> value.weight() == 500);
        assertThat(cache.weight()).isEqualTo(50);
        cache.removeIf(1, _ -> true);
        assertThat(cache.get(1)).isNull();
        assertThat(cache.weight()).isEqualTo(20);
        cache.clear();
        assertThat(cache.get(2)).isNull();
        assertThat(cache.weight()).isZero();
    }
}
