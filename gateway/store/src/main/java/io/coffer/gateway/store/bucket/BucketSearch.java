package io.coffer.gateway.store.bucket;

import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.search.PageBuilder;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.common.metadata.search.SearchPage;
import io.coffer.common.metadata.search.SearchPosition;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Searches a bucket by asking its partitions one after the other, and merges their pages. Thread-safe. */
public record BucketSearch(MetadataService metadata) {
    /** InvalidBucketState if the order needs an index that is not complete. */
    public SearchPage page(Bucket bucket, Search search, SearchPosition from, int limit) throws RequestException {
        try {
            return metadata.following(bucket, now -> merged(now, search, from, limit));
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.INVALID_BUCKET_STATE
                    ? new RequestException(
                            RequestError.INVALID_BUCKET_STATE,
                            "So many objects can be sorted by size or time only with a search index, and that of this bucket is off or still being built.")
                    : Refusals.toS3(e);
        }
    }

    private SearchPage merged(Bucket bucket, Search search, SearchPosition from, int limit)
            throws RefusedException, RequestException {
        PageBuilder page = new PageBuilder(search, from, limit);
        boolean byKey = search.order() == Search.Order.KEY;
        boolean indexed = true;
        long examined = 0;
        List<Partition> all = bucket.partitions();
        int first = MetadataService.indexOf(
                bucket, byKey && KeyOrder.compare(from.key(), search.prefix()) > 0 ? from.key() : search.prefix());
        for (int i = first; i < all.size(); i++) {
            Partition partition = all.get(i);
            if (i > first
                    && (!partition.startKey().startsWith(search.prefix())
                            || (byKey && page.endsBefore(new SearchPosition(0, partition.startKey()))))) {
                break;
            }
            SearchPage part = metadata.query(
                    partition.group(),
                    new SearchQuery.FindObjects(MetadataService.ref(bucket, partition), search, from, limit));
            part.objects().forEach(page::add);
            Optional.ofNullable(part.next()).ifPresent(page::endBefore);
            indexed &= part.indexed();
            examined += part.examined();
        }
        return page.build(indexed, examined);
    }

    /** The state of the index in all partitions together. */
    public SearchIndexState state(Bucket bucket) throws RequestException {
        try {
            return metadata.following(bucket, now -> {
                List<SearchIndexState> parts = new ArrayList<>();
                for (Partition partition : now.partitions()) {
                    parts.add(metadata.query(
                            partition.group(), new SearchQuery.GetSearchIndex(MetadataService.ref(now, partition))));
                }
                return parts.stream().reduce(SearchIndexState::plus).orElseThrow();
            });
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }
}
