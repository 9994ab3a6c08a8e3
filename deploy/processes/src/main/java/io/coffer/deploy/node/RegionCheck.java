package io.coffer.deploy.node;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.deploy.config.RegionName;
import io.coffer.deploy.config.StartException;
import java.util.Optional;

/** Refuses an invalid region name at the start of a gateway, unless the cluster has buckets that may already use it. */
final class RegionCheck {
    private RegionCheck() {}

    static void check(String region, MetadataClient metadata) throws StartException, InterruptedException {
        if (!RegionName.isValid(region) && !StartupRetry.until("no metaserver answers", () -> hasBuckets(metadata))) {
            RegionName.require(region);
        }
    }

    private static Optional<Boolean> hasBuckets(MetadataClient metadata) throws InterruptedException {
        try {
            BucketsReply first =
                    SystemGroup.await(metadata.query(GroupId.SYSTEM, new BucketQuery.ListBuckets(null, "", "", "", 1)));
            return Optional.of(!first.buckets().isEmpty());
        } catch (MetadataUnavailableException | RefusedException e) {
            return Optional.empty();
        }
    }
}
