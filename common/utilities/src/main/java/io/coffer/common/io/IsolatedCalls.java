package io.coffer.common.io;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Makes occasional calls that may hang on a disk, in order and on a thread of their own, while the caller waits with a deadline. As long as a
 * call is overdue, further ones fail at once. The thread ends when it is idle, so there is nothing to close. Thread-safe.
 */
public final class IsolatedCalls {
    /** Longer than the periods of its users, so that a round does not start new threads. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final Duration deadline;
    private final ElasticPool thread;
    private volatile @Nullable FutureTask<?> overdue;

    public IsolatedCalls(String name, Duration deadline) {
        this.deadline = deadline;
        thread = new ElasticPool(new NamedThreads(name), 1, ElasticPool.UNBOUNDED, IDLE);
    }

    /** @throws IOException the call's own, or because it did not end in time; it may then still take effect */
    public <T> T call(PendingCalls.Call<T, IOException> call) throws IOException {
        FutureTask<?> earlier = overdue;
        if (earlier != null && !earlier.isDone()) {
            throw late();
        }
        FutureTask<T> task = new FutureTask<>(call::make);
        thread.execute(task);
        try {
            return task.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failed -> throw failed;
                case RuntimeException failed -> throw failed;
                case Error failed -> throw failed;
                case null, default -> throw new IllegalStateException(e);
            }
        } catch (TimeoutException e) {
            if (!thread.remove(task)) {
                overdue = task;
            }
            throw late();
        } catch (InterruptedException e) {
            thread.remove(task);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Like {@link #call}, for a call without a result. */
    public void run(PendingCalls.Action<IOException> action) throws IOException {
        call(() -> {
            action.run();
            return action;
        });
    }

    private static IOException late() {
        return new IOException("its disk doesn't answer");
    }
}
