package io.coffer.common.time;

import java.time.Instant;

/**
 * The time of day, which may jump. Use it for timestamps that people and other machines see, and never to measure a
 * duration.
 */
@FunctionalInterface
public interface WallClock {
    /**
     * This host's clock. Tests make it wrong by a fixed time with {@code -Dcoffer.clock-error-millis=}, or by a changing one with
     * {@code -Dcoffer.clock-error-file=}.
     */
    WallClock SYSTEM = ofHost();

    private static WallClock ofHost() {
        String file = System.getProperty("coffer.clock-error-file");
        if (file != null) {
            return new ShiftedClock(file);
        }
        long errorMillis = Long.getLong("coffer.clock-error-millis", 0L);
        return errorMillis == 0 ? System::currentTimeMillis : () -> System.currentTimeMillis() + errorMillis;
    }

    /** Milliseconds since 1970, UTC. */
    long millis();

    default Instant now() {
        return Instant.ofEpochMilli(millis());
    }
}
