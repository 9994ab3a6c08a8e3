package io.coffer.gateway.store.change;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.replica.ReplicationRules;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads and changes the consumers of the change logs of buckets. Thread-safe. */
public record Subscriptions(BucketService buckets, BucketDocuments documents) {
    /** The document of a bucket, with the definitions that requests need in their parsed form. */
    public record Subscribed(List<Subscription> all, ReplicationRules replication) {
        private static final Subscribed NONE = new Subscribed(List.of(), ReplicationRules.NONE);

        /** See {@link Subscription#idClass}. */
        public int idClass() {
            return all.stream().mapToInt(Subscription::idClass).max().orElse(0);
        }

        public Optional<Subscription> find(String consumer) {
            return all.stream().filter(one -> one.consumer().equals(consumer)).findFirst();
        }
    }

    /** Makes a bucket's subscriptions of its present ones. It may be called again. */
    @FunctionalInterface
    public interface Change {
        List<Subscription> of(List<Subscription> before) throws RequestException;
    }

    /** A bucket without a change log costs no call. */
    public static Subscribed of(BucketDocuments documents, Bucket bucket) throws RequestException {
        Subscribed found = documents.find(bucket, DocumentKind.SUBSCRIPTIONS, Subscribed.class, document -> {
            List<Subscription> all = Subscription.decode(document);
            return new Subscribed(all, ReplicationRules.of(all));
        });
        return found == null ? Subscribed.NONE : found;
    }

    public Subscribed of(Bucket bucket) throws RequestException {
        return of(documents, bucket);
    }

    /** Every change of an object after this call is logged for the new consumers. Returns the bucket with them. */
    public Bucket change(Bucket bucket, Change change) throws RequestException {
        Bucket changed = buckets.change(bucket, DocumentKind.SUBSCRIPTIONS, before -> {
            List<Subscription> after = change.of(before == null ? List.of() : Subscription.decode(before));
            if (after.size() > Subscription.MAX_PER_BUCKET) {
                throw new RequestException(
                        RequestError.INVALID_ARGUMENT,
                        "A bucket can have at most " + Subscription.MAX_PER_BUCKET
                                + " event targets and replication destinations together. Its search index counts as one of them.");
            }
            return Subscription.encode(after);
        });
        buckets.settle(changed);
        return changed;
    }

    /** The subscriptions with others in the place of some. */
    public static List<Subscription> replace(
            List<Subscription> all, Predicate<Subscription> replaced, List<Subscription> others) {
        return Stream.concat(all.stream().filter(replaced.negate()), others.stream())
                .toList();
    }
}
