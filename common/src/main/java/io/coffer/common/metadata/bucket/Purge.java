package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ReplyMessages;

/**
 * The deletion of all that is in a bucket, and of the bucket.
 *
 * @param begunMillis since 1970
 * @param versions that were deleted, delete markers included
 * @param bytes of them
 * @param kept locked versions that were met
 * @param ended whether only locked versions are left, and the bucket with them
 */
public record Purge(Bucket bucket, long begunMillis, long versions, long bytes, long kept, boolean ended) {
    public ReplyMessages.Purge toMessage() {
        return ReplyMessages.Purge.newBuilder()
                .setBucket(bucket.toMessage())
                .setBegunMillis(begunMillis)
                .setVersions(versions)
                .setBytes(bytes)
                .setKept(kept)
                .setEnded(ended)
                .build();
    }

    public static Purge fromMessage(ReplyMessages.Purge m) {
        return new Purge(
                Bucket.fromMessage(m.getBucket()),
                m.getBegunMillis(),
                m.getVersions(),
                m.getBytes(),
                m.getKept(),
                m.getEnded());
    }
}
