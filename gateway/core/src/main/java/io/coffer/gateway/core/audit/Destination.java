package io.coffer.gateway.core.audit;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.HeapPool;
import io.coffer.common.unit.MemoryBudget;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings records to one sink, on a thread of its own while there are any. Requests only add to a bounded queue, so a slow sink does not hold up the
 * other sinks. A batch that fails is offered again until it is taken. The series take turns, but changes go first after a failure and at the stop. Thread-safe; the backlogs are guarded by this.
 */
public final class Destination implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(Destination.class);

    /** The message under which a record appears in the process's log. */
    public static final String UNDELIVERED = "undelivered audit record: {}";

    /**
     * With the standard budget, one tenant has room for about 16,000 changes, as many deletions, and 4,000 records of each other series. The smallest
     * queue still takes the 1,000 deletions of one request. Records take memory only while the sink is behind.
     */
    private static final long CHANGES_BYTES = Math.max(4 << 20, MemoryBudget.PROCESS.atMost(16 << 20));

    private static final long OTHER_BYTES = MemoryBudget.PROCESS.atMost(4 << 20);

    /** How long records are gathered before they are written, which bounds the number of syncs and calls. */
    private static final Duration GATHER = Duration.ofMillis(100);

    /** An idle thread ends after this time, or looks again whether a notice of dropped records is due. */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    /** A sink that fails this often in a row while the process stops is given up. */
    private static final int LAST_ATTEMPTS = 3;

    /** More than fit into a batch. */
    private static final int MAX_BATCH_LINES = 4096;

    private final MetricSet metrics = new MetricSet();
    private final AuditSink sink;
    private final AuditLines format;
    private final InstantSource clock;
    private final Ticker ticker;
    private final Map<Series, Backlog> backlogs = new EnumMap<>(Series.class);
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final LongAdder written =
            metrics.counter("coffer.audit.written", "Records that the destination has accepted");
    private final LongAdder failures =
            metrics.counter("coffer.audit.failures", "Attempts to deliver records that failed");
    private boolean failing;
    private boolean started;

    /** Whether the settings have replaced or removed the sink. Later records then go to the successor, if there is one. */
    private boolean retired;

    private @Nullable Destination successor;

    /** Null while the destination is idle. */
    private @Nullable Thread writer;

    /** The series that was served longest ago comes first. */
    private final List<Series> inTurn = new ArrayList<>(List.of(Series.values()));

    /** Halved when the sink rejects a batch, which may be too large or hold one record that it objects to. */
    private int batchLines = MAX_BATCH_LINES;

    /** Used by the writer alone. */
    private long nextWarningNanos;

    Destination(AuditSink sink, AuditLines format, InstantSource clock, Ticker ticker) {
        this.sink = sink;
        this.format = format;
        this.clock = clock;
        this.ticker = ticker;
        this.nextWarningNanos = ticker.nanos();
        for (Series series : Series.values()) {
            long maxBytes = series == Series.CHANGES || series == Series.DELETIONS ? CHANGES_BYTES : OTHER_BYTES;
            backlogs.put(series, new Backlog(series, maxBytes, HeapPool.PROCESS, ticker.nanos()));
            for (DropReason reason : DropReason.values()) {
                metrics.labelled("series", series.label(), "reason", reason.label())
                        .counter(
                                "coffer.audit.dropped",
                                "Records that the destination will never get",
                                () -> dropped(series, reason));
            }
        }
        metrics.gauge("coffer.audit.waiting", "Records that wait for the destination", this::waiting);
    }

    synchronized void start() {
        started = true;
        wakeWriter();
    }

    private synchronized void wakeWriter() {
        notifyAll();
        if (writer == null && started) {
            writer = Thread.ofPlatform().name("audit-" + sink.name()).daemon().start(this::run);
        }
    }

    /** Returns false if the owner's share of the queue is full, so that the lines are dropped. */
    synchronized boolean add(Series series, String owner, List<byte[]> lines) {
        if (retired) {
            return successor != null && successor.add(series, owner, lines);
        }
        wakeWriter();
        return backlog(series).add(owner, lines);
    }

    /** The same for a change, whose sender waits for room as long as the sink works. */
    synchronized boolean addChange(String owner, List<byte[]> lines, Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        try {
            while (!backlog(Series.CHANGES).hasRoom(owner, lines) && !failing && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return add(Series.CHANGES, owner, lines);
    }

    /** The last resort for records of changes is the process's log. They are errors, so that no log level suppresses them. */
    static void logUndelivered(List<byte[]> lines) {
        lines.forEach(line -> LOG.error(UNDELIVERED, new String(line, StandardCharsets.UTF_8).strip()));
    }

    synchronized void leaveOut(Series series) {
        backlog(series).drop(DropReason.LIMIT, 1);
        if (writer == null) {
            wakeWriter();
        }
    }

    /** Lets the writer end as soon as it has delivered everything. */
    synchronized void beginStop() {
        stopping.countDown();
        wakeWriter();
    }

    /** Waits for the writer. Changes that the sink has not taken by then are written to the process's log, so that they are not lost. */
    void awaitStop(Duration patience) {
        awaitWriter(patience);
        reportWaiting();
    }

    /** Ends like {@link #awaitStop}, but passes the waiting records on. One that was in transit may arrive at both sinks. */
    void retire(@Nullable Destination next, Duration patience) {
        awaitWriter(patience);
        synchronized (this) {
            retired = true;
            successor = next;
            if (next == null) {
                reportWaiting();
                return;
            }
            backlogs.forEach((series, backlog) -> backlog.forEach((owner, line) -> {
                if (!next.add(series, owner, List.of(line)) && series == Series.CHANGES) {
                    logUndelivered(List.of(line));
                }
            }));
        }
    }

    private void awaitWriter(Duration patience) {
        Thread last;
        synchronized (this) {
            last = writer;
        }
        if (last != null) {
            end(last, patience);
        }
        synchronized (this) {
            backlogs.values().forEach(Backlog::leavePool);
        }
    }

    private void reportWaiting() {
        if (waiting() > 0) {
            LOG.error("the audit log's {} had not accepted {} records at shutdown", name(), waiting());
            logUndelivered(waitingChanges());
        }
    }

    private static void end(Thread thread, Duration patience) {
        try {
            if (!thread.join(patience)) {
                thread.interrupt();
            }
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try (Closeable _ = this::closeUnlessIdle) {
            Duration pause = GATHER;
            int attemptsLeft = LAST_ATTEMPTS;
            while (attemptsLeft > 0 && awaitWork()) {
                stopping.await(pause.toNanos(), TimeUnit.NANOSECONDS);
                boolean last = isStopping();
                if (deliverAll()) {
                    pause = GATHER;
                } else {
                    pause = Collections.min(List.of(pause.multipliedBy(2), MAX_PAUSE));
                    attemptsLeft -= last ? 1 : 0;
                }
            }
        } catch (InterruptedException | IOException e) {
            LOG.debug("the audit log's {} did not close cleanly", name(), e);
        }
    }

    private void closeUnlessIdle() throws IOException {
        boolean last;
        synchronized (this) {
            last = Thread.currentThread().equals(writer);
        }
        if (last) {
            sink.close();
        }
    }

    /** Returns false when nothing is left, and the process stops or this thread has been idle for long enough. */
    private synchronized boolean awaitWork() throws InterruptedException {
        for (boolean waited = false; next().isEmpty(); waited = true) {
            if (isStopping()) {
                return false;
            }
            if (waited && backlogs.values().stream().noneMatch(Backlog::owesNotice)) {
                writer = null;
                return false;
            }
            wait(IDLE.toMillis());
        }
        return true;
    }

    /**
     * Delivers the waiting lines, and returns whether that worked. Lines that arrive meanwhile are mostly left for the
     * next round.
     */
    private boolean deliverAll() {
        long left = waiting();
        do {
            Optional<Backlog.Batch> batch = next();
            if (batch.isEmpty()) {
                return true;
            }
            if (!deliver(batch.get())) {
                return false;
            }
            left -= batch.get().lines().size();
        } while (left > 0);
        return true;
    }

    private boolean deliver(Backlog.Batch batch) {
        List<byte[]> lines = new ArrayList<>(batch.lines());
        batch.drops()
                .forEach((reason, count) ->
                        lines.add(Chain.alone(format.ofDropped(clock.millis(), batch.series(), reason, count))));
        try {
            boolean accepted = sink.write(batch.series(), lines);
            if (!accepted && batch.lines().size() > 1) {
                halve(batch);
                return true;
            }
            settle(batch, accepted);
            if (!accepted) {
                warn("rejects records, which are dropped");
                if (batch.series() == Series.CHANGES) {
                    logUndelivered(batch.lines());
                }
            }
            return true;
        } catch (IOException | RuntimeException e) {
            countFailure();
            warn("does not accept records; they are queued as long as there is room: " + e);
            return false;
        }
    }

    private void warn(String problem) {
        if (ticker.nanos() - nextWarningNanos >= 0) {
            nextWarningNanos = ticker.nanos() + WARNING_INTERVAL.toNanos();
            LOG.warn("the audit log's {} {}", name(), problem);
        }
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    private synchronized Optional<Backlog.Batch> next() {
        for (Series series : failing || isStopping() ? backlogs.keySet() : inTurn) {
            Backlog backlog = backlog(series);
            Optional<Backlog.Batch> batch = backlog.next(ticker.nanos(), isStopping(), batchLines);
            if (batch.isPresent()) {
                return batch;
            }
        }
        return Optional.empty();
    }

    private synchronized void settle(Backlog.Batch batch, boolean accepted) {
        backlog(batch.series()).settle(batch, accepted, ticker.nanos());
        written.add(accepted ? batch.lines().size() : 0);
        if (accepted) {
            batchLines = Math.min(MAX_BATCH_LINES, batchLines + batchLines / 8 + 1);
        }
        inTurn.remove(batch.series());
        inTurn.add(batch.series());
        failing = false;
        notifyAll();
    }

    private synchronized void halve(Backlog.Batch rejected) {
        batchLines = rejected.lines().size() / 2;
    }

    private synchronized void countFailure() {
        failures.increment();
        failing = true;
        notifyAll();
    }

    private synchronized List<byte[]> waitingChanges() {
        return backlog(Series.CHANGES).waiting();
    }

    private Backlog backlog(Series series) {
        return Objects.requireNonNull(backlogs.get(series));
    }

    public String name() {
        return sink.name();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** The records that wait for the sink. */
    synchronized long waiting() {
        return backlogs.values().stream().mapToLong(Backlog::size).sum();
    }

    synchronized long dropped(Series series, DropReason reason) {
        return backlog(series).dropped(reason);
    }
}
