package io.coffer.gateway.feature.event;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.store.change.ChangeDispatcher;
import io.coffer.gateway.store.change.Turn;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

/** The event targets as consumers of change logs. Thread-safe. */
final class EventConsumers implements ChangeDispatcher.Consumers {
    /** The buckets that send to one target at a time. */
    private static final int TURNS_PER_TARGET = 4;

    /** The least wait of a consumer that has lost entries, however young the remaining ones are. It raises the alarm. */
    private static final Duration AFTER_LOSS = Duration.ofMinutes(121);

    private final DeliveryTurn.Dependencies dependencies;
    private final FairShares shares;
    private final Map<TargetId, Semaphore> places = new ConcurrentHashMap<>();

    EventConsumers(DeliveryTurn.Dependencies dependencies, FairShares shares) {
        this.shares = shares;
        this.dependencies = dependencies;
    }

    @Override
    public boolean includes(String consumer) {
        return TargetId.ofConsumer(consumer).isPresent();
    }

    @Override
    public void takeTurn(Turn turn)
            throws RefusedException, RequestException, InterruptedException, ExecutionException {
        TargetId target = TargetId.ofConsumer(turn.consumer()).orElseThrow();
        Semaphore place = places.computeIfAbsent(target, _ -> new Semaphore(TURNS_PER_TARGET, true));
        place.acquire();
        try (Turns.Turn _ = target.belongsToCluster() ? null : awaitShare(new AccountId(target.account()))) {
            if (!turn.isEarly()) {
                new DeliveryTurn(dependencies, turn, target).run();
            }
        } finally {
            place.release();
        }
    }

    /** Tenants decide how many webhooks there are. A turn that is refused here is found again by a later poll. */
    private Turns.Turn awaitShare(AccountId owner) throws RequestException {
        return shares.webhooks().enter(shares.owners().partyOf(owner));
    }

    @Override
    public long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis) {
        return Math.min(
                consumer.waiting() > 0 ? consumer.oldestMillis() : Long.MAX_VALUE,
                consumer.lost() > 0 ? nowMillis - AFTER_LOSS.toMillis() : Long.MAX_VALUE);
    }

    @Override
    public void tidy() {
        dependencies.connections().closeIdle();
    }
}
