package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.proto.metadata.QueryMessages;

/** A page of the sizes of a group's partitions that are not empty. It needs cluster version 6. */
public record ListPartitionSizes(long start) implements BucketGroupQuery<SizesReply> {
    @Override
    public void writeTo(QueryMessages.Query.Builder envelope) {
        envelope.getListPartitionSizesBuilder().setStart(start);
    }
}
