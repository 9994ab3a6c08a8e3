package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Reader;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Enforces object lock: https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-lock.html. It does so here, below all gateways
 * and background jobs, so that none can bypass it.
 */
public final class LockRules {
    private LockRules() {}

    /** That a version may be written, or an upload begun, that is to have the lock. */
    public static void requirePossible(PartitionScope scope, VersionLock asked) throws RefusedException {
        if (!asked.equals(VersionLock.NONE)) {
            requireLocks(scope);
        }
        if (asked.untilMillis() != 0) {
            requireFuture(scope, asked.untilMillis());
        }
    }

    /** Returns a new version's attributes with the requested lock, or else the bucket's default. */
    public static ObjectAttributes ofNew(PartitionScope scope, ObjectAttributes asked) throws RefusedException {
        VersionLock lock = asked.lock();
        ObjectLock.DefaultRetention standard =
                scope.partition().settings().lock().defaultRetention();
        if (standard != null && lock.mode() == null) {
            HoldDuration duration = standard.eventHold();
            lock = lock.withRetention(
                    standard.mode(),
                    end(scope.stamp().dateMillis(), standard),
                    duration == null ? null : EventHold.on(duration));
        }
        // A held version is stored with a date too, which protects its copy at a store that drops the hold.
        return lock.mode() == null ? asked : asked.withLock(lock.at(holdMillis(scope)));
    }

    /** The moment from which the duration of an event hold counts. No clock of a host takes it back before the lock clock. */
    static long holdMillis(PartitionScope scope) {
        return Math.max(scope.stamp().dateMillis(), scope.stamp().lockMillis());
    }

    private static long end(long bornMillis, ObjectLock.DefaultRetention standard) throws RefusedException {
        if (standard.days() > 0) {
            return bornMillis + Duration.ofDays(standard.days()).toMillis();
        }
        try {
            return Instant.ofEpochMilli(bornMillis)
                    .atOffset(ZoneOffset.UTC)
                    .plus(Period.ofYears(standard.years()))
                    .toInstant()
                    .toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "the bucket's default retention has no end in the calendar");
        }
    }

    private static void requireFuture(PartitionScope scope, long untilMillis) throws RefusedException {
        if (untilMillis <= scope.stamp().dateMillis()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "The retain until date must be in the future!");
        }
    }

    /** The lock after a change of it. */
    static VersionLock after(PartitionScope scope, VersionLock now, VersionChange.Retention change)
            throws RefusedException {
        requireLocks(scope);
        if (change.untilMillis() != 0) {
            requireFuture(scope, change.untilMillis());
        }
        EventHold asked = change.eventHold();
        // The date of a request that sets or releases a hold is a minimum, so an early one shortens nothing.
        boolean minimum = asked != null && (asked.isOn() || now.isUnderEventHold());
        if (asked != null && !minimum && change.untilMillis() == 0) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "The version has no event hold to release. Give a retain until date to set a fixed retention.");
        }
        boolean binds = now.retains(scope.stamp().lockMillis());
        boolean bypasses = now.mode() == RetentionMode.GOVERNANCE && change.bypassing();
        boolean prolongs = change.mode() == now.mode() && (minimum || change.untilMillis() >= now.untilMillis());
        if (binds && !prolongs && !bypasses) {
            throw new RefusedException(Refusal.OBJECT_LOCKED);
        }
        if (change.mode() == null) {
            return now.withRetention(null, 0);
        }
        long until = change.untilMillis();
        if (binds && minimum && !(bypasses && until != 0)) {
            until = Math.max(until, now.retainedUntil(holdMillis(scope)));
        }
        EventHold hold = now.eventHold();
        if (asked != null) {
            hold = stamped(scope, asked, hold);
        } else if (hold != null && until < now.untilMillis()) {
            // Sites whose holds have the same stamp count as equal, whatever their dates.
            hold = stamped(scope, hold, hold);
        }
        return now.withRetention(change.mode(), until, hold).at(holdMillis(scope));
    }

    /** A change is later than the one before it, whatever the clock of another site has said. */
    private static EventHold stamped(PartitionScope scope, EventHold hold, @Nullable EventHold before) {
        return new EventHold(hold.duration(), Math.max(scope.stamp().tick(), before == null ? 0 : before.stamp() + 1));
    }

    /** Gateways decide by an earlier read whether a change needs approval, and a hold may have been set since. */
    static void requireHoldsKept(VersionLock before, VersionLock after) throws RefusedException {
        if ((before.hold() && !after.hold()) || HoldDuration.isShorter(after.holdDuration(), before.holdDuration())) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
    }

    static void requireLocks(PartitionScope scope) throws RefusedException {
        if (!scope.partition().settings().lock().enabled()) {
            throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
        }
    }

    /**
     * The lock that keeps the bytes of a version or upload from moving to a place that is less safe; null for none. A recovery window acts as a legal
     * hold, also on live versions, because a thief would move those before deleting them.
     */
    public static @Nullable VersionLock onBytes(
            Reader reader, StoredPartition partition, VersionLock own, long lockMillis) {
        if (partition.settings().window().isOn()) {
            return own.withHold(true);
        }
        return own.forbidsDeletion(lockMillis, false)
                        && ClusterVersionRules.hasReached(reader, KnownVersions.RELEASE_0_4)
                ? own
                : null;
    }

    /** Called before a version goes, for whatever reason. */
    static void requireUnlocked(PartitionScope scope, StoredVersion version, boolean bypassing)
            throws RefusedException {
        if (version.attributes().lock().forbidsDeletion(scope.stamp().lockMillis(), bypassing)) {
            throw new RefusedException(Refusal.OBJECT_LOCKED);
        }
    }
}
