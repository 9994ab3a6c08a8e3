package io.coffer.harddisk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskRackSim {
    private static final long SIZE = 64 << 20;

    @ParameterizedTest
    @CsvSource({"ec-4+2, 1.5, false", "ec-4+2, 1.5, true", "replica-3, 3, false"})
    void objectsPassThroughTheDisks(String policy, double overhead, boolean inProcess, Simulation simulation)
            throws Exception {
        try (HardDiskRack rack = new HardDiskRack(simulation, policy, 3, 2)) {
            RackGateway gateway = inProcess ? rack.gatewayInProcess() : rack.gateway();
            rack.startRepair();
            DiskCounts writes = rack.measureUntilIdle(8, client -> gateway.put("key" + client, SIZE));
            rack.disks().forEach(HardDisk::dropPages);
            DiskCounts reads = rack.measure(8, client -> gateway.get("key" + client, 0, SIZE));
            assertThat(writes.writtenBytes() / (8.0 * SIZE)).isBetween(0.9 * overhead, 1.1 * overhead);
            assertThat(reads.readBytes()).isGreaterThanOrEqualTo(8 * SIZE);
        }
    }
}
