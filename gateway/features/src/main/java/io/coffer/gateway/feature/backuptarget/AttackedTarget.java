package io.coffer.gateway.feature.backuptarget;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.key.KeyReview;
import io.coffer.gateway.access.key.ProgramKey;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.QuotaUse;
import io.coffer.gateway.store.placement.UsableSpace;
import java.util.ArrayList;
import java.util.List;

/**
 * The needs of a bucket's backup program after an attack.
 *
 * @param program empty if the bucket is no backup target and has never had a backup key
 * @param enabledKeys its backup keys, any of which the thief may have
 * @param quotaBytes its own quota; 0 for none
 * @param raisedQuotaBytes a quota with room for new backups; 0 if the present one has room, or if the disks have none
 */
public record AttackedTarget(String program, List<String> enabledKeys, long quotaBytes, long raisedQuotaBytes) {
    private static final long MEBIBYTE = 1L << 20;

    /** @param attacked the number of buckets that share the free space */
    public static AttackedTarget read(KnownTargets targets, AccessKeys keys, Bucket bucket, int attacked)
            throws RefusedException, RequestException {
        List<String> programs = new ArrayList<>();
        KnownTarget known = bucket.isLive() ? targets.survey().fitness().find(bucket) : null;
        if (known != null) {
            programs.add(known.program());
        }
        List<String> enabled = new ArrayList<>();
        Pages.forEach(after -> keys.list(bucket.owner(), null, after, KeyReview.PAGE), listed -> {
            AccessKey key = listed.key();
            ProgramKey.of(key)
                    .filter(one -> one.buckets().contains(bucket.resourceName()))
                    .ifPresent(one -> {
                        programs.add(one.program().text());
                        if (key.enabled()) {
                            enabled.add(key.accessKey());
                        }
                    });
        });
        List<QuotaUse> own = bucket.isLive()
                ? targets.metadata().allowances().uses(bucket).stream()
                        .filter(use -> use.quota().holder() instanceof QuotaHolder.OfBucket)
                        .toList()
                : List.of();
        return programs.isEmpty()
                ? new AttackedTarget("", List.of(), TargetFitness.ownQuota(own), 0)
                : new AttackedTarget(
                        programs.getFirst(),
                        enabled,
                        TargetFitness.ownQuota(own),
                        raisedQuota(targets, bucket, own, attacked));
    }

    /** The thief's data count until their locks and the window have passed, so a nearly full quota is granted once more on top of them. */
    private static long raisedQuota(KnownTargets targets, Bucket bucket, List<QuotaUse> own, int attacked)
            throws RequestException {
        if (own.isEmpty()
                || !own.getFirst().reached(TargetFitness.NEARLY_FULL_PERCENT).contains("bytes")) {
            return 0;
        }
        long quota = TargetFitness.ownQuota(own);
        long free = UsableSpace.of(
                        targets.protections().currentMap(),
                        targets.protections().nameOf(bucket))
                .free();
        long raised =
                own.getFirst().used().bytes() + Math.min(quota, free / 100 * KnownTargets.QUOTA_PERCENT / attacked);
        long round = raised / MEBIBYTE * MEBIBYTE;
        return round > quota ? round : 0;
    }
}
