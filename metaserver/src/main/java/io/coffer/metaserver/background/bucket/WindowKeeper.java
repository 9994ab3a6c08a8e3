package io.coffer.metaserver.background.bucket;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.time.Duration;

/**
 * Ends the views, the waits for shorter recovery windows and the deleted buckets that are due, and keeps the system group's lock clock going.
 * Used by one thread.
 */
public final class WindowKeeper implements Step {
    /** The lock clock loses the time between a leader's last command and its end. It catches up about this much in a day. */
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(30);

    private final Calls calls;
    private final Groups groups;
    private long start;
    private long advancedMillis;

    public WindowKeeper(Calls calls, Groups groups) {
        this.calls = calls;
        this.groups = groups;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            return Progress.DONE;
        }
        WindowsReply page = calls.ask(GroupId.SYSTEM, new WindowQuery.ListWindows(start));
        // The lock clock moves only with commands, so this is an estimate. The rules decide.
        long lockMillis = page.time().expectedAt(calls.now());
        for (WindowsReply.BucketWindow window : page.windows()) {
            Bucket bucket = window.bucket();
            // A bucket that fails holds up no other.
            start = bucket.id().value() + 1;
            if (window.state().isDue(lockMillis)) {
                bucket = calls.submit(GroupId.SYSTEM, new WindowCommand.AdvanceWindow(bucket.id()))
                        .bucket();
            }
            if (bucket.settings().isPending()) {
                BucketFinisher.applySettings(calls, bucket);
            }
        }
        start = page.next();
        // The group's time stands still after a clock that was ahead, so it does not show this job's own command.
        if (isLongAgo(page.clockMillis()) && isLongAgo(advancedMillis)) {
            TrustedTime.advanceLockClock(calls.systemGroup());
            advancedMillis = calls.now();
        }
        return start == 0 ? Progress.DONE : Progress.MORE;
    }

    private boolean isLongAgo(long millis) {
        return Math.abs(calls.now() - millis) >= LONGEST_SILENCE.toMillis();
    }
}
