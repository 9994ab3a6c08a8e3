package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.object.Payload;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.object.MemoryChunkStore.Fault;
import io.coffer.gateway.store.payload.DataKey;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.WrappingKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Large reads from other nodes. Volumes of copies have one member here, so that no hedged read is counted. */
@Timeout(60)
class ReadAheadTest extends ObjectDataFixture {
    private static final int PIECE = BufferPool.DEFAULT_DATA_BYTES;
    private static final int POOL = 64;

    private final BufferPool pool = BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, POOL);
    private final ObjectReader downloads = new ObjectReader(metadata, places, pool, time);
    private final List<Member> members = new ArrayList<>();
    private final List<AutoCloseable> open = new ArrayList<>();

    /** Each read takes a permit once {@link #holdReads} was called. */
    private final Semaphore gate = new Semaphore(0);

    private byte[] content = {};
    private List<ExtentSlice> slices = List.of();
    private boolean encrypted;
    private WrappingKey wrappingKey = KEY;
    private boolean compressed;

    @AfterEach
    void nothingIsLeft() throws Exception {
        gate.release(10_000);
        for (AutoCloseable each : open) {
            each.close();
        }
        awaitThat(() -> pool.inUse() == 0);
        assertThat(store.runs).allMatch(run -> run.closed);
    }

    private static void awaitThat(Callable<Boolean> condition) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }

    private void given(String scheme, int length, int extentLimit) throws Exception {
        VolumeKind kind = VolumeKind.parse(scheme);
        for (int i = 0; i < kind.scheme().width(); i++) {
            Member member = new Member(new NodeId(new UUID(1, i)), new DiskId(new UUID(2, i)));
            group.given().node(new Node(member.node(), "s/r/" + i, "host:" + i));
            group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
            members.add(member);
        }
        group.given().volume(new Volume(new VolumeId(1), 1, scheme, kind.scheme(), Volume.State.OPEN, members));
        maps.refresh();
        ObjectWriter uploads = new ObjectWriter(
                places,
                reader,
                new DegradedWrites(metadata),
                InstantSource.system(),
                () -> random,
                new ObjectWriter.Settings(0, extentLimit, scheme));
        content = bytes(length);
        for (int i = 0; compressed && i < length; i++) {
            content[i] &= 0x1F;
        }
        try (StoredBody stored = uploads.write(
                bucket(),
                "k",
                body(content, 70_001),
                piece -> {},
                encrypted ? wrappingKey.sealer(new SecureRandom(), null) : null,
                compressed)) {
            slices = stored.commit(() -> ((Payload.Extents) stored.payload()).slices());
        }
    }

    private void holdReads() {
        store.beforeRead = gate::acquireUninterruptibly;
    }

    private S3Response.Body download(int offset) throws Exception {
        return downloads.body(bucket(), "k", found(slices, offset, content.length - offset), encrypted ? keys() : null);
    }

    private Void assertDownloads(int offset, Client client) throws Exception {
        try (S3Response.Body body = download(offset)) {
            body.writeTo(client);
        }
        assertThat(Arrays.mismatch(client.got.toByteArray(), Arrays.copyOfRange(content, offset, content.length)))
                .isEqualTo(-1);
        return null;
    }

    /** A reader that has taken so many pieces and holds the last one; it ends with the test. */
    private SourceBody pausedAfter(int pieces) throws Exception {
        SourceBody source =
                downloads.source(bucket(), "k", found(slices, 0, content.length), encrypted ? keys() : null);
        open.add(source);
        for (int i = 0; i < pieces; i++) {
            assertThat(source.read()).isEqualTo(ByteBuffer.wrap(content, i * PIECE, PIECE));
        }
        return source;
    }

    private static FutureTask<Void> inBackground(Callable<Void> work) {
        FutureTask<Void> task = new FutureTask<>(work);
        Thread.ofVirtual().start(task);
        return task;
    }

    /** Takes everything at once. */
    private static class Client implements ResponseSink {
        final ByteArrayOutputStream got = new ByteArrayOutputStream();

        @Override
        public void write(PooledBuffer buffer) {
            write(buffer.buffer());
            buffer.close();
        }

        @Override
        public void write(ByteBuffer bytes) {
            got.writeBytes(bytes(bytes));
        }

        @Override
        public void flush() {}

        @Override
        public void finish() {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @CsvSource({"replica-1,1,false", "replica-1,3,true", "replica-1,16,false", "replica-1,16,true"})
    void fiveReadsAreUnderWayAtOnceAlsoAcrossExtentsAndNothingIsReadTwice(
            String scheme, int piecesPerExtent, boolean sealed) throws Exception {
        encrypted = sealed;
        given(scheme, 12 * PIECE + 5, piecesPerExtent * PIECE);
        holdReads();
        gate.release(sealed ? 2 : 1); // the first piece, and the tags before it
        FutureTask<Void> download = inBackground(() -> assertDownloads(0, new Client()));

        awaitThat(() -> gate.getQueueLength() == 1 + ReadAhead.DEPTH);
        assertThat(pool.inUse()).isEqualTo(1 + ReadAhead.DEPTH);
        gate.release(1000);
        download.get();
        assertThat(store.bytesRead.sum())
                .isEqualTo(slices.stream().mapToLong(ExtentSlice::extentLength).sum());
    }

    @Test
    void aShortRangeAndItsTagsAreAskedForAtOnce() throws Exception {
        encrypted = true;
        given("replica-1", 4 * PIECE, 8 * PIECE);
        holdReads();
        FutureTask<Void> download = inBackground(() -> assertDownloads(content.length - 100_000, new Client()));

        awaitThat(() -> gate.getQueueLength() == 2);
        gate.release(1000);
        download.get();
        assertThat(store.disksRead).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"replica-3,false", "replica-3,true", "ec-4+2,false", "ec-4+2,true"})
    void aDownloadMayBeginAnywhere(String scheme, boolean sealed) throws Exception {
        encrypted = sealed;
        given(scheme, 14 * PIECE + 77, 9 * PIECE + 1000);
        store.cached.add(members.get(1).disk());
        for (int offset : new int[] {0, 1, PIECE - 1, 4 * PIECE, 9 * PIECE + 999, 14 * PIECE}) {
            assertDownloads(offset, new Client());
        }
        store.cached.clear();
        store.faults.put(members.getFirst().disk(), Set.of(Fault.UNAVAILABLE));
        for (int offset : new int[] {0, 1, 4 * PIECE, 9 * PIECE + 999}) {
            assertDownloads(offset, new Client());
        }
    }

    @Test
    void theNextCellsOfACodeAreReadAheadForTheSourceOfACopy() throws Exception {
        given("ec-4+2", 12 * PIECE, 16 * PIECE);
        pausedAfter(2);

        awaitThat(() -> store.bytesRead.sum() >= (2L + ReadAhead.DEPTH) * PIECE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replica-3", "ec-4+2"})
    void whatLiesInThePageCacheIsReadOnePieceAtATimeWithoutAskingAnybody(String scheme) throws Exception {
        given(scheme, 9 * PIECE + 5, 16 * PIECE);
        members.forEach(member -> store.cached.add(member.disk()));
        Set<Thread> asking = ConcurrentHashMap.newKeySet();
        store.beforeRead = () -> asking.add(Thread.currentThread());

        pausedAfter(3);
        assertThat(pool.inUse()).isOne();
        assertDownloads(0, new Client());
        assertThat(asking).isEmpty();
    }

    @Test
    void theChunksOfThisProcessAreReadOnTheRequestsThread() throws Exception {
        volume(3, 3);
        content = bytes(8 * PIECE);
        slices = write(content, new ByteArrayOutputStream());
        Set<Thread> reading = ConcurrentHashMap.newKeySet();
        store.beforeRead = () -> reading.add(Thread.currentThread());

        assertDownloads(0, new Client());
        assertThat(reading).containsExactly(Thread.currentThread());
    }

    @Test
    void aClientThatGoesAwayWhileReadsAreUnderWayLeavesNothingBehind() throws Exception {
        given("replica-1", 12 * PIECE, 16 * PIECE);
        Thread request = Thread.currentThread();
        store.beforeRead = () -> {
            if (!Thread.currentThread().equals(request)) {
                gate.acquireUninterruptibly();
            }
        };
        Client leaving = new Client() {
            @Override
            public void awaitTaken(LongSupplier most) throws IOException {
                if (got.size() == 2 * PIECE) {
                    throw new IOException("the client is gone");
                }
            }
        };
        // More rounds than it takes to use up the share, should places be lost.
        for (int round = 0; round < POOL / 4; round++) {
            leaving.got.reset();
            assertThatThrownBy(() -> assertDownloads(0, leaving)).hasMessage("the client is gone");
            awaitThat(() -> gate.getQueueLength() == ReadAhead.DEPTH);
            gate.release(ReadAhead.DEPTH);
            awaitThat(() -> pool.inUse() == 0);
        }
    }

    @Test
    void anEarlyReadThatFailedIsMadeAgainWhenItsTurnComes() throws Exception {
        given("replica-1", 8 * PIECE, 16 * PIECE);
        Thread request = Thread.currentThread();
        AtomicInteger failed = new AtomicInteger();
        store.beforeRead = () -> {
            if (!Thread.currentThread().equals(request)) {
                failed.incrementAndGet();
                throw new ChunkException(ChunkError.DISK_FAILED, "told to fail");
            }
        };

        assertDownloads(0, new Client());
        assertThat(failed).hasPositiveValue();
    }

    @Test
    void allTransfersTogetherReadAheadIntoAQuarterOfTheBuffers() throws Exception {
        given("replica-1", 12 * PIECE, 16 * PIECE);
        for (int i = 0; i < 10; i++) {
            pausedAfter(2);
        }

        awaitThat(() -> store.bytesRead.sum() == (2L * 10 + POOL / 4) * PIECE);
        assertThat(pool.inUse()).isEqualTo(10 + POOL / 4);
    }

    @Test
    void stalledTransfersLoseWhatTheyReadAheadToOneThatRunsAndGoOnLater() throws Exception {
        given("replica-1", 12 * PIECE, 16 * PIECE);
        List<SourceBody> stalled = List.of(pausedAfter(2), pausedAfter(2), pausedAfter(2), pausedAfter(2));
        awaitThat(() -> store.bytesRead.sum() == 4 * 6L * PIECE && pool.inUse() == 4 + POOL / 4);
        time.advance(ReadAheadBudget.STALL.plusMillis(1));

        SourceBody running = pausedAfter(2);
        awaitThat(() -> pool.inUse() == 4 + 1 + ReadAhead.DEPTH);
        running.close();
        awaitThat(() -> pool.inUse() == 4);

        for (SourceBody slow : stalled) {
            assertThat(slow.read()).isEqualTo(ByteBuffer.wrap(content, 2 * PIECE, PIECE));
        }
        assertThat(pool.inUse()).as("nothing is read ahead for slow clients").isEqualTo(4);
    }

    @Test
    void whenBuffersGetShortAllThatWasReadAheadIsGivenUp() throws Exception {
        given("replica-1", 12 * PIECE, 16 * PIECE);
        for (int i = 0; i < 4; i++) {
            pausedAfter(2);
        }
        awaitThat(() -> pool.inUse() == 4 + POOL / 4);

        // No time passes, so none of them counts as stalled. Every buffer can be had all the same.
        for (int i = 4; i < POOL - 1; i++) {
            pausedAfter(1);
        }
        awaitThat(() -> pool.inUse() == POOL - 1);
        assertDownloads(0, new Client());
    }

    @ParameterizedTest
    @CsvSource({"0,0", "3,3", "0,2", "1,4"})
    void aDegradedDownloadReadsEachRowOnce(int lost, int lostToo) throws Exception {
        given("ec-4+2", 16 * PIECE, 16 * PIECE);
        for (int index : new int[] {lost, lostToo}) {
            store.faults.put(members.get(index).disk(), Set.of(Fault.UNAVAILABLE));
            health.slow(members.get(index).location(), Duration.ofSeconds(1));
        }

        assertDownloads(0, new Client());
        assertThat(store.bytesRead.sum())
                .isBetween(16L * PIECE, (16 + places.metrics().value("coffer.reads.hedged")) * PIECE);
    }

    @ParameterizedTest
    @CsvSource({"replica-1, 8, 7", "replica-1, 1, 0", "ec-4+2, 8, 1", "ec-4+2, 4, 0"})
    void disksAreToldOnlyOfTheRangeThatTheClientWants(String scheme, int pieces, int piecesAhead) throws Exception {
        given(scheme, 12 * PIECE, 12 * PIECE);
        downloads
                .body(
                        bucket(),
                        "k",
                        found(List.of(slices.getFirst().cut(0, (long) pieces * PIECE)), 0, (long) pieces * PIECE),
                        null)
                .close();
        assertThat(store.hints.getFirst().ahead() / PIECE).isEqualTo(piecesAhead);
    }

    @ParameterizedTest
    @CsvSource({"own,false,true", "none,false,false", "own,true,false", "renewed,false,false", "customer,false,false"})
    void onlyAnExtentThatIsWhollyUnderASecretKeyMayTravelWithoutTls(String key, boolean packed, boolean isCiphertext)
            throws Exception {
        boolean sealed = !key.equals("none");
        boolean renewed = key.equals("renewed");
        encrypted = sealed;
        if (!key.equals("customer")) {
            wrappingKey = new WrappingKey(new DataSeal.Wrapper(new UUID(1, 1), 1), new byte[DataKey.BYTES], "");
        }
        given("replica-3", 3 * PIECE, 4 * PIECE);
        members.forEach(member -> store.sendRuns.add(member.disk()));
        ExtentSlice own = slices.getFirst();
        DataKeys keys = new DataKeys(
                name -> new WrappingKey(name, new byte[DataKey.BYTES], "", renewed ? name.version() + 1 : 0));
        Packing packing = packed ? new Packing((int) own.extentLength(), 0, own.origin()) : null;
        ExtentSlice slice = new ExtentSlice(
                own.extent(),
                own.volume(),
                own.owner(),
                own.extentLength(),
                0,
                own.length(),
                own.seal(),
                null,
                0,
                packing);

        Client client = new Client();
        try (S3Response.Body body =
                downloads.body(bucket(), "k", found(List.of(slice), 0, content.length), sealed ? keys : null)) {
            body.writeTo(client);
        }

        assertThat(client.got.toByteArray()).isEqualTo(content);
        assertThat(store.runs).singleElement().matches(run -> run.isCiphertext == isCiphertext);
    }

    @ParameterizedTest
    @CsvSource({"replica-3,1,false", "replica-3,1,true", "ec-2+2,2,false", "ec-4+2,4,false", "ec-4+2,4,true"})
    void eachChunkIsAskedOnceForExactlyTheWantedBytes(String scheme, int chunks, boolean sealed) throws Exception {
        encrypted = sealed;
        given(scheme, 21 * PIECE + 12_345, 12 * PIECE);
        assertThat(slices).hasSize(2);
        members.forEach(member -> store.sendRuns.add(member.disk()));

        for (int round = 0; round < 20; round++) {
            int offset = round == 0 ? 0 : random.nextInt(7 * PIECE);
            int end = content.length - (round < 2 ? 0 : random.nextInt(7 * PIECE));
            store.runs.clear();
            store.hints.clear();
            Client client = new Client();
            try (S3Response.Body body =
                    downloads.body(bucket(), "k", found(slices, offset, end - offset), sealed ? keys() : null)) {
                body.writeTo(client);
            }

            assertThat(ByteBuffer.wrap(client.got.toByteArray()))
                    .isEqualTo(ByteBuffer.wrap(content, offset, end - offset));
            assertThat(store.runs).hasSize(2 * chunks).allMatch(run -> run.closed && run.unread() == 0);
            assertThat(store.hints)
                    .as("reads beside the runs, of which only the tags need any")
                    .hasSizeLessThanOrEqualTo(sealed ? 2 * chunks : 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"replica-3,false", "replica-3,true", "ec-4+2,false", "ec-4+2,true"})
    void aCompressedDownloadTakesRunsOnlyIfTheyBringAllItsPieces(String scheme, boolean sealed) throws Exception {
        encrypted = sealed;
        compressed = true;
        given(scheme, 12 * PIECE, 20 * PIECE);
        assertThat(slices).allMatch(ExtentSlice::isCompressed);
        members.forEach(member -> store.sendRuns.add(member.disk()));

        assertDownloads(0, new Client());

        assertThat(store.runs.isEmpty()).isEqualTo(sealed);
        assertThat(store.hints.isEmpty()).as("no reads beside the runs").isEqualTo(!sealed);
    }

    @Test
    void theCellsWithoutARunAreReadOnce() throws Exception {
        given("ec-4+2", 23 * PIECE + 12_345, 12 * PIECE);
        store.sendRuns.addAll(List.of(members.get(1).disk(), members.get(2).disk()));
        store.cached.add(members.get(3).disk());

        assertDownloads(0, new Client());

        assertThat(store.runs).hasSize(4).allMatch(run -> run.unread() == 0);
        assertThat(store.bytesRead.sum()).isEqualTo(content.length);
    }

    @ParameterizedTest
    @CsvSource({"replica-3", "ec-4+2"})
    void aRunThatBreaksIsReadAround(String scheme) throws Exception {
        given(scheme, 20 * PIECE, 20 * PIECE);
        members.forEach(member -> store.sendRuns.add(member.disk()));
        SourceBody source = pausedAfter(5);

        store.faults.put(store.runs.getFirst().chunk.disk(), Set.of(MemoryChunkStore.Fault.READ_CORRUPT));

        for (int i = 5; i < 20; i++) {
            assertThat(source.read()).isEqualTo(ByteBuffer.wrap(content, i * PIECE, PIECE));
        }
        assertThat(store.runs.getFirst().closed).isTrue();
    }

    @Test
    void distanceDeepensTheReadAhead() throws Exception {
        given("replica-1", 20 * PIECE, 20 * PIECE);
        store.distance = Duration.ofMillis(6);

        pausedAfter(2);

        awaitThat(() -> store.bytesRead.sum() == (2L + 12) * PIECE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void onlyDistantNodesAreAskedEarlyForTheNextSlice(int millis) throws Exception {
        encrypted = true;
        given("replica-1", 20 * PIECE, 8 * PIECE);
        assertThat(slices).hasSize(3);
        members.forEach(member -> store.sendRuns.add(member.disk()));
        store.distance = Duration.ofMillis(millis);

        SourceBody source = pausedAfter(6);

        int slicesAsked = millis == 0 ? 1 : 2;
        assertThat(store.runs).hasSize(slicesAsked);
        awaitThat(() -> store.hints.size() == slicesAsked);
        assertThat(store.runs.getFirst().lastPatience).hasMillis(250 + 6L * millis);
        for (int at = 6 * PIECE, length; at < content.length; at += length) {
            ByteBuffer piece = Objects.requireNonNull(source.read());
            length = piece.remaining();
            assertThat(piece).isEqualTo(ByteBuffer.wrap(content, at, length));
        }
        assertThat(store.runs).hasSize(3).allMatch(run -> run.unread() == 0);
        assertThat(store.hints).as("the reads of tags").hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"replica-3,1", "ec-2+2,2"})
    void aDownloadThatFoundNoLaneTakesRunsLater(String scheme, int chunks) throws Exception {
        given(scheme, 30 * PIECE, 30 * PIECE);
        SourceBody source = pausedAfter(2);

        members.forEach(member -> store.sendRuns.add(member.disk()));

        for (int i = 2; i < 30; i++) {
            assertThat(source.read()).isEqualTo(ByteBuffer.wrap(content, i * PIECE, PIECE));
        }
        assertThat(store.runs).hasSize(chunks).allMatch(run -> run.unread() == 0);
        awaitThat(() -> pool.inUse() == 1);
    }

    @Test
    void aReaderThatHasPausedGetsRunsAgainOnceItKeepsReading() throws Exception {
        given("replica-3", 30 * PIECE, 30 * PIECE);
        members.forEach(member -> store.sendRuns.add(member.disk()));
        SourceBody source = pausedAfter(2);

        time.advance(ReadAhead.PAUSE.plusMillis(1));

        for (int i = 2; i < 30; i++) {
            assertThat(source.read()).isEqualTo(ByteBuffer.wrap(content, i * PIECE, PIECE));
            assertThat(store.runs).hasSize(i < 2 + ReadAhead.RANGES_AFTER_PAUSE ? 1 : 2);
        }
        assertThat(store.runs.getLast().unread()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"replica-3,false,false", "replica-3,true,true", "ec-4+2,true,false", "ec-4+2,false,true"})
    void aClientThatPausesHoldsNoBufferAndLaterGetsTheRest(String scheme, boolean sealed, boolean compress)
            throws Exception {
        encrypted = sealed;
        compressed = compress;
        given(scheme, 14 * PIECE + 77, 5 * PIECE);
        store.sendRuns.add(members.getFirst().disk());
        AtomicInteger pauses = new AtomicInteger();
        assertDownloads(0, new Client() {
            private int unsent;

            @Override
            public int offer(PooledBuffer buffer) {
                ByteBuffer bytes = buffer.buffer();
                unsent = Math.min(bytes.remaining(), random.nextInt(2) * random.nextInt(2 * PIECE));
                bytes.limit(bytes.limit() - unsent);
                write(buffer);
                return unsent;
            }

            @Override
            public void awaitTaken(LongSupplier most) {
                if (unsent > 0) {
                    pauses.incrementAndGet();
                    awaitThat(() -> pool.inUse() == 0);
                }
            }
        });
        assertThat(pauses).hasPositiveValue();
    }

    @Test
    void aRunMayBeLateOnceButNotTwiceInARow() throws Exception {
        given("replica-3", 20 * PIECE, 20 * PIECE);
        members.forEach(member -> store.sendRuns.add(member.disk()));
        SourceBody source = pausedAfter(2);
        store.beforeRead = () -> time.advance(Duration.ofMillis(200));

        source.read();
        assertThat(store.runs.getFirst().lastPatience).hasMillis(250);
        source.read();
        assertThat(store.runs.getFirst().lastPatience).hasMillis(100);
    }
}
