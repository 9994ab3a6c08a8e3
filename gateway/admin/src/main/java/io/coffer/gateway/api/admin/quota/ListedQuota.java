package io.coffer.gateway.api.admin.quota;

import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.store.metadata.QuotaUse;
import org.jspecify.annotations.Nullable;

/** A quota with its use. */
public record ListedQuota(
        @Meaning("tenant, account or bucket.") String kind,
        String name,

        @Meaning("The limit on bytes; null for none.") @Nullable
        Long bytes,

        @Meaning("The bytes of all versions and uploaded parts, including the kept ones.")
        long usedBytes,

        @Meaning("The part of those bytes that recovery windows keep.")
        long keptBytes,

        @Meaning("The limit on objects; null for none.") @Nullable
        Long objects,

        @Meaning("All versions except delete markers, and the uploads in progress.")
        long usedObjects,

        @Meaning("The limit on metadata entries; null for none.") @Nullable
        Long entries,

        @Meaning("Whether that limit follows from the limits on objects and bytes.")
        boolean automaticEntries,

        @Meaning("All versions, delete markers, uploads in progress and their surplus parts.")
        long usedEntries,

        @Meaning("The limit on buckets; null for none.") @Nullable
        Long buckets,

        @Meaning("Null without a limit on buckets.") @Nullable
        Long usedBuckets,

        @Meaning("The share of any limit from which the state is WARNING; 0 for none.")
        int softPercent,

        @Meaning(
                "OK, WARNING at the soft level, or FULL at a limit and while it has no room for a write that it has refused in the last day.")
        String state,

        @Meaning("The lowest authority that may change the quota.")
        QuotaLimits.Authority setBy) {

    static ListedQuota of(QuotaUse use) {
        QuotaLimits limits = use.quota().limits();
        return new ListedQuota(
                use.quota().holder().kind(),
                use.quota().name(),
                limit(limits.stored().bytes()),
                use.used().bytes(),
                use.used().keptBytes(),
                limit(limits.stored().objects()),
                use.used().objects(),
                limit(limits.inForce().entries()),
                limits.hasAutomaticEntries(),
                use.used().entries(),
                limit(limits.buckets()),
                limits.buckets() == QuotaLimits.UNLIMITED ? null : use.buckets(),
                limits.softPercent(),
                use.state(),
                limits.setBy());
    }

    private static @Nullable Long limit(long value) {
        return value == QuotaLimits.UNLIMITED ? null : value;
    }
}
