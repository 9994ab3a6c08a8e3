package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.FileSystem;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;

/**
 * Reserves the space that deletes and the index need on a full disk. Thread-safe.
 *
 * <p>A new segment is refused if it would use the reserve. All writes are refused if something else has consumed half of the
 * reserve. Free space is polled, so a disk recovers without a restart.
 */
final class DiskSpace {
    private final FileSystem files;
    private final String path;
    private final DiskHealth health;
    private final long segmentBytes;
    private final long reserveBytes;
    private volatile FileSystem.Space last;

    DiskSpace(FileSystem files, String path, DiskHealth health, DiskOptions options) throws IOException {
        this.files = files;
        this.path = path;
        this.health = health;
        this.last = files.space();
        this.segmentBytes = options.segmentBytes(last.totalBytes());
        this.reserveBytes = options.reserveBytes(last.totalBytes());
    }

    long segmentBytes() {
        return segmentBytes;
    }

    /**
     * The size of the next segment while so many volume members are being written. Each of them holds the unwritten rest of a segment, which
     * no other can use. Segments therefore shrink with the free space, or a small disk would be full of empty ones.
     */
    long segmentBytes(int openSegments) throws ChunkException {
        if (openSegments <= DataserverLimits.FEW_OPEN_SEGMENTS) {
            return segmentBytes;
        }
        long share = (sample().usableBytes() - reserveBytes) / openSegments;
        long bytes = Math.max(DataserverLimits.MIN_SHARED_SEGMENT_BYTES, share / DataserverLimits.SEGMENTS_PER_SHARE);
        return Math.min(segmentBytes, bytes - bytes % DataserverLimits.MIN_SHARED_SEGMENT_BYTES);
    }

    long reserveBytes() {
        return reserveBytes;
    }

    FileSystem.Space last() {
        return last;
    }

    /** Whether so little is free that holes are worth their price. */
    boolean isTight() {
        FileSystem.Space now = last;
        return now.usableBytes() - reserveBytes < now.totalBytes() * DataserverLimits.TIGHT_BELOW;
    }

    /** Refuses, and says that the disk is full, if so many more bytes would go into the reserve, or into half of it. */
    void requireRoom(long bytes, boolean reclaiming) throws ChunkException {
        long usable = sample().usableBytes();
        if (usable - bytes < (reclaiming ? reserveBytes / 2 : reserveBytes)) {
            health.full("%d bytes are free, %d of them in reserve".formatted(usable, reserveBytes));
            throw new ChunkException(ChunkError.DISK_FULL, "disk " + path + " is full");
        }
    }

    /** Whether so many more bytes leave the reserve alone. */
    boolean hasRoom(long bytes) throws ChunkException {
        return sample().usableBytes() - bytes >= reserveBytes;
    }

    /** Looks at the disk again. */
    void check(boolean freeSegments) throws ChunkException {
        long usable = sample().usableBytes();
        if (usable < reserveBytes / 2) {
            health.full("%d bytes are free, half of the reserve is gone".formatted(usable));
        } else if (freeSegments || usable - segmentBytes >= reserveBytes) {
            health.roomAgain();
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
