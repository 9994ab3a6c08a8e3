package io.coffer.dataserver.disk;

import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.RecordLayout;
import io.coffer.dataserver.format.SegmentHeader;

/**
 * Configures the use of a disk.
 *
 * @param segmentBytes the size of a segment; 0 to choose by the size of the disk. A longer record gets a segment of its own size
 * @param marksSegmentBytes the size of a segment of marks
 * @param reserveBytes free space that is kept for deletes and the index; -1 to choose by the size of the disk
 * @param minHoleBytes shorter dead records are not punched out: a segment that is recycled whole is faster to write
 * @param minHoleBytesWhenTight the same while little space is free
 * @param maxOpenFiles segment files kept open for reading
 */
public record DiskOptions(
        long segmentBytes,
        long marksSegmentBytes,
        long reserveBytes,
        long minHoleBytes,
        long minHoleBytesWhenTight,
        int maxOpenFiles) {
    public static final DiskOptions DEFAULT = new DiskOptions(
            0,
            DataserverLimits.DEFAULT_MARKS_SEGMENT_BYTES,
            -1,
            DataserverLimits.DEFAULT_MIN_HOLE_BYTES,
            DataserverLimits.DEFAULT_MIN_HOLE_BYTES_WHEN_TIGHT);

    /** Keeps as many files open as is usual. */
    public DiskOptions(
            long segmentBytes,
            long marksSegmentBytes,
            long reserveBytes,
            long minHoleBytes,
            long minHoleBytesWhenTight) {
        this(
                segmentBytes,
                marksSegmentBytes,
                reserveBytes,
                minHoleBytes,
                minHoleBytesWhenTight,
                DataserverLimits.MAX_OPEN_FILES);
    }

    public DiskOptions {
        requireSegmentSize("segment", segmentBytes == 0 ? DataserverLimits.DEFAULT_SEGMENT_BYTES : segmentBytes);
        requireSegmentSize("marks segment", marksSegmentBytes);
    }

    private static void requireSegmentSize(String what, long bytes) {
        if (bytes < DataserverLimits.MIN_SEGMENT_BYTES
                || bytes > DataserverLimits.MAX_SEGMENT_BYTES
                || bytes % RecordLayout.ALIGNMENT != 0) {
            throw new IllegalArgumentException("a " + what + " can't have " + bytes + " bytes");
        }
    }

    long segmentBytes(long diskBytes) {
        if (segmentBytes != 0) {
            return segmentBytes;
        }
        long part = Long.highestOneBit(Math.max(1, diskBytes / DataserverLimits.SEGMENTS_PER_DISK));
        return Math.clamp(part, DataserverLimits.MIN_AUTOMATIC_SEGMENT_BYTES, DataserverLimits.DEFAULT_SEGMENT_BYTES);
    }

    /** The size of a segment that takes such a record before its unused last page. */
    static long segmentBytesFor(long usual, long recordBytes) {
        return Math.max(usual, SegmentHeader.RECORDS_START + recordBytes + RecordLayout.ALIGNMENT);
    }

    public long reserveBytes(long diskBytes) {
        if (reserveBytes >= 0) {
            return reserveBytes;
        }
        long part = (long) (diskBytes * DataserverLimits.DEFAULT_RESERVE_PART);
        return Math.min(
                DataserverLimits.MAX_RESERVE_BYTES,
                Math.max(part, DataserverLimits.RESERVE_SEGMENTS * segmentBytes(diskBytes)));
    }
}
