package io.coffer.gateway.feature.health.window;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.window.Response.State;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the losses of a bucket are repaired. The store keeps only the last rollback, and a thief can roll back and acknowledge too, so
 * the operator decides every doubtful case.
 */
record BucketRepair(
        RecoveryWindows windows, Bucket bucket, @Nullable Rollback last) {
    /** The subject of the alarm gives the moment only to the minute. */
    private static final long NEAR_MICROS = TimeUnit.MINUTES.toMicros(1);

    /** The state if the operator has chosen the moment to return to. */
    State stateAt(long momentMicros, Incident incident) {
        return last != null && last.order().momentMicros() == momentMicros && holdsFor(incident)
                ? State.RESTORED
                : State.NEEDS_ROLLBACK;
    }

    /** @param earlier the bucket's earlier incidents, in the order of time */
    State state(Incident incident, List<Incident> earlier) {
        boolean returns = returnsBefore(incident)
                || earlier.stream().anyMatch(one -> one.acknowledgedMicros() == 0 && returnsBefore(one));
        if (returns && holdsFor(incident)) {
            return State.RESTORED;
        }
        boolean mayBeTooLate = !earlier.isEmpty() && !(returnsBefore(earlier.getLast()) && holdsFor(earlier.getLast()));
        return mayBeTooLate || mayUndoRepair(losses(incident)) ? State.NEEDS_MOMENT : State.NEEDS_ROLLBACK;
    }

    /** The last rollback may have replaced the record of a repair. Only an unfinished one to the moment before the losses is safe to repeat. */
    private boolean mayUndoRepair(Incident.Losses losses) {
        if (last == null || Math.max(last.id(), last.progress().undoMicros()) <= losses.beforeMicros()) {
            return losses.beginWithRollback();
        }
        return !isWhole(last) || isComplete(last) || last.order().momentMicros() != losses.beforeMicros();
    }

    /** A rollback that has caused the losses may itself lead to a moment just before them. */
    private boolean returnsBefore(Incident incident) {
        Incident.Losses losses = losses(incident);
        if (last == null || last.progress().undoMicros() <= losses.beforeMicros()) {
            return false;
        }
        long early = losses.beforeMicros() - last.order().momentMicros();
        return early == 0 || (early > 0 && early < NEAR_MICROS && !losses.beginWithRollback());
    }

    private boolean holdsFor(Incident incident) {
        return last != null
                && bucket.isLive()
                && isComplete(last)
                && !hasLostSince(last.progress().undoMicros(), incident);
    }

    private static boolean isWhole(Rollback rollback) {
        return rollback.order().isInPlace() && rollback.order().prefix().isEmpty();
    }

    private static boolean isComplete(Rollback rollback) {
        return rollback.state() == Rollback.State.DONE
                && isWhole(rollback)
                && rollback.progress().failed().count()
                                + rollback.progress().overtaken().count()
                        == 0;
    }

    /** Reads up to the acknowledgement or the present, because the incident may lack the newest losses, and an acknowledgement would cover them. */
    private boolean hasLostSince(long micros, Incident incident) {
        try {
            long until = incident.acknowledgedMicros() != 0
                    ? incident.acknowledgedMicros()
                    : windows.history(bucket).clockMicros();
            if (until <= micros) {
                return false;
            }
            long from = BucketActivity.minuteOf(micros);
            long to = BucketActivity.minuteOf(until) + 1;
            List<BucketActivity> since = windows.activity(bucket, from, to, to - from).stream()
                    .filter(one -> one.lastLossMicros() > micros && one.firstLossMicros() <= until)
                    .filter(one -> !one.actor().equals(BucketActivity.ROLLBACK))
                    .toList();
            return !UsualLosses.areTrifling(BucketActivity.sum(since))
                    || since.stream().anyMatch(one -> losses(incident).involve(one.actor()));
        } catch (RefusedException | RequestException _) {
            // The alarm must not depend on the groups of the bucket's partitions.
            return true;
        }
    }

    private static Incident.Losses losses(Incident incident) {
        return Objects.requireNonNull(incident.losses());
    }
}
