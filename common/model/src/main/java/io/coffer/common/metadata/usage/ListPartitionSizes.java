package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.BucketGroupQuery;

/** A page of the sizes of a group's partitions that are not empty. */
public record ListPartitionSizes(long start) implements BucketGroupQuery<SizesReply> {}
