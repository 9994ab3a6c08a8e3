package io.coffer.gateway.store.object;

import static io.coffer.gateway.store.object.HardDiskCluster.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.repair.RepairCapacity;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.repair.RepairEngine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new hard disk receives two members at a time. Its node has the default limits of one with twelve disks. */
@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskRebuildSim {
    private boolean running = true;

    @ParameterizedTest
    @CsvSource({
        "ec-4+2, 16384, 384, 0, 62, 180, 100",
        "ec-4+2, 256, 128, 0, 40, 180, 140",
        "replica-3, 65536, 768, 0, 52, 75, 90",
        "replica-3, 64, 64, 0, 25, 45, 135",
        "ec-4+2, 16384, 256, 8, 18, 1300, 100"
    })
    void aRebuildReadsInLongRunsAndYieldsToClients(
            String scheme,
            int chunkKib,
            int totalMib,
            int clients,
            int leastMbPerSecond,
            int mostSourceSeeks,
            int mostFlushes,
            Simulation simulation)
            throws Exception {
        try (HardDiskCluster cluster = new HardDiskCluster(
                simulation, scheme, ProtectionScheme.parse(scheme).width(), true)) {
            List<Volume> damaged = cluster.furtherVolumes(RepairCapacity.FILLING_PER_DISK);
            for (int i = 0; i < totalMib * 1024 / chunkKib; i++) {
                Volume volume = damaged.get(i % damaged.size());
                cluster.write(volume, chunkKib * 1024 * volume.scheme().readQuorum());
            }
            // Clients take turns with the objects, which have left the caches by then.
            Queue<List<ExtentSlice>> objects =
                    new ArrayDeque<>(cluster.upload(clients * cluster.disks.size() * 2 / 3, 2, 64 * MIB));
            cluster.coolDown();
            List<HardDisk> sources = List.copyOf(cluster.disks);
            simulation.inParallel(clients + 1, number -> {
                if (number < clients) {
                    while (running) {
                        List<ExtentSlice> object = objects.remove();
                        cluster.download(object, () -> running);
                        objects.add(object);
                    }
                    return;
                }
                try {
                    simulation.sleep(Duration.ofSeconds(1));
                    long warmedUp = cluster.downloaded();
                    simulation.sleep(Duration.ofSeconds(3));
                    long downloaded = cluster.downloaded();
                    DiskCounts before = DiskCounts.of(sources);
                    cluster.rebuild(damaged, RepairEngine.Pace.forDisks(12, 0, Duration.ofDays(7), 5));
                    DiskCounts work = DiskCounts.of(sources).since(before);
                    DiskCounts target = cluster.disks.getLast().counts();
                    double kept = clients == 0
                            ? 1
                            : (cluster.downloaded() - downloaded) / work.seconds() / ((downloaded - warmedUp) / 3.0);
                    // A node waits for one lease after its start.
                    double rate = totalMib * (MIB / 1e6) / (work.seconds() - ChunkStore.COMMIT_LEASE.toSeconds());
                    System.out.printf(
                            "rebuild of %s, %d KiB, %d clients: %.0f MB/s, clients keep %.0f%%; sources: %s; target: %d seeks, %d flushes%n",
                            scheme, chunkKib, clients, rate, 100 * kept, work, target.seeks(), target.flushes());
                    assertThat(rate).isGreaterThan(leastMbPerSecond);
                    if (clients == 0 && chunkKib >= 1024) {
                        assertThat(rate * 1e6 / MIB / RepairCapacity.DISK_MIB_PER_SECOND)
                                .as("the rate in relation to that of the protection plan")
                                .isBetween(0.9, 1.2);
                    }
                    assertThat(kept).isGreaterThan(2.0 / 3);
                    assertThat(work.seeks()).isLessThan(mostSourceSeeks);
                    assertThat(target.flushes()).isLessThan(mostFlushes);
                } finally {
                    running = false;
                }
            });
        }
    }
}
