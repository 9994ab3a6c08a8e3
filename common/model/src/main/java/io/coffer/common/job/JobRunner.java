package io.coffer.common.job;

import com.google.common.collect.Comparators;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Decides when the step of one job runs, and keeps its status. One thread calls {@link #runDue}, and any thread reads the status. */
final class JobRunner {
    private static final Logger LOG = LoggerFactory.getLogger(JobRunner.class);

    static final Duration FIRST_RETRY = Duration.ofSeconds(1);

    /**
     * The interval at which a job checks for a pause, for the end of a pause and for a new leadership with a cursor,
     * unless the settings are known to be unchanged.
     */
    static final Duration POLL = Duration.ofSeconds(1);

    /**
     * The time after which a pass is reported as running. A shorter pass counts as idle, so that routine checks do not
     * change the stored report.
     */
    static final Duration RUNNING_AFTER = Duration.ofSeconds(3);

    private static final Duration LONGEST_REST = Duration.ofHours(1);

    /** The interval at which a long rest checks whether it is still needed. */
    static final Duration REST_CHECK = Duration.ofSeconds(10);

    private static final int MAX_ERROR_LENGTH = 300;

    final Job job;
    final LongAdder runs = new LongAdder();
    final LongAdder failures = new LongAdder();

    private final Ticker ticker;
    private final WallClock clock;
    private final Supplier<@Nullable JobStore<?>> stores;
    private final Supplier<Changes> changes;
    private final @Nullable Cursors cursors;

    private long dueNanos;
    private long pauseReadNanos;
    private boolean hasReadPause;

    /**
     * The start of the last pass, up to which the time without changes is measured. A dormancy begins at the end of the
     * last turn, which the next field holds.
     */
    private long lookedNanos;

    private long turnedNanos;
    private long calledNanos;
    private long restEndNanos;
    private Dormancy dormancy = Dormancy.NONE;

    /** Whether the step may hold state from a leadership. */
    private boolean engaged;

    private volatile boolean stopping;
    private volatile boolean paused;
    private volatile int failuresInARow;
    private volatile long lastRunMillis;
    private volatile long lateSeconds;
    private volatile Failure lastFailure = new Failure(0, "");

    /** The current pass; null between two passes. */
    private volatile @Nullable Pass pass;

    private record Failure(long millis, String message) {}

    /** @param base the first measurement of the pass in this process, from which the rate is computed */
    private record Pass(long sinceNanos, @Nullable Sample base, Job.Amount amount, long expectedEndMillis) {}

    private record Sample(long nanos, long done) {}

    JobRunner(
            Job job,
            Ticker ticker,
            WallClock clock,
            Supplier<@Nullable JobStore<?>> stores,
            Supplier<Changes> changes) {
        if ((job.kind.ownership() == JobKind.Ownership.LEADER) != (job.ledGroups != null)
                || (job.resumable != null && job.ledGroups == null)) {
            throw new IllegalArgumentException("the terms of job " + job.kind.label() + " contradict its ownership");
        }
        this.job = job;
        this.ticker = ticker;
        this.clock = clock;
        this.stores = stores;
        this.changes = changes;
        this.calledNanos = ticker.nanos();
        this.restEndNanos = calledNanos;
        this.cursors = job.resumable == null ? null : new Cursors(job.kind, job.resumable);
        this.dueNanos = ticker.nanos() + job.firstDelay.toNanos();
    }

    /** Runs one step if it is due, and returns the time until the next call. */
    Duration runDue() {
        calledNanos = ticker.nanos();
        try {
            JobStore<?> store = stores.get();
            boolean resumed = cursors != null && store != null && cursors.takeOver(store, ledGroups());
            if (resumed || nanosUntilTurn() <= 0) {
                dormancy = Dormancy.NONE;
                schedule(turn(store));
            }
        } catch (Exception e) {
            dormancy = Dormancy.NONE;
            Duration retry = failed(e);
            schedule(retry);
            return retry;
        }
        return untilDue();
    }

    /** The time until the next call of {@link #runDue}, which a change may have shortened. It must not be asked during such a call. */
    Duration untilDue() {
        long left = nanosUntilTurn();
        if (cursors != null) {
            left = Math.min(left, nanosUntilPoll(calledNanos));
        }
        return Duration.ofNanos(Math.max(0, left));
    }

    private long nanosUntilTurn() {
        long now = ticker.nanos();
        long asleep = dormancy.delayNanos(changes.get(), now - lookedNanos);
        return asleep == 0 ? dueNanos - now : Math.max(dueNanos - now, turnedNanos + asleep - now);
    }

    /** The time until the pauses or leaderships that were read at this time may have changed. */
    private long nanosUntilPoll(long readNanos) {
        long age = ticker.nanos() - readNanos;
        return Math.max(POLL.toNanos(), Dormancy.STANDBY.delayNanos(changes.get(), age)) - age;
    }

    private void schedule(Duration delay) {
        turnedNanos = ticker.nanos();
        dueNanos = turnedNanos + delay.toNanos();
    }

    private Duration turn(@Nullable JobStore<?> store) throws Exception {
        boolean owner = isOwner();
        if (!owner && !engaged) {
            return standBy(job.idleDelay.get());
        }
        // A former leader drops its state at once, even if it is paused or cut off from the system group.
        if (owner && store != null && isPaused(store)) {
            Pass halted = pass;
            pass = halted == null ? null : new Pass(halted.sinceNanos, null, halted.amount, 0);
            if (cursors != null) {
                cursors.afterStep(store, ledGroups(), true, ticker.nanos());
            }
            return standBy(POLL);
        }
        if (owner && restEndNanos - ticker.nanos() > 0 && job.restFactor.getAsInt() > 0) {
            return Comparators.min(Duration.ofNanos(restEndNanos - ticker.nanos()), REST_CHECK);
        }
        engaged = true;
        long began = ticker.nanos();
        long unitsBefore = job.units.getAsLong();
        boolean done = step(began) == Step.Progress.DONE;
        long took = ticker.nanos() - began;
        engaged = owner || !done;
        if (cursors != null && store != null) {
            cursors.afterStep(store, ledGroups(), done, ticker.nanos());
        }
        if (!job.staysFailing.getAsBoolean()) {
            failuresInARow = 0;
        }
        if (done) {
            dormancy = owner ? new Dormancy(job.cause, job.longestSleep.get()) : Dormancy.STANDBY;
        }
        Duration forRate = Duration.ofSeconds(job.units.getAsLong() - unitsBefore)
                .dividedBy(job.unitsPerSecond)
                .minusNanos(took);
        Duration rest = Comparators.min(Duration.ofNanos(took).multipliedBy(job.restFactor.getAsInt()), LONGEST_REST);
        restEndNanos = ticker.nanos() + rest.toNanos();
        return Comparators.max(
                (done ? job.idleDelay : job.busyDelay).get(),
                Comparators.max(forRate, Comparators.min(rest, REST_CHECK)));
    }

    private Duration standBy(Duration delay) {
        failuresInARow = 0;
        lookedNanos = calledNanos;
        dormancy = Dormancy.STANDBY;
        return delay;
    }

    private Step.Progress step(long nowNanos) throws Exception {
        Pass current = pass;
        if (current == null) {
            current = new Pass(nowNanos, null, Job.Amount.UNKNOWN, 0);
            pass = current;
            lookedNanos = calledNanos;
            if (cursors != null) {
                cursors.passBegins(nowNanos);
            }
        }
        try {
            Step.Progress progress = job.step.run();
            pass = progress == Step.Progress.DONE ? null : measured(current);
            return progress;
        } finally {
            runs.increment();
            lastRunMillis = clock.millis();
        }
    }

    private Pass measured(Pass before) {
        Job.Amount amount = job.progress.get();
        long now = ticker.nanos();
        Sample base = before.base;
        if (base == null || amount.done() < before.amount.done()) {
            base = new Sample(now, amount.done());
        }
        long end = 0;
        if (amount.done() > base.done && amount.total() >= amount.done()) {
            double millisPerUnit = (now - base.nanos) / 1e6 / (amount.done() - base.done);
            end = clock.millis() + Math.round(millisPerUnit * (amount.total() - amount.done()));
        }
        return new Pass(before.sinceNanos, base, amount, end);
    }

    /** A failed read fails the turn, so a job never runs without knowing whether it is paused. */
    private boolean isPaused(JobStore<?> store) throws Exception {
        if (job.kind.isPausable() && (!hasReadPause || nanosUntilPoll(pauseReadNanos) <= 0)) {
            long asked = ticker.nanos();
            paused = store.paused().contains(job.kind.label());
            pauseReadNanos = asked;
            hasReadPause = true;
        }
        return paused;
    }

    private Duration failed(Exception e) {
        if (stopping) {
            LOG.debug("job {} was stopped during a step", job.kind.label(), e);
            return FIRST_RETRY;
        }
        int before = failuresInARow;
        String message = e instanceof RuntimeException || e.getMessage() == null ? e.toString() : e.getMessage();
        if (e instanceof RuntimeException) {
            LOG.error("job {} failed, and will be retried", job.kind.label(), e);
        } else {
            // Only the first of consecutive refusals is a warning, because the log may be on the disk that is full.
            LOG.atLevel(e instanceof RefusedException && before == 0 ? Level.WARN : Level.DEBUG)
                    .log("job {} failed, and will be retried: {}", job.kind.label(), message);
        }
        String line = message.replaceAll("\\p{Cc}", " ");
        lastFailure = new Failure(clock.millis(), line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH)));
        failures.increment();
        failuresInARow = before + 1;
        Pass current = pass;
        if (current != null && current.base == null && current.amount.equals(Job.Amount.UNKNOWN)) {
            pass = null; // Its first step has failed, so no pass is under way.
        }
        Duration first = Comparators.max(FIRST_RETRY, job.busyDelay.get());
        return Comparators.min(first.multipliedBy(1L << Math.min(before, 20)), job.idleDelay.get());
    }

    private List<GroupId> ledGroups() {
        return job.ledGroups == null ? List.of() : job.ledGroups.get();
    }

    private boolean isOwner() {
        return job.ledGroups == null || !job.ledGroups.get().isEmpty();
    }

    /**
     * Measures how late the job is, on another thread than the job's own. The last value stays if the measurement
     * fails.
     */
    void measureLateness() throws InterruptedException {
        try {
            lateSeconds = job.lateness == null || !isOwner()
                    ? 0
                    : Math.max(0, job.lateness.call().toSeconds());
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            LOG.atLevel(e instanceof RuntimeException && !stopping ? Level.ERROR : Level.DEBUG)
                    .setCause(e)
                    .log("the lateness of job {} cannot be measured", job.kind.label());
        }
    }

    long lateSeconds() {
        return isOwner() ? lateSeconds : 0;
    }

    boolean isBetweenPasses() {
        return pass == null;
    }

    void wake() {
        dormancy = Dormancy.NONE;
        dueNanos = ticker.nanos();
        restEndNanos = dueNanos;
    }

    /** Marks the job as stopping, so that later failures count as effects of closing. */
    void stop() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    JobStatus status() {
        Pass current = pass;
        if (current != null && ticker.nanos() - current.sinceNanos < RUNNING_AFTER.toNanos()) {
            current = null;
        }
        JobStatus.State state;
        if (!isOwner()) {
            state = JobStatus.State.STANDBY;
            current = null;
        } else if (failuresInARow > 0) {
            state = JobStatus.State.FAILING;
        } else if (paused) {
            state = JobStatus.State.PAUSED;
        } else {
            state = current == null ? JobStatus.State.IDLE : JobStatus.State.RUNNING;
        }
        Failure failure = lastFailure;
        return new JobStatus(
                job.kind,
                state,
                lastRunMillis,
                current == null ? Job.Amount.UNKNOWN : current.amount,
                current != null && state == JobStatus.State.RUNNING ? current.expectedEndMillis : 0,
                failure.millis,
                failure.message,
                lateSeconds(),
                job.stopped.get().replaceAll("\\p{Cc}", " "));
    }
}
