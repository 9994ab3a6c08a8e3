package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the seeks of reads with hints. The slow tier has whole restores, rebuilds and compactions. */
@ExtendWith(SteadyTime.class)
final class HardDiskReadsTest {
    private static final int CELL = 256 << 10;
    private static final int CHUNK = 4 << 20;

    private static List<ChunkAddress> cold(HardDiskServer server, int count, int length) throws Exception {
        List<ChunkAddress> chunks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            chunks.add(server.write(0, length).address());
        }
        server.disk(0).dropPages();
        return chunks;
    }

    private static void read(HardDiskServer server, ChunkAddress chunk, int from, int to) throws ChunkException {
        ByteBuffer cell = ByteBuffer.allocateDirect(CELL);
        for (int at = from; at < to; at += CELL) {
            server.server().chunks().read(chunk, at, cell.clear(), new ReadHint(to - at - CELL, false));
        }
    }

    @Test
    void aChunkCostsOneSeekAndARangeOnlyItsBytes(Simulation simulation) throws Exception {
        try (HardDiskServer server = new HardDiskServer(simulation)) {
            List<ChunkAddress> chunks = cold(server, 4, CHUNK);
            assertThat(server.measure(4, client -> read(server, chunks.get(client), 0, CHUNK))
                            .seeks())
                    .isLessThanOrEqualTo(4);
            server.disk(0).dropPages();
            assertThat(server.measure(4, client -> read(server, chunks.get(client), 0, CHUNK))
                            .seeks())
                    .as("after an eviction")
                    .isLessThanOrEqualTo(4);
            server.disk(0).dropPages();
            assertThat(server.measure(1, _ -> read(server, chunks.getFirst(), 0, 2 * CELL))
                            .readBytes())
                    .isBetween(2L * CELL, 3L * CELL);
        }
    }

    @Test
    void locatingAChunkFetchesItWithItsChecksums(Simulation simulation) throws Exception {
        try (HardDiskServer server = new HardDiskServer(simulation)) {
            ChunkAddress chunk = cold(server, 1, CHUNK).getFirst();
            server.server().chunkStore().locate(chunk, new ReadHint(CHUNK, false));
            simulation.sleep(Duration.ofMillis(100));
            assertThat(server.measure(1, _ -> read(server, chunk, 0, CHUNK)).readBytes())
                    .isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyRepairPrefetchesTheNextChunks(boolean repair, Simulation simulation) throws Exception {
        try (HardDiskServer server = new HardDiskServer(simulation)) {
            List<ChunkAddress> chunks = cold(server, 8, CELL);
            server.server()
                    .chunks()
                    .read(
                            chunks.getFirst(),
                            0,
                            ByteBuffer.allocateDirect(CELL),
                            new ReadHint(Integer.MAX_VALUE, repair));
            simulation.sleep(Duration.ofMillis(100));
            assertThat(server.measure(1, _ -> read(server, chunks.get(6), 0, CELL))
                                    .readBytes()
                            == 0)
                    .isEqualTo(repair);
        }
    }
}
