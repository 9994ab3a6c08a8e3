package io.coffer.gateway.core.audit;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The audit log of a process: it turns events into lines and passes them to every destination. Refusals are limited in number, because
 * anybody can cause them; changes are not, and one that no destination has room for goes to the process's log. Thread-safe.
 */
public final class AuditTrail implements AuditLog, AutoCloseable, Measured {
    /** How long a stop waits for destinations that are slow. */
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(10);

    /** One tenant or address gets this part of the refusals of a minute. */
    private static final int SHARES = 10;

    /** How long a change waits for room at the first destination. This slows a flood down to the speed of the log. */
    private static final Duration ROOM_PATIENCE = Duration.ofSeconds(10);

    private final MetricSet metrics = new MetricSet();
    private final AuditLines format;
    private final InstantSource clock;
    private final List<Destination> destinations;
    private final Optional<AuditFiles> files;
    private final LineBudget accounts;
    private final LineBudget strangers;

    /**
     * @param node the name of this process in its records
     * @param refusalsPerMinute the most that are recorded of known senders, and as many again of strangers
     */
    public record Settings(String node, int refusalsPerMinute) {}

    private AuditTrail(Settings settings, List<AuditSink> sinks, InstantSource clock, Ticker ticker) {
        this.format = new AuditLines(settings.node());
        this.clock = clock;
        this.destinations = sinks.stream()
                .map(sink -> new Destination(sink, format, clock, ticker))
                .toList();
        this.files = sinks.stream()
                .flatMap(sink -> sink instanceof FileSink file ? Stream.of(file.files()) : Stream.empty())
                .findFirst();
        int share = Math.ceilDiv(settings.refusalsPerMinute(), SHARES);
        this.accounts = new LineBudget(share, settings.refusalsPerMinute());
        this.strangers = new LineBudget(share, settings.refusalsPerMinute());
        destinations.forEach(destination -> metrics.include(destination, "sink", destination.name()));
    }

    /** Starts a thread for each sink. The sinks are closed with the result. */
    public static AuditTrail start(Settings settings, List<AuditSink> sinks, InstantSource clock, Ticker ticker) {
        AuditTrail trail = new AuditTrail(settings, sinks, clock, ticker);
        trail.destinations.forEach(Destination::start);
        return trail;
    }

    @Override
    public void record(AuditEvent event) {
        if (destinations.isEmpty()) {
            return;
        }
        String owner = Share.of(event).owner();
        if (isOverLimit(event, owner)) {
            destinations.forEach(destination -> destination.leaveOut(event.series()));
            return;
        }
        List<byte[]> lines = format.of(event);
        if (event.series() == Series.CHANGES) {
            addChange(owner, lines);
        } else {
            destinations.forEach(destination -> destination.add(event.series(), owner, lines));
        }
    }

    private void addChange(String owner, List<byte[]> lines) {
        boolean taken = destinations.getFirst().addChange(owner, lines, ROOM_PATIENCE);
        for (Destination other : destinations.subList(1, destinations.size())) {
            taken |= other.add(Series.CHANGES, owner, lines);
        }
        if (!taken) {
            Destination.logUndelivered(lines);
        }
    }

    private boolean isOverLimit(AuditEvent event, String owner) {
        return switch (event.series()) {
            case CHANGES, SESSIONS -> false;
            case REFUSALS -> accounts.take(owner, clock.millis()) == LineBudget.Answer.LEAVE_OUT;
            case STRANGERS -> strangers.take(event.source(), clock.millis()) == LineBudget.Answer.LEAVE_OUT;
        };
    }

    /** Empty if no files are written. */
    public Optional<AuditFiles> files() {
        return files;
    }

    public List<Destination> destinations() {
        return destinations;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** Delivers what still waits. Call it after the last request has been answered. */
    @Override
    public void close() {
        long end = System.nanoTime() + STOP_PATIENCE.toNanos();
        destinations.forEach(Destination::beginStop);
        destinations.forEach(destination -> destination.awaitStop(Duration.ofNanos(end - System.nanoTime())));
    }
}
