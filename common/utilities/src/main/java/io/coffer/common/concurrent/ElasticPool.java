package io.coffer.common.concurrent;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool that has only as many threads as its recent tasks needed at once. A task goes to the thread that became idle last, so the
 * others time out. The JDK's bounded pool starts a thread for each task and uses them in turn, so light traffic keeps them all. Thread-safe.
 */
public final class ElasticPool extends AbstractExecutorService {
    /** A limit for queues that their users bound. */
    public static final int UNBOUNDED = Integer.MAX_VALUE;

    private final ThreadFactory factory;
    private final int maxThreads;
    private final int maxWaiting;
    private final long idleNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();

    // Guarded by the lock. Tasks wait only while no worker is idle.
    private final Set<Worker> workers = new LinkedHashSet<>();
    private final Deque<Worker> idle = new ArrayDeque<>();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean shutdown;
    private boolean interrupting;

    /**
     * @param maxWaiting the most tasks that wait for a thread; more are rejected
     * @param idleTime the time after which an idle thread ends
     */
    public ElasticPool(ThreadFactory factory, int maxThreads, int maxWaiting, Duration idleTime) {
        this.factory = factory;
        this.maxThreads = maxThreads;
        this.maxWaiting = maxWaiting;
        this.idleNanos = idleTime.toNanos();
    }

    @Override
    public void execute(Runnable task) {
        lock.lock();
        try {
            if (shutdown) {
                throw new RejectedExecutionException("the pool is closed");
            }
            Worker worker = idle.pollFirst();
            if (worker != null) {
                worker.given = task;
                worker.called.signal();
            } else if (workers.size() < maxThreads) {
                start(task);
            } else if (waiting.size() < maxWaiting) {
                waiting.add(task);
            } else {
                throw new RejectedExecutionException("too many tasks wait for a thread");
            }
        } finally {
            lock.unlock();
        }
    }

    private void start(Runnable task) {
        Worker worker = new Worker(task);
        worker.thread.start();
        workers.add(worker);
    }

    /** Withdraws a task, and returns whether it was still waiting for a thread. */
    public boolean remove(Runnable task) {
        lock.lock();
        try {
            return waiting.remove(task);
        } finally {
            lock.unlock();
        }
    }

    private final class Worker {
        private final Thread thread = factory.newThread(this::run);
        private final Condition called = lock.newCondition();
        private @Nullable Runnable given;

        Worker(Runnable first) {
            this.given = first;
        }

        private void run() {
            try {
                while (runNext()) {
                    // The task is a local variable of runNext, so that an idle thread does not keep it reachable.
                }
            } finally {
                leave();
            }
        }

        private boolean runNext() {
            Runnable task = take();
            if (task != null) {
                task.run();
            }
            return task != null;
        }

        private @Nullable Runnable take() {
            lock.lock();
            try {
                if (given == null && waiting.isEmpty()) {
                    rest();
                }
                Runnable task = given == null ? waiting.poll() : given;
                given = null;
                Thread.interrupted(); // An interrupt that the last task has left behind must not fail this one.
                if (interrupting) {
                    thread.interrupt();
                }
                return task;
            } finally {
                lock.unlock();
            }
        }

        private void rest() {
            idle.addFirst(this);
            for (long left = idleNanos; given == null && !shutdown && left > 0; ) {
                try {
                    left = called.awaitNanos(left);
                } catch (InterruptedException e) {
                    // The interrupt was meant for a task that has ended.
                }
            }
            if (given == null) {
                idle.removeLastOccurrence(this);
            }
        }

        /**
         * Removes this worker, and starts another if a task is waiting. A task may have arrived since the queue was
         * last checked, or this thread may be ending with an exception.
         */
        private void leave() {
            lock.lock();
            try {
                workers.remove(this);
                if (!waiting.isEmpty()) {
                    start(waiting.getFirst());
                    waiting.removeFirst();
                }
                ended.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    @Override
    public void shutdown() {
        lock.lock();
        try {
            shutdown = true;
            idle.forEach(worker -> worker.called.signal());
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        lock.lock();
        try {
            shutdown();
            interrupting = true;
            workers.forEach(worker -> worker.thread.interrupt());
            List<Runnable> dropped = List.copyOf(waiting);
            waiting.clear();
            return dropped;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isShutdown() {
        lock.lock();
        try {
            return shutdown;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean isTerminated() {
        lock.lock();
        try {
            return shutdown && workers.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        lock.lock();
        try {
            for (long left = unit.toNanos(timeout); !isTerminated() && left > 0; ) {
                left = ended.awaitNanos(left);
            }
            return isTerminated();
        } finally {
            lock.unlock();
        }
    }
}
