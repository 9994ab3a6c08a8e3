package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.bucket.PartitionRef;
import java.nio.ByteBuffer;

/**
 * A page of a walk over the runs of a partition: first the parts of its uploads, then its current objects, then its other versions, then its kept ones. A page stays
 * within one of these. Content that moves in this direction is therefore not missed, and all other moves are queued as a {@link Revisit}.
 *
 * @param key the only key to walk; empty for all
 * @param position {@link FoundRuns#next} of the previous page; empty to begin
 * @param shorterThan only extents with fewer bytes are returned
 * @param withInline whether inline runs are returned too
 * @param limit the most runs to return, up to {@link #MAX_PAGE}; 0 asks only for {@link FoundRuns#changes}
 */
public record FindRuns(
        PartitionRef partition, String key, ByteBuffer position, long shorterThan, boolean withInline, int limit)
        implements BucketGroupQuery<FoundRuns> {
    public FindRuns {
        position = position.asReadOnlyBuffer();
    }
}
