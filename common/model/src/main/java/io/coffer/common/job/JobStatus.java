package io.coffer.common.job;

/**
 * One job in one process. Times are milliseconds since 1970, and 0 stands for never or unknown.
 *
 * @param lastRunMillis when its last step ended
 * @param lastError the last failure since the process started; empty if there was none
 * @param lateSeconds the time by which its oldest work is overdue
 * @param stopped describes the work that waits because it has lost a right or keeps failing; empty if there is none
 */
public record JobStatus(
        JobKind kind,
        State state,
        long lastRunMillis,
        Job.Amount progress,
        long expectedEndMillis,
        long lastErrorMillis,
        String lastError,
        long lateSeconds,
        String stopped) {
    /** The state of a whole job is the greatest state among its processes. */
    public enum State {
        /** Another process is the leader. */
        STANDBY,
        IDLE,
        PAUSED,
        /** A pass has been under way for some seconds. */
        RUNNING,
        /** The last step has failed. */
        FAILING
    }

    /**
     * The status without its times, which advance in an idle cluster too and so are no reason to store a report. It
     * still shows whether the job has ever run, because a working job would otherwise be displayed as never run.
     */
    JobStatus withoutTimes() {
        return new JobStatus(kind, state, Long.signum(lastRunMillis), progress, 0, 0, lastError, lateSeconds, stopped);
    }
}
