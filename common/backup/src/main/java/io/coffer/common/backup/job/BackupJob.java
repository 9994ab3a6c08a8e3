package io.coffer.common.backup.job;

import io.coffer.common.backup.BackupSummary;
import io.coffer.common.id.NodeId;
import io.coffer.proto.backup.JobMessages;
import java.time.Duration;

/**
 * One attempt to make a backup.
 *
 * @param number counts the attempts
 * @param scheduled whether the schedule began it, rather than an operator. An extra backup with the schedule's order gets this mark if it fails
 * @param node the metaserver that writes it
 * @param reportedMillis when that metaserver last reported its progress
 */
public record BackupJob(
        long number,
        BackupOrder order,
        boolean scheduled,
        NodeId node,
        long begunMillis,
        long reportedMillis,
        Progress progress) {
    /** A job whose metaserver has said nothing for this long has failed. */
    static final Duration SILENCE = Duration.ofMinutes(1);

    /** The stages of a job. It waits until its metaserver has seen it. */
    public enum State {
        WAITING,
        RUNNING,
        DONE,
        FAILED
    }

    /**
     * The progress of a job.
     *
     * @param bytes how much of {@code totalBytes} is in the backup location
     * @param newBytes how much of it the location didn't have before
     * @param backup the id of the backup; empty until it is whole
     * @param problem the failure, in a sentence; empty if there was none. An operator's job has that of the job before it until it ends
     */
    public record Progress(State state, long bytes, long totalBytes, long newBytes, String backup, String problem) {
        static final Progress WAITING = new Progress(State.WAITING, 0, 0, 0, "", "");

        public static Progress running(long bytes, long totalBytes) {
            return new Progress(State.RUNNING, bytes, totalBytes, 0, "", "");
        }

        public static Progress done(BackupSummary made, String problem) {
            return new Progress(State.DONE, made.bytes(), made.bytes(), made.newBytes(), made.id(), problem);
        }

        public Progress failed(String why) {
            return new Progress(State.FAILED, bytes, totalBytes, 0, "", why);
        }

        Progress withProblem(String text) {
            return new Progress(state, bytes, totalBytes, newBytes, backup, text);
        }

        public boolean hasEnded() {
            return state == State.DONE || state == State.FAILED;
        }
    }

    /** Whether an operator's own order has failed before anything was copied, as with a wrong location or passphrase. That is no fault of the store. */
    public boolean isRefused() {
        return !scheduled && progress.state() == State.FAILED && progress.totalBytes() == 0;
    }

    BackupJob asScheduled() {
        return new BackupJob(number, order, true, node, begunMillis, reportedMillis, progress);
    }

    BackupJob reporting(Progress newer, long nowMillis) {
        return new BackupJob(number, order.withoutSecrets(), scheduled, node, begunMillis, nowMillis, newer);
    }

    /** The job as it counts at this time: failed, if its metaserver has fallen silent. */
    BackupJob at(long nowMillis) {
        if (progress.hasEnded() || Math.abs(nowMillis - reportedMillis) < SILENCE.toMillis()) {
            return this;
        }
        return reporting(
                progress.failed(
                        progress.state() == State.WAITING
                                ? "the metaserver didn't begin the backup: it may be away"
                                : "the metaserver that wrote the backup has stopped answering"),
                reportedMillis);
    }

    JobMessages.Job encode() {
        return JobMessages.Job.newBuilder()
                .setNumber(number)
                .setOrder(order.encode())
                .setScheduled(scheduled)
                .setNode(node.toString())
                .setBegunMillis(begunMillis)
                .setReportedMillis(reportedMillis)
                .setState(JobMessages.Job.State.valueOf(progress.state().name()))
                .setBytes(progress.bytes())
                .setTotalBytes(progress.totalBytes())
                .setNewBytes(progress.newBytes())
                .setBackup(progress.backup())
                .setProblem(progress.problem())
                .build();
    }

    static BackupJob decode(JobMessages.Job m) {
        return new BackupJob(
                m.getNumber(),
                BackupOrder.decode(m.getOrder()),
                m.getScheduled(),
                NodeId.parse(m.getNode()),
                m.getBegunMillis(),
                m.getReportedMillis(),
                new Progress(
                        State.valueOf(m.getState().name()),
                        m.getBytes(),
                        m.getTotalBytes(),
                        m.getNewBytes(),
                        m.getBackup(),
                        m.getProblem()));
    }
}
