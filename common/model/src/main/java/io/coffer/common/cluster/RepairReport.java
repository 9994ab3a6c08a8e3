package io.coffer.common.cluster;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.proto.rpc.ChunkMessages;
import java.util.List;

/**
 * A dataserver's report on its repair.
 *
 * @param bytesPerSecond the recent rate at which its members were filled
 * @param waitingChunks the number of single damaged or missing chunks that wait for repair
 * @param members the members that are catching up now
 * @param counting whether it is still searching its indexes for damaged chunks, as after a start, so that the count may be too low
 * @param bandwidth the bytes per second that it may read while it is throttled; 0 if unknown
 */
public record RepairReport(
        long bytesPerSecond,
        int waitingChunks,
        List<MemberProgress> members,
        boolean counting,
        long bandwidth,
        List<Check> checks) {
    /**
     * The progress of a periodic check over all disks of the node.
     *
     * @param job its name as a background job
     * @param lateSeconds the time by which the oldest pass has outlasted its period
     */
    public record Check(String job, long done, long total, long lastStepMillis, long lateSeconds) {}

    /** The report of a dataserver that has nothing to do. */
    public static final RepairReport IDLE = new RepairReport(0, 0, List.of());

    public RepairReport {
        members = List.copyOf(members);
        checks = List.copyOf(checks);
    }

    /** A report without checks. */
    public RepairReport(
            long bytesPerSecond, int waitingChunks, List<MemberProgress> members, boolean counting, long bandwidth) {
        this(bytesPerSecond, waitingChunks, members, counting, bandwidth, List.of());
    }

    /** A report with all waiting chunks counted. */
    public RepairReport(long bytesPerSecond, int waitingChunks, List<MemberProgress> members) {
        this(bytesPerSecond, waitingChunks, members, false, 0);
    }

    public RepairReport withChecks(List<Check> others) {
        return new RepairReport(bytesPerSecond, waitingChunks, members, counting, bandwidth, others);
    }

    public ChunkMessages.RepairReport toMessage() {
        return DerivedCodec.encode(this, ChunkMessages.RepairReport.class);
    }

    public static RepairReport fromMessage(ChunkMessages.RepairReport m) {
        return DerivedCodec.decode(m, RepairReport.class);
    }
}
