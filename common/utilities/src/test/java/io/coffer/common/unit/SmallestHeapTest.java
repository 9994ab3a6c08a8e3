package io.coffer.common.unit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Adds up the shares of the heap, from that of the smallest budget on. CacheLimitsTest compares them with the limits of the real caches. */
final class SmallestHeapTest {
    private static final long SMALLEST = 170L << 20;

    @Test
    void theSharesTogetherLeaveATenthOfEveryHeap() {
        assertThat(LongStream.iterate(SMALLEST, heap -> heap <= 32L << 30, heap -> heap + (1 << 20))
                        .filter(heap -> sum(heap) > heap * 9 / 10)
                        .findFirst())
                .as("a heap that is too small")
                .isEmpty();
    }

    private static long sum(long heap) {
        return Arrays.stream(HeapShare.values())
                .mapToLong(share -> share.bytesIn(heap))
                .sum();
    }

    @Test
    void aShareGrowsEvenlyBetweenItsStatedSizes() {
        assertThat(LongStream.of(32, 170, 341, 512, 16_384, 65_536)
                        .map(heap -> HeapShare.POOL.bytesIn(heap << 20) >> 20))
                .containsExactly(80L, 80L, 136L, 192L, 8192L, 8192L);
    }

    @Test
    void eachUseOfThePoolHasRoomAfterTheEarlierOnesAndAllStayWithinItsShares() {
        HeapPool pool = new HeapPool(SMALLEST);
        long taken = 0;
        for (HeapPool.Use use : HeapPool.Use.values()) {
            assertThat(pool.left(use)).as("the room for %s", use).isPositive();
            while (pool.tryTake(use, 1 << 20)) {
                taken += 1 << 20;
            }
        }

        assertThat(taken)
                .isEqualTo(HeapShare.POOL.bytesIn(SMALLEST)
                        + HeapShare.POOL_FOR_METADATA_CALLS.bytesIn(SMALLEST)
                        + HeapShare.POOL_FOR_AUDIT.bytesIn(SMALLEST));
    }
}
