package io.coffer.common.concurrent;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for futures with deadlines that are seconds away and may be kept a little late. The JDK's own timed wait, on a
 * virtual thread, wakes a timer thread when it begins and again when it is over, which costs as much as the rest of a
 * small request's waiting; here a single timer checks all waits, once a second and whenever a wait is due. Thread-safe.
 */
public final class CoarseWait {
    /** How late a wait may end. */
    static final Duration TICK = Duration.ofMillis(100);

    /** Waits shorter than this use the JDK's exact timed wait. */
    static final Duration EXACT = Duration.ofSeconds(1);

    private static final Set<Wait<?>> WAITS = ConcurrentHashMap.newKeySet();

    private static final Reminder REMINDER = new Reminder(CoarseWait::expire);

    private static final class Late extends Exception {}

    /** One wait, which ends when its future completes or its deadline passes. */
    private static final class Wait<T> {
        private final CompletableFuture<T> future;
        private final CompletableFuture<T> outcome;
        private final long deadlineNanos;

        Wait(CompletableFuture<T> future, long nanos) {
            this.future = future;
            // A timeout completes this copy, because only the future's creator may complete the original.
            this.outcome = new CompletableFuture<>();
            Outcomes.observe(future, (value, failure) -> {
                if (failure == null) {
                    outcome.complete(value);
                } else {
                    outcome.completeExceptionally(
                            failure instanceof CancellationException ? new CompletionException(failure) : failure);
                }
            });
            this.deadlineNanos = System.nanoTime() + nanos;
        }

        T get() throws InterruptedException, ExecutionException, TimeoutException {
            try {
                return outcome.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Late) {
                    throw new TimeoutException();
                }
                throw e;
            }
        }
    }

    private CoarseWait() {}

    /**
     * As {@link CompletableFuture#get(long, TimeUnit)}, but it may give up a tenth of a second late.
     *
     * @throws ExecutionException with the future's failure
     * @throws TimeoutException if the future is not complete in time; the future is left unchanged
     */
    public static <T> T get(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (nanos < EXACT.toNanos() || future.isDone()) {
            return future.get(nanos, TimeUnit.NANOSECONDS);
        }
        Wait<T> wait = new Wait<>(future, nanos);
        WAITS.add(wait);
        try {
            REMINDER.within(EXACT);
            return wait.get();
        } finally {
            WAITS.remove(wait);
        }
    }

    /** Whether a thread is waiting for this future in {@link #get}. */
    @SuppressWarnings("ReferenceEquality") // futures have only identity
    static boolean isAwaited(CompletableFuture<?> future) {
        return WAITS.stream().anyMatch(wait -> wait.future == future);
    }

    private static void expire() {
        long now = System.nanoTime();
        for (Wait<?> wait : WAITS) {
            long left = wait.deadlineNanos - now;
            if (left <= 0) {
                wait.outcome.completeExceptionally(new Late());
            } else {
                REMINDER.within(Duration.ofNanos(Math.clamp(left, TICK.toNanos(), EXACT.toNanos())));
            }
        }
    }
}
