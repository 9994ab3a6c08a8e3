package io.coffer.it.model;

import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The model test on a single node with four disks. With an odd seed, the previous release founds the store. The short run takes only the seed 0. */
@OwnStore
@Tag(Suite.MODEL)
@Tag(Suite.CI)
class SingleModelIT {
    @Test
    void everyPromiseHolds() {
        Seeds.simulate(
                "SingleModelIT",
                2,
                seed -> ModelRun.run(Deployment.SINGLE, seed % 2 != 0, Suite.isThorough() ? 8 : 4, seed));
    }
}
