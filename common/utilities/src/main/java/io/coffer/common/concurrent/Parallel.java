package io.coffer.common.concurrent;

import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Runs an action for many items on a bounded number of threads, none of which outlives the call. */
public final class Parallel {
    private Parallel() {}

    @FunctionalInterface
    public interface Action<T, X extends Exception> {
        void run(T item) throws X;
    }

    /**
     * Starts the items in their order. After the first failure it starts no further item, and throws that failure. With
     * only one thread or item, the action runs on the caller's thread.
     *
     * @throws CancellationException if the caller was interrupted while it waited, and no action failed for that
     */
    @SuppressWarnings("unchecked") // an action throws no checked exception but X
    public static <T, X extends Exception> void forEach(
            String name, int threads, Collection<T> items, Action<T, X> action) throws X {
        if (threads <= 1 || items.size() <= 1) {
            for (T item : items) {
                action.run(item);
            }
            return;
        }
        Queue<T> left = new ConcurrentLinkedQueue<>(items);
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        Runnable work = () -> {
            try {
                for (T item = left.poll(); item != null; item = left.poll()) {
                    action.run(item);
                }
            } catch (Exception | Error e) {
                failures.add(e);
                left.clear();
            }
        };
        List<Thread> workers = Stream.generate(() -> Threads.PLATFORM.unstarted(name, work))
                .limit(Math.min(threads, items.size()))
                .toList();
        workers.forEach(Thread::start);
        if (!join(workers, left)) {
            Thread.currentThread().interrupt();
            failures.add(new CancellationException(name + " was interrupted"));
        }
        Throwable first = failures.peek();
        if (first instanceof Error error) {
            throw error;
        }
        if (first != null) {
            throw (X) first;
        }
    }

    /** Returns false after an interrupt, which it passes on to the workers. */
    private static boolean join(List<Thread> workers, Queue<?> left) {
        boolean undisturbed = true;
        for (Thread worker : workers) {
            while (worker.isAlive()) {
                try {
                    worker.join();
                } catch (InterruptedException e) {
                    undisturbed = false;
                    left.clear();
                    workers.forEach(Thread::interrupt);
                }
            }
        }
        return undisturbed;
    }
}
