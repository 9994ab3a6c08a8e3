package io.coffer.common.metadata.search;

import io.coffer.common.metadata.KeyOrder;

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
}
