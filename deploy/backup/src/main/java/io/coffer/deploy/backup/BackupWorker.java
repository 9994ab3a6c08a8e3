package io.coffer.deploy.backup;

import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.backup.job.BackupHealth;
import io.coffer.common.backup.job.BackupJob;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.backup.BackupSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the backups that are assigned to this process, one at a time, and begins the scheduled ones if this process is their writer. It
 * runs in every metaserver and in a single node, and polls the {@link BackupJobs} once a second. Thread-safe.
 */
public final class BackupWorker implements AutoCloseable, Measured {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(5);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final MetricSet metrics = new MetricSet();
    private final BackupSource source;
    private final BackupJobs jobs;
    private final Supplier<ClusterMap> map;
    private final WallClock clock;
    private final Scheduler.Running polling;

    /** The backup that is running, or whose end has not been reported to the system group yet. */
    private volatile @Nullable BackupRun current;

    /** The progress of the current backup. Only the job's thread uses it. */
    private Job.Amount written = Job.Amount.UNKNOWN;

    private volatile BackupHealth health = BackupHealth.NONE;

    /** The location of the last complete backup without a schedule. Its passphrase is stored nowhere else. */
    private volatile @Nullable BackupPlace unscheduled;

    /** Whether a backup is running or scheduled. Used by the job's thread. */
    private boolean hasAgenda;

    private BackupWorker(
            Scheduler scheduler, BackupSource source, BackupJobs jobs, Supplier<ClusterMap> map, WallClock clock) {
        this.source = source;
        this.jobs = jobs;
        this.map = map;
        this.clock = clock;
        metrics.gauge(
                "coffer.backup.age.seconds",
                "The age of the newest complete metadata backup; NaN without one",
                this::ageSeconds);
        metrics.gauge(
                "coffer.backup.overdue",
                "1 if the newest backup of the metadata is too old",
                () -> health.overdue() ? 1 : 0);
        this.polling = scheduler.start(Job.of(JobKind.BACKUP, this::step, Duration.ZERO, POLL_INTERVAL)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> hasAgenda, LONGEST_SLEEP)
                .reporting(() -> written)
                .late(this::lateness)
                .abandonedAfter(CLOSE_PATIENCE));
    }

    public static BackupWorker start(
            Scheduler scheduler, BackupSource source, BackupJobs jobs, Supplier<ClusterMap> map, WallClock clock) {
        return new BackupWorker(scheduler, source, jobs, map, clock);
    }

    /** The location of the last backup that this process has completed, unless a schedule or a renewal of the secrets has followed. */
    public Optional<BackupPlace> unscheduledPlace() {
        return Optional.ofNullable(unscheduled);
    }

    /** The time by which the scheduled backup is overdue. Only its writer reports that, so that there is a single alarm. */
    private Duration lateness() throws BackupException {
        BackupAgenda agenda = jobs.agenda();
        Optional<NodeId> writer = agenda.schedule().flatMap(schedule -> agenda.writerOf(schedule.order(), map.get()));
        return writer.equals(Optional.of(source.identity().node()))
                ? jobs.health().lateness(agenda, clock.millis())
                : Duration.ZERO;
    }

    /** The age of the newest whole backup, whoever made it; NaN if there is none. */
    private double ageSeconds() {
        long last = health.lastMillis();
        return last == 0 ? Double.NaN : Math.max(0, clock.millis() - last) / 1000.0;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** Finds a job, or reports the progress of the running backup. The step waits on that backup, so that its end is reported at once. */
    private Step.Progress step() throws BackupException, JobException, InterruptedException {
        BackupRun running = current;
        if (running == null) {
            written = Job.Amount.UNKNOWN;
            health = jobs.health();
            findWork();
        } else {
            running.await(POLL_INTERVAL);
            BackupJob.Progress progress = running.check();
            written = new Job.Amount(progress.bytes(), progress.totalBytes());
            health = jobs.health();
            report(running, progress);
            // Only the schedule tries again. An operator who has ordered a backup gets its failure as the answer.
            if (progress.state() == BackupJob.State.FAILED && running.job().scheduled()) {
                throw new JobException(progress.problem());
            }
        }
        return current == null ? Step.Progress.DONE : Step.Progress.MORE;
    }

    private void findWork() throws BackupException {
        NodeId self = source.identity().node();
        Optional<Bound<BackupAgenda>> bound = jobs.boundAgenda().filter(found -> !found.isPaused());
        BackupAgenda agenda = bound.map(Bound::value).orElse(BackupAgenda.EMPTY);
        hasAgenda = agenda.active().isPresent() || agenda.schedule().isPresent();
        if (bound.isEmpty() || agenda.schedule().isPresent() || agenda.stopped()) {
            unscheduled = null;
        }
        Optional<BackupJob> own = agenda.active().filter(job -> job.node().equals(self));
        if (own.isPresent()) {
            take(own.get(), bound.orElseThrow());
        } else if (agenda.due(clock.millis())
                .flatMap(schedule -> agenda.writerOf(schedule.order(), map.get()))
                .equals(Optional.of(self))) {
            jobs.beginScheduled(self);
        }
    }

    private void take(BackupJob job, Bound<BackupAgenda> agenda) throws BackupException {
        checkState(current == null, "this process is writing another backup");
        if (job.progress().state() == BackupJob.State.RUNNING) {
            jobs.report(job.number(), job.progress().failed("the server was restarted while it wrote the backup"));
        } else if (jobs.report(job.number(), BackupJob.Progress.running(0, 0))) {
            Optional<ExpiryRule> keep = agenda.value()
                    .schedule()
                    .filter(schedule -> job.scheduled() && schedule.order().equals(job.order()))
                    .map(schedule -> new ExpiryRule(
                            schedule.keep().last(), schedule.keep().days(), schedule.every()));
            boolean ofSchedule = agenda.value().isOfSchedule(job.order());
            BackupRun run = new BackupRun(source, jobs, clock, agenda.with(job), ofSchedule, keep);
            run.start();
            current = run;
        }
    }

    private void report(BackupRun running, BackupJob.Progress progress) throws BackupException {
        if (progress.state() == BackupJob.State.DONE && !running.isOfSchedule()) {
            unscheduled = BackupPlace.of(running.job().order());
        }
        boolean wanted = jobs.report(running.job().number(), progress, running.isOfSchedule());
        if (!wanted) {
            running.giveUp("the cluster has given this backup up, because it heard nothing of it");
        }
        if (!wanted || progress.hasEnded()) {
            current = null;
        }
    }

    /** Gives up the backup that runs. */
    @Override
    public void close() throws InterruptedException {
        polling.close();
        BackupRun running = current;
        if (running != null) {
            running.giveUp("the server stops");
            running.await(CLOSE_PATIENCE);
        }
    }
}
