package io.coffer.common.job;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.io.Closeable;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the background jobs of one process. A job that blocks delays no other. The component that starts a job also
 * closes it, so the wiring code determines the order of a shutdown. Thread-safe.
 */
public final class Scheduler implements Measured {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration LATENESS_EVERY = Duration.ofSeconds(30);

    private final Ticker ticker;
    private final WallClock clock;
    private final List<ScheduledJob> all = new CopyOnWriteArrayList<>();
    private final MetricSet metrics = new MetricSet();
    private volatile @Nullable JobStore<?> store;
    private volatile Changes changes = Changes.UNKNOWN;

    /** Jobs that were started together. */
    public interface Running extends Closeable {
        /** Stops all these jobs, and then waits for their steps as their options specify. */
        @Override
        void close();
    }

    public Scheduler(Ticker ticker, WallClock clock) {
        this.ticker = ticker;
        this.clock = clock;
        metrics.onScrape(now -> all.forEach(job -> measure(job.runner, now)));
    }

    /**
     * Adds the metrics of one job. Their label is not called {@code job}, because Prometheus adds a label of that name
     * to every series.
     */
    private static void measure(JobRunner runner, MetricSet into) {
        MetricSet job = into.labelled("name", runner.job.kind.label());
        job.counter("coffer.job.runs", "Steps of a background job that have run", runner.runs::sum);
        job.counter("coffer.job.failures", "Steps of a background job that have failed", runner.failures::sum);
        job.gauge(
                "coffer.job.late.seconds",
                "The time by which the oldest work of a background job is overdue",
                runner::lateSeconds);
    }

    /** From now on, jobs obey pauses, store their cursors, are reported, and sleep while the metadata do not change. Call it before a pausable job is started. */
    public Running connect(MetadataClient metadata, NodeId self) {
        JobStore<?> connected = new JobStore<>(TimedCalls.of(metadata, clock, new SecureRandom(), CALL_TIMEOUT));
        store = connected;
        Reporter reporter = new Reporter(connected, self, this::statuses, ticker, clock);
        Changes announced = metadata.changes();
        List<Signal.Listening> listening = Stream.of(Changes.Kind.values())
                .map(kind -> announced.of(kind).listen(() -> all.forEach(ScheduledJob::endDormancy)))
                .toList();
        changes = announced;
        Running reports = start(
                Job.every(JobKind.JOB_REPORTS, Reporter.CHECK_EVERY, reporter),
                Job.every(JobKind.JOB_LATENESS, LATENESS_EVERY, this::measureLateness)
                        .firstAfter(Reporter.CHECK_EVERY));
        return () -> {
            reports.close();
            listening.forEach(Signal.Listening::close);
        };
    }

    /** Has each job measure its lateness now. A job of this scheduler does that regularly. */
    public void measureLateness() throws InterruptedException {
        for (ScheduledJob job : all) {
            job.runner.measureLateness();
        }
    }

    public Running start(Job... jobs) {
        return start(List.of(jobs));
    }

    public Running start(List<Job> jobs) {
        List<ScheduledJob> started = jobs.stream()
                .map(job -> new ScheduledJob(new JobRunner(job, ticker, clock, () -> store, () -> changes)))
                .toList();
        for (ScheduledJob job : started) {
            all.add(job);
            job.start();
        }
        return () -> {
            started.forEach(ScheduledJob::stop);
            for (ScheduledJob job : started) {
                job.awaitEnd();
                all.remove(job);
            }
        };
    }

    public List<JobStatus> statuses() {
        return all.stream().map(job -> job.runner.status()).toList();
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
