package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.dataserver.disk.CheckCursor;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** This node's chunks, to be brought up to what the other nodes have. */
public interface OwnChunks extends ChunkStore {
    /** Opens a writer for a chunk that may exist: once committed, it takes the place of what is there. For repair. */
    ChunkWriter replace(ChunkDescriptor descriptor) throws ChunkException;

    /** The possible losses that the cluster map does not show yet. Does not wait for a disk. */
    List<Doubt> doubts();

    /**
     * A disk as the cross-check sees it.
     *
     * @param chunks the number of its chunks
     * @param cursor the position of the cross-check, which the disk stores from time to time
     */
    record CheckedDisk(DiskId id, long chunks, AtomicReference<CheckCursor> cursor) {}

    /** The disks that can be read. Does not wait for a disk. */
    List<CheckedDisk> checkedDisks();

    /**
     * Refuses fences, writes and deletions and pauses compaction, or ends that. Every proof of another member begins with a fence, and no proof may rest on a
     * disk that has started until the cluster map says what it may have lost. Each change also raises the disk's sequence, and an old image
     * would then pass for the disk.
     */
    void refuseChanges(boolean refuse);

    /** Refuses requests with an older epoch of the volume from now on. Unlike a fence, it writes nothing. */
    void learnEpoch(VolumeId volume, long epoch);
}
