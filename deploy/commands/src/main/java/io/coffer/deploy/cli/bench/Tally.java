package io.coffer.deploy.cli.bench;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;

/**
 * One worker's counts during the measurement. Written by its thread; others read only the sums until that thread has
 * ended.
 */
final class Tally {
    /** Two digits keep the error of a latency below one percent. */
    private static final int SIGNIFICANT_DIGITS = 2;

    private final Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);
    private final Map<String, Long> errors = new TreeMap<>();
    private boolean lied;
    private long lastNanos = Long.MIN_VALUE;
    private final LongAdder operations = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder failures = new LongAdder();

    void succeeded(long nanos, long bodyBytes, long now) {
        latencies.recordValue(nanos);
        lastNanos = now;
        bytes.add(bodyBytes);
        operations.increment();
    }

    void failed(String code, boolean lie, long now) {
        errors.merge(code, 1L, Long::sum);
        lied |= lie;
        lastNanos = now;
        failures.increment();
    }

    void merge(Tally other) {
        latencies.add(other.latencies);
        other.errors.forEach((code, count) -> errors.merge(code, count, Long::sum));
        lied |= other.lied;
        lastNanos = Math.max(lastNanos, other.lastNanos);
        operations.add(other.operations());
        bytes.add(other.bytes());
        failures.add(other.failures());
    }

    /** The durations of the successful operations, in nanoseconds. */
    Histogram latencies() {
        return latencies;
    }

    Map<String, Long> errors() {
        return errors;
    }

    /** Whether the server reported success for any operation that returned wrong or stale data. */
    boolean lied() {
        return lied;
    }

    /** When the last operation ended. */
    long lastNanos() {
        return lastNanos;
    }

    long operations() {
        return operations.sum();
    }

    long bytes() {
        return bytes.sum();
    }

    long failures() {
        return failures.sum();
    }
}
