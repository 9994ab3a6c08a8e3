package io.coffer.common.metadata.value;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Blocking metadata calls outside the gateway. Each call is made once and has a timeout. An interrupt fails the call and stays set.
 * Thread-safe if the source of random numbers is.
 */
public final class TimedCalls<X extends Exception> implements SystemGroupCalls<X> {
    private final MetadataClient client;
    private final WallClock clock;
    private final RandomGenerator random;
    private final Duration timeout;
    private final Function<Throwable, X> failure;

    /** @param failure makes the caller's exception from the cause of a failure */
    public TimedCalls(
            MetadataClient client,
            WallClock clock,
            RandomGenerator random,
            Duration timeout,
            Function<Throwable, X> failure) {
        this.client = client;
        this.clock = clock;
        this.random = random;
        this.timeout = timeout;
        this.failure = failure;
    }

    public static TimedCalls<MetadataUnavailableException> of(
            MetadataClient client, WallClock clock, RandomGenerator random, Duration timeout) {
        return new TimedCalls<>(
                client,
                clock,
                random,
                timeout,
                cause -> cause instanceof MetadataUnavailableException unavailable
                        ? unavailable
                        : new MetadataUnavailableException(cause.toString(), cause));
    }

    public <R extends Reply> R query(GroupId group, Query<R> query) throws RefusedException, X {
        return await(client.query(group, query));
    }

    @Override
    public <R extends Reply> R query(SystemGroupQuery<R> query) throws RefusedException, X {
        return query(GroupId.SYSTEM, query);
    }

    @Override
    public <R extends Reply> R submit(SystemGroupCommand<R> command) throws RefusedException, X {
        return await(
                client.submit(GroupId.SYSTEM, RequestId.create(client.birthMillis(clock.millis()), random), command));
    }

    @Override
    public X failure(RefusedException refused) {
        return failure.apply(refused);
    }

    private <R> R await(CompletableFuture<R> answer) throws RefusedException, X {
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RefusedException refused) {
                throw refused;
            }
            throw failure.apply(e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw failure.apply(new MetadataUnavailableException("no answer in time", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure.apply(e);
        }
    }
}
