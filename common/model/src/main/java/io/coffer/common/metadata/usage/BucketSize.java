package io.coffer.common.metadata.usage;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.quota.Quantity;

/** The bytes and objects of a bucket or of one of its partitions, as quotas count them. */
public record BucketSize(BucketId bucket, Quantity size) {}
