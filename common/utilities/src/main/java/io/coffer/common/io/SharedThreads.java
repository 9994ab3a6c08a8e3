package io.coffer.common.io;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps calls that can wait for a drive off the threads that all requests share: the carriers of virtual threads, and the event loops. A few
 * such calls on a hanging drive would stop the whole process. Thread-safe.
 */
public final class SharedThreads {
    /** It has a thread for each waiting caller, so a hanging drive delays no call to another. The callers' own limits bound it. */
    private static final Executor THREADS =
            new ElasticPool(new NamedThreads("file-call"), ElasticPool.UNBOUNDED, 0, Duration.ofSeconds(10));

    private SharedThreads() {}

    /** Whether the current thread is a virtual one or an event loop. */
    public static boolean isCurrent() {
        return Thread.currentThread().isVirtual() || isEventLoop();
    }

    /** Ratis has a copy of Netty in another package. */
    private static boolean isEventLoop() {
        return Thread.currentThread().getClass().getName().endsWith(".FastThreadLocalThread");
    }

    /**
     * Makes a call that can wait for a drive. A virtual thread has a platform thread make it, and waits as it would in the system call: without
     * a deadline, and in spite of interrupts. An event loop must not wait at all, which tests check.
     */
    public static <T extends @Nullable Object, E extends Exception> T avoid(Call<T, E> call) throws E {
        assert !isEventLoop() : "an event loop makes a call that can wait for a drive";
        return Thread.currentThread().isVirtual() ? handOver(call) : call.make();
    }

    /** A call that can wait for a drive. */
    @FunctionalInterface
    public interface Call<T extends @Nullable Object, E extends Exception> {
        T make() throws E;
    }

    @SuppressWarnings("unchecked") // The call throws no other checked exception than E.
    private static <T extends @Nullable Object, E extends Exception> T handOver(Call<T, E> call) throws E {
        CompletableFuture<Call<T, E>> outcome = new CompletableFuture<>();
        THREADS.execute(() -> {
            try {
                T result = call.make();
                outcome.complete(() -> result);
            } catch (Exception e) {
                outcome.complete(() -> {
                    throw (E) e;
                });
            } catch (Error e) {
                outcome.complete(() -> {
                    throw e;
                });
            }
        });
        return outcome.join().make();
    }
}
