package io.coffer.gateway.api.admin.setup;

import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.api.admin.identity.KeyPurpose;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings with which a bucket would expose or lose a program's backups, or refuse the program. Thread-safe. */
public record TargetFitness(AdminParts parts, DeliveryAccess delivery) {
    private static final int ALMOST_FULL_PERCENT = 99;

    /** All programs but rclone read their own index during a backup. */
    static void requireReadable(KeyPurpose program, Switches switches) throws AdminException {
        if (program != KeyPurpose.RCLONE && !isReadable(switches)) {
            throw unfit("this program must read its backups, but " + switches.explain(Switch.ACCESS_MODE)
                    + "; choose another account or bucket");
        }
    }

    void require(KeyPurpose program, Bucket bucket) throws AdminException, RefusedException, RequestException {
        requireReadable(program, parts.resources().switches(bucket));
        if (delivery.isPublicAnywhere(bucket, parts.resources())) {
            throw unfit(
                    "the bucket is public through its policy, its ACL or delivery.policy; block its public access first");
        }
        if (program == KeyPurpose.VEEAM) {
            if (!bucket.settings().partition().lock().equals(new ObjectLock(true, null))
                    || bucket.settings().documents().containsKey(DocumentKind.LIFECYCLE)) {
                throw unfit(
                        "Veeam needs Object Lock without a default retention or lifecycle rules; choose a new bucket");
            }
        } else if (program != KeyPurpose.RCLONE) {
            requireNoExpiry(bucket);
        }
    }

    /** In a repository, the newest backup still needs the files of the first. */
    private void requireNoExpiry(Bucket bucket) throws AdminException, RefusedException, RequestException {
        BucketDocumentReply stored = parts.buckets().stored(bucket, DocumentKind.LIFECYCLE);
        if (stored == null) {
            return;
        }
        for (LifecycleRule rule : LifecycleCodec.decode(stored.content()).rules()) {
            if (rule.enabled()
                    && rule.expiration() != null
                    && !(rule.expiration() instanceof LifecycleRule.Expiration.LoneMarker)) {
                throw unfit("the lifecycle rule '" + rule.id()
                        + "' deletes old files, which newer backups still need; disable it, or choose a new bucket");
            }
        }
    }

    List<String> warnings(KeyPurpose program, Bucket bucket, String address) throws RequestException {
        List<String> warnings = new ArrayList<>();
        if (program == KeyPurpose.VEEAM) {
            warnings.add("Backups are locked only if you choose 'Make recent backups immutable' in Veeam.");
        } else if (bucket.versioning() != Versioning.UNVERSIONED) {
            warnings.add(
                    "The bucket has versioning, so pruned backups take space until a lifecycle rule removes them.");
        }
        if ((program == KeyPurpose.VEEAM || program == KeyPurpose.PROXMOX) && address.startsWith("http:")) {
            warnings.add("This program requires HTTPS, but the address uses plain HTTP.");
        }
        if (!isReadable(parts.resources().switches(bucket))) {
            warnings.add("The key cannot download the backups, because of the setting s3.access-mode.");
        }
        if (parts.metadata().allowances().uses(bucket).stream()
                .flatMap(use -> use.reached(ALMOST_FULL_PERCENT).stream())
                .anyMatch(limit -> !limit.equals("buckets"))) {
            warnings.add("A quota has little or no room left, so new backups will fail unless it is raised.");
        }
        return warnings;
    }

    private static boolean isReadable(Switches switches) {
        return switches.get(Switch.ACCESS_MODE) == Choices.AccessMode.NORMAL;
    }

    static AdminException unfit(String why) {
        return new AdminException(409, "BucketUnfit", why);
    }
}
