package io.coffer.it.model;

import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The model test on a cluster of four processes.
 *
 * <p>Each has a second disk of the class {@code flash}, for buckets with a mixed and an all-flash policy.
 */
@OwnCluster
@Tag(Suite.MODEL)
class ClusterModelIT {
    @Test
    void everyPromiseHolds() {
        Seeds.simulate(
                "ClusterModelIT", 1, seed -> ModelRun.run(Deployment.CLUSTER, false, Suite.isThorough() ? 7 : 3, seed));
    }
}
