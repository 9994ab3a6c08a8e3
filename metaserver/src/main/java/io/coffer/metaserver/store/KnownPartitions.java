package io.coffer.metaserver.store;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.PartitionId;
import io.coffer.common.unit.HeapShare;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rows of partitions as they are between two commits that change any. Every read and write of an object needs one, and hardly ever a new one: to
 * look each up in the store takes a tenth of a small read's time. Thread-safe.
 */
final class KnownPartitions {
    /** The rows of all instances, so that all groups share one bound. One is below a kilobyte. */
    private static final BoundedCache<Slot, Object> ROWS = BoundedCache.of(HeapShare.KNOWN_PARTITIONS.bytes(), 1 << 10);

    private record Slot(KnownPartitions owner, PartitionId id) {}

    /**
     * The row of a partition; null when there is none.
     *
     * @param read looks it up in a state that these rows are of
     */
    <V> @Nullable V get(PartitionId id, Function<PartitionId, @Nullable V> read) {
        Slot slot = new Slot(this, id);
        @SuppressWarnings("unchecked") // The family has one table, so all rows have one type.
        V known = (V) ROWS.get(slot);
        if (known != null) {
            return known;
        }
        V row = read.apply(id);
        if (row != null) {
            ROWS.put(slot, row);
        }
        return row;
    }
}
