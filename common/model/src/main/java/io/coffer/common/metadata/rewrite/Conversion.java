package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.bucket.Bucket;

/** A bucket whose policy was changed, with the progress of its last conversion. */
public record Conversion(Bucket bucket, ConversionProgress progress) {}
