package io.coffer.gateway.feature.event.sender;

import java.io.IOException;
import java.time.Duration;

/** A target has not taken a message, and has asked for a pause before the next attempt. */
public final class PauseRequestedException extends IOException {
    private final Duration pause;

    PauseRequestedException(String reason, Duration pause) {
        super(reason);
        this.pause = pause;
    }

    public Duration pause() {
        return pause;
    }
}
