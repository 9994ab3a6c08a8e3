package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.wire.Lane;
import java.util.concurrent.atomic.AtomicBoolean;

/** One request's use of a lane. It ends only once, so a late failure cannot close a lane that another request has by then. Thread-safe. */
final class LaneLease {
    private final LanePool pool;
    private final long number;
    private final Lane lane;
    private final AtomicBoolean over = new AtomicBoolean();

    LaneLease(LanePool pool, long number, Lane lane) {
        this.pool = pool;
        this.number = number;
        this.lane = lane;
    }

    /** Returns the number by which the server identifies the lane. */
    long number() {
        return number;
    }

    Lane lane() {
        return lane;
    }

    /**
     * Returns the lane, which must be empty, to its pool. A lane whose TLS keys have reached their byte limit is closed
     * instead, and the next request opens another.
     */
    void giveBack() {
        if (lane.isWorn()) {
            discard();
        } else if (!over.getAndSet(true)) {
            pool.giveBack(number, lane);
        }
    }

    void discard() {
        if (!over.getAndSet(true)) {
            lane.close();
        }
    }
}
