package io.coffer.deploy.cli.admin.bucket;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.coffer.gateway.api.admin.storage.BucketSurvey.BucketStatus;
import io.coffer.gateway.api.admin.storage.OwnBuckets.OwnBucket;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One of the caller's buckets as the commands print it: the members of its status follow its own, instead of being nested. */
record FlatBucket(
        String name,
        String region,
        String protection,
        String created,
        boolean deleting,
        List<String> prefixes,
        @Nullable Long objects,
        @Nullable Long bytes,
        @Nullable Long keptBytes,
        @Nullable Long roomBytes,
        @JsonUnwrapped @Nullable BucketStatus status) {
    static FlatBucket of(OwnBucket bucket) {
        return new FlatBucket(
                bucket.name(),
                bucket.region(),
                bucket.protection(),
                bucket.created(),
                bucket.deleting(),
                bucket.prefixes(),
                bucket.objects(),
                bucket.bytes(),
                bucket.keptBytes(),
                bucket.roomBytes(),
                bucket.status());
    }

    /** A member of its status, or null if the store has sent no status. */
    <T> @Nullable T ofStatus(Function<BucketStatus, @Nullable T> member) {
        return status == null ? null : member.apply(status);
    }
}
