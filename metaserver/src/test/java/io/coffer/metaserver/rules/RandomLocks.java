package io.coffer.metaserver.rules;

import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/** The locks of {@link LockedVersionsSeededTest}, which outlast a run, and the changes that are aimed at them. */
final class RandomLocks {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private RandomLocks() {}

    static VersionLock lock(SplittableRandom random, long nowMillis) {
        long until = nowMillis + HoldDuration.MAX_DAYS * DAY;
        return switch (random.nextInt(4)) {
            case 0 -> new VersionLock(RetentionMode.COMPLIANCE, until, false);
            case 1 -> new VersionLock(RetentionMode.GOVERNANCE, until, true);
            case 2 ->
                VersionLock.NONE.withRetention(
                        RetentionMode.COMPLIANCE, 0, EventHold.on(new HoldDuration(0, HoldDuration.MAX_YEARS)));
            default -> new VersionLock(RetentionMode.COMPLIANCE, until, true);
        };
    }

    /** @param mayLift whether it may release a legal hold */
    static VersionChange change(SplittableRandom random, long nowMillis, boolean mayLift) {
        long until = nowMillis + random.nextLong(1, 1000) * DAY;
        return switch (random.nextInt(mayLift ? 7 : 6)) {
            case 0 -> new VersionChange.Tags(Map.of("tag", Integer.toString(random.nextInt())));
            case 1 -> new VersionChange.Retention(null, 0, random.nextBoolean());
            case 2 -> new VersionChange.Retention(RetentionMode.GOVERNANCE, until, random.nextBoolean());
            case 3 -> new VersionChange.Retention(RetentionMode.COMPLIANCE, until, random.nextBoolean());
            case 4, 5 ->
                new VersionChange.Retention(
                        mode(random), random.nextBoolean() ? 0 : until, weakHold(random, 0), random.nextBoolean());
            default -> new VersionChange.LegalHold(random.nextBoolean());
        };
    }

    /** The lock of a replica whose event hold has changed later than any here. */
    static VersionLock ofReplica(SplittableRandom random, long stamp) {
        return VersionLock.NONE.withRetention(mode(random), 1, weakHold(random, stamp));
    }

    private static RetentionMode mode(SplittableRandom random) {
        return random.nextBoolean() ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE;
    }

    private static EventHold weakHold(SplittableRandom random, long stamp) {
        return new EventHold(random.nextBoolean() ? null : new HoldDuration(1, 0), stamp);
    }
}
