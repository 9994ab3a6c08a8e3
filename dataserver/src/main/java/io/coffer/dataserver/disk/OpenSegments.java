package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Tracks the segment that currently receives each volume member's records. Thread-safe. */
final class OpenSegments {
    private final SegmentTable table;
    private final DiskHealth health;
    private final DiskSpace space;
    private final Map<Stream, Slot> slots = new ConcurrentHashMap<>();
    private final AtomicLong clock = new AtomicLong();

    /** The clock at the last call of {@link #closeIdle}. */
    private volatile long idleUpTo = -1;

    OpenSegments(SegmentTable table, DiskHealth health, DiskSpace space) {
        this.table = table;
        this.health = health;
        this.space = space;
    }

    private record Stream(long volume, int member) {}

    private static final class Slot {
        private final ReentrantLock lock = new ReentrantLock();

        /** Changed under the lock, which also guards the allocation and the trimming of the segment while it is open. */
        private volatile @Nullable Segment segment;

        /** Taken out of the map; guarded by the lock. */
        private boolean removed;

        private volatile long lastUse;
    }

    /** Room for one record of a volume member. */
    Region reserve(long volume, int member, long recordBytes, boolean reclaiming) throws ChunkException {
        Stream stream = new Stream(volume, member);
        while (true) {
            Slot slot = slots.computeIfAbsent(stream, key -> new Slot());
            slot.lastUse = clock.incrementAndGet();
            Region region = reserveIn(slot, stream, recordBytes, reclaiming);
            if (region != null) {
                return region;
            }
        }
    }

    /** Room in the member's open segment; null if blocks or another segment are needed, or if its file would have to be opened. */
    @Nullable
    Region tryReserve(long volume, int member, long recordBytes) {
        Slot slot = slots.get(new Stream(volume, member));
        if (slot == null || !slot.lock.tryLock()) {
            return null;
        }
        try {
            Segment current = slot.segment;
            if (slot.removed
                    || current == null
                    || current.aheadBytes() < recordBytes
                    || !current.tryPin(current.generation())) {
                return null;
            }
            slot.lastUse = clock.incrementAndGet();
            Region region = current.reserveIfReadable(recordBytes);
            current.unpin();
            return region;
        } finally {
            slot.lock.unlock();
        }
    }

    private @Nullable Region reserveIn(Slot slot, Stream stream, long recordBytes, boolean reclaiming)
            throws ChunkException {
        slot.lock.lock();
        try {
            if (slot.removed) {
                return null;
            }
            Segment current = slot.segment;
            Region region = current == null ? null : current.reserveIfReadable(recordBytes);
            if (region == null) {
                closeIdlest(slot);
                Segment next = table.take(stream.volume, stream.member, recordBytes, reclaiming);
                if (current != null) {
                    current.close();
                }
                slot.segment = next;
                region = reserve(next, recordBytes);
            }
            if (region != null
                    && region.place().offset() + recordBytes > region.segment().allocated()) {
                allocate(region, reclaiming);
            }
            return region;
        } finally {
            slot.lock.unlock();
        }
    }

    private @Nullable Region reserve(Segment segment, long recordBytes) throws ChunkException {
        try {
            return segment.reserve(recordBytes);
        } catch (IOException e) { // nothing was written: its file can't be opened
            throw health.readFailed(segment.id(), e);
        }
    }

    /**
     * Allocates a region, or gives it up. The segment also gets up to as much again as it has taken so far, so that its file stays contiguous and
     * most records find their blocks allocated.
     */
    private void allocate(Region region, boolean reclaiming) throws ChunkException {
        boolean allocated = false;
        try {
            long share = Math.min(region.segment().tail(), space.aheadBudget() / Math.max(1, slots.size()));
            space.allocate(region, Math.clamp(spareBytes(), 0, share), reclaiming);
            allocated = true;
        } finally {
            if (!allocated) {
                region.abandon();
            }
        }
    }

    /** Closes the segment that was written to least recently, if too many are open. */
    private void closeIdlest(Slot wanted) {
        if (slots.size() <= DataserverLimits.MAX_OPEN_SEGMENTS) {
            return;
        }
        slots.entrySet().stream()
                .filter(entry -> entry.getValue() != wanted)
                .min(Comparator.comparingLong(entry -> entry.getValue().lastUse))
                .ifPresent(entry -> close(entry.getKey(), entry.getValue()));
    }

    private void close(Stream stream, Slot slot) {
        // Not waiting for it: two threads might wait for each other, and a slot in use isn't idle anyway.
        if (slot.lock.tryLock()) {
            try {
                slot.removed = true;
                slots.remove(stream, slot);
                if (slot.segment != null) {
                    slot.segment.close();
                }
            } finally {
                slot.lock.unlock();
            }
        }
    }

    /** Closes the segments that have taken no record since the last call. */
    void closeIdle() {
        long before = idleUpTo;
        idleUpTo = clock.get();
        slots.forEach((stream, slot) -> {
            if (slot.lastUse <= before) {
                close(stream, slot);
            }
        });
    }

    /** An action on an open segment. */
    interface Visitor {
        void visit(Segment segment) throws ChunkException;
    }

    /** Visits the open segments in which no room is being reserved, and keeps writers from reserving any meanwhile. */
    void visit(Visitor visitor) throws ChunkException {
        for (Slot slot : slots.values()) {
            if (slot.lock.tryLock()) {
                try {
                    Segment segment = open(slot);
                    if (segment != null) {
                        visitor.visit(segment);
                    }
                } finally {
                    slot.lock.unlock();
                }
            }
        }
    }

    /** The open segment of a volume member, if it has one. */
    @Nullable
    Segment of(long volume, int member) {
        Slot slot = slots.get(new Stream(volume, member));
        return slot == null ? null : open(slot);
    }

    private static @Nullable Segment open(Slot slot) {
        Segment segment = slot.segment;
        return segment != null && segment.phase() == Segment.Phase.OPEN ? segment : null;
    }

    /** Takes no more records into a segment. Its member gets another one with its next record. */
    void close(Segment segment) {
        Stream stream = new Stream(segment.volume(), segment.member());
        Slot slot = slots.get(stream);
        if (slot != null && slot.segment == segment) {
            close(stream, slot);
        }
    }

    /** Continues with a segment that a start found open; there must be no other of its volume member yet. */
    boolean adopt(Segment segment) {
        Slot slot = new Slot();
        slot.segment = segment;
        return slots.size() < DataserverLimits.MAX_OPEN_SEGMENTS
                && slots.putIfAbsent(new Stream(segment.volume(), segment.member()), slot) == null;
    }

    /** The bytes that open and free data segments have allocated for future records. */
    long aheadBytes() {
        long bytes = table.aheadBytes();
        for (Slot slot : slots.values()) {
            Segment segment = open(slot);
            bytes += segment == null ? 0 : segment.aheadBytes();
        }
        return bytes;
    }

    /** The bytes that may still be allocated ahead; negative if the budget has shrunk. */
    long spareBytes() {
        return space.aheadBudget() - aheadBytes();
    }

    /** The size up to which a freed segment may keep its blocks. Only a recycled segment has its last page allocated. */
    long recyclableBytes() {
        long old = table.aheadBytes();
        for (Slot slot : slots.values()) {
            Segment segment = open(slot);
            old += segment != null && segment.allocated() == segment.size() ? segment.aheadBytes() : 0;
        }
        return Math.min(spareBytes(), DataserverLimits.MAX_RECYCLED_BYTES - old);
    }
}
