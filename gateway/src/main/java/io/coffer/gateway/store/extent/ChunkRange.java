package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.gateway.store.placement.ReadOrder;

/** A byte range to read from an extent or from its chunks. For a replicated extent the two are the same. */
record ChunkRange(Volume volume, ExtentId extent, long position, int length) {
    /** The index in the code of the chunk that a place stores. */
    int piece(ReadOrder.Copy copy) {
        return volume.scheme().piece(copy.index());
    }

    ChunkAddress chunk(ReadOrder.Copy copy) {
        return new ChunkAddress(copy.place().disk(), volume.id(), volume.epoch(), extent, copy.index());
    }

    /** Other bytes of the same extent. */
    ChunkRange part(long otherPosition, int otherLength) {
        return new ChunkRange(volume, extent, otherPosition, otherLength);
    }
}
