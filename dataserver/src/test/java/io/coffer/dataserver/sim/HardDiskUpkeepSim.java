package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import io.coffer.common.trace.Work;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.chunk.ChunkCounters;
import io.coffer.dataserver.disk.DiskOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scrub and a compaction on a modelled hard disk that clients keep busy. */
@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskUpkeepSim {
    private static final int CELL = 256 << 10;
    private static final int LARGE = 16 << 20;
    private static final int SECONDS = 12;

    /** The scrub then has at least the rate that 20 TB need in 14 days. */
    private static final Duration FULL_DISK_PERIOD = Duration.ofSeconds(89);

    private final ByteBuffer cell = ByteBuffer.allocateDirect(CELL);
    private final List<ChunkDescriptor> wanted = new ArrayList<>();
    private int next;

    @ParameterizedTest
    @CsvSource({
        "scrubbed, 16384, 21, 170, 3",
        "scrubbed, 64, 21, 170, 3",
        "compacted, 16384, 1, 650, 35",
        "compacted, 64, 3, 530, 80"
    })
    void clientsKeepTwoThirds(
            String job, int chunkKib, int leastMbPerSecond, int mostSeeks, int mostFlushes, Simulation simulation)
            throws Exception {
        HardDisk disk = new HardDisk(simulation);
        disk.instant(true);
        double alone;
        try (HardDiskServer server = start(simulation, disk, new MaintenanceRates(1, Duration.ofDays(14), 1))) {
            List<ChunkAddress> dead = new ArrayList<>();
            for (int i = 0; i < (768 << 10) / chunkKib; i++) {
                ChunkAddress chunk = server.write(0, chunkKib << 10).address();
                if (job.equals("compacted") && i % 3 != 0) {
                    dead.add(chunk);
                }
            }
            for (int i = 0; i < 40; i++) {
                wanted.add(server.write(0, LARGE));
            }
            Collections.shuffle(wanted, simulation.random());
            for (ChunkAddress chunk : dead) {
                server.server().chunks().delete(chunk);
            }
            simulation.sleep(Duration.ofSeconds(10));
            disk.dropPages();
            disk.instant(false);
            alone = clientRate(simulation, server, 2);
            disk.instant(true);
        }
        MaintenanceRates usual = MaintenanceRates.DEFAULT;
        try (HardDiskServer server = start(
                simulation,
                disk,
                job.equals("compacted")
                        ? usual
                        : new MaintenanceRates(1, FULL_DISK_PERIOD, usual.maxScrubBytesPerSecond()))) {
            disk.dropPages();
            disk.instant(false);
            DiskCounts before = disk.counts();
            double kept = clientRate(simulation, server, job.equals("compacted") ? 3 * SECONDS : SECONDS) / alone;
            DiskCounts work = disk.counts().since(before);
            ChunkCounters counters = server.server().counters().getFirst();
            double rate = (job.equals("compacted") ? counters.movedBytes : counters.scrubbedBytes).sum()
                    / 1e6
                    / work.seconds();
            System.out.printf(
                    "upkeep %s, %d KiB: %.1f MB/s, clients keep %.0f%% of %.0f MB/s; %s%n",
                    job, chunkKib, rate, 100 * kept, alone / 1e6, work);
            assertThat(kept).isGreaterThan(2.0 / 3);
            assertThat(rate).isGreaterThan(leastMbPerSecond);
            assertThat(work.seeks()).isLessThan(mostSeeks);
            assertThat(work.flushes()).isLessThan(mostFlushes);
        }
    }

    private static HardDiskServer start(Simulation simulation, HardDisk disk, MaintenanceRates rates) {
        DataServerOptions usual = DataServerOptions.DEFAULT;
        // Without holes, dead large chunks are compacted away too.
        DiskOptions noHoles = new DiskOptions(0, usual.disk().marksSegmentBytes(), -1, Long.MAX_VALUE, Long.MAX_VALUE);
        return new HardDiskServer(
                simulation,
                List.of(disk),
                new DataServerOptions(noHoles, usual.indexMemoryBytes(), usual.bufferBytes(), rates));
    }

    private double clientRate(Simulation simulation, HardDiskServer server, int seconds) throws Exception {
        long end = simulation.nanos() + TimeUnit.SECONDS.toNanos(seconds);
        int first = next;
        DiskCounts work = server.measure(2, _ -> {
            try (Work.Scope _ = new Work("GET").enter()) {
                while (simulation.nanos() < end) {
                    ChunkAddress chunk = wanted.get(next++ % wanted.size()).address();
                    for (int at = 0; at < LARGE; at += CELL) {
                        server.server()
                                .chunks()
                                .read(chunk, at, cell.duplicate(), new ReadHint(LARGE - at - CELL, false));
                    }
                }
            }
        });
        return (double) (next - first) * LARGE / work.seconds();
    }
}
