package io.coffer.common.metadata.search;

import io.coffer.common.metadata.object.ObjectVersion;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the results for one page in any order, from the sources of a partition or from several partitions. Not thread-safe. */
public final class PageBuilder {
    private final Search search;
    private final SearchPosition from;
    private final int limit;
    private final NavigableMap<SearchPosition, ObjectVersion> results = new TreeMap<>();
    private @Nullable SearchPosition next;

    public PageBuilder(Search search, SearchPosition from, int limit) {
        this.search = search;
        this.from = from;
        this.limit = limit;
    }

    /** Takes an object that matches the search, if it belongs on this page. */
    public void add(ObjectVersion object) {
        SearchPosition position = search.positionOf(object);
        if (position.compareTo(from) >= 0 && !endsBefore(position)) {
            results.put(position, object);
            if (results.size() > limit) {
                endBefore(results.lastKey());
            }
        }
    }

    /** Leaves the results from a position on to the next page. */
    public void endBefore(SearchPosition position) {
        if (!endsBefore(position)) {
            next = position;
            results.tailMap(position, true).clear();
        }
    }

    /** Whether the position belongs to a later page. */
    public boolean endsBefore(SearchPosition position) {
        return next != null && next.compareTo(position) <= 0;
    }

    public SearchPage build(boolean indexed, long examined) {
        return new SearchPage(List.copyOf(results.values()), next, indexed, examined);
    }
}
