package io.coffer.metaserver.rules;

import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.object.ObjectCommand;

/**
 * Bounds the numbers that the rules compute with. The leader refuses a command outside the bounds before it reaches the log. The
 * rules themselves cannot start to refuse commands that earlier releases applied, because mixed releases and old logs would then
 * produce different states.
 */
public final class CommandBounds {
    /** S3's limit. */
    private static final int MAX_RETENTION_DAYS = 36_500;

    private static final int MAX_RETENTION_YEARS = 100;

    private CommandBounds() {}

    /** INVALID_ARGUMENT if a number is outside its bounds. */
    public static void check(Command<?> command) throws RefusedException {
        switch (command) {
            case BucketCommand.CreateBucket c ->
                checkRetention(c.settings().partition().lock());
            case BucketCommand.SetBucketSetting c
            when c.setting() instanceof BucketSetting.Locks(ObjectLock lock) -> checkRetention(lock);
            case ObjectCommand.PurgePartition c
            when c.maxVersions() < 1 ->
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "a purge of " + c.maxVersions() + " versions");
            default -> {
                // Nothing is computed with the others' numbers that could fail.
            }
        }
    }

    private static void checkRetention(ObjectLock lock) throws RefusedException {
        ObjectLock.DefaultRetention standard = lock.defaultRetention();
        if (standard != null && (standard.days() > MAX_RETENTION_DAYS || standard.years() > MAX_RETENTION_YEARS)) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "a default retention has at most %d days or %d years"
                            .formatted(MAX_RETENTION_DAYS, MAX_RETENTION_YEARS));
        }
    }
}
