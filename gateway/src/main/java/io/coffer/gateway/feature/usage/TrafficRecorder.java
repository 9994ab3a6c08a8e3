package io.coffer.gateway.feature.usage;

import io.coffer.common.cluster.KnownVersions;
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
import io.coffer.gateway.access.meter.Meter;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the traffic of one gateway in memory, and delivers each count to the system group exactly once. Thread-safe. */
public final class TrafficRecorder implements Meter.Source, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(TrafficRecorder.class);

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration LAST_DELIVERY = Duration.ofSeconds(5);

    /** Beyond this backlog, counts lose their hour, so that an outage of any length adds only one more entry for each bucket. */
    static final int MAX_DATED = 100_000;

    private static final Traffic READ = new Traffic(1, 0, 0, 0, 0, 0);
    private static final Traffic WRITE = new Traffic(0, 1, 0, 0, 0, 0);
    private static final Traffic LIST = new Traffic(0, 0, 1, 0, 0, 0);
    private static final Traffic DELETE = new Traffic(0, 0, 0, 1, 0, 0);

    private final MetricSet metrics = new MetricSet();
    private final MetadataService metadata;
    private final InstantSource clock;
    private final long writer;

    /** Merging and removing are atomic, so a count is in exactly one batch, and idle buckets take no memory. */
    private final Map<Slot, Traffic> counts = new ConcurrentHashMap<>();

    /** It may have been committed, so it is repeated unchanged under its sequence number until it is acknowledged. */
    private volatile List<TrafficEntry> batch = List.of();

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
            @Override
            public void request(RequestClass kind) {
                add(
                        switch (kind) {
                            case READ -> READ;
                            case WRITE -> WRITE;
                            case LIST -> LIST;
                            case DELETE -> DELETE;
                        });
            }

            @Override
            public void received(long bytes) {
                add(new Traffic(0, 0, 0, 0, bytes, 0));
            }

            @Override
            public void sent(long bytes) {
                add(new Traffic(0, 0, 0, 0, 0, bytes));
            }

            private void add(Traffic traffic) {
                int hour = backlogged ? TrafficEntry.UNDATED : Hours.of(clock.millis());
                counts.merge(new Slot(payer, name, hour), traffic, Traffic::plus);
            }
        };
    }

    public Job job() {
        return Job.every(JobKind.USAGE_TRAFFIC, INTERVAL, this::deliver);
    }

    /** Stores everything that was counted before the call. Counts from before cluster version 6 are dropped. */
    public synchronized void deliver() throws RefusedException, RequestException {
        try {
            sendBatch();
            if (!counts.isEmpty() && !metadata.hasReached(KnownVersions.DISK_FAULTS)) {
                counts.clear();
                return;
            }
            // Oldest first, because an addition to an earlier hour changes the rows of all later ones.
            // The buckets of one account share the rows of their ancestors.
            List<Slot> slots = new ArrayList<>(counts.keySet());
            slots.sort(Comparator.comparingInt(Slot::hour)
                    .thenComparing(slot -> slot.account().value()));
            for (int i = 0; i < slots.size(); i += UsageCommand.BATCH) {
                batch = slots.subList(i, Math.min(slots.size(), i + UsageCommand.BATCH)).stream()
                        .map(this::take)
                        .toList();
                sequence++;
                sendBatch();
            }
        } finally {
            backlogged = counts.size() >= MAX_DATED;
        }
    }

    private TrafficEntry take(Slot slot) {
        return new TrafficEntry(
                slot.account(), slot.bucket(), slot.hour(), Objects.requireNonNull(counts.remove(slot)));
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
                LOG.warn("the last traffic is missing from the usage records: {}", e.getMessage());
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
