package io.coffer.dataserver;

import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The recent rate of a counter of bytes. It is sampled whenever somebody asks, which heartbeats do every second. Thread-safe. */
final class RepairRate {
    /** The time that the rate is averaged over. */
    private static final long WINDOW_NANOS = Duration.ofSeconds(30).toNanos();

    /** The least time between samples, which bounds their number. */
    private static final long SAMPLE_NANOS = Duration.ofMillis(500).toNanos();

    private record Sample(long nanos, long bytes) {}

    private final Ticker ticker;
    private final List<Sample> samples = new ArrayList<>();

    RepairRate(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Bytes per second, given the counter's present value. The idle time before a repair began does not count. */
    synchronized long perSecond(long bytes) {
        long now = ticker.nanos();
        if (samples.isEmpty() || now - samples.getLast().nanos() >= SAMPLE_NANOS) {
            samples.add(new Sample(now, bytes));
        }
        while (samples.size() > 1
                && (now - samples.get(1).nanos() >= WINDOW_NANOS
                        || samples.get(1).bytes() == samples.getFirst().bytes())) {
            samples.removeFirst();
        }
        Sample oldest = samples.getFirst();
        long nanos = now - oldest.nanos();
        return nanos < SAMPLE_NANOS ? 0 : Math.round((bytes - oldest.bytes()) * 1e9 / nanos);
    }
}
