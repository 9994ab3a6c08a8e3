package io.coffer.common.metadata.search;

import io.coffer.common.metadata.Reply;

/**
 * The search index of a bucket, or its part in one group.
 *
 * @param complete whether it has all objects, except for the waiting changes
 * @param walking whether it is being built, cleared of the keys of another group, or removed
 * @param objects the number of indexed objects
 * @param waiting the number of changes that it has not followed yet
 */
public record SearchIndexState(boolean on, boolean complete, boolean walking, long objects, long waiting)
        implements Reply {
    public static final SearchIndexState NONE = new SearchIndexState(false, false, false, 0, 0);

    /** The state of two parts together. */
    public SearchIndexState plus(SearchIndexState other) {
        return new SearchIndexState(
                on || other.on,
                complete && other.complete,
                walking || other.walking,
                objects + other.objects,
                waiting + other.waiting);
    }

    public boolean hasWork() {
        return walking || waiting > 0;
    }
}
