package io.coffer.metaserver.state.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.metaserver.state.bucket.PartitionScope;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;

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
        if (asked.mode() != null) {
            requireFuture(scope, asked.untilMillis());
        }
    }

    /** Returns a new version's attributes with the requested lock, or else the bucket's default. */
    public static ObjectAttributes ofNew(PartitionScope scope, ObjectAttributes asked) throws RefusedException {
        VersionLock lock = asked.lock();
        ObjectLock.DefaultRetention standard =
                scope.partition().settings().lock().defaultRetention();
        return standard == null || lock.mode() != null
                ? asked
                : asked.withLock(
                        lock.withRetention(standard.mode(), end(scope.stamp().nowMillis(), standard)));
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
        if (untilMillis <= scope.stamp().nowMillis()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "The retain until date must be in the future!");
        }
    }

    /** The lock after a change of it. */
    static VersionLock after(PartitionScope scope, VersionLock now, VersionChange.Retention change)
            throws RefusedException {
        requireLocks(scope);
        if (change.mode() != null) {
            requireFuture(scope, change.untilMillis());
        }
        if (now.retains(scope.stamp().lockMillis()) && !mayReplace(now, change)) {
            throw new RefusedException(Refusal.OBJECT_LOCKED);
        }
        return now.withRetention(change.mode(), change.untilMillis());
    }

    private static boolean mayReplace(VersionLock now, VersionChange.Retention change) {
        boolean prolonged = change.mode() == now.mode() && change.untilMillis() >= now.untilMillis();
        return prolonged || now.mode() == RetentionMode.GOVERNANCE && change.bypassing();
    }

    static void requireLocks(PartitionScope scope) throws RefusedException {
        if (!scope.partition().settings().lock().enabled()) {
            throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
        }
    }

    /** Called before a version goes, for whatever reason. */
    static void requireUnlocked(PartitionScope scope, StoredVersion version, boolean bypassing)
            throws RefusedException {
        if (version.attributes().lock().forbidsDeletion(scope.stamp().lockMillis(), bypassing)) {
            throw new RefusedException(Refusal.OBJECT_LOCKED);
        }
    }
}
