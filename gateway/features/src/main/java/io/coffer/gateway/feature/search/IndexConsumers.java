package io.coffer.gateway.feature.search;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.change.ChangeDispatcher;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Turn;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/** The search indexes as consumers of change logs. The groups do the work, and a turn only sets its pace. Thread-safe. */
record IndexConsumers(Searches searches, ChangeLogs logs, LongAdder steps) implements ChangeDispatcher.Consumers {
    /** Some milliseconds, during which the group applies no other command. */
    private static final int ROWS_PER_STEP = 2000;

    /** The time between two questions for the rights. */
    private static final Duration RENEW = Duration.ofSeconds(1);

    @Override
    public boolean includes(String consumer) {
        return consumer.equals(Subscription.SEARCH);
    }

    /** A walk rests as long as it works, and so leaves the group at least half of its time. */
    @Override
    public void takeTurn(Turn turn) throws RefusedException, RequestException, InterruptedException {
        if (!stop(turn.bucket()).isEmpty()) {
            Thread.sleep(RENEW);
            return;
        }
        long end = System.nanoTime() + RENEW.toNanos();
        do {
            long began = System.nanoTime();
            SearchIndexState state =
                    turn.metadata().submit(turn.group(), new UpdateSearchIndex(turn.bucket(), ROWS_PER_STEP));
            steps.increment();
            if (!state.hasWork()) {
                return;
            }
            if (state.waiting() == 0) {
                Thread.sleep(Duration.ofNanos(System.nanoTime() - began));
            }
        } while (turn.wanted().getAsBoolean() && System.nanoTime() - end < 0);
    }

    private String stop(BucketId id) throws RequestException {
        Bucket bucket = logs.bucket(id).orElse(null);
        return bucket == null ? "" : searches.stop(bucket);
    }

    @Override
    public String failure(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer) throws RequestException {
        return stop(bucket);
    }

    @Override
    public long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis) {
        return consumer.waiting() > 0 ? consumer.oldestMillis() : Long.MAX_VALUE;
    }
}
