package io.coffer.gateway.feature.health.fitness;

import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Protections;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.gateway.store.placement.UsableSpace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the faults of backup targets. Thread-safe; blocks. */
public record TargetFitness(
        MetadataService metadata,
        BucketService buckets,
        Protections protections,
        ResourceFacts resources,
        DeliveryAccess delivery) {
    public static final int NEARLY_FULL_PERCENT = 90;
    private static final Duration SHORTEST_WINDOW = Duration.ofDays(1);

    /**
     * @param customer the tenant of its owner, or else the owner
     * @param quota the bucket's own limit in bytes; 0 for none
     */
    public record State(
            Bucket bucket,
            String customer,
            KnownTarget target,
            long quota,
            Uploads uploads,
            List<TargetFault> faults) {}

    /** The record as it is stored now; null for any other bucket. */
    public @Nullable KnownTarget find(Bucket bucket) throws RefusedException, RequestException {
        BucketDocumentReply stored =
                KnownTarget.isTarget(bucket) ? buckets.stored(bucket, DocumentKind.BACKUP_TARGET) : null;
        return stored == null ? null : KnownTarget.decode(stored.content());
    }

    /** The failures that all new objects of a bucket survive. */
    public int losses(Bucket bucket) throws RequestException {
        return protections
                .currentMap()
                .policy(protections.nameOf(bucket))
                .map(policy -> Math.min(policy.small().losses(), policy.large().losses()))
                .orElse(0);
    }

    State state(Bucket bucket, KnownTarget target, Uploads uploads, long nowMillis)
            throws RefusedException, RequestException {
        List<TargetFault> faults = new ArrayList<>(ofSettings(target.program(), bucket));
        if (!target.program().equals(KnownTarget.VEEAM)
                && bucket.window().lengthMillis() < SHORTEST_WINDOW.toMillis()) {
            faults.add(new TargetFault(TargetFault.Kind.WINDOW, ""));
        }
        if (target.program().equals(KnownTarget.VEEAM)
                && target.longestLockMillis() > 0
                && target.longestLockMillis() < SHORTEST_WINDOW.toMillis()) {
            faults.add(new TargetFault(TargetFault.Kind.BOUND, ""));
        }
        if (losses(bucket) < target.losses()) {
            faults.add(new TargetFault(TargetFault.Kind.PROTECTION, protections.nameOf(bucket)));
        }
        List<QuotaUse> quotas = metadata.allowances().uses(bucket);
        nearlyFull(quotas, NEARLY_FULL_PERCENT)
                .ifPresent(use -> faults.add(new TargetFault(
                        TargetFault.Kind.QUOTA,
                        use.quota().holder().kind() + ' ' + use.quota().name())));
        long quietDays = uploads.quietDaysSince(target.sinceMillis(), nowMillis);
        if (quietDays >= uploads.overdueAfterDays()) {
            faults.add(new TargetFault(TargetFault.Kind.SILENCE, Long.toString(quietDays)));
        }
        faults.sort(Comparator.comparing(TargetFault::kind));
        return new State(bucket, buckets.customerOf(bucket), target, ownQuota(quotas), uploads, faults);
    }

    /** Whether the quotas of a bucket leave it more room than the disks have. */
    public boolean canFillStore(Bucket bucket) throws RequestException {
        return shareOfFreeSpace(bucket) > 1;
    }

    /** The room that the quotas of a bucket leave it, divided by the free space. It is 0 while no disk has reported its size. */
    public double shareOfFreeSpace(Bucket bucket) throws RequestException {
        UsableSpace space = UsableSpace.of(protections.currentMap(), protections.nameOf(bucket));
        long room = metadata.allowances().uses(bucket).stream()
                .mapToLong(use -> Math.max(0, use.left().bytes()))
                .min()
                .orElse(Long.MAX_VALUE);
        return space.total() == 0 ? 0 : (double) room / Math.max(1, space.free());
    }

    /** The bucket's own limit in bytes; 0 for none. */
    public static long ownQuota(List<QuotaUse> quotas) {
        return quotas.stream()
                .filter(use -> use.quota().holder() instanceof QuotaHolder.OfBucket)
                .mapToLong(use -> use.quota().limits().stored().bytes())
                .filter(bytes -> bytes != QuotaLimits.UNLIMITED)
                .sum();
    }

    public static Optional<QuotaUse> nearlyFull(List<QuotaUse> quotas, int percent) {
        return quotas.stream()
                .filter(use -> use.reached(percent).stream().anyMatch(limit -> !limit.equals("buckets")))
                .findFirst();
    }

    /** The faults that also keep a bucket from becoming a target. */
    public List<TargetFault> ofSettings(String program, Bucket bucket) throws RefusedException, RequestException {
        List<TargetFault> faults = new ArrayList<>();
        if (!canRead(program, resources.switches(bucket))) {
            faults.add(new TargetFault(TargetFault.Kind.UNREADABLE, ""));
        }
        if (delivery.isPublicAnywhere(bucket, resources)) {
            faults.add(new TargetFault(TargetFault.Kind.PUBLIC, ""));
        }
        if (program.equals(KnownTarget.VEEAM)) {
            if (!bucket.settings().partition().lock().equals(new ObjectLock(true, null))
                    || bucket.settings().documents().containsKey(DocumentKind.LIFECYCLE)) {
                faults.add(new TargetFault(TargetFault.Kind.LOCK, ""));
            }
        } else if (!program.equals(KnownTarget.RCLONE)) {
            expiringRule(bucket).ifPresent(rule -> faults.add(new TargetFault(TargetFault.Kind.EXPIRY, rule)));
        }
        return faults;
    }

    /** All programs but rclone read their own index during a backup. */
    public static boolean canRead(String program, Switches switches) {
        return program.equals(KnownTarget.RCLONE) || switches.get(Switch.ACCESS_MODE) == Choices.AccessMode.NORMAL;
    }

    /** In a repository, the newest backup still needs the files of the first. */
    private Optional<String> expiringRule(Bucket bucket) throws RefusedException, RequestException {
        BucketDocumentReply stored = buckets.stored(bucket, DocumentKind.LIFECYCLE);
        return stored == null
                ? Optional.empty()
                : LifecycleCodec.decode(stored.content()).rules().stream()
                        .filter(rule -> rule.enabled()
                                && rule.expiration() != null
                                && !(rule.expiration() instanceof LifecycleRule.Expiration.LoneMarker))
                        .map(LifecycleRule::id)
                        .findFirst();
    }
}
