package io.coffer.it.model;

import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The model test on a single node with four disks. */
@OwnStore
@Tag(Suite.MODEL)
@Tag(Suite.CI)
class SingleModelIT {
    @Test
    void everyPromiseHolds() {
        Seeds.simulate("SingleModelIT", 1, seed -> ModelRun.run(Deployment.SINGLE, Suite.isThorough() ? 8 : 4, seed));
    }
}
