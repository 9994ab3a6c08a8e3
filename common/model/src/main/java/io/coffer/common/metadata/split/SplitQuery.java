package io.coffer.common.metadata.split;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.QueryMessages;
import java.util.List;

/** Queries about the partitions of a bucket group and its forks. */
public sealed interface SplitQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** The only query that a paused group answers. */
    record GetSplitState() implements SplitQuery<SplitState> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetSplitStateBuilder();
        }
    }

    /** A page of the open partitions, from an id on; 0 for the first page. */
    record ListPartitions(long start) implements SplitQuery<PartitionsPage> {}

    /** Finds the extents that the group references, or has queued for a time from which it keeps them for a backup. */
    record FindNeeded(List<ExtentId> extents, long keptFromMillis) implements SplitQuery<NeededReply> {}
}
