package io.coffer.common.job;

import io.coffer.common.id.GroupId;

/** A long scan that the next leader of a group continues. Both methods are called on the job's thread, between its steps. */
public interface Resumable {
    /** The position up to which the work for this group is complete; empty if there is nothing to hand on. It may carry the times from which lateness follows. */
    String cursor(GroupId group);

    /**
     * Continues from a stored cursor, which is not empty.
     *
     * @throws IllegalArgumentException if the cursor is malformed; the scan then starts from its beginning
     */
    void resume(GroupId group, String cursor);
}
