package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.id.DiskId;
import java.util.List;
import java.util.Optional;

/** Receives missing, unreadable and corrupt chunks for repair, possibly more than once. It must be quick. */
@FunctionalInterface
public interface CorruptionListener {
    /** @param what is wrong, for people */
    void damaged(ChunkAddress chunk, String what);

    /** Somebody says that a chunk should be here, and isn't. */
    default void missing(ChunkAddress chunk) {}

    /** The missing chunks of a disk that still wait for repair; empty if the listener keeps no list. */
    default Optional<List<ChunkAddress>> missingOn(DiskId disk) {
        return Optional.empty();
    }

    /** The number of chunks that wait or are being repaired. */
    default int backlog() {
        return 0;
    }

    /** Whether it drops further chunks now, so that they have to be told again later. */
    default boolean isFull() {
        return false;
    }
}
