package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.chunk.OpenStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A writer in the dataserver's own process limits its stalls. */
@ExtendWith(SteadyTime.class)
final class StalledWritesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int LENGTH = 8 << 20;

    private Duration delay = Duration.ZERO;

    /** @param whileOpening whether the disk hangs before the chunk has its room */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHangingDiskIsLeftAfterThePatience(boolean whileOpening, Simulation simulation) throws Exception {
        try (DataServer server = open(simulation)) {
            long begun = simulation.nanos();
            delay = whileOpening ? Duration.ofSeconds(20) : Duration.ZERO;
            try (ChunkWriter writer = create(server, PATIENCE)) {
                delay = Duration.ofSeconds(20);
                assertThatThrownBy(() -> writer.write(ByteBuffer.allocate(LENGTH)))
                        .hasMessageContaining("does not answer");
            }
            assertThat(Duration.ofNanos(simulation.nanos() - begun)).isBetween(PATIENCE, Duration.ofSeconds(3));

            delay = Duration.ZERO;
            simulation.sleep(Duration.ofSeconds(25));
            assertThat(server.counters().getFirst().openWriters.getAsInt()).isZero();
        }
    }

    @Test
    void aSlowDiskThatAnswersIsWaitedFor(Simulation simulation) throws Exception {
        try (DataServer server = open(simulation)) {
            delay = Duration.ofMillis(600);
            byte[] bytes = new byte[LENGTH];
            try (ChunkWriter writer = create(server, Duration.ofMillis(100))) {
                writer.write(ByteBuffer.wrap(bytes));
                OpenStore.await(writer.commit(OpenStore.checksums(bytes)));
            }
            assertThat(server.chunks().has(address(server))).isTrue();
            delay = Duration.ZERO;
        }
    }

    private DataServer open(Simulation simulation) {
        HardDisk disk = new HardDisk(simulation);
        disk.instant(true);
        FaultyFileSystem files = new FaultyFileSystem(disk.files());
        files.inject(Attempt.Operation.WRITE, new Fault.Before(() -> simulation.sleep(delay)));
        return SimulatedServers.open(simulation, List.of(files), DataServerOptions.DEFAULT);
    }

    private static ChunkAddress address(DataServer server) {
        return new ChunkAddress(server.disks().getFirst().disk(), OpenStore.VOLUME, 1, OpenStore.extent(1), 0);
    }

    private static ChunkWriter create(DataServer server, Duration patience) throws ChunkException {
        ChunkWriter writer = server.chunks().create(OpenStore.descriptor(address(server), LENGTH));
        writer.limitStalls(() -> patience);
        return writer;
    }
}
