package io.coffer.common.metadata.search;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;

/** Queries about the search index of a partition. */
public sealed interface SearchQuery<R extends Reply> extends BucketGroupQuery<R> {
    record GetSearchIndex(PartitionRef partition) implements SearchQuery<SearchIndexState> {}

    /**
     * A page of results. Without a complete index, it reads the objects under the prefix one by one; the refusal is then INVALID_BUCKET_STATE if they
     * are too many to be sorted by anything but their keys.
     *
     * @param limit from 1 to {@link #MAX_PAGE}
     */
    record FindObjects(PartitionRef partition, Search search, SearchPosition from, int limit)
            implements SearchQuery<SearchPage> {}
}
