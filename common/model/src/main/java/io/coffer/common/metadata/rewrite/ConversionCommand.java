package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.bucket.BucketReply;

/**
 * Commands that change a bucket's protection policy. Their sender must pass the bucket's settings from the reply on to
 * the partitions.
 */
public sealed interface ConversionCommand extends SystemGroupCommand<BucketReply> {
    /** Gives a bucket a policy and begins a conversion, which replaces any earlier one. NO_SUCH_BUCKET, NO_SUCH_POLICY. */
    record ConvertBucket(BucketId bucket, String policy) implements ConversionCommand {}

    /** Records progress. It changes nothing if another conversion has begun since, or if this one is in a later stage. NO_SUCH_BUCKET. */
    record NoteConversion(BucketId bucket, long begunMillis, ConversionProgress progress)
            implements ConversionCommand {}
}
