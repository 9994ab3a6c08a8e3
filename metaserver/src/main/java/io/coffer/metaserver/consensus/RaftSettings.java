package io.coffer.metaserver.consensus;

import io.coffer.common.unit.HeapShare;
import java.time.Duration;
import java.util.List;

/**
 * The Raft settings that an operator or a measurement may change; everything else is a constant in {@code RatisProperties} or {@code ConsensusLimits}. The
 * figures behind the defaults are in {@code docs/internals/decisions} under "Raft settings".
 *
 * @param electionTimeoutMin a follower that hears nothing for this long may call an election; also bounds the lease
 * @param electionTimeoutMax upper end of the random election timeout
 * @param leaseReads whether a leader of several peers answers reads under its lease, without asking a majority each time
 * @param segmentBytes length at which a log segment is closed; segments are what a purge deletes and what memory caches
 * @param preallocatedBytes zeros written ahead of the log's end, so that most log syncs don't have to grow the file; commands wait
 *     while they are written
 * @param checkpointLogBytes log bytes after which a checkpoint is taken and the log before it purged; bounds replay
 * @param checkpointCommands the same, in commands
 * @param keptEntries entries kept behind the last checkpoint where there are followers, so that one that was away for a moment
 *     needs no checkpoint, whoever leads then
 * @param absence for how long a leader keeps the log, and a checkpoint that is being sent, for a member that doesn't answer
 * @param skipped entries that stop their groups, and that an operator wants to be passed over
 */
public record RaftSettings(
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        boolean leaseReads,
        long segmentBytes,
        long preallocatedBytes,
        long checkpointLogBytes,
        long checkpointCommands,
        long keptEntries,
        Duration absence,
        List<SkippedEntry> skipped) {
    /** A restart, or the end of a transfer on a slow disk. The log of so long a time is a few gigabytes at most. */
    private static final Duration ABSENCE = Duration.ofMinutes(5);

    private static final int MEMBERS_WITH_FULL_SEGMENTS = 4;
    private static final long SMALLEST_SEGMENT_BYTES = 512 << 10;

    public static final RaftSettings DEFAULTS = new RaftSettings(
            Duration.ofMillis(700),
            Duration.ofMillis(1400),
            true,
            // The heap holds the last segments of each group.
            Math.min(16L << 20, HeapShare.RAFT_SEGMENTS.bytes() / MEMBERS_WITH_FULL_SEGMENTS),
            256L << 10,
            128L << 20,
            200_000,
            4096);

    /** With the usual patience for members that don't answer. */
    public RaftSettings(
            Duration electionTimeoutMin,
            Duration electionTimeoutMax,
            boolean leaseReads,
            long segmentBytes,
            long preallocatedBytes,
            long checkpointLogBytes,
            long checkpointCommands,
            long keptEntries) {
        this(
                electionTimeoutMin,
                electionTimeoutMax,
                leaseReads,
                segmentBytes,
                preallocatedBytes,
                checkpointLogBytes,
                checkpointCommands,
                keptEntries,
                ABSENCE,
                List.of());
    }

    /** The same with entries that are to be passed over. */
    public RaftSettings skipping(List<SkippedEntry> entries) {
        return new RaftSettings(
                electionTimeoutMin,
                electionTimeoutMax,
                leaseReads,
                segmentBytes,
                preallocatedBytes,
                checkpointLogBytes,
                checkpointCommands,
                keptEntries,
                absence,
                entries);
    }

    /**
     * The length of the log segments of a server's n-th member. The heap holds about one segment of each member, so the length falls with their
     * number, and their sum grows only with its logarithm until the smallest length is reached.
     */
    long segmentBytes(int member, long heapBytes) {
        long shared = Math.max(MEMBERS_WITH_FULL_SEGMENTS * segmentBytes, HeapShare.RAFT_SEGMENTS.bytesIn(heapBytes));
        return Math.min(segmentBytes, Math.max(shared / member, Math.max(SMALLEST_SEGMENT_BYTES, preallocatedBytes)));
    }

    public RaftSettings {
        skipped = List.copyOf(skipped);
        if (electionTimeoutMin.compareTo(electionTimeoutMax) >= 0 || electionTimeoutMin.isNegative()) {
            throw new IllegalArgumentException(
                    "election timeout from " + electionTimeoutMin + " to " + electionTimeoutMax);
        }
        if (preallocatedBytes < 1 || preallocatedBytes > segmentBytes) {
            throw new IllegalArgumentException(
                    "log segments of " + segmentBytes + " bytes, " + preallocatedBytes + " preallocated");
        }
        if (checkpointLogBytes < 1 || checkpointCommands < 1) {
            throw new IllegalArgumentException(
                    "checkpoint after " + checkpointLogBytes + " bytes or " + checkpointCommands + " commands");
        }
    }
}
