package io.coffer.dataserver.disk;

import io.coffer.dataserver.format.DataserverLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Bounds the bytes of long records that wait in one disk's page cache. Linux would take gigabytes, and a sync would then last so long that the
 * disk counted as hanging. No durability depends on this count. Guarded by the lock of the {@link Committer}.
 */
final class CachedBytes {
    private final Map<Segment, Long> bySegment = new LinkedHashMap<>();
    private long total;

    void add(Segment segment, long bytes) {
        bySegment.merge(segment, bytes, Long::sum);
        total += bytes;
    }

    boolean isFull() {
        return total >= DataserverLimits.MAX_CACHED_BYTES;
    }

    /** Forgets the bytes that a group is about to sync. At the limit, it first extends the group to all segments with such bytes. */
    void leaveTo(List<Pending> group) {
        if (isFull()) {
            for (Segment segment : bySegment.keySet()) {
                if (segment.tryPin(segment.generation())) {
                    group.add(new Pending.WriteBack(segment));
                }
            }
            bySegment.clear();
            total = 0;
        } else if (total > 0) {
            for (Pending pending : group) {
                if (pending instanceof Pending.Append append) {
                    total -= Objects.requireNonNullElse(
                            bySegment.remove(append.region().segment()), 0L);
                }
            }
        }
    }
}
