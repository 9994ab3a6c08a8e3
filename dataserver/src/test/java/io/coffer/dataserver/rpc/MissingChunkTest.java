package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RepairThreads;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two dataservers with a copy each. One has lost a chunk, and a reader on another node notices. */
final class MissingChunkTest {
    private static final NodeId THERE = new NodeId(new UUID(1, 2));
    private static final int CHUNK_BYTES = 100_000;

    private final RepairQueue queue = new RepairQueue(Ticker.SYSTEM);
    private final List<RepairThreads> threads = new ArrayList<>();

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(WallClock.SYSTEM);

    private OpenStore here;
    private OpenStore there;
    private LocalChunkStore served;

    @BeforeEach
    void open() throws Exception {
        here = OpenStore.numbered(1, new CrashableFileSystem());
        there = OpenStore.numbered(2, new CrashableFileSystem());
        served = new LocalChunkStore(List.of(here.disk), queue);
        there.put(chunk(there, 1), OpenStore.bytes(1, CHUNK_BYTES));
        Volume volume = new Volume(
                OpenStore.VOLUME,
                OpenStore.EPOCH,
                "replica-2",
                new ProtectionScheme.Replicated(2),
                Volume.State.OPEN,
                List.of(new Member(OpenStore.NODE, here.id()), new Member(THERE, there.id())));
        ClusterMap map = ClusterMap.of(
                1, List.of(new Node(OpenStore.NODE, "", ""), new Node(THERE, "", "")), List.of(), List.of(volume));
        RepairEngine engine = new RepairEngine(
                new RepairEngine.Environment(
                        OpenStore.NODE,
                        served,
                        node -> Optional.of(node.equals(THERE) ? there.store : served),
                        () -> map,
                        new SystemGroup(metadata.through(Interceptor.unavailable()), WallClock.SYSTEM, new Random(1)),
                        Runnable::run,
                        WallClock.SYSTEM,
                        Ticker.SYSTEM,
                        new Random(1)),
                RepairEngine.Pace.forDisks(1, 1 << 30, Duration.ofDays(1), RepairEngine.Pace.DEFAULT_MOVE_PERCENT),
                queue);
        threads.add(RepairThreads.start(engine.steps(), engine.queued(), Threads.PLATFORM));
    }

    @AfterEach
    void close() throws Exception {
        for (RepairThreads thread : threads) {
            thread.close();
        }
        here.close();
        there.close();
    }

    private static ChunkAddress chunk(OpenStore store, int index) {
        return new ChunkAddress(store.id(), OpenStore.VOLUME, OpenStore.EPOCH, OpenStore.extent(1), index);
    }

    private Object read(ChunkStore chunks) {
        ByteBuffer target = ByteBuffer.allocate(CHUNK_BYTES);
        try {
            chunks.read(chunk(here, 0), 0, target);
            return target.array();
        } catch (ChunkException e) {
            return e.error();
        }
    }

    @Test
    void theDataserverGetsItFromTheOtherOnceItIsTold() throws Exception {
        try (Wire wire = Wire.to(served, null)) {
            ChunkStore chunks = wire.chunks();
            assertThat(read(chunks)).isEqualTo(ChunkError.NOT_FOUND);
            chunks.reportMissing(chunk(here, 0));
            await().untilAsserted(() -> assertThat(read(chunks)).isEqualTo(OpenStore.bytes(1, CHUNK_BYTES)));
            await().until(() -> queue.backlog() == 0);
        }
    }

    private static int crc(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
