package io.coffer.metaserver.state.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.proto.metadata.RowMessages;

/**
 * A bucket.
 *
 * @param foldedName the form in which its name is unique, under which it is stored
 */
public record StoredBucket(Bucket bucket, String foldedName) {
    static StoredBucket of(Bucket bucket) {
        return new StoredBucket(bucket, new BucketName(bucket.tenant(), bucket.name()).folded());
    }

    public StoredBucket withState(Bucket.State state) {
        return new StoredBucket(bucket.withState(state), foldedName);
    }

    public StoredBucket withSettings(BucketSettings settings) {
        return new StoredBucket(bucket.withSettings(settings), foldedName);
    }

    RowMessages.BucketRow toRow() {
        return RowMessages.BucketRow.newBuilder()
                .setBucket(bucket.toMessage())
                .setFoldedName(foldedName)
                .build();
    }

    static StoredBucket fromRow(RowMessages.BucketRow row) {
        return new StoredBucket(Bucket.fromMessage(row.getBucket()), row.getFoldedName());
    }
}
