package io.coffer.dataserver.format;

/** The bounds of the dataserver. */
public final class DataserverLimits {
    /** A segment of a large disk; its file has this length from the start, and gets blocks as it fills. */
    public static final long DEFAULT_SEGMENT_BYTES = 256L << 20;

    /** Segments of small disks are a {@value #SEGMENTS_PER_DISK}th of it, but not smaller than this. */
    public static final long MIN_AUTOMATIC_SEGMENT_BYTES = 8L << 20;

    /** How many segments a disk should have at least, so that compacting one needs little of it. */
    public static final long SEGMENTS_PER_DISK = 128;

    /** The smallest segment that can be configured: room for a few records. */
    public static final long MIN_SEGMENT_BYTES = 64L << 10;

    /** The largest segment. Offsets would allow more, but recycling would not. */
    public static final long MAX_SEGMENT_BYTES = 4L << 30;

    /** A marks segment: 256 groups of deletes. It is fully allocated, so that a full disk can delete. */
    public static final long DEFAULT_MARKS_SEGMENT_BYTES = 1L << 20;

    /** Free segments kept for reuse; more are deleted, so that their space shows as free. */
    public static final int MAX_FREE_SEGMENTS = 4;

    /** Old bytes in recycled segments that are free or open. A start after a crash reads through them, which takes a hard disk 16 seconds. */
    public static final long MAX_RECYCLED_BYTES = 3L << 30;

    /** Marks segments kept for reuse; one is enough for a delete on a full disk, two for a change of segments meanwhile. */
    public static final int MAX_FREE_MARKS_SEGMENTS = 2;

    /**
     * Volume members being written on one disk at a time; the idlest one's segment is closed for another. A disk has about ten members for
     * each kind of volume. With more members than this, nearly every record needs a new segment.
     */
    public static final int MAX_OPEN_SEGMENTS = 256;

    /** Space is allocated ahead for at most the disk's size divided by this, and given back when twice as much is. */
    public static final int AHEAD_DISK_FRACTION = 200;

    /** The same for the disk's live records. */
    public static final int AHEAD_DATA_FRACTION = 2;

    /** The same for the disk's free space. */
    public static final int AHEAD_FREE_FRACTION = 4;

    /** A full disk takes writes again when this much is free beside its reserve. */
    public static final long MIN_ROOM_BYTES = 1L << 20;

    /** A disk that lacks room for a long record counts as full for so many checks of its space, so that the cluster learns of it. */
    public static final int CHECKS_AFTER_REFUSAL = 5;

    /** Segment files of one disk kept open for reading. */
    public static final int MAX_OPEN_FILES = 512;

    /** Chunks being written on one disk. */
    public static final int MAX_OPEN_WRITERS = 4096;

    /** Buffers for chunks that are collected, written or read, per store. */
    public static final long DEFAULT_BUFFER_BYTES = 96L << 20;

    /** The size of a write past the page cache: enough for a disk's full rate (decision 0006), and a page for a record's head. */
    public static final int LONG_WRITE_BYTES = (512 << 10) + RecordLayout.ALIGNMENT;

    /** The threads of one disk that perform such writes; more would not raise its throughput. */
    public static final int LONG_WRITE_THREADS = 4;

    /** Bytes of long records in one disk's page cache from which on they are synced, and their writers wait (decision 0049). */
    public static final long MAX_CACHED_BYTES = 96L << 20;

    /** Threads of one disk that sync segments beside its committer. They end when they are idle (decision 0024). */
    public static final int SYNC_THREADS = 31;

    /** Changes of one disk that wait to be put into its index; appends wait when there are more. */
    public static final int MAX_WAITING_INDEX_CHANGES = 32 * 1024;

    /** Changes put into the index with one batch. */
    public static final int MAX_INDEX_BATCH = 1024;

    /** The index is flushed after this many appended bytes, which bounds the rescan at a start. */
    public static final long INDEX_FLUSH_BYTES = 256L << 20;

    /** The index is also flushed after this many changes. */
    public static final int INDEX_FLUSH_CHANGES = 64 * 1024;

    /** Memory per disk for the entries and block checksums of recently read chunks: 16,000 short chunks, or 60 GB of long ones. */
    public static final long MAX_HOT_BYTES = 4L << 20;

    /** Commits of one disk made durable with one sync. */
    public static final int MAX_COMMIT_GROUP = 4096;

    /**
     * A disk is given up when reads have failed in this many different segments since the last successful read. Errors
     * in fewer places are bad sectors, which lose only the data on them, however often they are hit.
     */
    public static final int MAX_UNREADABLE_SEGMENTS_IN_A_ROW = 16;

    /** A caller waits this long for a disk. While a call to the disk is older than this, new requests are refused at once. */
    public static final int DISK_DEADLINE_SECONDS = 10;

    /** While a call to a disk is older than this, the disk counts as failed. Linux gives a drive as long to answer a command. */
    public static final int HUNG_DISK_FAILS_SECONDS = 30;

    /** Pages that can't be read in a row, after which a scan leaves the rest of the segment: a disk may take seconds for each. */
    public static final int MAX_UNREADABLE_PAGES_IN_A_ROW = 16;

    /** A segment that can't be opened is tried so often by the scrubber before all chunks in it are reported. */
    public static final int SCRUB_ATTEMPTS = 3;

    /** A segment's header is read so often at a start before the segment counts as unreadable. */
    public static final int HEADER_READ_ATTEMPTS = 3;

    /**
     * The most chunks of any volume that are scanned for one page of a volume's listing: about a quarter of a second.
     */
    public static final int MAX_LIST_LOOKS = 200_000;

    /** Shorter dead records aren't punched out, so that their segment is recycled with its blocks written (decision 0006). */
    public static final long DEFAULT_MIN_HOLE_BYTES = 1L << 20;

    /** The shortest hole when space is tight. A shorter one would fragment the file for little gain. */
    public static final long DEFAULT_MIN_HOLE_BYTES_WHEN_TIGHT = 64L << 10;

    /** Space is tight when less than this part of a disk is free. */
    public static final double TIGHT_BELOW = 0.1;

    /** Dead records erased with one sync per segment. */
    public static final int ERASE_BATCH = 512;

    /** The size of the reads that scan a segment. */
    public static final int SCAN_BUFFER_BYTES = 1 << 20;

    /** The fraction of a disk that is kept free as its reserve. */
    public static final double DEFAULT_RESERVE_PART = 0.02;

    /** The least reserve, in segments. */
    public static final int RESERVE_SEGMENTS = 2;

    /** The largest reserve. */
    public static final long MAX_RESERVE_BYTES = 64L << 30;

    private DataserverLimits() {}
}
