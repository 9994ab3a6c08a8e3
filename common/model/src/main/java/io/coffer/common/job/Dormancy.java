package io.coffer.common.job;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.metadata.Changes;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Lengthens the delay after a pass if nothing has changed for a while. The delay equals the time without changes before
 * that pass, so it doubles each time, and work that waits for a time instead of a change is still found. The next
 * change ends the delay. Immutable.
 *
 * @param cause measures the time since the last change
 * @param longest the limit of the delay
 */
record Dormancy(Cause cause, Duration longest) {
    /** The default limit of the delay, which bounds the harm of a change that was never announced. */
    static final Duration LONGEST = Duration.ofMinutes(1);

    /** No dormancy: the job always runs with its usual delays. */
    static final Dormancy NONE = new Dormancy(_ -> Duration.ZERO, Duration.ZERO);

    /** For a job that waits for its leadership or for the end of its pause. */
    static final Dormancy STANDBY = new Dormancy(Cause.of(Changes.Kind.SETTINGS), LONGEST);

    /** The events that can give a job work. */
    @FunctionalInterface
    interface Cause {
        Duration calm(Changes changes);

        /**
         * The cause for a kind of metadata. It includes changes of settings, because they can give work to every job
         * that follows the metadata.
         */
        static Cause of(Changes.Kind kind) {
            return changes -> Stream.of(changes.calm(Changes.Kind.SETTINGS), changes.calm(kind))
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
        }

        static Cause of(Activity activity) {
            return _ -> activity.calm();
        }
    }

    /** The delay after a pass that began this long ago; zero if something has happened since, or shortly before. */
    long delayNanos(Changes changes, long passAgeNanos) {
        return Math.clamp(cause.calm(changes).toNanos() - passAgeNanos, 0, longest.toNanos());
    }
}
