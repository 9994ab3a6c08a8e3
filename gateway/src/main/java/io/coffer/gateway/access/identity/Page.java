package io.coffer.gateway.access.identity;

import io.coffer.common.metadata.identity.IdentityQuery;
import java.util.List;
import java.util.function.Function;

/**
 * A part of a list.
 *
 * @param next what to pass as {@code after} for the next page; empty on the last one
 */
public record Page<T>(List<T> items, String next) {
    public Page {
        items = List.copyOf(items);
    }

    public boolean isLast() {
        return next.isEmpty();
    }

    /** The page of a list that is sorted by name, from at most {@code limit} items. A full page may be followed by an empty one. */
    static <T> Page<T> byName(List<T> items, int limit, Function<T, String> name) {
        return new Page<>(
                items, items.size() < Math.clamp(limit, 1, IdentityQuery.MAX_PAGE) ? "" : name.apply(items.getLast()));
    }
}
