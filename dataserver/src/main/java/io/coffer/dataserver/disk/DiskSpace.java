package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.FileSystem;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Allocates the blocks of records, and keeps the reserve that deletes, compaction and the index need on a full disk. Thread-safe.
 *
 * <p>A record is refused if it would use the reserve. All writes are refused if something else has consumed half of the reserve. Free
 * space is polled, so a disk recovers without a restart.
 */
final class DiskSpace {
    private final FileSystem files;
    private final String path;
    private final DiskHealth health;
    private final LongSupplier liveBytes;
    private final long segmentBytes;
    private final long reserveBytes;
    private volatile FileSystem.Space last;

    /** The size of the metadata backup on this disk. Records leave as much again free, because a new backup is written before the old one goes. */
    private final AtomicLong backupBytes = new AtomicLong();

    /** Held from a look at the free space until the allocation that relies on it. Guards the fields that follow. */
    private final ReentrantLock allocating = new ReentrantLock();

    private long refusedBytes;
    private int checksSinceRefusal;

    DiskSpace(FileSystem files, String path, DiskHealth health, DiskOptions options, LongSupplier liveBytes)
            throws IOException {
        this.files = files;
        this.path = path;
        this.health = health;
        this.liveBytes = liveBytes;
        this.last = files.space();
        this.segmentBytes = options.segmentBytes(last.totalBytes());
        this.reserveBytes = options.reserveBytes(last.totalBytes());
    }

    long segmentBytes() {
        return segmentBytes;
    }

    long totalBytes() {
        return last.totalBytes();
    }

    /** The free bytes beside the reserve, as last seen; negative while the reserve is in use. */
    long roomBytes() {
        return last.usableBytes() - withheldBytes();
    }

    private long withheldBytes() {
        return reserveBytes + backupBytes.get();
    }

    void countBackup(long bytes) {
        backupBytes.addAndGet(bytes);
    }

    /**
     * The backup may also use a quarter of the reserve, so that a full disk can take the place of a lost one. Its small records may use a little
     * more, because it needs them to delete its pieces.
     */
    void requireRoomForBackup(long bytes, boolean isPiece) throws ChunkException {
        if (sample().usableBytes() - bytes < reserveBytes / 8 * (isPiece ? 6 : 5)) {
            throw new ChunkException(ChunkError.DISK_FULL, "the disk is full");
        }
    }

    /** Whether so little is free that holes are worth their price. */
    boolean isTight() {
        return roomBytes() < totalBytes() * DataserverLimits.TIGHT_BELOW;
    }

    /** The bytes that open and free data segments together may allocate for future records. */
    long aheadBudget() {
        long ofSpace = Math.min(
                totalBytes() / DataserverLimits.AHEAD_DISK_FRACTION,
                roomBytes() / DataserverLimits.AHEAD_FREE_FRACTION);
        long budget = Math.min(ofSpace, liveBytes.getAsLong() / DataserverLimits.AHEAD_DATA_FRACTION);
        return health.isFull() ? 0 : Math.max(0, budget);
    }

    /**
     * Allocates the blocks that a region lacks, so that neither its writes nor their sync run out of space. Only one thread at a time may
     * allocate in a segment.
     *
     * @param aheadBytes allocated behind the region as well, as far as the segment and the free space allow
     * @param reclaiming whether half of the reserve may be used
     * @throws ChunkException DISK_FULL, after which the disk reports that it is full
     */
    void allocate(Region region, long aheadBytes, boolean reclaiming) throws ChunkException {
        Segment segment = region.segment();
        long from = Math.max(segment.allocated(), region.place().offset());
        long needed = region.place().offset() + region.length() - from;
        allocating.lock();
        try {
            requireRoom(needed, reclaiming);
            long ahead = Math.clamp((roomBytes() - needed) / DataserverLimits.AHEAD_FREE_FRACTION, 0, aheadBytes);
            long bytes = segment.allocate(from, needed + ahead);
            last = new FileSystem.Space(totalBytes(), Math.max(0, last.usableBytes() - bytes));
        } catch (IOException e) {
            throw e instanceof ChunkException known ? known : health.allocationFailed(e);
        } finally {
            allocating.unlock();
        }
    }

    private void requireRoom(long bytes, boolean reclaiming) throws ChunkException {
        long usable = sample().usableBytes();
        if (usable - bytes < (reclaiming ? reserveBytes / 2 : withheldBytes())) {
            refusedBytes = bytes;
            checksSinceRefusal = 0;
            health.full("%d bytes are free, %d of them in reserve".formatted(usable, withheldBytes()));
            throw new ChunkException(ChunkError.DISK_FULL, "disk " + path + " is full");
        }
    }

    /** Looks at the disk again. A disk that has refused a long record takes shorter ones again after a few checks. */
    void check() throws ChunkException {
        allocating.lock();
        try {
            long usable = sample().usableBytes();
            if (++checksSinceRefusal > DataserverLimits.CHECKS_AFTER_REFUSAL) {
                refusedBytes = 0;
            }
            if (usable < reserveBytes / 2) {
                health.full("%d bytes are free, half of the reserve is gone".formatted(usable));
            } else if (usable - withheldBytes() >= Math.max(refusedBytes, DataserverLimits.MIN_ROOM_BYTES)) {
                health.roomAgain();
            }
        } finally {
            allocating.unlock();
        }
    }

    /** Notes space that was given back. */
    void refresh() throws ChunkException {
        allocating.lock();
        try {
            sample();
        } finally {
            allocating.unlock();
        }
    }

    private FileSystem.Space sample() throws ChunkException {
        try {
            FileSystem.Space now = files.space();
            last = now;
            return now;
        } catch (IOException e) {
            throw health.readFailed(DiskHealth.NO_SEGMENT, e);
        }
    }
}
