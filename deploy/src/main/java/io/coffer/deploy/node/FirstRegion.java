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

/** The region that a gateway gives to buckets: one that is no name is refused as long as no bucket of the cluster can have it. */
final class FirstRegion {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private FirstRegion() {}

    static void check(String region, MetadataClient metadata) throws StartException, InterruptedException {
        if (!RegionName.isOne(region) && !StartupRetry.until("no metaserver answers", () -> hasBuckets(metadata))) {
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
