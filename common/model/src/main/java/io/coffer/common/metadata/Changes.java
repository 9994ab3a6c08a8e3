package io.coffer.common.metadata;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.time.Ticker;
import java.time.Duration;

/**
 * Tracks when the metadata last changed, so that jobs need not poll while nothing changes. It does not record what has
 * changed. Thread-safe.
 */
public final class Changes {
    /** The instance for a client that receives no notifications of changes. */
    public static final Changes UNKNOWN = new Changes(Ticker.SYSTEM);

    private final Activity settings;
    private final Activity data;
    private volatile boolean complete;

    /** The two kinds of change. The records that the store keeps about itself, such as usage and job reports, belong to neither. */
    public enum Kind {
        /** A new leader of any group, or a change in the system group: of buckets, identities, named values, nodes or volumes. */
        SETTINGS,
        /**
         * The changes that all client traffic causes: those in bucket groups, and the reports about disks and groups.
         */
        DATA
    }

    public Changes(Ticker ticker) {
        this.settings = new Activity(ticker);
        this.data = new Activity(ticker);
    }

    public Activity of(Kind kind) {
        return kind == Kind.SETTINGS ? settings : data;
    }

    /** Sets whether a notification arrives for every change from now on. Initially this is false. */
    public void setComplete(boolean now) {
        if (complete != now) {
            // Record a change before setting the flag, so that no caller takes missed changes for a quiet period.
            settings.note();
            data.note();
            complete = now;
        }
    }

    /** The time for which certainly nothing of this kind has changed; zero while changes may be missed. */
    public Duration calm(Kind kind) {
        return complete ? of(kind).calm() : Duration.ZERO;
    }
}
