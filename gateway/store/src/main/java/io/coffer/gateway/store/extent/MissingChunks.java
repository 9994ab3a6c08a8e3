package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies dataservers of missing chunks, so that they repair them from the other members. Callers do not wait: if a notification is
 * lost, the next read finds the gap again. Thread-safe.
 */
public final class MissingChunks implements RepairRequests {
    private static final Logger LOG = LoggerFactory.getLogger(MissingChunks.class);

    /** Each takes a virtual thread for as long as the dataserver needs to answer. */
    private static final int MAX_AT_A_TIME = 64;

    private final ChunkStores stores;
    private final Semaphore free = new Semaphore(MAX_AT_A_TIME);

    public MissingChunks(ChunkStores stores) {
        this.stores = stores;
    }

    @Override
    public void report(Volume volume, ExtentId extent, int index) {
        Member member = volume.members().get(index);
        ChunkAddress chunk = new ChunkAddress(member.disk(), volume.id(), volume.epoch(), extent, index);
        if (free.tryAcquire()) {
            Thread.ofVirtual().name("report of a missing chunk").start(() -> sendReport(member, chunk));
        }
    }

    private void sendReport(Member member, ChunkAddress chunk) {
        try {
            var store = stores.of(member.node());
            if (store.isPresent()) {
                store.get().reportMissing(chunk);
            }
        } catch (ChunkException e) {
            LOG.debug("cannot report a missing chunk to disk {}: {}", chunk.disk(), e.getMessage());
        } finally {
            free.release();
        }
    }
}
