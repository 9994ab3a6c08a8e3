package io.coffer.dataserver;

import io.coffer.common.id.DiskId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts how often each disk was taken back after a failure, and keeps out those that fail again and again. Thread-safe. */
final class DiskReturns {
    /** Each return makes the disk's volumes compare their members, and puts new data on a doubtful drive. */
    static final int MAX_RETURNS = 3;

    static final Duration PERIOD = Duration.ofDays(1);

    private static final Logger LOG = LoggerFactory.getLogger(DiskReturns.class);

    private final Ticker ticker;
    private final Map<DiskId, List<Long>> failedNanos = new HashMap<>();

    DiskReturns(Ticker ticker) {
        this.ticker = ticker;
    }

    /** Counts a failure, and returns whether the disk may return from it. */
    synchronized boolean countFailure(DiskId disk, String path) {
        if (keepsOut(disk)) {
            return false;
        }
        long now = ticker.nanos();
        List<Long> failures = failedNanos.computeIfAbsent(disk, _ -> new ArrayList<>());
        failures.removeIf(earlier -> now - earlier > PERIOD.toNanos());
        failures.add(now);
        if (keepsOut(disk)) {
            LOG.error(
                    "disk {} has failed {} times within a day, and stays out: replace its drive, or correct the cause and restart the server",
                    path,
                    failures.size());
        }
        return !keepsOut(disk);
    }

    synchronized boolean keepsOut(DiskId disk) {
        return failedNanos.getOrDefault(disk, List.of()).size() > MAX_RETURNS;
    }
}
