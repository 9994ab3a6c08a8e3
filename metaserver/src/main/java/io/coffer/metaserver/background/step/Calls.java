package io.coffer.metaserver.background.step;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.time.WallClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Calls to the groups that wait for the answer. Nothing is repeated here: every command of this package can be given again, so a
 * step that failed is simply run again later.
 */
public final class Calls {
    /** How long a step waits for a named value. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

    private final MetadataClient client;
    private final WallClock clock;
    private final RandomGenerator random;

    public Calls(MetadataClient client, WallClock clock, RandomGenerator random) {
        this.client = client;
        this.clock = clock;
        this.random = random;
    }

    public <R extends Reply> R ask(GroupId group, Query<R> query)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        return await(client.query(group, query));
    }

    public <R extends Reply> R submit(GroupId group, Command<R> command)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        return await(client.submit(group, RequestId.create(client.birthMillis(clock.millis()), random), command));
    }

    public SystemGroupCalls<MetadataUnavailableException> systemGroup() {
        return TimedCalls.of(client, clock, random, CALL_TIMEOUT);
    }

    public ClusterMap map() throws MetadataUnavailableException, RefusedException, InterruptedException {
        return ask(GroupId.SYSTEM, new ClusterQuery.GetClusterMap()).map();
    }

    public long now() {
        return clock.millis();
    }

    /** The time by which things are deleted for their age. */
    public long trustedNow() throws MetadataUnavailableException {
        return TrustedTime.at(systemGroup(), now());
    }

    private static <R> R await(CompletableFuture<R> answer)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        try {
            return SystemGroup.await(answer);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.SPLITTING) {
                throw new MetadataUnavailableException("the group is being split", e);
            }
            throw e;
        }
    }
}
