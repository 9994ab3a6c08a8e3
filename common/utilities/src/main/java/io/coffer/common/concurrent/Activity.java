package io.coffer.common.concurrent;

import io.coffer.common.time.Ticker;
import java.time.Duration;

/**
 * Remembers when something has last happened, so that the work that depends on it can sleep while nothing happens. An event within {@link #BURST} of
 * a recorded one is dropped, which makes it cheap to note every request or commit. Thread-safe.
 */
public final class Activity {
    private static final Duration BURST = Duration.ofSeconds(2);

    /** Dropped events may have happened for this long after a recorded one, also if they have passed through the activity of another process. */
    private static final Duration AFTERMATH = BURST.multipliedBy(2).plusSeconds(1);

    private final Ticker ticker;
    private final Signal signal = new Signal();
    private volatile long recordedNanos;

    /** Its creation counts as the first event. */
    public Activity(Ticker ticker) {
        this.ticker = ticker;
        this.recordedNanos = ticker.nanos();
    }

    public void note() {
        long now = ticker.nanos();
        if (now - recordedNanos >= BURST.toNanos()) {
            recordedNanos = now;
            signal.raise();
        }
    }

    /** The time for which certainly nothing has happened; zero while something may be going on. */
    public Duration calm() {
        return Duration.ofNanos(Math.max(0, ticker.nanos() - recordedNanos - AFTERMATH.toNanos()));
    }

    /** Calls the listener for each recorded event, and therefore at the end of every calm. It must return at once. */
    public Signal.Listening listen(Runnable listener) {
        return signal.listen(listener);
    }
}
