package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkRun;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.rpc.RenewedNode;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.rpc.WornKeys;
import io.coffer.dataserver.chunk.OpenStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The connections and lanes of the chunk transport while the authority is replaced. */
@EnabledOnOs(OS.LINUX)
final class RenewedChunkPeersTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final byte[] LONG = OpenStore.bytes(1, 8 << 20);
    private static final int HALF = LONG.length / 2;

    private final TestAuthority former = new TestAuthority(OpenStore.CLUSTER);
    private final TestAuthority renewed = new TestAuthority(OpenStore.CLUSTER);
    private final RenewedNode server = new RenewedNode(former, renewed, Node.Role.DATASERVER, OpenStore.NODE);
    private final RenewedNode caller = new RenewedNode(former, renewed, Node.Role.GATEWAY, Wire.CALLER);
    private OpenStore store;

    private enum Bodies {
        IN_FRAMES,
        ON_LANES,
        ON_PLAIN_LANES
    }

    @BeforeEach
    void open() throws Exception {
        store = OpenStore.on(new CrashableFileSystem());
        store.put(store.address(1), LONG);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private Wire connect(Bodies bodies) throws Exception {
        boolean plain = bodies == Bodies.ON_PLAIN_LANES;
        return Wire.withLanes(
                bodies == Bodies.IN_FRAMES ? 0 : 2,
                store.store,
                new TestTls(server, caller),
                new ChunkClientOptions(MINUTE, MINUTE, MINUTE, 2, false, _ -> plain),
                ChunkServerOptions.DEFAULT.trusting(_ -> plain));
    }

    private ChunkWriter halfWritten(Wire wire) throws ChunkException {
        ChunkWriter writer = wire.chunks().create(OpenStore.descriptor(store.address(2), LONG.length));
        writer.write(ByteBuffer.wrap(LONG, 0, HALF));
        return writer;
    }

    private static void finish(ChunkWriter writer) throws Exception {
        writer.write(ByteBuffer.wrap(LONG, HALF, HALF));
        OpenStore.await(writer.commit(OpenStore.checksums(LONG)));
    }

    @ParameterizedTest
    @EnumSource
    void transfersEndOnTheirConnectionsWhileNewRequestsTakeOthers(Bodies bodies) throws Exception {
        try (Wire wire = connect(bodies);
                ChunkWriter writer = halfWritten(wire);
                ChunkRun run = wire.chunks().openRun(store.address(1), 0, LONG.length, false)) {
            assertThat(run == null).isEqualTo(bodies == Bodies.IN_FRAMES);
            server.present();
            caller.present();
            FutureTask<Boolean> steps = new FutureTask<>(() -> {
                caller.tls().replaceConnections();
                caller.distrust();
                server.distrust();
                return true;
            });
            Thread.ofPlatform().start(steps);

            // The shared connection gets a successor. Without lanes there is also the bulk connection.
            await().until(() -> wire.chunks().has(store.address(1))
                    && wire.metric("connections") == (bodies == Bodies.IN_FRAMES ? 3 : 2));

            // The idle one of the former connections closes, and the one with the write stays.
            await().until(() -> wire.metric("connections") == 2);
            assertThat(steps).isNotDone();
            finish(writer);
            if (run != null) {
                ByteBuffer read = ByteBuffer.allocate(LONG.length);
                run.read(0, read, () -> MINUTE);
                assertThat(read.array()).isEqualTo(LONG);
            }
            while (!steps.isDone()) {
                assertThat(wire.chunks().has(store.address(2))).isTrue();
            }

            assertThat(steps.get(1, TimeUnit.MINUTES)).isTrue();
            store.called = wire.chunks();
            assertThat(store.get(store.address(2), LONG.length)).isEqualTo(LONG);
        }
    }

    @ParameterizedTest
    @CsvSource({"IN_FRAMES,true", "IN_FRAMES,false", "ON_LANES,true", "ON_LANES,false"})
    void aConnectionEndsAfterTheTransferThatWearsOutItsKeys(Bodies bodies, boolean writes) throws Exception {
        try (Wire wire = connect(bodies)) {
            store.called = wire.chunks();
            store.put(store.address(3), LONG);
            WornKeys.leave(caller.tls(), LONG.length + HALF);
            assertThat(WornKeys.areInUse(caller.tls())).isFalse();

            if (writes) {
                finish(halfWritten(wire));
            } else {
                assertThat(store.get(store.address(1), LONG.length)).isEqualTo(LONG);
            }

            await().until(() -> wire.metric(bodies == Bodies.IN_FRAMES ? "connections" : "lanes") == 1);
            assertThat(store.get(store.address(3), LONG.length)).isEqualTo(LONG);
        }
    }

    @ParameterizedTest
    @CsvSource({"IN_FRAMES,true", "IN_FRAMES,false", "ON_LANES,true", "ON_PLAIN_LANES,true", "ON_PLAIN_LANES,false"})
    void aPeerOfTheFormerAuthorityIsCutOffAndCannotResume(Bodies bodies, boolean byServer) throws Exception {
        try (Wire wire = connect(bodies);
                ChunkWriter writer = halfWritten(wire)) {
            (byServer ? server : caller).distrust();

            assertThatThrownBy(() -> finish(writer)).isInstanceOf(ChunkException.class);
            await().until(() -> wire.metric("lanes") == 0);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> wire.chunks().has(store.address(1))).isInstanceOf(ChunkException.class);
            }
        }
    }

    /** An intruder in the network can answer for a lane alone, with a certificate that the former authority's key has signed. */
    @ParameterizedTest
    @EnumSource(names = {"ON_LANES", "ON_PLAIN_LANES"})
    void aLaneOfTheFormerAuthorityIsCutOffFromATrustedConnection(Bodies bodies) throws Exception {
        server.present();
        caller.present();
        try (Wire wire = connect(bodies)) {
            assertThat(wire.stores.of(OpenStore.NODE).orElseThrow().has(store.address(1)))
                    .isTrue();
            server.presentFormer();
            wire.chunks();
            assertThat(wire.metric("lanes")).isEqualTo(2);

            caller.distrust();

            await().until(() -> wire.metric("lanes") == 0);
            assertThat(wire.chunks().has(store.address(1))).isTrue();
        }
    }
}
