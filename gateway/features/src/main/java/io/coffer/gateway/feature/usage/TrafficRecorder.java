package io.coffer.gateway.feature.usage;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Activity;
import io.coffer.common.id.AccountId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.Traffic;
import io.coffer.common.metadata.usage.TrafficEntry;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.meter.Meter;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the traffic of one gateway in memory, and delivers each count to the system group exactly once. Thread-safe. */
public final class TrafficRecorder implements Meter.Source, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(TrafficRecorder.class);

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration LAST_DELIVERY = Duration.ofSeconds(5);

    /** Beyond this backlog, counts lose their hour, so that an outage of any length adds only one more entry for each bucket. */
    static final int MAX_DATED = HeapShare.TRAFFIC_COUNTS.entries(250);

    /** The positions of the counters, which are those of {@link Traffic}. */
    private static final int READS = 0;

    private static final int WRITES = 1;
    private static final int LISTS = 2;
    private static final int DELETES = 3;
    private static final int BYTES_IN = 4;
    private static final int BYTES_OUT = 5;
    private static final int ERRORS = 6;
    private static final int COUNTERS = 7;

    /** The value of a counter that was taken into a batch. It stays negative, so a late addition is noticed and repeated. */
    private static final long TAKEN = Long.MIN_VALUE;

    private final MetricSet metrics = new MetricSet();
    private final MetadataService metadata;
    private final InstantSource clock;
    private final long writer;

    /** Delivery removes the counters, so idle buckets take no memory. */
    private final Map<Slot, AtomicLongArray> counts = new ConcurrentHashMap<>();

    /** It may have been committed, so it is repeated unchanged under its sequence number until it is acknowledged. */
    private volatile List<TrafficEntry> batch = List.of();

    private final Activity newCounts = new Activity(Ticker.SYSTEM);

    private long sequence;
    private volatile boolean backlogged;

    private record Slot(AccountId account, UsageName bucket, int hour) {}

    /** @param writer a number that no other start of a gateway has */
    public TrafficRecorder(MetadataService metadata, InstantSource clock, long writer) {
        this.metadata = metadata;
        this.clock = clock;
        this.writer = writer;
        metrics.gauge(
                "coffer.usage.pending.entries",
                "Traffic counts, one for each bucket and hour, that are not stored yet",
                () -> counts.size() + batch.size());
    }

    @Override
    public Meter of(AccountId payer, @Nullable Bucket bucket) {
        UsageName name = bucket == null ? UsageName.NONE : UsageName.of(bucket);
        return new Meter() {
            private @Nullable AtomicLongArray counters;
            private int countedHour;

            @Override
            public void request(RequestClass kind) {
                add(
                        switch (kind) {
                            case READ -> READS;
                            case WRITE -> WRITES;
                            case LIST -> LISTS;
                            case DELETE -> DELETES;
                        },
                        1);
            }

            @Override
            public void received(long bytes) {
                add(BYTES_IN, bytes);
            }

            @Override
            public void sent(long bytes) {
                add(BYTES_OUT, bytes);
            }

            @Override
            public void failed() {
                add(ERRORS, 1);
            }

            private void add(int counter, long amount) {
                int hour = backlogged ? TrafficEntry.UNDATED : Hours.of(clock.millis());
                while (counters == null || hour != countedHour || counters.getAndAdd(counter, amount) < 0) {
                    counters = counts.computeIfAbsent(new Slot(payer, name, hour), _ -> new AtomicLongArray(COUNTERS));
                    countedHour = hour;
                    newCounts.note();
                }
            }
        };
    }

    public Job job() {
        return Job.every(JobKind.USAGE_TRAFFIC, INTERVAL, this::deliver)
                .watching(newCounts)
                .awakeWhile(() -> !counts.isEmpty());
    }

    /** Stores everything that was counted before the call. */
    public synchronized void deliver() throws RefusedException, RequestException {
        try {
            sendBatch();
            // Oldest first, because an addition to an earlier hour changes the rows of all later ones.
            // The buckets of one account share the rows of their ancestors.
            List<Slot> slots = new ArrayList<>(counts.keySet());
            slots.sort(Comparator.comparingInt(Slot::hour)
                    .thenComparing(slot -> slot.account().value()));
            boolean storesErrors = metadata.isKnownToHaveReached(KnownVersions.RELEASE_0_6)
                    || slots.stream().anyMatch(this::hasErrors) && metadata.hasReached(KnownVersions.RELEASE_0_6);
            for (int i = 0; i < slots.size(); i += UsageCommand.BATCH) {
                batch = slots.subList(i, Math.min(slots.size(), i + UsageCommand.BATCH)).stream()
                        .map(slot -> take(slot, storesErrors))
                        .toList();
                sequence++;
                sendBatch();
            }
        } finally {
            backlogged = counts.size() >= MAX_DATED;
        }
    }

    private boolean hasErrors(Slot slot) {
        return Objects.requireNonNull(counts.get(slot)).get(ERRORS) > 0;
    }

    private TrafficEntry take(Slot slot, boolean storesErrors) {
        AtomicLongArray counters = Objects.requireNonNull(counts.remove(slot));
        long[] taken = new long[COUNTERS];
        Arrays.setAll(taken, counter -> counters.getAndSet(counter, TAKEN));
        return new TrafficEntry(
                slot.account(),
                slot.bucket(),
                slot.hour(),
                new Traffic(
                        taken[READS],
                        taken[WRITES],
                        taken[LISTS],
                        taken[DELETES],
                        taken[BYTES_IN],
                        taken[BYTES_OUT],
                        storesErrors ? taken[ERRORS] : 0));
    }

    private void sendBatch() throws RefusedException, RequestException {
        if (!batch.isEmpty()) {
            metadata.submit(new UsageCommand.RecordTraffic(writer, sequence, clock.millis(), batch));
            batch = List.of();
        }
    }

    /** Makes the last delivery of a stopping gateway, and waits for it only for a few seconds. */
    public void finish() throws InterruptedException {
        Thread delivery = Thread.startVirtualThread(() -> {
            try {
                deliver();
            } catch (RefusedException | RequestException e) {
                LOG.warn("the most recent traffic could not be added to the usage records: {}", e.getMessage());
            }
        });
        delivery.join(LAST_DELIVERY);
        delivery.interrupt();
        delivery.join();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
