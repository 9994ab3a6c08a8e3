package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskServerSim {
    private static final int CHUNK = 16 << 20;

    @Test
    void chunksAreReadFromTheDiskAfterACrash(Simulation simulation) throws Exception {
        try (HardDiskServer server = new HardDiskServer(simulation)) {
            List<ChunkDescriptor> chunks = new ArrayList<>();
            DiskCounts writes = server.measure(8, _ -> chunks.add(server.write(0, CHUNK)));
            server.crash();
            server.start();
            server.disk(0).dropPages();
            DiskCounts reads = server.measure(8, client -> server.read(chunks.get(client)));
            assertThat(writes.writtenBytes()).isGreaterThan(8L * CHUNK);
            assertThat(reads.readBytes()).isGreaterThan(8L * CHUNK);
            assertThat(reads.shareOfSequentialRate(8L * CHUNK)).isBetween(0.05, 1.0);
        }
    }
}
