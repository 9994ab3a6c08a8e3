package io.coffer.metaserver.state.bucket;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.metaserver.store.Reader;

/** Finds the partition a caller means. */
public final class Partitions {
    private Partitions() {}

    /**
     * The partition, which is open.
     *
     * @throws RefusedException WRONG_PARTITION if the caller's map is stale, NO_SUCH_BUCKET if the partition was closed
     */
    public static StoredPartition require(Reader reader, PartitionRef ref) throws RefusedException {
        if (ref.isPast()) {
            throw new RefusedException(Refusal.READ_ONLY_VIEW);
        }
        StoredPartition stored = find(reader, ref);
        if (stored.closed()) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        return current(reader, ref, stored);
    }

    /** The same, but the partition may be closed. A forced deletion closes it, and opens it again if it has locked versions. */
    public static StoredPartition requireOpenOrClosed(Reader reader, PartitionRef ref) throws RefusedException {
        return current(reader, ref, find(reader, ref));
    }

    /** The partition for a read that a view may make too, even after the deletion of its bucket. OUTSIDE_WINDOW. */
    public static StoredPartition requireReadable(Reader reader, PartitionRef ref) throws RefusedException {
        if (!ref.isPast()) {
            return require(reader, ref);
        }
        StoredPartition stored = requireOpenOrClosed(reader, ref);
        Histories.requireMoment(reader, stored, ref.momentMicros());
        return stored;
    }

    private static StoredPartition current(Reader reader, PartitionRef ref, StoredPartition stored)
            throws RefusedException {
        if (stored.partition().epoch() != ref.epoch()) {
            throw new RefusedException(Refusal.WRONG_PARTITION);
        }
        reader.noteRequest(ref.partition());
        return stored;
    }

    /** The same, but the partition may have been closed or changed. */
    public static StoredPartition find(Reader reader, PartitionRef ref) throws RefusedException {
        StoredPartition stored = reader.partition(BucketRows.PARTITIONS, ref.partition());
        if (stored == null || stored.gone() || !stored.bucket().equals(ref.bucket())) {
            throw new RefusedException(Refusal.WRONG_PARTITION);
        }
        return stored;
    }

    /** The open partition, which holds the key. */
    public static StoredPartition require(Reader reader, PartitionRef ref, String key) throws RefusedException {
        return holding(require(reader, ref), key);
    }

    /** WRONG_PARTITION unless the partition holds the key. */
    public static StoredPartition holding(StoredPartition stored, String key) throws RefusedException {
        if (!stored.contains(key)) {
            throw new RefusedException(Refusal.WRONG_PARTITION);
        }
        return stored;
    }
}
