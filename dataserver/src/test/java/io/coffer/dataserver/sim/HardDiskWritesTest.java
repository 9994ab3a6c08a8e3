package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.id.ExtentId;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.dataserver.format.DataserverLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Concurrent long chunks on one modelled hard disk, whose page cache could hold them all. */
@ExtendWith(SteadyTime.class)
final class HardDiskWritesTest {
    private static final int WRITERS = 8;

    @Test
    void longChunksAreWrittenInRunsAndShareTheirFlushes(Simulation simulation) throws Exception {
        try (HardDiskServer server = measured(simulation)) {
            DiskCounts counts = server.measure(WRITERS, _ -> server.write(0, 4 << 20));
            assertThat(counts.seeks()).isLessThanOrEqualTo(2 * WRITERS);
            assertThat(counts.flushes()).isLessThanOrEqualTo(4);
        }
    }

    @Test
    void writersWaitForTheDiskWhenTheCacheHoldsItsLimit(Simulation simulation) throws Exception {
        try (HardDiskServer server = measured(simulation)) {
            int length = (int) (DataserverLimits.MAX_CACHED_BYTES / 3);
            ByteBuffer piece = ByteBuffer.allocateDirect(1 << 20);
            DiskCounts counts = server.measure(WRITERS, _ -> {
                ExtentId extent = ExtentId.create(simulation.millis(), simulation.random());
                ChunkAddress address = new ChunkAddress(
                        server.server().disks().getFirst().disk(), HardDiskServer.VOLUME, 1, extent, 0);
                try (ChunkWriter uncommitted = server.server().chunks().create(OpenStore.descriptor(address, length))) {
                    for (int at = 0; at < length; at += piece.capacity()) {
                        uncommitted.write(piece.duplicate());
                    }
                }
            });
            assertThat(counts.writtenBytes()).isBetween(DataserverLimits.MAX_CACHED_BYTES, 7L * length);
        }
    }

    /** A server that has timed its disk, and has then been idle for longer than it keeps its samples. */
    private static HardDiskServer measured(Simulation simulation) throws ChunkException {
        HardDisk disk = new HardDisk(simulation, 8L << 30, HardDisk.DEFAULT_READ_AHEAD_BYTES);
        HardDiskServer server = new HardDiskServer(simulation, List.of(disk), DataServerOptions.DEFAULT);
        server.write(0, 1);
        simulation.sleep(Duration.ofSeconds(15));
        return server;
    }
}
