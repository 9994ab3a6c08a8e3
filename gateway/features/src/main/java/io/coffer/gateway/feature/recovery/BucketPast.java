package io.coffer.gateway.feature.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.recovery.RecoveryException.Reason;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/**
 * A bucket with the moments that it can show at the time of a request.
 *
 * @param reply has the one entry of the bucket
 */
public record BucketPast(WindowsReply reply, HistoryReply history, long nowMicros) {
    public static BucketPast read(RecoveryWindows windows, Bucket bucket, InstantSource clock)
            throws RefusedException, RequestException {
        WindowsReply reply = windows.state(bucket.id());
        Bucket now = reply.windows().getFirst().bucket();
        return new BucketPast(reply, windows.history(now), ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant()));
    }

    public Bucket bucket() {
        return reply.windows().getFirst().bucket();
    }

    public WindowState state() {
        return reply.windows().getFirst().state();
    }

    /** Whether the bucket is deleted, or being deleted. */
    public boolean isDeleted() {
        return bucket().state() != Bucket.State.ACTIVE;
    }

    public boolean hasWindow() {
        return bucket().window().lengthMillis() > 0 && history.hasWindow();
    }

    /** The lock clock moves only with commands, so its present time is an estimate. */
    public long earliestMicros() {
        long lockMillis = reply.time().expectedAt(TimeUnit.MICROSECONDS.toMillis(nowMicros));
        return Math.max(
                history.earliestMicros(),
                TimeUnit.MILLISECONDS.toMicros(lockMillis - bucket().window().lengthMillis()));
    }

    public long latestMicros() {
        return Math.max(nowMicros, history.clockMicros());
    }

    /** Empty unless a time of day may mean another state than the caller expects. */
    public String warning() {
        return history.clockMicros() - nowMicros < TimeUnit.MINUTES.toMicros(1)
                ? ""
                : "the cluster's clock was ahead, so all changes since its correction are dated about "
                        + moment(history.clockMicros())
                        + "; the bucket's timeline has their real times and their moments";
    }

    /** Empty unless the bucket was rolled back after a moment. */
    String rollbackWarning(long micros) {
        Rollback last = state().rollbackAfter(micros);
        return last == null
                ? ""
                : "%s already rolled back at %s, to %s. Another rollback also removes the objects that were written since then, such as new backups. To keep them, choose a later moment."
                        .formatted(
                                last.order().prefix().isEmpty() ? "The bucket was" : "A part of the bucket was",
                                moment(last.id()),
                                moment(last.order().momentMicros()));
    }

    /** Refuses a moment in the future or outside the window. */
    public void require(long micros) throws RecoveryException {
        if (micros > latestMicros()) {
            throw new RecoveryException(
                    Reason.INVALID_ARGUMENT,
                    moment(micros) + " lies in the future: the cluster's time is " + moment(latestMicros()));
        }
        if (!hasWindow() || micros < earliestMicros()) {
            throw outside(micros);
        }
    }

    public RecoveryException outside(long micros) {
        String name = bucket().qualifiedName();
        return hasWindow()
                ? new RecoveryException(
                        Reason.OUTSIDE_WINDOW,
                        "%s lies outside the recovery window of %s: the earliest moment is %s"
                                .formatted(moment(micros), name, moment(earliestMicros())))
                : new RecoveryException(
                        Reason.NO_RECOVERY_WINDOW,
                        "the bucket %s has no recovery window, so its past is not kept; 'coffer admin bucket window' sets one for the future"
                                .formatted(name));
    }

    private static String moment(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString();
    }
}
