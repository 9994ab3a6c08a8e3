package io.coffer.dataserver;

import static io.coffer.dataserver.chunk.OpenStore.CLUSTER;
import static io.coffer.dataserver.chunk.OpenStore.NODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.Ticker;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A disk fails under a running dataserver, which closes it and tries to open it again. */
@Tag(Suite.STORAGE)
final class ReopenedDiskTest {
    private static final byte[] BYTES = OpenStore.bytes(1, 10_000);

    private final FaultyFileSystem drive = new FaultyFileSystem(new CrashableFileSystem());
    private final FaultyFileSystem flash = new FaultyFileSystem(new CrashableFileSystem());
    private final Map<String, FileSystem> mounted = new ConcurrentHashMap<>(Map.of("/d", drive, "/flash", flash));
    private final ManualTime time = new ManualTime(1_700_000_000_000L);
    private final Random random = new Random(5);

    @AutoClose
    private final MemoryMetadata known = new MemoryMetadata(time).upgraded();

    private DataServer server;
    private MissingDisks search;

    private void start(String indexDirectory) throws Exception {
        DataServerOptions usual = DataServerOptions.DEFAULT;
        server = DataServer.open(
                List.of(DiskConfig.of("/d")),
                CLUSTER,
                NODE,
                new DataServerOptions(
                        OpenStore.SMALL,
                        usual.indexMemoryBytes(),
                        usual.bufferBytes(),
                        usual.maintenance(),
                        Optional.of(indexDirectory),
                        usual.newClasses()),
                new DataServer.Surroundings(mounted::get, time, Ticker.SYSTEM, random, (_, _) -> {}));
        SystemGroup group = new SystemGroup(known, time, random);
        new NodeRegistration(group, server.chunkStore()).run(new Node(NODE, "site/rack/node", ""));
        // The server lets go of disks from now on, but only the test looks for them.
        server.awaitMissingDisks(NODE, group).close();
        search = new MissingDisks(server, NODE, group, Threads.PLATFORM);
        put(1);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aDiskThatCannotRepeatItsFailedWriteIsStillRead() throws Exception {
        start("");
        drive.inject(
                attempt -> attempt.is(Attempt.Operation.SYNC) && attempt.path().startsWith("segments/"),
                new Fault.InputOutputError());
        assertThatThrownBy(() -> put(2)).isInstanceOf(ChunkException.class);

        lookUntil(() -> server.keepsOut("/d"));
        search.look();
        assertThat(get(1)).isEqualTo(BYTES);
        assertThat(known.map().disks().get(status().disk()).state()).isEqualTo(Disk.State.FAILED);
        assertThat(status().reason()).startsWith("it keeps failing");
        assertThatThrownBy(() -> put(3)).isInstanceOf(ChunkException.class);
    }

    @Test
    void aDiskWaitsForTheDriveOfItsIndex() throws Exception {
        start("/flash");
        pull();
        flash.inject(_ -> true, new Fault.InputOutputError());
        drive.clear();
        lookUntil(() -> cause().contains("the index directory"));
        for (int i = 0; i <= DiskReturns.MAX_RETURNS; i++) {
            search.look();
        }

        flash.clear();
        search.look();
        assertThat(status().state()).isEqualTo(Disk.State.HEALTHY);
        assertThat(get(1)).isEqualTo(BYTES);
    }

    @Test
    void aWriterThatOutlivesItsDiskFailsLikeAnyOther() throws Exception {
        start("");
        int length = 4 << 20;
        try (ChunkWriter writer = server.chunkStore().create(OpenStore.descriptor(address(2), length))) {
            pull();
            drive.clear();
            lookUntil(() -> status().state() == Disk.State.HEALTHY);
            assertThatThrownBy(() -> writer.write(ByteBuffer.allocate(length))).isInstanceOf(ChunkException.class);
        }
        put(2);
        assertThat(get(2)).isEqualTo(BYTES);
    }

    @Test
    void thePathOfADeadDriveIsUnusableOnlyIfItsSuccessorIs() throws Exception {
        start("");
        pull();
        lookUntil(() -> !server.unavailable().getFirst().missing());
        assertThat(server.chunkStore().hardware().unusable()).isEmpty();

        FileSystem successor = new CrashableFileSystem();
        successor.replace("stray", new byte[1]);
        mounted.put("/d", successor);
        search.look();
        assertThat(server.chunkStore().hardware().unusable().get("/d")).contains("it has stray");
    }

    private void pull() {
        drive.inject(_ -> true, new Fault.InputOutputError());
        await().atMost(Duration.ofMinutes(1)).until(server.diskSet()::awaitsDisks);
    }

    private void lookUntil(Callable<Boolean> done) {
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            search.look();
            return done.call();
        });
    }

    private String cause() {
        return server.unavailable().getFirst().reason();
    }

    private DiskStatus status() {
        return server.disks().getFirst();
    }

    private ChunkAddress address(int number) {
        return new ChunkAddress(status().disk(), OpenStore.VOLUME, OpenStore.EPOCH, OpenStore.extent(number), 0);
    }

    private void put(int number) throws ChunkException {
        try (ChunkWriter writer = server.chunkStore().create(OpenStore.descriptor(address(number), BYTES.length))) {
            writer.write(ByteBuffer.wrap(BYTES));
            OpenStore.await(writer.commit(OpenStore.checksums(BYTES)));
        }
    }

    private byte[] get(int number) throws ChunkException {
        ByteBuffer target = ByteBuffer.allocate(BYTES.length);
        server.chunkStore().read(address(number), 0, target);
        return target.array();
    }
}
