package io.coffer.gateway.feature.search;

import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.request.Disclosure;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.store.bucket.BucketSearch;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.object.ObjectLookup;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Searches buckets for every protocol, and switches their indexes. The caller has allowed the sender to list the prefix of a search. Thread-safe. */
public final class Searches implements Measured {
    /** Tokens have a multiple of this length, so that they hardly tell the length of a key. */
    private static final int TOKEN_PADDING = 256;

    private final MetricSet metrics = new MetricSet();
    private final BucketSearch partitions;
    private final ObjectLookup lookup;
    private final Subscriptions subscriptions;
    private final ChangeLogs logs;
    private final WorkRights rights;
    private final Sealer sealer;
    private final LongAdder pages = metrics.counter("coffer.search.pages", "Pages of searches that were answered");
    private final LongAdder unindexed =
            metrics.counter("coffer.search.unindexed.pages", "Pages of searches that had no complete index");
    private final LongAdder examined = metrics.counter(
            "coffer.search.examined.objects", "Objects that searches have compared with their conditions");
    private final LongAdder steps =
            metrics.counter("coffer.search.index.steps", "Commands that have built, updated or removed a search index");

    /**
     * A page of results, with only those attributes that the sender may read.
     *
     * @param next the token of the next page; empty on the last
     * @param indexed whether a complete index was used
     */
    public record Found(List<ObjectVersion> objects, String next, boolean indexed) {}

    public Searches(
            MetadataService metadata,
            ObjectLookup lookup,
            Subscriptions subscriptions,
            ChangeLogs logs,
            WorkRights rights,
            Sealer sealer) {
        this.partitions = new BucketSearch(metadata);
        this.lookup = lookup;
        this.subscriptions = subscriptions;
        this.logs = logs;
        this.rights = rights;
        this.sealer = sealer;
    }

    /** @param token {@link Found#next} of the previous page; empty for the first */
    public Found find(Bucket bucket, Search search, String token, int limit, Disclosure disclosure)
            throws RequestException {
        disclosure.requireSearchable(search);
        lookup.requireAllKnown(bucket);
        String purpose = "search " + bucket.id().value() + " " + search.order();
        SearchPage page =
                partitions.page(bucket, search, token.isEmpty() ? SearchPosition.START : open(purpose, token), limit);
        pages.increment();
        unindexed.add(page.indexed() ? 0 : 1);
        examined.add(page.examined());
        List<ObjectVersion> visible = new ArrayList<>();
        for (ObjectVersion object : page.objects()) {
            ObjectVersion shown = disclosure.visible(object, null);
            if (search.matches(shown)) {
                visible.add(shown);
            }
        }
        SearchPosition next = page.next();
        return new Found(visible, next == null ? "" : seal(purpose, next), page.indexed());
    }

    /** A position can be that of an object outside the prefix, which the sender may not list. */
    private String seal(String purpose, SearchPosition position) {
        byte[] key = position.key().getBytes(StandardCharsets.UTF_8);
        ByteBuffer plain = ByteBuffer.allocate(
                        Math.ceilDiv(Long.BYTES + Integer.BYTES + key.length, TOKEN_PADDING) * TOKEN_PADDING)
                .putLong(position.rank())
                .putInt(key.length)
                .put(key);
        return StandardCharsets.US_ASCII
                .decode(Base64.getUrlEncoder().withoutPadding().encode(sealer.seal(purpose, plain.array())))
                .toString();
    }

    private SearchPosition open(String purpose, String token) throws RequestException {
        try {
            ByteBuffer plain = ByteBuffer.wrap(
                    sealer.open(purpose, ByteBuffer.wrap(Base64.getUrlDecoder().decode(token))));
            long rank = plain.getLong();
            byte[] key = new byte[plain.getInt()];
            plain.get(key);
            return new SearchPosition(rank, new String(key, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            throw new RequestException(
                    RequestError.INVALID_ARGUMENT,
                    "The token does not continue a search of this bucket in this order.");
        }
    }

    public SearchIndexState state(Bucket bucket) throws RequestException {
        return partitions.state(bucket);
    }

    /** The reason why the index is not kept up to date; empty while it is. It has no author, because each search is authorised. A removal never stops. */
    public String stop(Bucket bucket) throws RequestException {
        try {
            if (subscriptions.of(bucket).find(Subscription.SEARCH).isPresent()) {
                rights.require(bucket.owner(), null, List.of());
            }
            return "";
        } catch (RequestException e) {
            return WorkStop.reasonOf(e);
        }
    }

    /** @param rebuild whether an index that is on already is built again */
    public void switchOn(Bucket bucket, boolean rebuild) throws RequestException {
        subscriptions.change(bucket, before -> {
            long generation = before.stream()
                    .filter(Searches::isIndex)
                    .mapToLong(index -> index.definition().duplicate().getLong() + (rebuild ? 1 : 0))
                    .findFirst()
                    .orElse(1);
            ByteBuffer definition =
                    ByteBuffer.allocate(Long.BYTES).putLong(generation).flip();
            return Subscriptions.replace(
                    before, Searches::isIndex, List.of(new Subscription(Subscription.SEARCH, definition, true, 0)));
        });
        logs.dispatcher().wake();
    }

    /** A bucket without a change log gets none, unless a restore has left an index in its groups. */
    public void switchOff(Bucket bucket) throws RequestException {
        if (logs.bucket(bucket.id()).orElse(bucket).settings().hasChangeLog()
                || state(bucket).on()) {
            subscriptions.change(bucket, before -> Subscriptions.replace(before, Searches::isIndex, List.of()));
        }
    }

    private static boolean isIndex(Subscription subscription) {
        return subscription.consumer().equals(Subscription.SEARCH);
    }

    /** Starts the job that keeps the indexes. Closing the result ends it. */
    public AutoCloseable start(Scheduler scheduler, NodeId self, WorkAssignment.Source share) {
        return logs.dispatcher()
                .start(scheduler, JobKind.SEARCH_INDEX, new IndexConsumers(this, logs, steps), share, self);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
