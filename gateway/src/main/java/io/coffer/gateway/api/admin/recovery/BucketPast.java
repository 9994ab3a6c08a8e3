package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.Times;
import java.util.concurrent.TimeUnit;

/**
 * A bucket with the moments that it can show at the time of a request.
 *
 * @param reply has the one entry of the bucket
 */
record BucketPast(WindowsReply reply, HistoryReply history, long nowMicros) {
    Bucket bucket() {
        return reply.windows().getFirst().bucket();
    }

    WindowState state() {
        return reply.windows().getFirst().state();
    }

    /** Whether the bucket is deleted, or being deleted. */
    boolean isDeleted() {
        return bucket().state() != Bucket.State.ACTIVE;
    }

    boolean hasWindow() {
        return bucket().window().lengthMillis() > 0 && history.hasWindow();
    }

    /** The lock clock moves only with commands, so its present time is an estimate. */
    long earliestMicros() {
        long lockMillis = reply.time().expectedAt(TimeUnit.MICROSECONDS.toMillis(nowMicros));
        return Math.max(
                history.earliestMicros(),
                TimeUnit.MILLISECONDS.toMicros(lockMillis - bucket().window().lengthMillis()));
    }

    long latestMicros() {
        return Math.max(nowMicros, history.clockMicros());
    }

    /** Empty unless a time of day may mean another state than the caller expects. */
    String warning() {
        return history.clockMicros() - nowMicros < TimeUnit.MINUTES.toMicros(1)
                ? ""
                : "the cluster's clock was ahead, so all changes since its correction are dated about "
                        + Times.moment(history.clockMicros())
                        + "; the bucket's timeline has their real times and their moments";
    }

    /** Refuses a moment in the future or outside the window. */
    void require(long micros) throws AdminException {
        if (micros > latestMicros()) {
            throw AdminException.invalid(Times.moment(micros) + " lies in the future: the cluster's time is "
                    + Times.moment(latestMicros()));
        }
        if (!hasWindow() || micros < earliestMicros()) {
            throw outside(micros);
        }
    }

    AdminException outside(long micros) {
        String name = bucket().qualifiedName();
        return hasWindow()
                ? new AdminException(
                        409,
                        "OutsideWindow",
                        "%s lies outside the recovery window of %s: the earliest moment is %s"
                                .formatted(Times.moment(micros), name, Times.moment(earliestMicros())))
                : new AdminException(
                        409,
                        "NoRecoveryWindow",
                        "the bucket %s has no recovery window, so its past is not kept; 'coffer admin bucket window' sets one for the future"
                                .formatted(name));
    }
}
