package io.coffer.deploy.node;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.deploy.config.RegionName;
import io.coffer.deploy.config.StartException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Refuses an invalid region name at the start of a gateway, unless the cluster has buckets that may already use it. */
final class RegionCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private RegionCheck() {}

    static void check(String region, MetadataClient metadata) throws StartException, InterruptedException {
        if (!RegionName.isValid(region) && !StartupRetry.until("no metaserver answers", () -> hasBuckets(metadata))) {
            RegionName.require(region);
        }
    }

    private static Optional<Boolean> hasBuckets(MetadataClient metadata) throws InterruptedException {
        try {
            return Optional.of(!metadata.query(GroupId.SYSTEM, new BucketQuery.ListBuckets(null, "", "", "", 1))
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .buckets()
                    .isEmpty());
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }
}
