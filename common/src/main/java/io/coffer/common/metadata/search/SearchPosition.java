package io.coffer.common.metadata.search;

import io.coffer.common.metadata.KeyOrder;
import io.coffer.proto.metadata.SearchMessages;

/**
 * A place in the order of a search.
 *
 * @param rank the {@link #rankOf rank} of a size or a time; 0 in the order of keys
 */
public record SearchPosition(long rank, String key) implements Comparable<SearchPosition> {
    public static final SearchPosition START = new SearchPosition(0, "");

    /** Larger values have lower ranks. */
    public static long rankOf(long value) {
        return Long.MAX_VALUE - value;
    }

    @Override
    public int compareTo(SearchPosition other) {
        return rank == other.rank ? KeyOrder.compare(key, other.key) : Long.compare(rank, other.rank);
    }

    SearchMessages.SearchPosition toMessage() {
        return SearchMessages.SearchPosition.newBuilder()
                .setRank(rank)
                .setKey(key)
                .build();
    }

    static SearchPosition fromMessage(SearchMessages.SearchPosition m) {
        return new SearchPosition(m.getRank(), m.getKey());
    }
}
