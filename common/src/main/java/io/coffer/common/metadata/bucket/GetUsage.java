package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.proto.metadata.QueryMessages;

/** Exact counters of a partition. */
public record GetUsage(PartitionRef partition) implements BucketGroupQuery<UsageReply> {
    @Override
    public void writeTo(QueryMessages.Query.Builder envelope) {
        envelope.getGetUsageBuilder().setPartition(partition.toMessage());
    }

    public static GetUsage fromMessage(QueryMessages.GetUsage m) {
        return new GetUsage(PartitionRef.fromMessage(m.getPartition()));
    }
}
