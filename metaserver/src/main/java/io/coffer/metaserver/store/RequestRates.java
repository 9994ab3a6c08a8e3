package io.coffer.metaserver.store;

import io.coffer.common.id.PartitionId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** The requests that the partitions of one group get on this server. Thread-safe. */
public final class RequestRates {
    private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(5);

    /** Nobody asks a follower or a single node for the rates, so a period also ends once it has seen this many partitions. */
    static final int MANY_PARTITIONS = 10_000;

    private final Ticker ticker;
    private volatile Map<PartitionId, LongAdder> counts = new ConcurrentHashMap<>();
    private Map<PartitionId, Long> rates = Map.of();
    private long sinceNanos;

    RequestRates(Ticker ticker) {
        this.ticker = ticker;
        this.sinceNanos = ticker.nanos();
    }

    void add(PartitionId partition) {
        LongAdder count = counts.get(partition);
        if (count == null) {
            if (counts.size() >= MANY_PARTITIONS) {
                endPeriod();
            }
            count = counts.computeIfAbsent(partition, _ -> new LongAdder());
        }
        count.increment();
    }

    /** The requests a second during the last period, which this call ends if it is long enough. */
    public synchronized Map<PartitionId, Long> perSecond() {
        endPeriod();
        return rates;
    }

    private synchronized void endPeriod() {
        long elapsed = ticker.nanos() - sinceNanos;
        if (elapsed >= SHORTEST_PERIOD.toNanos()) {
            Map<PartitionId, LongAdder> ended = counts;
            counts = new ConcurrentHashMap<>();
            sinceNanos += elapsed;
            rates = ended.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey,
                            count -> Math.round(count.getValue().sum() * 1e9 / elapsed)));
        }
    }
}
