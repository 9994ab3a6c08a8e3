package io.coffer.gateway.api.admin.storage;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.QuotaUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the buckets of one page of a list, and reads each of their quotas once. Used by the request's thread. */
public final class BucketSurvey {
    private final AdminDependencies dependencies;
    private final DeliveryAccess delivery;
    private final KeyStore keys;
    private final Map<Long, Optional<List<QuotaUse>>> quotas = new HashMap<>();

    public record BucketStatus(
            @Meaning(
                    "Whether its policy, ACL or delivery opens it to the public despite all blocks. ACLs of single objects are not examined.")
            @Nullable
            Boolean isPublic,

            @Nullable Boolean versioned,
            @Nullable Boolean objectLock,

            @Meaning("Whether new objects are encrypted by default.") @Nullable
            Boolean encrypted,

            @Meaning("The length of its recovery window; 0 for none.") @Nullable
            Long windowSeconds,

            @Meaning("Its own limit on bytes; null for none.") @Nullable
            Long quotaBytes,

            @Meaning("Its own limit on objects; null for none.") @Nullable
            Long quotaObjects,

            @Meaning("The use of its own quota; null without one.") @Nullable
            Long usedBytes,

            @Nullable Long usedObjects) {}

    /** Tells whether the caller may do an action on the bucket. */
    @FunctionalInterface
    interface Permission {
        boolean allows(String action) throws RequestException;
    }

    BucketSurvey(AdminDependencies dependencies, DeliveryAccess delivery, KeyStore keys) {
        this.dependencies = dependencies;
        this.delivery = delivery;
        this.keys = keys;
    }

    BucketStatus status(Bucket bucket, Permission caller) throws RequestException {
        BucketEncryption encryption = bucket.settings().encryption();
        boolean encrypted = dependencies.metadata().hasReached(KnownVersions.RELEASE_0_6)
                || keys.hasGivenKey()
                || (encryption != null && encryption.method() != null);
        Optional<QuotaUse> own = caller.allows("s3:ListBucket")
                ? uses(bucket)
                        .flatMap(Optional::stream)
                        .flatMap(List::stream)
                        .filter(use -> use.quota().holder() instanceof QuotaHolder.OfBucket)
                        .findFirst()
                : Optional.empty();
        return new BucketStatus(
                caller.allows("s3:GetBucketPolicyStatus")
                        ? delivery.isPublicAnywhere(bucket, dependencies.resources())
                        : null,
                caller.allows("s3:GetBucketVersioning") ? bucket.versioning() == Versioning.ENABLED : null,
                caller.allows("s3:GetBucketObjectLockConfiguration")
                        ? bucket.settings().partition().lock().enabled()
                        : null,
                caller.allows("s3:GetEncryptionConfiguration") ? encrypted : null,
                caller.allows("admin:GetRecoveryWindow")
                        ? TimeUnit.MILLISECONDS.toSeconds(bucket.window().lengthMillis())
                        : null,
                own.flatMap(use -> limit(use, Quantity::bytes)).orElse(null),
                own.flatMap(use -> limit(use, Quantity::objects)).orElse(null),
                own.map(use -> use.used().bytes()).orElse(null),
                own.map(use -> use.used().objects()).orElse(null));
    }

    /** The least room under the bucket's quotas; null if none limits bytes, or if one cannot be read. */
    @Nullable
    Long roomBytes(Bucket bucket) {
        return uses(bucket).anyMatch(Optional::isEmpty)
                ? null
                : uses(bucket)
                        .flatMap(found -> found.orElseThrow().stream())
                        .filter(use -> limit(use, Quantity::bytes).isPresent())
                        .map(use -> Math.max(0, use.left().bytes()))
                        .min(Long::compare)
                        .orElse(null);
    }

    private static Optional<Long> limit(QuotaUse use, Function<Quantity, Long> unit) {
        return Optional.of(unit.apply(use.quota().limits().stored())).filter(limit -> limit != QuotaLimits.UNLIMITED);
    }

    private Stream<Optional<List<QuotaUse>>> uses(Bucket bucket) {
        return bucket.quotas().stream().map(id -> quotas.computeIfAbsent(id, this::read));
    }

    private Optional<List<QuotaUse>> read(long quota) {
        try {
            return Optional.of(dependencies.metadata().allowances().uses(new QuotaQuery.GetQuota(quota)));
        } catch (RefusedException | RequestException _) {
            // A quota spans the groups of other buckets, whose failure must not hide this one.
            return Optional.empty();
        }
    }
}
