package io.coffer.gateway.core.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.unit.HeapPool;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BacklogTest {
    private static final List<byte[]> RECORD = List.of(new byte[1000]);

    private final HeapPool pool = new HeapPool(170L << 20);
    private final Backlog backlog = new Backlog(Series.CHANGES, 1 << 20, pool, 0);

    @Test
    void recordsHaveRoomBesideOtherWorkUntilThePoolIsFull() {
        pool.add(pool.limit(HeapPool.Use.METADATA_CALLS));
        assertThat(backlog.add("", RECORD)).isTrue();

        pool.add(pool.left(HeapPool.Use.AUDIT));
        assertThat(backlog.add("", RECORD)).isFalse();

        backlog.settle(backlog.next(0, false, 1).orElseThrow(), true, 0);
        assertThat(backlog.add("", RECORD)).isTrue();
    }

    @Test
    void anEndedDestinationGivesItsMemoryBackOnce() {
        backlog.add("", RECORD);

        backlog.leavePool();
        backlog.settle(backlog.next(0, false, 1).orElseThrow(), true, 0);

        assertThat(pool.left(HeapPool.Use.AUDIT)).isEqualTo(pool.limit(HeapPool.Use.AUDIT));
    }
}
