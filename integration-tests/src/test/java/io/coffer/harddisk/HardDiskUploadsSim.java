package io.coffer.harddisk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the rates, seeks and flushes of concurrent uploads. Decision 0049 explains them. */
@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskUploadsSim {
    private static final long MIB = 1 << 20;
    private static final long CACHE_BYTES = 1L << 30;
    private static final int HOSTS = 3;

    @ParameterizedTest
    @CsvSource({
        // policy, disks, clients, MiB, rounds, least share of the sequential rate, most seeks, most flushes
        "ec-4+2, 6, 64, 1, 20, 0.52, 560, 560",
        "replica-3, 6, 64, 1, 20, 0.6, 750, 800",
        "ec-4+2, 12, 64, 1, 20, 0.35, 1100, 1100",
        "ec-4+2, 6, 8, 1024, 1, 0.7, 2000, 900",
        "replica-3, 6, 8, 512, 1, 0.7, 1300, 800",
        "ec-4+2, 12, 8, 512, 1, 0.7, 850, 500"
    })
    void uploadsReachTheirRateAndLeaveNoMemberBehind(
            String policy,
            int disks,
            int clients,
            int mebibytes,
            int rounds,
            double share,
            long seeks,
            long flushes,
            Simulation simulation)
            throws Exception {
        try (HardDiskRack rack = new HardDiskRack(simulation, policy, HOSTS, disks / HOSTS, CACHE_BYTES)) {
            RackGateway gateway = rack.gateway();
            // The servers time their disks and open their segments.
            for (int i = 0; i < 32; i++) {
                gateway.put("earlier" + i, MIB);
            }

            DiskCounts counts = rack.measureUntilIdle(clients, client -> {
                for (int round = 0; round < rounds; round++) {
                    // Clients in perfect step would share one commit, which real ones do not.
                    simulation.sleep(Duration.ofNanos(simulation.random().nextLong(2_000_000, 10_000_000)));
                    gateway.put(client + "/" + round, mebibytes * MIB);
                }
            });

            ProtectionScheme scheme =
                    ProtectionPolicy.builtIn(policy).orElseThrow().kindFor(MIB).scheme();
            long stored = MIB * mebibytes * clients * rounds * scheme.width() / scheme.readQuorum();
            assertThat(rack.metadata().map().volumes().values())
                    .flatMap(Volume::members)
                    .allMatch(Member::isCurrent);
            assertThat(counts.shareOfSequentialRate(stored)).as("%s", counts).isGreaterThan(share);
            assertThat(counts.seeks()).isLessThanOrEqualTo(seeks);
            assertThat(counts.flushes()).isLessThanOrEqualTo(flushes);
        }
    }
}
