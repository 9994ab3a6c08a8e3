package io.coffer.common.metadata.tier;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.VersionId;
import io.coffer.proto.metadata.TierMessages;

/**
 * A client's request to make an archived version readable for some days.
 *
 * @param version only its sequence is kept
 * @param expiresMillis since 1970; 0 while the restore is in progress
 */
public record VersionRestore(
        BucketId bucket, String key, VersionId version, int days, long expiresMillis, Retrieval retrieval) {

    public VersionRestore(BucketId bucket, String key, VersionId version, int days, long expiresMillis) {
        this(bucket, key, version, days, expiresMillis, Retrieval.STANDARD);
    }

    public VersionRestore {
        version = new VersionId(version.sequence());
    }

    public boolean isOngoing() {
        return expiresMillis == 0;
    }

    public VersionRestore until(long millis) {
        return new VersionRestore(bucket, key, version, days, millis, retrieval);
    }

    public TierMessages.VersionRestore toMessage() {
        return TierMessages.VersionRestore.newBuilder()
                .setBucket(bucket.value())
                .setKey(key)
                .setVersion(version.sequence())
                .setDays(days)
                .setExpiresMillis(expiresMillis)
                .setRetrieval(TierMessages.Retrieval.valueOf("RETRIEVAL_" + retrieval))
                .build();
    }

    public static VersionRestore fromMessage(TierMessages.VersionRestore m) {
        return new VersionRestore(
                new BucketId(m.getBucket()),
                m.getKey(),
                new VersionId(m.getVersion()),
                m.getDays(),
                m.getExpiresMillis(),
                Retrieval.valueOf(m.getRetrieval().name().substring("RETRIEVAL_".length())));
    }
}
