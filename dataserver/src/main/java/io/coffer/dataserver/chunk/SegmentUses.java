package io.coffer.dataserver.chunk;

import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.VolumeId;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Segment;
import io.coffer.dataserver.format.SegmentHeader;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Tracks the live data in each segment of a disk. The index writer's thread changes it, and any thread may read it. */
final class SegmentUses {
    private final Map<Long, SegmentUse> uses = new ConcurrentHashMap<>();
    private final AtomicLong liveBytes = new AtomicLong();
    private final AtomicLong changes = new AtomicLong();
    private final AtomicLong liveRecords = new AtomicLong();
    private final Signal changed = new Signal();

    /** Returns the use of the segment's given generation, ignoring other generations. */
    SegmentUse of(long segment, long generation) {
        SegmentUse use = uses.get(segment);
        return use != null && use.generation() == generation ? use : SegmentUse.none(generation);
    }

    /**
     * Whether a segment is full and nothing in it is needed. The answer is final on the index writer's thread; others may be told so of a
     * segment whose last changes aren't counted yet.
     *
     * @param erasedBefore every dead record with a lower number is erased
     */
    boolean isUnneeded(Segment segment, long erasedBefore) {
        if (segment.phase() != Segment.Phase.FULL || !segment.isSettled()) {
            return false;
        }
        SegmentUse use =
                of(segment.id(), segment.generation()); // after the look at what is settled, which is counted before
        return use.liveRecords() == 0 && (segment.kind() == SegmentHeader.Kind.DATA || use.lastDead() < erasedBefore);
    }

    /** Whether the index knows this generation of the segment. */
    boolean knows(long segment, long generation) {
        SegmentUse use = uses.get(segment);
        return use != null && use.generation() == generation;
    }

    void set(long segment, SegmentUse use) {
        count(use.liveBytes(), use.liveRecords(), uses.put(segment, use));
    }

    void change(long segment, long generation, UnaryOperator<SegmentUse> change) {
        set(segment, change.apply(of(segment, generation)));
    }

    void forget(long segment) {
        count(0, 0, uses.remove(segment));
    }

    private void count(long bytes, long records, @Nullable SegmentUse before) {
        changes.incrementAndGet();
        liveRecords.addAndGet(records - (before == null ? 0 : before.liveRecords()));
        liveBytes.addAndGet(bytes - (before == null ? 0 : before.liveBytes()));
        changed.raise();
    }

    Signal changed() {
        return changed;
    }

    Collection<Map.Entry<Long, SegmentUse>> all() {
        return uses.entrySet();
    }

    /** Sums the data segments of each volume. A segment belongs to one volume member. */
    Map<VolumeId, MemberBytes> memberBytes(LocalDisk disk) {
        Map<VolumeId, MemberBytes> members = new HashMap<>();
        uses.forEach((id, use) -> {
            Segment segment = disk.segment(id);
            long volume = segment == null ? 0 : segment.volume();
            if (segment != null && volume != 0 && segment.generation() == use.generation()) {
                long written = segment.tail() - SegmentHeader.RECORDS_START - use.erasedBytes();
                MemberBytes bytes = new MemberBytes(use.liveBytes(), Math.max(use.liveBytes(), written));
                members.merge(new VolumeId(volume), bytes, MemberBytes::plus);
            }
        });
        return members;
    }

    long changes() {
        return changes.get();
    }

    long liveRecords() {
        return liveRecords.get();
    }

    long liveBytes() {
        return liveBytes.get();
    }
}
