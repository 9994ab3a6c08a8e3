package io.coffer.gateway.access.factor;

import io.coffer.gateway.store.metadata.Resealer;
import java.time.Duration;
import java.util.List;

/**
 * A stored device: {@code docs/internals/formats/second-factor.md}.
 *
 * @param id a hash of the seed, which tells the device from a later one with the same serial number
 * @param enabledMillis 0 until it is enabled
 * @param recovery the hashes of the unused recovery codes
 */
public record Device(String serial, String id, String sealedSeed, long enabledMillis, List<String> recovery, Use use) {
    static final int FREE_TRIES = 10;
    static final Duration PAUSE = Duration.ofMinutes(5);

    /**
     * @param step that of the last accepted code
     * @param drift the steps by which the device's clock is ahead
     * @param wrong the number of wrong codes in a row
     */
    public record Use(long step, long drift, int wrong, long wrongMillis) {
        static final Use NONE = new Use(0, 0, 0, 0);
    }

    /** The pause grows with each wrong code, because a patient guesser would find six digits at a fixed rate. */
    long pauseLeftMillis(long nowMillis) {
        return (use.wrong - FREE_TRIES + 1) * PAUSE.toMillis() - Math.abs(nowMillis - use.wrongMillis);
    }

    Device accepted(long step, long drift) {
        return with(new Use(step, drift, 0, 0));
    }

    Device refused(long nowMillis) {
        return with(new Use(use.step, use.drift, use.wrong + 1, nowMillis));
    }

    private Device with(Use next) {
        return new Device(serial, id, sealedSeed, enabledMillis, recovery, next);
    }

    Device resealed(Resealer resealer) {
        return new Device(serial, id, resealer.text(serial, sealedSeed), enabledMillis, recovery, use);
    }

    public Device enabledAt(long millis) {
        return new Device(serial, id, sealedSeed, millis, recovery, use);
    }

    public Device withRecovery(List<String> hashes) {
        return new Device(serial, id, sealedSeed, enabledMillis, hashes, use);
    }
}
