package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;

/** A configuration of buckets that S3 has an operation for to take it back. */
interface RemovableCodec<T> extends ConfigurationCodec<T> {
    /** Takes it back; there needn't be any. */
    void remove(Bucket bucket) throws RequestException;
}
