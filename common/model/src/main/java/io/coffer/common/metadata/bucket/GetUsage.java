package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.BucketGroupQuery;

/** Exact counters of a partition. */
public record GetUsage(PartitionRef partition) implements BucketGroupQuery<UsageReply> {}
