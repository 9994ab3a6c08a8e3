package io.coffer.metaserver.background;

import io.coffer.common.repair.RepairCapacity;
import java.time.Duration;

/** The bounds of background work: the size of one step, and the pause before the next. */
final class Limits {
    /** The age from which on the rules refuse to commit an extent. */
    static final Duration COMMIT_LIMIT = io.coffer.metaserver.state.StateLimits.COMMIT_LIMIT;

    /** How long a step waits for one answer of a group. */
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

    /** Extents deleted by one step of the reclaimer: a few syncs of each disk. Writes to a disk are refused when some thousand changes are under way. */
    static final int RECLAIMED_PER_STEP = 512;

    /** In a large cluster a step takes this many extents for each disk, so that a sync still serves many deletions. */
    static final int RECLAIMED_PER_DISK = 16;

    /** A due deletion or release is late after this time. */
    static final Duration RECLAIM_DEADLINE = Duration.ofHours(1);

    /** The delay of a failed deletion while the cluster map shows its disk as present. A quick restart never appears on the map, so no return ends this wait. */
    static final Duration BRIEFLY_POSTPONED_FOR = Duration.ofSeconds(30);

    /** Volumes whose extents one search looks for. */
    static final int VOLUMES_PER_SEARCH = 10_000;

    /** How soon an unneeded volume that still held extents is searched again. */
    static final Duration USED_VOLUMES_EVERY = Duration.ofMinutes(10);

    /** How long the reclaimer waits for the slowest disk before it goes on without it. */
    static final Duration DELETES_WAIT = Duration.ofSeconds(5);

    /** How long it may take until the space of deleted chunks is free and the cluster map shows that. */
    static final Duration FREED_SPACE_REPORTED = Duration.ofSeconds(10);

    /** Disks on which the reclaimer deletes side by side. */
    static final int DELETING_DISKS = 64;

    /** Part rows released by one command. */
    static final int RELEASED_PER_STEP = 1000;

    /** The disks that one search for orphans scans side by side. Each keeps up to two pages in memory and a line in the cursor. */
    static final int SCANNED_DISKS = 256;

    /** A search for orphans asks a disk that did not answer again after this time. */
    static final Duration SILENT_DISK_RETRY = Duration.ofMinutes(5);

    /** Every disk should be scanned for orphans within this time after the previous search. */
    static final Duration ORPHAN_DEADLINE = Duration.ofDays(7);

    /** The chunks in one page of a disk that is scanned for orphans. */
    static final int COMPARED_PER_STEP = 1000;

    /**
     * Without an operator's consent, one search may delete orphaned chunks up to a disk's live bytes divided by this.
     */
    private static final long ORPHANS_FRACTION = 20;

    /**
     * It may delete this many bytes if that is more, because a few aborted uploads exceed the fraction on a small disk:
     * four of the largest chunks.
     */
    private static final long FEW_ORPHANS = 256L << 20;

    /** How often it is recorded that the metadata are older than the disks, for as long as that lasts. */
    static final Duration RESTORE_NOTED_EVERY = Duration.ofMinutes(10);

    /** How often to check for an operator's consent to delete orphaned chunks. */
    static final Duration ALLOWED_ORPHANS_EVERY = Duration.ofSeconds(5);

    /** Buckets looked at by one step of the finisher. */
    static final int BUCKETS_PER_STEP = 1000;

    /** The most buckets in a transitional state whose age is tracked. */
    static final int BUCKETS_ON_THEIR_WAY = 10_000;

    /** A bucket that stays in a transitional state for longer was abandoned by its gateway. */
    static final Duration BUCKET_LEFT_BEHIND = Duration.ofMinutes(1);

    /** A change of free space is reported if it exceeds the disk's size divided by this. */
    static final long REPORTED_FRACTION = 200;

    /** Volumes made of one kind at one start, at most: a host has some dozen disks. */
    static final int VOLUMES_PER_START = 256;

    /** Nodes whose heartbeats are remembered. */
    static final int NODES = 20_000;

    /**
     * How long to wait for changes of metadata groups before the groups are checked again. Most end within it, and
     * others follow at once.
     */
    static final Duration MOVES_PATIENCE = Duration.ofSeconds(1);

    /** A node that has sent no heartbeat for this long is down. */
    static final Duration DOWN_AFTER = Duration.ofSeconds(5);

    /** A disk that its node omits for this long, while it reports others, is gone. */
    static final Duration DISK_GONE_AFTER = Duration.ofSeconds(30);

    /** A disk that is written to is reported this often, however little it changes. */
    static final Duration SEQUENCE_REPORTED_EVERY = Duration.ofSeconds(60);

    /** Volumes made of one kind by one step. */
    static final int VOLUMES_PER_STEP = 32;

    /** A volume stays closed for at least this long, so that a move for which it was closed can begin. */
    static final Duration REOPENED_AFTER = Duration.ofMinutes(1);

    /** The time that the writes under way get between the closing of a volume, or the beginning of a drain, and the move of a member. */
    static final Duration QUIET_BEFORE_MOVE = Duration.ofSeconds(10);

    /** A disk takes part in one move of rebalancing at a time, or in up to this many small ones, whose time would otherwise go to polling. */
    static final int SMALL_MOVES_PER_DISK = 16;

    /** The most bytes of those moves together. */
    static final long SMALL_MOVES_BYTES = 256L << 20;

    /** Rebalancing rests for this multiple of the time that a step has taken, because planning a large cluster takes seconds. */
    static final int REBALANCE_REST = 4;

    /** Volumes whose members one step replaces. */
    static final int MOVES_PER_STEP = 32;

    /** A member that stays behind for this long on a full or read-only disk moves. One that lacks nothing is current sooner. */
    static final Duration STALLED_AFTER = Duration.ofSeconds(20);

    /** The empty members that one disk fills at a time if their volumes tolerate no further failure. */
    static final int URGENT_FILLING_PER_DISK = 2 * RepairCapacity.FILLING_PER_DISK;

    /** Deletes in one command of a lifecycle scan: one to two milliseconds of a group's time, which is all that a request waits for it. */
    static final int REMOVED_PER_STEP = 100;

    /** Uploads aborted by one step of a lifecycle scan, by a command each. */
    static final int ABORTED_PER_STEP = 10;

    /** The lifecycle scans that take turns in a group, for each power of ten in the size of partitions. Each keeps a page. */
    static final int LIFECYCLE_SCANS = 2;

    /** After reading, lifecycle rests for this multiple of the time that the step has taken. */
    static final int LIFECYCLE_REST = 3;

    /**
     * The versions that one step of a purge examines, in one to two milliseconds of a group's time. With the pause
     * after it, that is at most 5,000 in a second.
     */
    static final int PURGED_PER_STEP = 100;

    /** The most purges that a group reports at once, beginning with those under way. */
    static final int MAX_PURGES = io.coffer.metaserver.state.StateLimits.MAX_PURGES;

    /** How often a purge is noted and logged while it goes on. */
    static final Duration PURGE_NOTED_EVERY = Duration.ofSeconds(10);

    private Limits() {}

    /**
     * The bytes of orphaned chunks that one search may delete on a disk without an operator's consent: never more than
     * half of its live bytes.
     */
    static long orphansPerPass(long liveBytes) {
        return Math.max(liveBytes / ORPHANS_FRACTION, Math.min(FEW_ORPHANS, liveBytes / 2));
    }
}
