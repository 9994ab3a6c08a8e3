package io.coffer.common.metadata;

import io.coffer.common.concurrent.Activity;
import io.coffer.common.time.Ticker;
import java.time.Duration;

/** Tells when the metadata have last changed, so that jobs need not ask while nothing changes. It says nothing about the content. Thread-safe. */
public final class Changes {
    /** For a client that hears of no changes. */
    public static final Changes UNKNOWN = new Changes(Ticker.SYSTEM);

    private final Activity settings;
    private final Activity data;
    private volatile boolean complete;

    /** The two kinds of change. The records that the store keeps about itself, such as usage and job reports, belong to neither. */
    public enum Kind {
        /** A new leader of any group, or a change in the system group: of buckets, identities, named values, nodes or volumes. */
        SETTINGS,
        /** The changes that every load of clients brings: those in bucket groups, and the reports about disks and groups. */
        DATA
    }

    public Changes(Ticker ticker) {
        this.settings = new Activity(ticker);
        this.data = new Activity(ticker);
    }

    public Activity of(Kind kind) {
        return kind == Kind.SETTINGS ? settings : data;
    }

    /** Sets whether every change is heard of from now on. At first none is. */
    public void setComplete(boolean now) {
        if (complete != now) {
            // The first note ends the calm before anybody can believe it, and so covers the changes that were missed.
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
