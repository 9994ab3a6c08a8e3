package io.coffer.common.job;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.concurrent.Activity;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Changes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A step and the options with which the {@link Scheduler} repeats it. Set the options before the job is started. */
public final class Job {
    final JobKind kind;
    final Step step;
    final Supplier<Duration> busyDelay;
    final Supplier<Duration> idleDelay;

    Duration firstDelay;

    @Nullable
    Supplier<List<GroupId>> ledGroups;

    @Nullable
    Resumable resumable;

    Supplier<Amount> progress = () -> Amount.UNKNOWN;

    @Nullable
    Callable<Duration> lateness;

    Supplier<String> stopped = () -> "";
    BooleanSupplier staysFailing = () -> false;
    LongSupplier units = () -> 0;
    long unitsPerSecond = Long.MAX_VALUE;
    IntSupplier restFactor = () -> 0;
    final List<Signal> wakers = new ArrayList<>();
    boolean interruptible = true;
    Dormancy.Cause cause = Dormancy.NONE.cause();
    Supplier<Duration> longestSleep = () -> Dormancy.LONGEST;

    /** The activity in this process that the job watches. */
    @Nullable
    Activity activity;

    /** The longest time that closing waits for a step; null to wait as long as the step takes. */
    @Nullable
    Duration closeTimeout;

    /** A step that does a whole pass. */
    @FunctionalInterface
    public interface Pass {
        void run() throws Exception;
    }

    /**
     * How far the current pass is, in the unit of the job's kind.
     *
     * @param total 0 if it is unknown
     */
    public record Amount(long done, long total) {
        public static final Amount UNKNOWN = new Amount(0, 0);
    }

    private Job(JobKind kind, Step step, Supplier<Duration> busyDelay, Supplier<Duration> idleDelay) {
        this.kind = kind;
        this.step = step;
        this.busyDelay = busyDelay;
        this.idleDelay = idleDelay;
        this.firstDelay = busyDelay.get();
    }

    /**
     * A job that works in steps. After a failure the delay doubles, from a second or the busy delay up to the idle delay.
     *
     * @param busyDelay before the first step, and between the steps of a pass
     * @param idleDelay between two passes
     */
    public static Job of(JobKind kind, Step step, Duration busyDelay, Duration idleDelay) {
        return of(kind, step, () -> busyDelay, () -> idleDelay);
    }

    /** A job that works in steps, with delays that are computed after each step. */
    public static Job of(JobKind kind, Step step, Supplier<Duration> busyDelay, Supplier<Duration> idleDelay) {
        return new Job(kind, step, busyDelay, idleDelay);
    }

    /** A job with the same delay before each pass, also after a failure. */
    public static Job every(JobKind kind, Duration delay, Pass pass) {
        return every(kind, () -> delay, pass);
    }

    /** A job whose delay is computed after each pass. */
    public static Job every(JobKind kind, Supplier<Duration> delay, Pass pass) {
        Step step = () -> {
            pass.run();
            return Step.Progress.DONE;
        };
        return new Job(kind, step, delay, delay);
    }

    @CanIgnoreReturnValue
    public Job firstAfter(Duration delay) {
        firstDelay = delay;
        return this;
    }

    /**
     * Runs the job only while this process leads a group. After it has lost the last one, the step still runs until it returns {@code DONE}, so
     * that it can drop its state. A step must therefore check the leadership itself before it changes anything.
     *
     * @param groups those of the job's groups that this process leads now; called from any thread
     */
    @CanIgnoreReturnValue
    public Job forLeaderOf(Supplier<List<GroupId>> groups) {
        ledGroups = groups;
        return this;
    }

    /** Stores a cursor for each group of {@link #forLeaderOf}, and hands it to the next leader. */
    @CanIgnoreReturnValue
    public Job resuming(Resumable scan) {
        resumable = scan;
        return this;
    }

    /**
     * Reports the job's progress, from which its expected end is computed. The supplier is called on the job's thread
     * after each step.
     */
    @CanIgnoreReturnValue
    public Job reporting(Supplier<Amount> amount) {
        progress = amount;
        return this;
    }

    /**
     * Reports the time by which the job's oldest work is overdue; zero or less means that it is on time. The callback
     * is called twice a minute on another thread, also while the job is paused or hangs. The call may query the
     * metadata. Derive the answer from stored times, so that it survives a restart and a change of leader.
     */
    @CanIgnoreReturnValue
    public Job late(Callable<Duration> overdue) {
        lateness = overdue;
        return this;
    }

    /**
     * Reports a description of the work that waits because it has lost a permission or keeps failing, or an empty text
     * if there is none. Any thread may call the supplier, so it must not block.
     */
    @CanIgnoreReturnValue
    public Job stopping(Supplier<String> description) {
        stopped = description;
        return this;
    }

    /**
     * Keeps the job in the failing state while the condition is true, even if later steps succeed. It is meant for work
     * that runs in parallel with the steps, each of whose failures a step throws only once.
     */
    @CanIgnoreReturnValue
    public Job failingWhile(BooleanSupplier condition) {
        staysFailing = condition;
        return this;
    }

    /** Delays the next step so that a counter of its work rises no faster than this. */
    @CanIgnoreReturnValue
    public Job limitedTo(long perSecond, LongSupplier counter) {
        if (perSecond < 1) {
            throw new IllegalArgumentException("a rate of " + perSecond + " allows no work");
        }
        unitsPerSecond = perSecond;
        units = counter;
        return this;
    }

    /** Delays the next step by at least this multiple of the time that the last one took, up to an hour. */
    @CanIgnoreReturnValue
    public Job resting(int factor) {
        return resting(() -> factor);
    }

    /**
     * Like {@link #resting(int)}, with a factor that is computed after each step. A long rest ends early when the
     * factor has become zero.
     */
    @CanIgnoreReturnValue
    public Job resting(IntSupplier factor) {
        restFactor = factor;
        return this;
    }

    /** The signal ends the delay between two passes. If it is raised during a pass, another one follows at once. */
    @CanIgnoreReturnValue
    public Job wokenBy(Signal signal) {
        wakers.add(signal);
        return this;
    }

    /**
     * Lets the job sleep while neither the settings nor this kind of metadata change. After a change it runs with its usual delays for some seconds.
     * Then the delay between its passes doubles, up to a minute.
     */
    @CanIgnoreReturnValue
    public Job watching(Changes.Kind kind) {
        cause = Dormancy.Cause.of(kind);
        return this;
    }

    /** Like {@link #watching(Changes.Kind)}, for a job whose work comes from an activity in this process. */
    @CanIgnoreReturnValue
    public Job watching(Activity source) {
        activity = source;
        cause = Dormancy.Cause.of(source);
        return this;
    }

    /** A job that is {@linkplain #watching(Changes.Kind) watching} keeps its usual delays after a pass that leaves this true, for work that waits for a time. */
    @CanIgnoreReturnValue
    public Job awakeWhile(BooleanSupplier condition) {
        return awakeWhile(condition, Duration.ZERO);
    }

    /** Like {@link #awakeWhile(BooleanSupplier)}, but the delay may grow up to this limit. */
    @CanIgnoreReturnValue
    public Job awakeWhile(BooleanSupplier condition, Duration limit) {
        longestSleep = () -> condition.getAsBoolean() ? limit : Dormancy.LONGEST;
        return this;
    }

    /** Limits the time that closing waits for a step, because the step may hang on a disk or on another server. */
    @CanIgnoreReturnValue
    public Job abandonedAfter(Duration timeout) {
        closeTimeout = timeout;
        return this;
    }

    /** Closing does not interrupt a step, because an interrupt closes the file channel that the thread is using. */
    @CanIgnoreReturnValue
    public Job uninterrupted() {
        interruptible = false;
        return this;
    }
}
