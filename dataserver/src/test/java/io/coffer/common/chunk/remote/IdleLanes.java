package io.coffer.common.chunk.remote;

import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Opens lanes ahead of a test's requests, which would not wait for them. */
public final class IdleLanes {
    private IdleLanes() {}

    public static void open(ChunkStore store, int count) {
        List<LaneLease> leases = new ArrayList<>();
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            LaneLease lease = pool(store).tryLease();
            return lease != null && leases.add(lease) && leases.size() == count;
        });
        leases.forEach(LaneLease::giveBack);
    }

    /** Acts as if so much time had passed without a request. */
    public static void age(ChunkStore store, Duration time) throws ChunkException {
        pool(store).closeUnused(System.nanoTime() + time.toNanos());
    }

    private static LanePool pool(ChunkStore store) throws ChunkException {
        return ((RemoteChunkStore) store).shared.get().lanes();
    }
}
