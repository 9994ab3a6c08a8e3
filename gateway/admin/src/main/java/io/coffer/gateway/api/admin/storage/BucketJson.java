package io.coffer.gateway.api.admin.storage;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answers of the admin interface about buckets. */
public final class BucketJson {
    private BucketJson() {}

    public record ListedPurge(
            String bucket,
            String ownerId,

            @Meaning("RUNNING, or LOCKED when only locked versions remain.")
            String state,

            @Meaning("Those that were deleted so far.") long versions,
            long bytes,

            @Meaning("Versions that stay because they are locked.")
            long locked,

            String begun) {
        static ListedPurge of(Purge purge) {
            return new ListedPurge(
                    purge.bucket().qualifiedName(),
                    purge.bucket().owner().value(),
                    purge.ended() ? "LOCKED" : "RUNNING",
                    purge.versions(),
                    purge.bytes(),
                    purge.kept(),
                    Times.text(purge.begunMillis()));
        }
    }

    public record ListedBucket(
            @Meaning("As its creator spelt it; TENANT:NAME if it is unique only in its tenant.")
            String name,

            String ownerId,

            @Meaning("The name of the account; empty if it is gone.")
            String owner,

            String region,
            String state,
            String versioning,
            boolean objectLock,

            @Meaning("The mode and the period for which new versions are locked; empty if none is set.")
            String defaultRetention,

            String protection,
            int partitions,
            String created,

            @Meaning(
                    "The rule for its owner's new buckets that its name breaks; empty if none. The bucket is served all the same.")
            String brokenRule) {
        static ListedBucket of(Bucket bucket, Map<AccountId, String> names, String protection, String brokenRule) {
            ObjectLock lock = bucket.settings().partition().lock();
            return new ListedBucket(
                    bucket.qualifiedName(),
                    bucket.owner().value(),
                    names.getOrDefault(bucket.owner(), ""),
                    bucket.region(),
                    bucket.state().name(),
                    bucket.versioning().name(),
                    lock.enabled(),
                    describe(lock.defaultRetention()),
                    protection,
                    bucket.partitions().size(),
                    Times.text(bucket.createdMillis()),
                    brokenRule);
        }

        private static String describe(ObjectLock.@Nullable DefaultRetention retention) {
            if (retention == null) {
                return "";
            }
            int length = retention.days() + retention.years();
            String period = length + (retention.years() > 0 ? " year" : " day") + (length == 1 ? "" : "s");
            return retention.mode()
                    + (length == 0 ? "" : " for " + period)
                    + (retention.eventHold() == null ? "" : ", with an event hold");
        }
    }

    public record BucketUsage(
            String bucket,
            String ownerId,

            @Meaning("The name of the account; empty if it is gone.")
            String owner,

            String protection,
            long objects,
            long versions,
            long deleteMarkers,
            long uploads,
            long bytes,

            @Meaning(
                    "The versions and delete markers that its recovery window keeps. The other figures do not include them.")
            long keptVersions,

            long keptBytes,

            @Meaning("Whether only its window keeps the bucket, which is then named NAME~ID.")
            boolean deleted,

            @Meaning("Null unless it was requested.") BucketSurvey.@Nullable BucketStatus status,

            @Meaning("The least room under its quotas; null if it is unlimited or unknown, or if status is null.")
            @Nullable
            Long roomBytes) {
        static BucketUsage of(
                Bucket bucket,
                Map<AccountId, String> names,
                String protection,
                List<UsageReply> partitions,
                @Nullable BucketSurvey survey)
                throws RequestException {
            return new BucketUsage(
                    bucket.qualifiedName(),
                    bucket.owner().value(),
                    names.getOrDefault(bucket.owner(), ""),
                    protection,
                    partitions.stream().mapToLong(UsageReply::objects).sum(),
                    partitions.stream().mapToLong(UsageReply::versions).sum(),
                    partitions.stream().mapToLong(UsageReply::deleteMarkers).sum(),
                    partitions.stream().mapToLong(UsageReply::uploads).sum(),
                    partitions.stream().mapToLong(UsageReply::bytes).sum(),
                    partitions.stream().mapToLong(UsageReply::keptVersions).sum(),
                    partitions.stream().mapToLong(UsageReply::keptBytes).sum(),
                    !bucket.isLive(),
                    survey == null ? null : survey.status(bucket, _ -> true),
                    survey == null ? null : survey.roomBytes(bucket));
        }
    }
}
