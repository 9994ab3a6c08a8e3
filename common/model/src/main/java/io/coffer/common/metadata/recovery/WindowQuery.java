package io.coffer.common.metadata.recovery;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.SystemGroupQuery;

/** Reads the {@link WindowState} of buckets, which may be deleted. */
public sealed interface WindowQuery extends SystemGroupQuery<WindowsReply> {
    /** Returns the window of one bucket, as a reply with exactly one entry. NO_SUCH_BUCKET. */
    record GetWindow(BucketId bucket) implements WindowQuery {}

    /** A page of the buckets with a stored state, from an id on. All others have {@link WindowState#NONE}. */
    record ListWindows(long start) implements WindowQuery {
        /**
         * Reads only the clocks of the system group, which every page carries, including the empty one after the last.
         */
        public static final ListWindows CLOCKS = new ListWindows(Long.MAX_VALUE);
    }
}
