package io.coffer.gateway.feature.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.AbandonedPeriods;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.RecoveryWindows;

/**
 * Records the periods that rollbacks in place abandon in backup targets. No backup program would ever delete a thief's versions and uploads, so the
 * lifecycle job does. Both steps may be repeated. Thread-safe; blocks.
 */
public record Abandonments(RecoveryWindows windows) {
    /** Whether an order has the later versions and uploads of a bucket removed. */
    public static boolean follow(Bucket bucket, RollbackOrder order) {
        return KnownTarget.isTarget(bucket)
                && order.isInPlace()
                && !order.undeletes()
                && order.prefix().isEmpty();
    }

    /** Precedes the first change of a rollback. */
    void begin(Bucket bucket, Rollback rollback) throws RefusedException, RequestException {
        if (KnownTarget.isTarget(bucket)) {
            windows.changeAbandoned(
                    bucket, rollback, all -> all.without(rollback.order().momentMicros()));
        }
    }

    /** Follows its last change. */
    void end(Bucket bucket, Rollback rollback) throws RefusedException, RequestException {
        if (follow(bucket, rollback.order())) {
            long start = rollback.progress().undoMicros();
            long end = windows.history(bucket).clockMicros();
            AbandonedPeriods.Period period = new AbandonedPeriods.Period(
                    rollback.order().momentMicros(), start, end, hasRaisedAlarm(bucket, rollback, end));
            windows.changeAbandoned(bucket, rollback, all -> all.with(period));
        } else if (KnownTarget.isTarget(bucket)) {
            windows.changeAbandoned(bucket, rollback, AbandonedPeriods::reopened);
        }
    }

    /** Any loss that a rollback causes raises the alarm, if the bucket is a target all the while. */
    private boolean hasRaisedAlarm(Bucket bucket, Rollback rollback, long endMicros)
            throws RefusedException, RequestException {
        WindowState state = windows.state(bucket.id()).windows().getFirst().state();
        long start = rollback.progress().undoMicros();
        long from = BucketActivity.minuteOf(start);
        long to = BucketActivity.minuteOf(endMicros) + 1;
        return !state.changedSince(rollback.id()).contains(WindowState.SettingChange.BACKUP_TARGET)
                && windows.activity(bucket, from, to, to - from).stream()
                        .anyMatch(one -> one.actor().equals(BucketActivity.ROLLBACK) && one.lastLossMicros() > start);
    }
}
