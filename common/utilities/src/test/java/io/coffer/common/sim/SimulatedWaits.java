package io.coffer.common.sim;

import io.coffer.common.concurrent.CoarseWait;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.BuffersExhaustedException;
import io.coffer.common.io.PooledBuffer;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;

/**
 * The JDK's waits with a limit, in simulated time: {@link InterleavingLoader} puts them in their place. Each is the same wait without a
 * limit, which an interrupt ends when its time is over. On threads that aren't simulated they are the JDK's.
 */
public final class SimulatedWaits {
    private SimulatedWaits() {}

    /** Which class' method of the same name and parameters this is called for. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface InsteadOf {
        Class<?> value();

        boolean isStatic() default false;
    }

    private interface Wait {
        void run() throws InterruptedException, ExecutionException;
    }

    /** Returns whether it ended in time. */
    private static boolean within(Simulation simulation, long nanos, Wait wait)
            throws InterruptedException, ExecutionException {
        Thread waiting = Thread.currentThread();
        boolean[] late = new boolean[1];
        Object alarm = simulation.after(nanos, () -> {
            late[0] = true;
            waiting.interrupt();
        });
        try {
            wait.run();
            return true;
        } catch (InterruptedException e) {
            if (late[0]) {
                return false;
            }
            throw e;
        } finally {
            simulation.cancel(alarm);
            if (late[0]) {
                Thread.interrupted();
            }
        }
    }

    private static boolean withinTime(Simulation simulation, long nanos, Wait wait) throws InterruptedException {
        try {
            return within(simulation, nanos, wait);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    @InsteadOf(CountDownLatch.class)
    public static boolean await(CountDownLatch latch, long time, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null || time <= 0
                ? latch.await(time, unit)
                : withinTime(simulation, unit.toNanos(time), latch::await);
    }

    @InsteadOf(Semaphore.class)
    public static boolean tryAcquire(Semaphore semaphore, long time, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null || time <= 0
                ? semaphore.tryAcquire(time, unit)
                : withinTime(simulation, unit.toNanos(time), semaphore::acquire);
    }

    @InsteadOf(Condition.class)
    public static boolean await(Condition condition, long time, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null || time <= 0
                ? condition.await(time, unit)
                : withinTime(simulation, unit.toNanos(time), condition::await);
    }

    @InsteadOf(Condition.class)
    public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        if (simulation == null || nanos <= 0) {
            return condition.awaitNanos(nanos);
        }
        long end = simulation.nanos() + nanos;
        withinTime(simulation, nanos, condition::await);
        return end - simulation.nanos();
    }

    @InsteadOf(CompletableFuture.class)
    public static Object get(CompletableFuture<?> future, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return get((Future<?>) future, time, unit);
    }

    @InsteadOf(Future.class)
    public static Object get(Future<?> future, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        Simulation simulation = Simulation.ofCurrentThread();
        if (simulation != null && time > 0 && !within(simulation, unit.toNanos(time), future::get)) {
            throw new TimeoutException();
        }
        return simulation == null || time <= 0 ? future.get(time, unit) : future.get();
    }

    @InsteadOf(value = CoarseWait.class, isStatic = true)
    public static Object get(CompletableFuture<?> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        return get(future, nanos, TimeUnit.NANOSECONDS);
    }

    @InsteadOf(ExecutorService.class)
    public static boolean awaitTermination(ExecutorService pool, long time, TimeUnit unit) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null || time <= 0
                ? pool.awaitTermination(time, unit)
                : withinTime(simulation, unit.toNanos(time), () -> pool.awaitTermination(1, TimeUnit.DAYS));
    }

    @InsteadOf(BufferPool.class)
    public static PooledBuffer acquire(BufferPool pool, Duration timeout)
            throws BuffersExhaustedException, InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        if (simulation == null) {
            return pool.acquire(timeout);
        }
        PooledBuffer[] taken = new PooledBuffer[1];
        boolean inTime = withinTime(simulation, timeout.toNanos(), () -> {
            try {
                taken[0] = pool.acquire(Duration.ofDays(1));
            } catch (BuffersExhaustedException e) {
                throw new ExecutionException(e);
            }
        });
        return inTime ? taken[0] : pool.acquire(Duration.ZERO);
    }

    @InsteadOf(Thread.Builder.OfVirtual.class)
    public static Thread start(Thread.Builder.OfVirtual builder, Runnable task) {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null ? builder.start(task) : simulation.start("virtual", task);
    }

    @InsteadOf(Thread.Builder.OfVirtual.class)
    public static ThreadFactory factory(Thread.Builder.OfVirtual builder) {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null ? builder.factory() : task -> simulation.unstarted("virtual", task);
    }

    @InsteadOf(Thread.class)
    public static boolean join(Thread thread, Duration duration) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null || duration.isNegative() || duration.isZero()
                ? thread.join(duration)
                : withinTime(simulation, duration.toNanos(), thread::join);
    }

    @InsteadOf(value = Thread.class, isStatic = true)
    public static void sleep(long millis) throws InterruptedException {
        sleep(Duration.ofMillis(millis));
    }

    @InsteadOf(value = Thread.class, isStatic = true)
    public static void sleep(Duration duration) throws InterruptedException {
        Simulation simulation = Simulation.ofCurrentThread();
        if (simulation == null) {
            Thread.sleep(duration);
        } else {
            withinTime(simulation, duration.toNanos(), new CountDownLatch(1)::await);
        }
    }

    @InsteadOf(value = System.class, isStatic = true)
    public static long nanoTime() {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null ? System.nanoTime() : simulation.nanos();
    }

    @InsteadOf(value = System.class, isStatic = true)
    public static long currentTimeMillis() {
        Simulation simulation = Simulation.ofCurrentThread();
        return simulation == null ? System.currentTimeMillis() : simulation.millis();
    }
}
