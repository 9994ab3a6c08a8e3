package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkRun;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.IdleLanes;
import io.coffer.common.chunk.wire.ChunkCodec;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.suite.Seeds;
import io.coffer.dataserver.chunk.OpenStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of lanes, and the bytes that they carry. */
@EnabledOnOs(OS.LINUX)
final class LanesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ChunkClientOptions PATIENT =
            new ChunkClientOptions(MINUTE, MINUTE, MINUTE, 2, false, _ -> false);
    private static final byte[] LONG = OpenStore.bytes(1, 8 << 20);

    private final FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
    private final CompletableFuture<Void> thaw = new CompletableFuture<>();
    private OpenStore store;

    @BeforeEach
    void open() throws Exception {
        store = OpenStore.on(files);
        store.put(store.address(1), LONG);
    }

    @AfterEach
    void close() throws Exception {
        thaw.complete(null);
        store.close();
    }

    private Wire connect(int lanes) throws Exception {
        return Wire.withLanes(lanes, store.store, null, PATIENT, ChunkServerOptions.DEFAULT);
    }

    private Wire connectOverTls(boolean clientTrusts, boolean serverTrusts) throws Exception {
        return Wire.withLanes(
                1,
                store.store,
                TestTls.SHARED,
                PATIENT.trusting(_ -> clientTrusts),
                ChunkServerOptions.DEFAULT.trusting(_ -> serverTrusts));
    }

    private static ByteBuffer buffer(Random random, int most) {
        int bytes = Math.min(
                most, random.nextBoolean() ? 1 << random.nextInt(16, 19) : 1 + random.nextInt(1 << random.nextInt(20)));
        return (random.nextInt(4) == 0 ? ByteBuffer.allocate(bytes + 3) : ByteBuffer.allocateDirect(bytes + 3))
                .position(3)
                .mark();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneLaneCarriesPiecesOfAnySizeInBothDirections(boolean plain) throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        int rounds = 30;
        try (Wire wire = connectOverTls(plain, plain)) {
            for (int round = 0; round < rounds; round++) {
                byte[] bytes = OpenStore.bytes(round, 200_000 + random.nextInt(1 << random.nextInt(17, 23)));
                ChunkAddress chunk = store.address(2 + round);
                try (ChunkWriter writer = wire.chunks().create(OpenStore.descriptor(chunk, bytes.length))) {
                    for (int at = 0, count; at < bytes.length; at += count) {
                        ByteBuffer piece = buffer(random, bytes.length - at);
                        count = piece.remaining();
                        writer.write(piece.put(bytes, at, count).reset());
                    }
                    OpenStore.await(writer.commit(OpenStore.checksums(bytes)));
                }
                int start = random.nextInt(2) * random.nextInt(70_000);
                int end = bytes.length - random.nextInt(2) * random.nextInt(60_000);
                try (ChunkRun run = wire.chunks().openRun(chunk, start, end - start, random.nextBoolean())) {
                    for (int at = start, count; at < end; at += count) {
                        at += random.nextInt(10) == 0 ? random.nextInt(end - at) : 0;
                        ByteBuffer piece = buffer(random, end - at);
                        count = piece.remaining();
                        run.read(at, piece, () -> MINUTE);
                        assertThat(piece.reset()).as("-Dseed=%d", seed).isEqualTo(ByteBuffer.wrap(bytes, at, count));
                    }
                    assertThat(run.has(end, 1)).isFalse();
                    assertThat(run.has(start, 1)).isFalse();
                }
            }
            assertThat(wire.metric("lanes.requests")).isEqualTo(2 * rounds);
            assertThat(wire.metric("lanes.opened")).isEqualTo(1);
            wire.awaitNothingHeld();
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "false,true", "true,true"})
    void theNetworkSeesOnlyBodiesAndOnlyIfBothSidesTrustIt(boolean client, boolean server) throws Exception {
        byte[] bytes = OpenStore.bytes(2, 100_000);
        try (Wire wire = connectOverTls(client, server);
                Tap tap = new Tap(wire.server.address())) {
            wire.callAt(tap.address());
            store.called = wire.chunks();

            store.put(store.address(2), bytes);
            assertThat(store.get(store.address(2), bytes.length)).isEqualTo(bytes);

            assertThat(tap.streamsWith(Arrays.copyOf(bytes, 32))).isEqualTo(client && server ? 2 : 0);
            assertThat(tap.streamsWith(ChunkCodec.encode(store.address(2)).toByteArray()))
                    .isZero();
            assertThat(wire.metric("lanes.unencrypted")).isEqualTo(client && server ? 1 : 0);
            assertThat(wire.metric("lanes.requests")).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyARunOfCiphertextLeavesTheTlsSessionWhichThenGoesOn(boolean isCiphertext) throws Exception {
        byte[] later = OpenStore.bytes(2, 100_000);
        try (Wire wire = connectOverTls(false, false);
                Tap tap = new Tap(wire.server.address())) {
            wire.callAt(tap.address());
            store.called = wire.chunks();

            ByteBuffer read = ByteBuffer.allocateDirect(LONG.length);
            try (ChunkRun run = wire.chunks().openRun(store.address(1), 0, LONG.length, isCiphertext)) {
                run.read(0, read, () -> MINUTE);
            }
            store.put(store.address(2), later);

            assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(LONG));
            assertThat(store.get(store.address(2), later.length)).isEqualTo(later);
            assertThat(tap.streamsWith(Arrays.copyOf(LONG, 32))).isEqualTo(isCiphertext ? 1 : 0);
            assertThat(tap.streamsWith(Arrays.copyOf(later, 32))).isZero();
            assertThat(wire.metric("lanes.requests")).isEqualTo(3);
        }
    }

    @Test
    void requestsOpenLanesUpToTheLimitAndNeverNeedOne() throws Exception {
        try (Wire wire = Wire.to(store.store, null, PATIENT, ChunkServerOptions.DEFAULT)) {
            store.called = wire.chunks();
            assertThat(store.get(store.address(1), LONG.length)).isEqualTo(LONG);
            Callable<ChunkRun> run = () -> wire.chunks().openRun(store.address(1), 0, LONG.length, false);

            try (ChunkRun _ = await().until(run, Objects::nonNull);
                    ChunkRun _ = await().until(run, Objects::nonNull)) {
                store.put(store.address(2), LONG);
                assertThat(store.get(store.address(2), LONG.length)).isEqualTo(LONG);
                assertThat(run.call()).isNull();
            }

            await().until(() -> wire.metric("lanes") == 0);
            assertThat(wire.metric("lanes.opened")).isEqualTo(2);
            wire.awaitNothingHeld();
        }
    }

    @Test
    void aMissingChunkCostsNoLaneButDisuseDoes() throws Exception {
        try (Wire wire = connect(1)) {
            store.called = wire.chunks();
            assertThatThrownBy(() -> store.get(store.address(2), LONG.length))
                    .isInstanceOfSatisfying(
                            ChunkException.class, e -> assertThat(e.error()).isEqualTo(ChunkError.NOT_FOUND));
            IdleLanes.age(wire.chunks(), MINUTE);
            assertThat(store.get(store.address(1), LONG.length)).isEqualTo(LONG);
            assertThat(wire.metric("lanes.requests")).isEqualTo(2);

            IdleLanes.age(wire.chunks(), MINUTE.multipliedBy(3));

            await().until(() -> wire.metric("lanes") == 0);
        }
    }

    @Test
    void aRunThatIsNotReadLosesItsLane() throws Exception {
        try (Wire wire = Wire.withLanes(1, store.store, null, Wire.IMPATIENT, ChunkServerOptions.DEFAULT);
                ChunkRun run = wire.chunks().openRun(store.address(1), 0, LONG.length, false)) {
            await().until(() -> wire.metric("lanes") == 0);

            wire.awaitNothingHeld();
            assertThatThrownBy(() -> run.read(0, ByteBuffer.allocate(1), () -> MINUTE))
                    .isInstanceOf(ChunkException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunThatWaitsForItsReaderHoldsOnePiece(boolean plain) throws Exception {
        int lanes = 16;
        List<ChunkRun> runs = new ArrayList<>();
        try (Wire wire = Wire.withLanes(
                lanes,
                store.store,
                TestTls.SHARED,
                PATIENT.trusting(_ -> plain),
                ChunkServerOptions.DEFAULT.trusting(_ -> plain))) {
            ChunkStore chunks = wire.chunks();
            long before = ChunkTransport.ALLOCATOR.pinnedDirectMemory();
            while (runs.size() < lanes) {
                runs.add(chunks.openRun(store.address(1), 0, LONG.length, false));
            }

            await().during(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat((ChunkTransport.ALLOCATOR.pinnedDirectMemory() - before) / lanes)
                            .isBetween(200L << 10, 400L << 10));

            for (ChunkRun run : runs) {
                try (run) {
                    ByteBuffer all = ByteBuffer.allocate(LONG.length);
                    run.read(0, all, () -> MINUTE);
                    assertThat(Arrays.mismatch(all.array(), LONG)).isEqualTo(-1);
                }
            }
            wire.awaitNothingHeld();
        }
    }

    @Test
    void aRemovedNodeLosesItsLanes() throws Exception {
        try (Wire wire = connect(2)) {
            wire.chunks();

            wire.server.dismiss(Set.of(Wire.CALLER));

            await().until(() -> wire.metric("lanes") == 0);
        }
    }

    @Test
    void aFrozenServerEndsTheWaitsOnItsLanes() throws Exception {
        AtomicBoolean frozen = new AtomicBoolean();
        try (Wire wire = connect(2);
                Relay relay = new Relay(wire.server.address(), (_, toServer, frame) -> {
                    frozen.compareAndSet(false, frame[3] == Relay.DATA);
                    if (frozen.get() || frame[3] == Relay.READ_DATA) {
                        thaw.join();
                    }
                    return true;
                })) {
            wire.callAt(relay.address());
            store.called = wire.chunks();
            FutureTask<byte[]> read = new FutureTask<>(() -> store.get(store.address(1), LONG.length));
            Thread.ofVirtual().start(read);
            await().until(() -> wire.metric("lanes.requests") == 1);

            assertThatThrownBy(() -> store.put(store.address(2), LONG))
                    .hasMessageContaining("nothing was heard for 2000 ms");
            assertThatThrownBy(read::get).hasMessageContaining("nothing was heard for 2000 ms");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWriterWithLittlePatienceLeavesAHangingDisk(int lanes) throws Exception {
        try (Wire wire = connect(lanes);
                ChunkWriter writer = wire.chunks().create(OpenStore.descriptor(store.address(2), LONG.length))) {
            files.inject(Attempt.Operation.WRITE, new Fault.Before(thaw::join));
            writer.limitStalls(() -> Duration.ofMillis(100));

            assertThatThrownBy(() -> writer.write(ByteBuffer.wrap(LONG)))
                    .isInstanceOfSatisfying(
                            ChunkException.class, e -> assertThat(e.error()).isEqualTo(ChunkError.OVERLOADED));

            thaw.complete(null);
            wire.awaitNothingHeld();
        }
    }

    @Test
    void aServerWithoutRoomForLanesServesLongRequests() throws Exception {
        ChunkServerOptions full =
                new ChunkServerOptions(1 << 20, 4 << 20, 4 << 20, 1 << 20, 10, 100, 100, 2, MINUTE, 0, _ -> false);
        try (Wire wire = Wire.to(store.store, TestTls.SHARED, PATIENT, full)) {
            store.called = wire.chunks();

            store.put(store.address(2), LONG);

            assertThat(store.get(store.address(2), LONG.length)).isEqualTo(LONG);
            assertThat(wire.metric("lanes.opened")).isZero();
            await().until(() -> wire.metric("connections") == 2);
        }
    }
}
