package io.coffer.gateway.feature.event;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.store.change.Subscriptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks whether the events of a bucket still may go to a target. Thread-safe. */
record EventRights(Subscriptions subscriptions, WorkRights rights) {
    /**
     * Returns the reason why they must wait; empty if they may go. The present author answers for older events too, so that a takeover releases them.
     *
     * @param owner the account at the time of the events, which counts once the bucket is deleted
     * @param author likewise
     */
    String stop(BucketId id, TargetId target, String owner, @Nullable Author author) throws RequestException {
        Bucket bucket = subscriptions.buckets().find(id).orElse(null);
        try {
            if (bucket == null) {
                rights.require(new AccountId(owner), author, List.of());
            } else {
                Author present = subscriptions
                        .of(bucket)
                        .find(target.consumer())
                        .map(subscription ->
                                EventRules.decode(subscription.definition()).author())
                        .orElse(author);
                rights.require(
                        bucket.owner(), present, List.of(new Need.Configuration(bucket, "s3:PutBucketNotification")));
            }
            return "";
        } catch (RequestException e) {
            return Failures.line(WorkStop.reasonOf(e));
        }
    }
}
