package io.coffer.gateway.access.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.unit.HeapPool;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SharedBytesTest {
    @Test
    void requestsGetOnlyTheRoomThatOtherWorkLeavesInThePool() {
        HeapPool pool = new HeapPool(170L << 20);
        SharedBytes requests = new SharedBytes("requests", pool);
        Party party = new Party("tenant", "");
        long half = pool.limit(HeapPool.Use.REQUESTS) / 2;

        pool.add(half);
        assertThat(requests.tryHold(party, half)).isNull();

        pool.add(-half);
        try (MemoryLease _ = requests.tryHold(party, half)) {
            assertThat(pool.left(HeapPool.Use.REQUESTS)).isEqualTo(half);
        }
        assertThat(pool.left(HeapPool.Use.REQUESTS)).isEqualTo(2 * half);
    }

    @Test
    void poolsWhoseSizesExceedTheHeapShareOneBound() {
        long heap = Runtime.getRuntime().maxMemory();
        long free = SharedBytes.HEAP.left();
        List<SharedBytes> pools = List.of(new SharedBytes("one", heap, 1), new SharedBytes("other", heap, 5));
        List<MemoryLease> leases = new ArrayList<>();
        long taken = 0;
        for (int tenant = 0; tenant < 100; tenant++) {
            MemoryLease lease = pools.get(tenant % 2).tryHold(new Party("tenant-" + tenant, ""), heap / 100);
            if (lease != null) {
                leases.add(lease);
                taken += heap / 100 * (tenant % 2 == 0 ? 1 : 5);
            }
        }
        leases.forEach(MemoryLease::close);
        assertThat(taken).isBetween(free * 9 / 10, heap / 2);
        assertThat(SharedBytes.HEAP.left()).isEqualTo(free);
    }
}
