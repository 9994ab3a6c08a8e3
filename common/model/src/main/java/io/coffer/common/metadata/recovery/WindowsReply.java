package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.LockTime;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import java.util.List;

/**
 * Buckets with the states of their windows.
 *
 * @param clockMillis the time of the system group's last command
 * @param lockMillis the time of its lock clock at that command
 * @param next the start of the next page; 0 after the last
 * @param unwatchedMillis the time beyond the lock clock that the group believes to have passed
 * @param hasJumped whether the clock has made a large jump that is not trusted yet
 */
public record WindowsReply(
        List<BucketWindow> windows,
        long clockMillis,
        long lockMillis,
        long next,
        long unwatchedMillis,
        boolean hasJumped)
        implements Reply {
    public record BucketWindow(Bucket bucket, WindowState state) {}

    public WindowsReply {
        windows = List.copyOf(windows);
    }

    /** The expected time of day of a due time. Downtime postpones it. */
    public long timeOfDay(long dueMillis) {
        return time().timeOfDay(dueMillis);
    }

    /** The time that has certainly been reached, whatever the clocks of the hosts say. */
    public long confirmedMillis() {
        return lockMillis + unwatchedMillis;
    }

    public LockTime time() {
        return new LockTime(lockMillis, clockMillis);
    }
}
