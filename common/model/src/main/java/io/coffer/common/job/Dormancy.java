package io.coffer.common.job;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.metadata.Changes;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Lengthens the delay after a pass that has found everything calm. The delay equals the calm before that pass, so it doubles each time, and work that
 * waits for a time instead of a change is still found. The next change ends it. Immutable.
 *
 * @param cause measures the calm
 * @param longest the limit of the delay
 */
record Dormancy(Cause cause, Duration longest) {
    /** It bounds the harm of a change that was never announced. */
    static final Duration LONGEST = Duration.ofMinutes(1);

    /** The job runs at its own pace. */
    static final Dormancy NONE = new Dormancy(_ -> Duration.ZERO, Duration.ZERO);

    /** For a job that waits for its leadership or for the end of its pause. */
    static final Dormancy STANDBY = new Dormancy(Cause.of(Changes.Kind.SETTINGS), LONGEST);

    /** The events that can give a job work. */
    @FunctionalInterface
    interface Cause {
        Duration calm(Changes changes);

        /** Settings can give work to every job that follows the metadata. */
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
