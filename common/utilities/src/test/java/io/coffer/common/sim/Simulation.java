package io.coffer.common.sim;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs threads one at a time, in an order that a seed decides, in simulated time: the same seed gives the same run.
 *
 * <p>The threads are virtual ones whose scheduler is this class. One of them runs until it has to wait (for a lock, a future, a queue, a
 * simulated disk) or comes to a place where {@link Interleaving} lets others go first; then the seed chooses among all that could
 * go on. Code that is loaded by {@link InterleavingLoader} has many such places and waits in simulated time, without knowing it. Time
 * passes when nobody can go on.
 *
 * <p>All of it happens on the thread that calls {@link #run}. Nothing in a simulation may wait for a thread outside of it.
 */
public final class Simulation implements Threads, Ticker, WallClock {
    private static final long START_MILLIS = 1_700_000_000_000L;

    /** So that a thread that looks at the clock until it moves gets on. */
    private static final long STEP_NANOS = 1_000;

    /** The probability 1, in the fixed-point scale of the probabilities here. */
    private static final int ONE = 1 << 20;

    /** Pauses are shorter than two to the power of this, in nanoseconds: up to half a second. */
    private static final int MAX_PAUSE_BITS = 29;

    /** How often those are looked at who wait for a monitor, which takes a while. */
    private static final int UNBLOCK_STEPS = 16;

    private static volatile @Nullable Simulation running;

    private final Random random;
    private final Unblocker unblocker = new Unblocker();

    /** The runnable turns, by number. */
    private final TreeMap<Integer, Turn> ready = new TreeMap<>();

    /**
     * The turns that became runnable because a monitor was released or a wait for the JVM ended; JVM threads add them.
     * Guarded by itself.
     */
    private final List<Turn> unblocked = new ArrayList<>();

    private final List<SimulatedThread> threads = new ArrayList<>();
    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::nanos).thenComparingLong(Timer::number));

    /**
     * The probability of a thread switch, out of {@link #ONE}. It varies between runs, because some bugs need many
     * switches and others few.
     */
    private final int switches;

    private final int pauses;

    private @Nullable Thread carrier;
    private @Nullable SimulatedThread current;
    private int blocked;
    private long timersMade;
    private long steps;
    private long nanos;
    private long trace = 17;

    public Simulation(long seed) {
        random = new Random(seed);
        switches = ONE >> random.nextInt(2, 12);
        pauses = ONE >> random.nextInt(6, 16);
    }

    /** A thread's right to go on. */
    private record Turn(SimulatedThread thread, Runnable continuation) {}

    /** Something that happens at a time. */
    private record Timer(long nanos, long number, Runnable action) {}

    /** One thread, which is its own scheduler as far as the JVM is concerned. */
    private final class SimulatedThread implements Executor {
        private final int number;
        private final String name;
        private final Thread thread;
        private boolean blocked;

        SimulatedThread(int number, String name, Runnable task) {
            this.number = number;
            this.name = name;
            this.thread = SimulatedThreads.unstarted(this, name, task);
        }

        @Override
        public void execute(Runnable continuation) {
            Turn turn = new Turn(this, continuation);
            if (Thread.currentThread() instanceof Thread caller && caller != carrier && !caller.isVirtual()) {
                synchronized (unblocked) {
                    unblocked.add(turn);
                }
            } else {
                ready(turn);
            }
        }
    }

    private void ready(Turn turn) {
        Turn before = ready.put(turn.thread.number, turn);
        if (before != null && before.continuation != turn.continuation) {
            throw new IllegalStateException(turn.thread.name + " started a virtual thread of its own");
        }
    }

    static Simulation running() {
        return running;
    }

    /** The simulation that the calling thread belongs to, or null. */
    static Simulation ofCurrentThread() {
        Simulation simulation = running;
        return simulation != null && simulation.current != null && simulation.current.thread == Thread.currentThread()
                ? simulation
                : null;
    }

    @Override
    public Thread unstarted(String name, Runnable task) {
        SimulatedThread made = new SimulatedThread(threads.size(), name, task);
        threads.add(made);
        return made.thread;
    }

    public Thread start(String name, Runnable task) {
        Thread thread = unstarted(name, task);
        thread.start();
        return thread;
    }

    /** The code that a simulation runs. */
    @FunctionalInterface
    public interface Scenario {
        /** On the first thread. */
        void run(Simulation simulation) throws InterruptedException;
    }

    /**
     * Runs a scenario, and all threads that it starts, until it is over.
     *
     * @throws AssertionError with what the scenario throws, or because everybody waits for ever
     */
    public void run(Scenario scenario) {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        running = this;
        carrier = Thread.currentThread();
        try {
            Thread first = start("first", () -> {
                try {
                    scenario.run(this);
                } catch (Throwable e) {
                    failure.set(e);
                }
            });
            while (first.isAlive()) {
                step();
            }
        } finally {
            running = null;
        }
        if (failure.get() != null) {
            throw new AssertionError("after %d turns and %s".formatted(steps, Duration.ofNanos(nanos)), failure.get());
        }
    }

    private void step() {
        Turn turn = next();
        while (turn == null) {
            Timer timer = timers.poll();
            if (timer == null) {
                throw new AssertionError("everybody waits for ever:\n" + stacks());
            }
            nanos = Math.max(nanos, timer.nanos);
            timer.action.run();
            turn = next();
        }
        steps++;
        nanos += STEP_NANOS;
        note(turn.thread.number);
        current = turn.thread;
        turn.continuation.run();
        current = null;
        if (turn.thread.thread.getState() == Thread.State.BLOCKED) {
            turn.thread.blocked = true;
            blocked++;
        }
        if ((ready.isEmpty() || steps % UNBLOCK_STEPS == 0) && (blocked > 0 || isAnyUnblocked())) {
            unblock();
        }
    }

    /**
     * Also where nobody counts as blocked: threads of the JVM free the memory of buffers, and a thread that allocates one may have to wait for
     * them.
     */
    private boolean isAnyUnblocked() {
        synchronized (unblocked) {
            return !unblocked.isEmpty();
        }
    }

    private void unblock() {
        unblocker.settle();
        synchronized (unblocked) {
            for (Turn turn : unblocked) {
                blocked -= turn.thread.blocked ? 1 : 0;
                turn.thread.blocked = false;
                ready(turn);
            }
            unblocked.clear();
        }
    }

    private @Nullable Turn next() {
        if (ready.isEmpty()) {
            return null;
        }
        int chosen = random.nextInt(ready.size());
        Iterator<Turn> turns = ready.values().iterator();
        while (chosen-- > 0) {
            turns.next();
        }
        Turn turn = turns.next();
        turns.remove();
        return turn;
    }

    /**
     * Where the calling thread may lose its turn: to whoever is ready, or for a while, as when its processor does something else.
     */
    void maybeGiveWay() {
        int drawn = random.nextInt(ONE);
        if (drawn < pauses) {
            pause();
        } else if (drawn < pauses + switches && !ready.isEmpty()) {
            Thread.yield();
        }
    }

    private void pause() {
        sleep(Duration.ofNanos(random.nextLong(1L << random.nextInt(MAX_PAUSE_BITS))));
    }

    /** Something that belongs to the run's trace. */
    public void note(long what) {
        trace = (trace ^ what) * 0x100000001b3L + (trace >>> 47);
    }

    /** The same for two runs in which the same happened in the same order. */
    public long trace() {
        return trace ^ nanos;
    }

    public long steps() {
        return steps;
    }

    /** Where every thread is that isn't over. */
    public String stacks() {
        StringBuilder all = new StringBuilder();
        for (SimulatedThread thread : threads) {
            if (thread.thread.isAlive() && thread.thread != Thread.currentThread()) {
                all.append(thread.name)
                        .append(" (")
                        .append(thread.thread.getState())
                        .append(")\n");
                for (StackTraceElement frame : thread.thread.getStackTrace()) {
                    all.append("    at ").append(frame).append('\n');
                }
            }
        }
        return all.toString();
    }

    /** Does something on nobody's thread after so long; it mustn't wait. */
    Timer after(long delayNanos, Runnable action) {
        Timer timer = new Timer(nanos + Math.max(0, delayNanos), timersMade++, action);
        timers.add(timer);
        return timer;
    }

    /** Runs an action after a delay, outside all threads. The action must not wait. */
    public void schedule(long delayNanos, Runnable action) {
        after(delayNanos, action);
    }

    /** Runs a task on several threads at once, gives each its number, and waits for all of them. */
    public void inParallel(int count, Numbered task) throws InterruptedException, ExecutionException {
        List<FutureTask<Boolean>> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int number = i;
            all.add(new FutureTask<>(() -> {
                task.run(number);
                return true;
            }));
            start("client " + i, all.getLast());
        }
        for (FutureTask<Boolean> one : all) {
            one.get();
        }
    }

    /** One of several equal tasks. */
    @FunctionalInterface
    public interface Numbered {
        void run(int number) throws Exception;
    }

    void cancel(Object timer) {
        timers.remove(timer);
    }

    /** Makes the calling thread wait, whoever interrupts it. */
    public void sleep(Duration duration) {
        boolean[] over = new boolean[1];
        Thread sleeper = Thread.currentThread();
        after(duration.toNanos(), () -> {
            over[0] = true;
            LockSupport.unpark(sleeper);
        });
        boolean interrupted = false;
        while (!over[0]) {
            LockSupport.park();
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            sleeper.interrupt();
        }
    }

    /** Chance, of which the seed decides. */
    public Random random() {
        return random;
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long millis() {
        return START_MILLIS + nanos / 1_000_000;
    }
}
