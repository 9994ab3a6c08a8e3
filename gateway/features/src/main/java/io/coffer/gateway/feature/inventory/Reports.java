package io.coffer.gateway.feature.inventory;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the reports that are due in this gateway's share of the buckets, and makes them a page at a time. Several take turns, so that a large
 * bucket does not hold up the others. Used by the job's thread.
 */
final class Reports implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reports.class);
    private static final int AT_A_TIME = 4;
    private static final int MAX_WAITING = 1000;
    private static final long VERSIONS_PER_SECOND = 50_000;
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);

    /** The pause between two searches is this many times as long as a search, so that many buckets make searches rarer. */
    private static final int PAUSE_FACTOR = 50;

    /** A report that is not complete after this time counts as late. */
    private static final Duration EXPECTED_WITHIN = Duration.ofDays(1);

    private final Report.Context context;
    private final InventoryCounts counts;
    private final WorkAssignment.Source share;
    private final InstantSource clock;
    private final Signal signal = new Signal();
    private final AtomicBoolean woken = new AtomicBoolean(true);
    private final Deque<Due> waiting = new ArrayDeque<>();
    private final Deque<Report> running = new ArrayDeque<>();
    private long nextSearchNanos = System.nanoTime();

    /** Since when the oldest report is wanted, as of the last search. Those that fail are left out, because they have their own metric. */
    private volatile long oldestWantedMillis = Long.MAX_VALUE;

    private volatile String stopped = "";

    private record Due(Bucket bucket, Inventory inventory) {}

    Reports(Report.Context context, InventoryCounts counts, WorkAssignment.Source share) {
        this.context = context;
        this.counts = counts;
        this.share = share;
        clock = context.dependencies().clock();
    }

    /** The job rests for as long as it has worked, so it takes at most half a processor. */
    Job job() {
        return Job.of(JobKind.INVENTORY, this::step, Duration.ZERO, SHORTEST_PAUSE)
                .limitedTo(VERSIONS_PER_SECOND, counts.listed::sum)
                .resting(1)
                .wokenBy(signal)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> oldestWantedMillis != Long.MAX_VALUE || counts.failing.get() > 0)
                .stopping(() -> stopped)
                .late(() -> Duration.ofMillis(clock.millis() - Math.min(clock.millis(), oldestWantedMillis))
                        .minus(EXPECTED_WITHIN));
    }

    /** Any thread may ask for a search now. */
    void wake() {
        woken.set(true);
        signal.raise();
    }

    Step.Progress step() throws RequestException {
        if (woken.getAndSet(false) || System.nanoTime() - nextSearchNanos >= 0) {
            search();
        }
        if (running.size() < AT_A_TIME && !waiting.isEmpty()) {
            begin(waiting.remove());
        }
        if (!running.isEmpty()) {
            advance(running.remove());
        }
        return running.isEmpty() && waiting.isEmpty() ? Step.Progress.DONE : Step.Progress.MORE;
    }

    private void search() throws RequestException {
        long began = System.nanoTime();
        LongPredicate isMine = share.get();
        Survey survey = new Survey();
        Pages.forEach(context.dependencies().buckets().pages(null), bucket -> {
            if (bucket.state() == Bucket.State.ACTIVE && isMine.test(bucket.id().value())) {
                context.stored().of(bucket).stream()
                        .filter(one -> one.configuration().enabled())
                        .forEach(one -> survey.add(new Due(bucket, one)));
            }
        });
        survey.keepOldest();
        waiting.clear();
        waiting.addAll(survey.due);
        counts.failing.set(survey.failing);
        stopped = WorkStop.summary(survey.reasons);
        oldestWantedMillis = survey.oldestMillis;
        nextSearchNanos = began + Math.max(SHORTEST_PAUSE.toNanos(), PAUSE_FACTOR * (System.nanoTime() - began));
    }

    /** The result of a search. Tenants decide how many inventories there are, so it keeps only the oldest of those that are due. */
    private final class Survey {
        final List<Due> due = new ArrayList<>();
        final TreeMap<String, String> reasons = new TreeMap<>();
        long failing;
        long oldestMillis = Long.MAX_VALUE;

        void add(Due found) {
            Inventory.Failure failure = found.inventory().failure();
            if (failure == null) {
                oldestMillis = Math.min(oldestMillis, found.inventory().wantedMillis());
            } else {
                failing++;
                if (WorkStop.isReason(failure.message())) {
                    reasons.putIfAbsent(found.bucket().qualifiedName(), failure.message());
                }
            }
            if (isDue(found, clock.millis())) {
                due.add(found);
            }
            if (due.size() >= 2 * MAX_WAITING) {
                keepOldest();
            }
        }

        void keepOldest() {
            due.sort(Comparator.comparingLong(one -> one.inventory().dueMillis()));
            due.subList(Math.min(MAX_WAITING, due.size()), due.size()).clear();
        }
    }

    /** A restarted gateway need not wait for its own lease. */
    private boolean isDue(Due found, long nowMillis) {
        Inventory inventory = found.inventory();
        Inventory.Attempt attempt = inventory.attempt();
        boolean elsewhere = attempt != null
                && inventory.runsAt(nowMillis)
                && !attempt.gateway().equals(context.gateway());
        return inventory.dueMillis() <= nowMillis
                && !elsewhere
                && running.stream().noneMatch(report -> report.isOf(found.bucket(), inventory));
    }

    private void begin(Due due) {
        try {
            running.add(new Report(context, due.bucket(), due.inventory()));
        } catch (RequestException e) {
            LOG.debug(
                    "an inventory of {} is postponed to the next round: {}",
                    due.bucket().qualifiedName(),
                    e.getMessage());
        }
    }

    private void advance(Report report) {
        try {
            if (report.step(counts.listed)) {
                counts.reports.increment();
            } else {
                running.add(report);
            }
        } catch (RequestException | IOException e) {
            fail(report, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("an inventory failed with an internal error", e);
            fail(report, "An internal error has occurred; the log of the gateway has the details.");
        }
    }

    private void fail(Report report, String why) {
        try (report) {
            if (report.fail(Failures.line(why))) {
                counts.failures.increment();
            }
        }
    }

    /** Releases the snapshots after the job has ended. The reports stay due. */
    @Override
    public void close() {
        running.forEach(Report::close);
    }
}
