package io.coffer.gateway.store.metadata;

import io.coffer.common.concurrent.CoarseWait;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.trace.Span;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Tracing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for calls to metadata groups, traces them, and retries them until their deadline. Thread-safe. */
final class RetriedCalls implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(RetriedCalls.class);

    /** How often a call is retried under overload. If the overload lasts longer, only the clients can reduce it. */
    private static final int MAX_OVERLOADED_REPEATS = 3;

    private static final Duration SPLIT_PAUSE = Duration.ofMillis(40);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    private final MetricSet metrics = new MetricSet();
    private final FullLeaders fullLeaders = new FullLeaders();
    private final MetadataClient client;
    private final Duration deadline;
    private final LongAdder repeats =
            metrics.counter("coffer.metadata.calls.repeated", "Calls to metadata groups that were retried");
    private final LongAdder unanswered =
            metrics.counter("coffer.metadata.calls.given.up", "Calls to metadata groups that were given up");

    private volatile boolean waits = true;

    RetriedCalls(MetadataClient client, Duration deadline) {
        this.client = client;
        this.deadline = deadline;
    }

    <R extends Reply> R query(GroupId group, Query<R> query) throws RefusedException, RequestException {
        return traced(query, () -> retried(group, () -> client.query(group, query)));
    }

    <R extends Reply> R submit(GroupId group, RequestId request, Command<R> command)
            throws RefusedException, RequestException {
        return traced(command, () -> retried(group, () -> client.submit(group, request, command)));
    }

    void stopWaiting() {
        waits = false;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** @param what names the span */
    private static <R> R traced(Object what, MetadataCall<R> call) throws RefusedException, RequestException {
        try (Work.Scope _ = Timing.current().in(Timing.Phase.METADATA)) {
            return Tracing.isOn() ? inSpan(what, call) : call.run();
        }
    }

    private static <R> R inSpan(Object what, MetadataCall<R> call) throws RefusedException, RequestException {
        Span span = Tracing.call("metadata " + what.getClass().getSimpleName());
        try (Work.Scope scope = Work.current().in(span).enter()) {
            return call.run();
        } catch (RefusedException e) {
            span.put("error.type", e.refusal().name());
            throw e;
        } catch (RequestException e) {
            span.fail(e.error().code());
            throw e;
        } finally {
            span.end();
        }
    }

    private <R> R retried(GroupId group, Supplier<CompletableFuture<R>> call)
            throws RefusedException, RequestException {
        Duration patience = RequestDeadline.of(deadline);
        long start = System.nanoTime();
        Duration pause = FIRST_PAUSE;
        int turnedAway = 0;
        boolean inDoubt = false;
        while (true) {
            Duration left = patience.minusNanos(System.nanoTime() - start);
            try {
                R reply = await(call.get(), left);
                RequestDeadline.restore();
                return reply;
            } catch (RefusedException e) {
                if (e.refusal() == Refusal.NODE_REMOVED) {
                    // This gateway is about to end, and the client should try another one.
                    throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
                }

                // A bucket group reaches the cluster's version a moment after the system group.
                // One that is being split serves again after a moment too.
                boolean catchingUp =
                        e.refusal() == Refusal.SPLITTING || e.refusal() == Refusal.VERSION_TOO_LOW && !group.isSystem();
                pause = e.refusal() == Refusal.SPLITTING ? SPLIT_PAUSE : pause;
                boolean last = !catchingUp && !awaitsHandOver(group, e)
                        || left.minus(pause).isNegative();
                // Callers undo their work after a refusal, so none is reported if an attempt may have been committed.
                // A deposed leader may refuse, for its version, a command that its successor has committed.
                if (last && (catchingUp || inDoubt && e.refusal().leavesEarlierAttemptsInDoubt())) {
                    throw Refusals.toS3(e);
                }
                if (last) {
                    throw e.refusal() == Refusal.NO_SPACE && client.isSingleNode() ? e.asPermanent() : e;
                }
            } catch (MetadataUnavailableException e) {
                boolean late = left.minus(pause).isNegative();
                switch (e.reason()) {
                    case OVERLOADED -> {
                        turnedAway++;
                        if (late || turnedAway > MAX_OVERLOADED_REPEATS) {
                            unanswered.increment();
                            throw new RequestException(RequestError.SLOW_DOWN);
                        }
                    }
                    case NO_ANSWER, NOT_LEADER, NOT_HERE -> {
                        inDoubt = true;
                        if (!waits) {
                            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
                        }
                        if (late) {
                            unanswered.increment();
                            RequestDeadline.exhaust();
                            LOG.warn("metadata unavailable for {}: {}", patience, e.getMessage());
                            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
                        }
                    }
                }
            }
            repeats.increment();
            pause(pause);
            pause = pause.multipliedBy(2);
            if (pause.compareTo(LONGEST_PAUSE) > 0) {
                pause = LONGEST_PAUSE;
            }
        }
    }

    /** Background work repeats its commands by itself. */
    private boolean awaitsHandOver(GroupId group, RefusedException e) {
        return e.refusal() == Refusal.NO_SPACE
                && RequestDeadline.isInRequest()
                && !client.isSingleNode()
                && fullLeaders.mayHandOver(group, System.nanoTime());
    }

    private static <R> R await(CompletableFuture<R> future, Duration left)
            throws RefusedException, MetadataUnavailableException, RequestException {
        try {
            return CoarseWait.get(future, Math.max(1, left.toNanos()));
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RefusedException refused -> throw refused;
                case MetadataUnavailableException unavailable -> throw unavailable;
                case null, default ->
                    throw new IllegalStateException("a metadata call failed with a bug", e.getCause());
            }
        } catch (TimeoutException e) {
            throw new MetadataUnavailableException("no answer in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    static void pause(Duration pause) throws RequestException {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    @FunctionalInterface
    private interface MetadataCall<R> {
        R run() throws RefusedException, RequestException;
    }
}
