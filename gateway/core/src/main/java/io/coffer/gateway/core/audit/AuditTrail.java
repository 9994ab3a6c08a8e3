package io.coffer.gateway.core.audit;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /** How long a replaced destination may deliver its queue. Nodes must confirm a change of the settings within five seconds. */
    private static final Duration RETIREMENT_PATIENCE = Duration.ofSeconds(3);

    private final MetricSet metrics = new MetricSet();
    private final AuditLines format;
    private final InstantSource clock;
    private final Ticker ticker;

    /** The destinations that the host has configured. */
    private final List<Destination> own;

    private final Optional<FileSink> fileSink;
    private final Map<Series, Chain> chains = new EnumMap<>(Series.class);
    private final LineBudget accounts;
    private final LineBudget strangers;

    /** Those of the host, and then those of the cluster. */
    private volatile List<Destination> destinations;

    private volatile boolean deletions;

    /**
     * @param node the name of this process in its records
     * @param refusalsPerMinute the most that are recorded of known senders, and as many again of strangers
     */
    public record Settings(String node, int refusalsPerMinute) {}

    private AuditTrail(Settings settings, List<AuditSink> sinks, InstantSource clock, Ticker ticker) {
        this.format = new AuditLines(settings.node());
        this.clock = clock;
        this.ticker = ticker;
        this.own = sinks.stream()
                .map(sink -> new Destination(sink, format, clock, ticker))
                .toList();
        this.destinations = own;
        this.fileSink = sinks.stream()
                .flatMap(sink -> sink instanceof FileSink file ? Stream.of(file) : Stream.empty())
                .findFirst();
        SecureRandom random = new SecureRandom();
        for (Series series : Series.values()) {
            chains.put(
                    series,
                    new Chain(
                            random.nextLong(),
                            fileSink.map(sink -> sink.files().lastLines(series)).orElse(List.of())));
        }
        int share = Math.ceilDiv(settings.refusalsPerMinute(), SHARES);
        this.accounts = new LineBudget(share, settings.refusalsPerMinute());
        this.strangers = new LineBudget(share, settings.refusalsPerMinute());
        metrics.onScrape(
                now -> destinations.forEach(destination -> now.include(destination, "sink", destination.name())));
    }

    /** Starts a thread for each sink. The sinks are closed with the result. */
    public static AuditTrail start(Settings settings, List<AuditSink> sinks, InstantSource clock, Ticker ticker) {
        AuditTrail trail = new AuditTrail(settings, sinks, clock, ticker);
        trail.destinations.forEach(Destination::start);
        return trail;
    }

    /**
     * Replaces the destinations that the cluster has configured. The old ones first learn of that, and records that they do not take in time go to the
     * new ones of the same names. One thread calls it at a time.
     *
     * @param author the principal that has stored the settings
     */
    public void redirect(List<AuditSink> sinks, String author) {
        List<Destination> old = destinations.subList(own.size(), destinations.size());
        List<byte[]> farewell = unchained(ownEvent("ReplaceAuditDestination")
                .by(new AuditEvent.Who("", "", author, "", ""))
                .succeeded(200));
        List<Destination> fresh = sinks.stream()
                .map(sink -> new Destination(sink, format, clock, ticker))
                .toList();
        fresh.forEach(Destination::start);
        destinations = Stream.concat(own.stream(), fresh.stream()).toList();
        for (Destination destination : old) {
            destination.add(Series.CHANGES, "", farewell);
            destination.beginStop();
        }
        long end = System.nanoTime() + RETIREMENT_PATIENCE.toNanos();
        for (Destination destination : old) {
            destination.retire(namesake(destination, fresh), Duration.ofNanos(end - System.nanoTime()));
        }
    }

    /** Takes the records that the host's destinations of a closed trail did not accept, such as files on a drive that has failed. Call it once. */
    public void continueFrom(AuditTrail closed) {
        closed.own.forEach(destination -> destination.retire(namesake(destination, own), Duration.ZERO));
    }

    private static @Nullable Destination namesake(Destination destination, List<Destination> among) {
        return among.stream()
                .filter(one -> one.name().equals(destination.name()))
                .findFirst()
                .orElse(null);
    }

    /** Writes one record to a sink that is not in use, and closes it. */
    public void test(AuditSink sink) throws IOException {
        try (sink) {
            if (!sink.write(
                    Series.CHANGES, unchained(ownEvent("TestAuditDestination").succeeded(200)))) {
                throw new IOException("the server rejects the test record");
            }
        }
    }

    private List<byte[]> unchained(AuditEvent event) {
        return format.of(event).stream().map(Chain::alone).toList();
    }

    private AuditEvent.Builder ownEvent(String operation) {
        return AuditEvent.begin(AuditEvent.Api.ADMIN, "", clock.millis(), InetSocketAddress.createUnresolved("", 0))
                .operation(operation);
    }

    @Override
    public void record(AuditEvent event) {
        List<Destination> all = destinations;
        if (all.isEmpty()) {
            return;
        }
        String owner = Share.of(event).owner();
        if (isOverLimit(event, owner)) {
            all.forEach(destination -> destination.leaveOut(event.series()));
            return;
        }
        List<byte[]> lines = Objects.requireNonNull(chains.get(event.series())).link(format.of(event));
        if (event.series() == Series.CHANGES) {
            addChange(all, owner, lines);
        } else {
            all.forEach(destination -> destination.add(event.series(), owner, lines));
        }
    }

    /** A destination of the cluster does not stand in for those of the host, or a key could keep a record from the process's log. */
    private void addChange(List<Destination> all, String owner, List<byte[]> lines) {
        boolean taken = all.getFirst().addChange(owner, lines, ROOM_PATIENCE);
        for (Destination other : all.subList(1, all.size())) {
            taken |= other.add(Series.CHANGES, owner, lines) && (own.isEmpty() || own.contains(other));
        }
        if (!taken) {
            Destination.logUndelivered(lines);
        }
    }

    private boolean isOverLimit(AuditEvent event, String owner) {
        return switch (event.series()) {
            case CHANGES, SESSIONS, DELETIONS -> false;
            case REFUSALS -> accounts.take(owner, clock.millis()) == LineBudget.Answer.LEAVE_OUT;
            case STRANGERS -> strangers.take(event.source(), clock.millis()) == LineBudget.Answer.LEAVE_OUT;
        };
    }

    public void recordDeletions(boolean on) {
        deletions = on;
    }

    @Override
    public boolean recordsDeletions() {
        return deletions;
    }

    /** Empty if no files are written. */
    public Optional<AuditFiles> files() {
        return fileSink.map(FileSink::files);
    }

    /** Runs an action after each batch that is written to the files, before the next one. It must not fail, nor wait long. */
    public void mirrorWith(Consumer<Series> action) {
        fileSink.ifPresent(sink -> sink.mirrorWith(action));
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
