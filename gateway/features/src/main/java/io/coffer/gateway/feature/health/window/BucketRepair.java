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
import java.util.Set;
import java.util.TreeSet;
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

    private static final long ONE_STEP = Long.MAX_VALUE;

    /** The state if the operator has chosen the moment to return to. */
    State stateAt(long momentMicros, Incident incident) {
        return last != null && last.order().momentMicros() == momentMicros && holdsFor(incident)
                ? State.RESTORED
                : State.NEEDS_ROLLBACK;
    }

    /** @param all the remembered losses of the bucket, in the order of time */
    State state(Incident incident, List<Incident> all) {
        if (returnsBefore(all.isEmpty() ? incident : all.getFirst()) && holdsFor(incident)) {
            return State.RESTORED;
        }
        return all.size() > 1 || mayUndoRepair(losses(incident)) ? State.NEEDS_MOMENT : State.NEEDS_ROLLBACK;
    }

    /** The moments before the attacks. They omit the losses of rollbacks, because the moment before a repair has the thief's data. */
    List<Long> moments(List<Incident> all) {
        Set<Long> moments = new TreeSet<>();
        for (Incident incident : all) {
            Incident.Losses losses = losses(incident);
            if (!losses.beginWithRollback()) {
                moments.add(losses.beforeMicros());
            }
            // An attack that soon follows a repair continues the first incident.
            if (last != null
                    && isComplete(last)
                    && losses.beforeMicros() < last.id()
                    && last.id() < losses.lastMicros()) {
                long repair = last.id();
                lossesBetween(repair, losses.lastMicros(), 1).stream()
                        .mapToLong(one -> one.firstLossMicros() - 1)
                        .filter(micros -> micros > repair)
                        .min()
                        .ifPresent(moments::add);
            }
        }
        return List.copyOf(moments);
    }

    /** The causes of losses since a moment that an incident does not name as keys or logins. Routine lifecycle rules are not among them. */
    List<String> otherSenders(long momentMicros, Incident.Losses losses) {
        return lossesBetween(momentMicros, Long.MAX_VALUE, ONE_STEP).stream()
                .map(BucketActivity::actor)
                .filter(actor -> !losses.involve(actor))
                .filter(actor -> !actor.equals(BucketActivity.LIFECYCLE) || losses.involveLifecycle())
                .toList();
    }

    /** The last rollback may have replaced the record of a repair. Only one to the moment before the losses that could not finish is safe to repeat. */
    private boolean mayUndoRepair(Incident.Losses losses) {
        if (last == null || Math.max(last.id(), last.progress().undoMicros()) <= losses.beforeMicros()) {
            return losses.beginWithRollback();
        }
        return !isWhole(last)
                || isComplete(last)
                || last.state() == Rollback.State.CANCELLED
                || last.order().momentMicros() != losses.beforeMicros();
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
        long acknowledged = incident.acknowledgedMicros();
        List<BucketActivity> since = lossesBetween(micros, acknowledged == 0 ? Long.MAX_VALUE : acknowledged, ONE_STEP);
        return !UsualLosses.areTrifling(BucketActivity.sum(since))
                || since.stream().anyMatch(one -> losses(incident).involve(one.actor()));
    }

    /** The losses of each actor other than rollbacks. If the partitions do not answer, an unknown actor has caused many, so that the alarm still works. */
    private List<BucketActivity> lossesBetween(long afterMicros, long untilMicros, long stepMinutes) {
        try {
            long until = Math.min(untilMicros, windows.history(bucket).clockMicros());
            if (until <= afterMicros) {
                return List.of();
            }
            long from = BucketActivity.minuteOf(afterMicros);
            long to = BucketActivity.minuteOf(until) + 1;
            return windows.activity(bucket, from, to, Math.min(stepMinutes, to - from)).stream()
                    .filter(one -> one.lastLossMicros() > afterMicros && one.firstLossMicros() <= until)
                    .filter(one -> !one.actor().equals(BucketActivity.ROLLBACK))
                    .toList();
        } catch (RefusedException | RequestException _) {
            return List.of(new BucketActivity(0, "", 0, 0, UsualLosses.FEW, 0, 0, 0));
        }
    }

    private static Incident.Losses losses(Incident incident) {
        return Objects.requireNonNull(incident.losses());
    }
}
