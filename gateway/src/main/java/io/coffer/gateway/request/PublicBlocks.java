package io.coffer.gateway.request;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.PublicAccessBlock;
import io.coffer.gateway.error.RequestException;
import org.jspecify.annotations.Nullable;

/** What is forbidden for a bucket, by itself or by its owner's account. May block. */
@FunctionalInterface
public interface PublicBlocks {
    /** @param ofBucket what the bucket says; null for nothing, and for a bucket that isn't there yet */
    PublicAccessBlock of(AccountId owner, @Nullable PublicAccessBlock ofBucket) throws RequestException;
}
