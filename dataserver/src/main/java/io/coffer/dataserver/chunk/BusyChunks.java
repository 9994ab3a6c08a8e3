package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.VolumeId;
import io.coffer.dataserver.format.ChunkKey;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Locks chunks, so that only one caller at a time changes each. Thread-safe. */
final class BusyChunks {
    private static final long PATIENCE_SECONDS = 10;

    private final Map<ChunkKey, Busy> busy = new ConcurrentHashMap<>();

    /** The right to change one chunk. */
    final class Busy {
        private final ChunkKey key;
        private final boolean creating;
        private final CompletableFuture<Void> over = new CompletableFuture<>();
        private volatile boolean committing;

        private Busy(ChunkKey key, boolean creating) {
            this.key = key;
            this.creating = creating;
        }

        void end() {
            busy.remove(key, this);
            over.complete(null);
        }

        /**
         * The committer calls this and then reads the epoch, while a fence raises the epoch and then reads this, so one sees the
         * other.
         */
        void committing() {
            committing = true;
        }
    }

    int count() {
        return busy.size();
    }

    /** Takes the chunk's lock, or returns null if it is held. */
    @Nullable
    Busy tryBegin(ChunkKey key, boolean creating) {
        Busy mine = new Busy(key, creating);
        return busy.putIfAbsent(key, mine) == null ? mine : null;
    }

    /** Waits for the chunk's lock. Returns null if the chunk is being created. */
    @Nullable
    Busy begin(ChunkKey key) throws ChunkException {
        while (true) {
            Busy mine = new Busy(key, false);
            Busy other = busy.putIfAbsent(key, mine);
            if (other == null) {
                return mine;
            }
            if (other.creating) {
                return null;
            }
            await(other);
        }
    }

    /** Waits until the commits of a volume's chunks that are under way now are over. */
    void awaitCommitting(VolumeId volume) throws ChunkException {
        for (Busy other : busy.values()) {
            if (other.committing && other.key.volume().equals(volume)) {
                await(other);
            }
        }
    }

    private static void await(Busy other) throws ChunkException {
        try {
            other.over.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new ChunkException(ChunkError.OVERLOADED, other.key + " is being changed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }
}
