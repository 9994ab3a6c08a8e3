package io.coffer.dataserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.OpenStore;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dataserver with two disks, one of which hangs: the other one is read and written as if nothing were wrong. */
class HungDiskTest {
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int CHUNKS = 4;

    private final FaultyFileSystem hanging = new FaultyFileSystem(new CrashableFileSystem());
    private final CountDownLatch answering = new CountDownLatch(1);
    private final List<Thread> callers = new ArrayList<>();
    private final Queue<ChunkError> errors = new ConcurrentLinkedQueue<>();
    private OpenStore hung;
    private OpenStore healthy;
    private LocalChunkStore both;

    @BeforeEach
    void open() throws Exception {
        hung = OpenStore.numbered(1, hanging);
        healthy = OpenStore.numbered(2, new CrashableFileSystem());
        both = new LocalChunkStore(List.of(hung.disk, healthy.disk), (_, _) -> {});
        for (int i = 0; i < CHUNKS; i++) {
            hung.put(hung.address(i), OpenStore.bytes(i, CHUNK_BYTES));
            healthy.put(healthy.address(i), OpenStore.bytes(i, CHUNK_BYTES));
        }
    }

    int lanes() {
        return 0;
    }

    private Wire connect(ChunkClientOptions client, ChunkServerOptions server) throws Exception {
        return Wire.withLanes(lanes(), both, null, client, server);
    }

    @AfterEach
    void close() throws Exception {
        answering.countDown();
        hung.close();
        healthy.close();
    }

    private FaultRule hang(Attempt.Operation operation) {
        return hanging.inject(operation, new Fault.Before(() -> {
            try {
                answering.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private interface Call {
        void on(int number) throws Exception;
    }

    private void callAtOnce(int count, Call call) {
        IntConsumer begin = number -> callers.add(Thread.ofVirtual().start(() -> {
            try {
                call.on(number);
            } catch (ChunkException e) {
                errors.add(e.error());
            } catch (ExecutionException e) {
                errors.add(((ChunkException) e.getCause()).error());
            } catch (Exception e) {
                assertThat(e).isInstanceOf(InterruptedException.class);
            }
        }));
        for (int i = 0; i < count; i++) {
            begin.accept(i);
        }
    }

    private void interruptCallers() throws InterruptedException {
        for (Thread caller : callers) {
            caller.interrupt();
            caller.join();
        }
    }

    private void requireHealthyReads(ChunkStore chunks) throws ChunkException {
        for (int i = 0; i < CHUNKS; i++) {
            ByteBuffer target = ByteBuffer.allocate(CHUNK_BYTES);
            chunks.read(healthy.address(i), 0, target);
            assertThat(target.array()).isEqualTo(OpenStore.bytes(i, CHUNK_BYTES));
        }
    }

    private static void write(ChunkStore chunks, OpenStore to, int number) throws Exception {
        write(chunks, to, number, CHUNK_BYTES);
    }

    private static void write(ChunkStore chunks, OpenStore to, int number, int length) throws Exception {
        byte[] bytes = OpenStore.bytes(number, length);
        try (ChunkWriter writer = chunks.create(OpenStore.descriptor(to.address(number), length))) {
            writer.write(ByteBuffer.wrap(bytes));
            writer.commit(OpenStore.checksums(bytes)).get();
        }
    }

    @Test
    void readsThatWaitForItTakeNothingFromTheOther() throws Exception {
        hang(Attempt.Operation.READ);
        try (Wire wire = connect(ChunkClientOptions.DEFAULT, ChunkServerOptions.DEFAULT)) {
            ChunkStore chunks = wire.chunks();
            int readers = 100;
            callAtOnce(readers, i -> chunks.read(hung.address(i % CHUNKS), 0, ByteBuffer.allocate(CHUNK_BYTES)));
            await().until(() -> wire.server.metrics().value("coffer.chunks.streams") == readers);
            requireHealthyReads(chunks);
            write(chunks, healthy, 100);

            interruptCallers();
            // Only those that the disk has begun are still there.
            await().until(() -> wire.server.metrics().value("coffer.chunks.streams")
                    <= ChunkServerOptions.DEFAULT.threadsPerDisk());
            requireHealthyReads(chunks);
            answering.countDown();
            wire.awaitNothingHeld();
        }
    }

    @Test
    void writesThatWaitForItTakeNothingFromTheOther() throws Exception {
        hang(Attempt.Operation.WRITE);
        int windows = 16;
        ChunkServerOptions options = new ChunkServerOptions(
                CHUNK_BYTES,
                (long) windows * CHUNK_BYTES,
                4 << 20,
                1 << 20,
                10,
                100,
                100,
                2,
                Duration.ofSeconds(10),
                256,
                _ -> false);
        try (Wire wire = connect(Wire.IMPATIENT, options)) {
            ChunkStore chunks = wire.chunks();
            callAtOnce(2 * windows, i -> write(chunks, hung, 1000 + i));
            await().until(() -> !errors.isEmpty());
            write(chunks, healthy, 100);
            requireHealthyReads(chunks);
            assertThat(wire.server.metrics().value("coffer.chunks.write.budget.used.bytes"))
                    .isLessThanOrEqualTo(options.writeBytes() / 2);

            interruptCallers();
            await().until(() -> wire.server.metrics().value("coffer.chunks.streams") <= options.threadsPerDisk());
            answering.countDown();
            wire.awaitNothingHeld();
            await().until(() -> hung.disk.counters().openWriters.getAsInt() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 70_000, 100_000, 3 * OpenStore.LONG_WRITE_BYTES})
    void theEventLoopWaitsForNoKindOfWrite(int length) throws Exception {
        ChunkServerOptions oneLoop = new ChunkServerOptions(
                1 << 20, 8 << 20, 4 << 20, 1 << 20, 10, 100, 100, 2, Duration.ofSeconds(10), 256, _ -> false);
        try (Wire wire = connect(ChunkClientOptions.DEFAULT, oneLoop)) {
            ChunkStore chunks = wire.chunks();
            FaultRule hangs = hang(Attempt.Operation.WRITE);
            callAtOnce(1, _ -> write(chunks, hung, 1000, length));
            await().until(() -> hangs.fired() > 0);

            write(chunks, healthy, 100, length);

            answering.countDown();
            callers.getFirst().join();
            assertThat(errors).isEmpty();
            assertThat(hung.get(hung.address(1000), length)).isEqualTo(OpenStore.bytes(1000, length));
            wire.awaitNothingHeld();
        }
    }

    @Test
    void whoAsksTooMuchOfItIsRefused() throws Exception {
        hang(Attempt.Operation.READ);
        int streams = 20;
        ChunkServerOptions options = new ChunkServerOptions(
                CHUNK_BYTES, 4 << 20, 4 << 20, 1 << 20, 10, streams, 100, 2, Duration.ofSeconds(10), 256, _ -> false);
        try (Wire wire = connect(Wire.IMPATIENT, options)) {
            ChunkStore chunks = wire.chunks();
            callAtOnce(streams, i -> chunks.read(hung.address(i % CHUNKS), 0, ByteBuffer.allocate(CHUNK_BYTES)));
            await().until(() -> errors.size() >= streams / 2);
            assertThat(errors).containsOnly(ChunkError.OVERLOADED);
            requireHealthyReads(chunks);
            answering.countDown();
            interruptCallers();
            wire.awaitNothingHeld();
        }
    }
}
