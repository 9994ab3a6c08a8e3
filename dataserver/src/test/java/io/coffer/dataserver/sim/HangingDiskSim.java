package io.coffer.dataserver.sim;

import io.coffer.common.sim.InterleavingLoader;
import io.coffer.common.sim.Simulation;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a data server through one {@link HangingLife} for each seed. */
@Tag(Suite.STORAGE)
@Tag(Suite.CI)
final class HangingDiskSim {
    private static final int SEEDS = 40;
    private static final long[] ONCE_FAILED = {25};

    private final InterleavingLoader loader =
            new InterleavingLoader("io.coffer.dataserver", HangingLife.class.getPackageName());

    @Test
    void aDiskThatHangsHoldsUpNothingElse() {
        Seeds.simulate("HangingDiskSim", SEEDS, ONCE_FAILED, seed -> {
            // Frees the buffers of earlier lives, for which a thread would otherwise wait in real time.
            System.gc();
            new Simulation(seed).run(loader.make(HangingLife.class, Simulation.Scenario.class));
        });
    }
}
