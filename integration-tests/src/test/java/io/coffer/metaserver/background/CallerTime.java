package io.coffer.metaserver.background;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The clock and the waits of the simulation that runs on the calling thread. {@link InSimulatedTime} makes the gateway call them. */
public final class CallerTime {
    /** Every wait takes at least this long, so that a gateway that tries again and again doesn't use up the run. */
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(400);

    static final ThreadLocal<SimulatedNetwork> NETWORK = new ThreadLocal<>();

    private CallerTime() {}

    public static long nanos() {
        return NETWORK.get().time.nanos();
    }

    public static void sleep(Duration duration) {
        NETWORK.get().time.advance(duration.compareTo(SHORTEST_WAIT) < 0 ? SHORTEST_WAIT : duration);
        NETWORK.get().await();
    }

    /** Returns early, as a wait on a monitor may. */
    public static void await(Object monitor, long millis) {
        sleep(Duration.ofMillis(millis / 2));
    }

    /** Looks again after half of the time that is left, so that a late answer need not cost all of it. */
    public static Object get(CompletableFuture<?> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        long deadline = nanos() + nanos;
        while (!future.isDone() && deadline - nanos() > 0) {
            sleep(Duration.ofNanos((deadline - nanos()) / 2));
        }
        return future.get(0, TimeUnit.NANOSECONDS);
    }

    public static Object get(CompletableFuture<?> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!future.isDone()) {
            sleep(Duration.of(timeout, unit.toChronoUnit()));
        }
        return future.get(0, unit);
    }
}
