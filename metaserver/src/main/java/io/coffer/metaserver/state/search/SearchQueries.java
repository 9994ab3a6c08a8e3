package io.coffer.metaserver.state.search;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.search.SearchQuery;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.change.SearchFeed;
import io.coffer.metaserver.store.Reader;

/**
 * Answers searches and the queries about search indexes.
 *
 * @param candidates the most rows that one page takes from each condition of a search
 * @param steppedOver the deleted rows after which a page ends
 */
public record SearchQueries(int candidates, long steppedOver) {
    /** Some tens of milliseconds, if the objects of all of them are read. */
    public static final int CANDIDATES = 5000;

    public Reply answer(Reader rows, SearchQuery<?> query) throws RefusedException {
        return switch (query) {
            case SearchQuery.GetSearchIndex(PartitionRef partition) ->
                SearchRules.state(
                        SearchFeed.of(rows, Partitions.require(rows, partition).bucket()));
            case SearchQuery.FindObjects q -> {
                if (q.limit() < 1 || q.limit() > Query.MAX_PAGE) {
                    throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + q.limit());
                }
                yield new PartitionSearch(
                                this,
                                rows,
                                Partitions.require(rows, q.partition()).partition(),
                                q)
                        .page();
            }
        };
    }
}
