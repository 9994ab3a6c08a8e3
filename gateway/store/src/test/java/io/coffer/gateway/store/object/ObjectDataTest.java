package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.cluster.Volume;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.payload.ObjectBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests {@link ObjectWriter} and {@link ObjectReader} with disks that fail at each step. */
class ObjectDataTest extends ObjectDataFixture {
    @Test
    void aSmallBodyIsInlinedAndTouchesNoDisk() throws Exception {
        byte[] bytes = bytes(1000);
        try (StoredBody stored = writer.write(bucket(), "k", body(bytes, 400), digest -> {}, null, false)) {
            assertThat(((Payload.Inline) stored.payload()).bytes()).isEqualTo(ByteBuffer.wrap(bytes));
        }
        assertThat(store.chunks()).isZero();
    }

    @Test
    void aLargeBodyIsCutIntoExtentsAndReadBackFromAnyOffset() throws Exception {
        volume(3, 3);
        byte[] bytes = bytes(3 * EXTENT_LIMIT + 12_345);
        ByteArrayOutputStream hashed = new ByteArrayOutputStream();
        List<ExtentSlice> slices = write(bytes, hashed);
        assertThat(hashed.toByteArray()).isEqualTo(bytes);
        assertThat(slices).hasSize(4);
        assertThat(store.chunks()).isEqualTo(12);
        for (int from : new int[] {0, 1, 65_536, EXTENT_LIMIT - 1, EXTENT_LIMIT, 2 * EXTENT_LIMIT + 77}) {
            assertThat(read(slices, from, bytes.length - from))
                    .isEqualTo(Arrays.copyOfRange(bytes, from, bytes.length));
        }
    }

    @Test
    void aBodyThatIsShorterThanItMightBeIsStoredAsLongAsItIs() throws Exception {
        volume(2, 2);
        for (int length :
                new int[] {0, 1, 999, 5_000, EXTENT_LIMIT - 1, EXTENT_LIMIT, EXTENT_LIMIT + 1, 2 * EXTENT_LIMIT}) {
            byte[] bytes = bytes(length);
            for (int more : new int[] {0, 2, 20_000}) {
                ByteArrayOutputStream hashed = new ByteArrayOutputStream();
                try (StoredBody stored = writer.write(
                        bucket(),
                        "k",
                        boundedBy(length + more, bytes),
                        piece -> {
                            while (piece.hasRemaining()) {
                                hashed.write(piece.get());
                            }
                        },
                        null,
                        false)) {
                    assertThat(stored.size()).isEqualTo(length);
                    assertThat(hashed.toByteArray()).isEqualTo(bytes);
                    byte[] back = switch (stored.payload()) {
                        case Payload.Inline inlined -> bytes(inlined.bytes());
                        case Payload.Extents(List<ExtentSlice> slices) -> read(slices, 0, length);
                        default -> throw new AssertionError(stored.payload());
                    };
                    assertThat(back).as("%d of %d bytes", length, length + more).isEqualTo(bytes);
                }
            }
        }
        assertThat(store.chunks()).isZero();
    }

    @Test
    void anUncommittedBodyGivesItsChunksBack() throws Exception {
        volume(2, 2);
        try (StoredBody stored = writer.write(bucket(), "k", body(bytes(500_000), 70_000), digest -> {}, null, false)) {
            assertThat(store.chunks()).isEqualTo(4);
            assertThatThrownBy(() -> stored.commit(() -> {
                        throw new RefusedException(Refusal.PRECONDITION_FAILED);
                    }))
                    .isInstanceOf(RefusedException.class);
        }
        assertThat(store.chunks()).isZero();
    }

    @Test
    void aCommitOfUnknownOutcomeKeepsTheChunks() throws Exception {
        volume(2, 2);
        try (StoredBody stored = writer.write(bucket(), "k", body(bytes(500_000), 70_000), digest -> {}, null, false)) {
            assertThatThrownBy(() -> stored.commit(() -> {
                        throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
                    }))
                    .isInstanceOf(RequestException.class);
        }
        assertThat(store.chunks()).isEqualTo(4);
    }

    @Test
    void aBodyThatBreaksOffLeavesNothing() {
        volume(1, 1);
        ObjectBody broken = new ObjectBody() {
            private int reads;

            @Override
            public long length() {
                return 900_000;
            }

            @Override
            public ByteBuffer read() throws IOException {
                if (reads++ == 4) {
                    throw new IOException("gone");
                }
                return ByteBuffer.allocate(100_000);
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
        assertThatThrownBy(() -> writer.write(bucket(), "k", broken, digest -> {}, null, false))
                .isInstanceOf(IOException.class);
        assertThat(store.chunks()).isZero();
    }

    @Test
    void aDiskThatTakesNoChunkSendsTheExtentToAnotherVolume() throws Exception {
        Volume first = volume(1, 1);
        Volume second = volume(1, 1);
        store.faults.put(first.members().getFirst().disk(), Set.of(MemoryChunkStore.Fault.CREATE));
        for (int i = 0; i < 4; i++) {
            byte[] bytes = bytes(100_000);
            List<ExtentSlice> slices = write(bytes, new ByteArrayOutputStream());
            assertThat(slices.getFirst().volume()).isEqualTo(second.id());
        }
    }

    /** A disk that also holds the metadata is too full for its own report, so the map does not show it. */
    @Test
    void theCheckOfAnUploadRefusesAfterTheOnlyDiskHasRefusedAWrite() throws Exception {
        store.faults.put(volume(1, 1).members().getFirst().disk(), Set.of(MemoryChunkStore.Fault.CREATE));
        assertThatThrownBy(() -> write(bytes(100_000), new ByteArrayOutputStream()))
                .isInstanceOf(RequestException.class);
        assertThatThrownBy(() -> writer.room(bucket(), 100_000))
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.error()).isEqualTo(RequestError.INSUFFICIENT_STORAGE));

        // A write would try a busy disk next, whichever volume has the turn.
        health.failed(volume(1, 1).members().getFirst().location(), ChunkError.OVERLOADED);
        for (int turn = 0; turn < 4; turn++) {
            assertThat(writer.room(bucket(), 100_000)).isEqualTo(Long.MAX_VALUE);
            write(bytes(100_000), new ByteArrayOutputStream());
        }
    }

    @Test
    void theCheckOfAnUploadAdmitsOnlyBytesThatFitOnEveryMemberOfAVolume() throws Exception {
        Volume volume = volume(2, 2);
        store.freeBytes.put(volume.members().getFirst().disk(), 900_000L);
        store.freeBytes.put(volume.members().getLast().disk(), 300_000L);
        assertThat(writer.room(bucket(), 100_000)).isEqualTo(128 << 10);
        assertThatThrownBy(() -> writer.room(bucket(), 140_000))
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.error()).isEqualTo(RequestError.INSUFFICIENT_STORAGE));

        volume(2, 2);
        assertThat(writer.room(bucket(), 140_000)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aMemberThatFailsOnTheWayIsLeftOutWhileTheQuorumHolds() throws Exception {
        for (MemoryChunkStore.Fault fault : List.of(MemoryChunkStore.Fault.WRITE, MemoryChunkStore.Fault.COMMIT)) {
            Volume volume = volume(3, 3);
            store.faults.put(volume.members().get(1).disk(), Set.of(fault));
            byte[] bytes = bytes(200_000);
            List<ExtentSlice> slices = write(bytes, new ByteArrayOutputStream());
            assertThat(behind()).containsExactly(volume.id().value() + "/1");
            for (int turn = 0; turn < 3; turn++) {
                assertThat(read(slices, 0, bytes.length)).isEqualTo(bytes);
            }
            group.forgetCalls();
            group.given().noVolumes();
        }
    }

    @Test
    void withoutAQuorumTheClientIsToldToComeBackAndNothingStays() {
        Volume volume = volume(2, 2);
        store.faults.put(volume.members().get(1).disk(), Set.of(MemoryChunkStore.Fault.COMMIT));
        assertThatThrownBy(() -> write(bytes(200_000), new ByteArrayOutputStream()))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
        assertThat(store.chunks()).isZero();
    }

    @Test
    void aDamagedCopyIsReadElsewhereAndReported() throws Exception {
        Volume volume = volume(2, 2);
        byte[] bytes = bytes(200_000);
        List<ExtentSlice> slices = write(bytes, new ByteArrayOutputStream());
        store.faults.put(volume.members().getFirst().disk(), Set.of(MemoryChunkStore.Fault.READ_CORRUPT));
        for (int turn = 0; turn < 2; turn++) {
            assertThat(read(slices, 0, bytes.length)).isEqualTo(bytes);
        }
        assertThat(repairs).containsOnly(volume.id().value() + "/0").isNotEmpty();
    }

    @Test
    void whenNoCopyIsWholeTheAnswerIsAnErrorBeforeAnyByte() throws Exception {
        Volume volume = volume(1, 1);
        List<ExtentSlice> slices = write(bytes(100_000), new ByteArrayOutputStream());
        store.faults.put(volume.members().getFirst().disk(), Set.of(MemoryChunkStore.Fault.READ_CORRUPT));
        assertThatThrownBy(() -> read(slices, 0, 100_000))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.INTERNAL_ERROR));
    }

    @Test
    void aBodyThatIsNeverSentGivesItsBufferBack() throws Exception {
        volume(1, 1);
        List<ExtentSlice> slices = write(bytes(100_000), new ByteArrayOutputStream());
        S3Response.Body body = reader.body(bucket(), "k", found(slices, 0, 100_000), null);
        assertThat(buffers.inUse()).isOne();
        body.close();
    }

    /** Takes nothing of what it is sent. */
    private static final class StalledClient implements ResponseSink {
        private final List<PooledBuffer> lent = new ArrayList<>();
        private long inFlight;

        @Override
        public void write(PooledBuffer buffer) {
            inFlight += buffer.buffer().remaining();
            if (buffer.buffer().remaining() <= COPIED_BYTES) {
                buffer.close();
            } else {
                lent.add(buffer);
            }
        }

        @Override
        public void write(ByteBuffer bytes) {
            inFlight += bytes.remaining();
        }

        @Override
        public void awaitTaken(LongSupplier most) throws IOException {
            if (inFlight > most.getAsLong()) {
                throw new IOException("stalled");
            }
        }

        @Override
        public void flush() {}

        @Override
        public void finish() {}

        @Override
        public void close() {
            lent.forEach(PooledBuffer::close);
        }
    }

    @Test
    void clientsThatTakeNothingLeaveBuffersToOthers() throws Exception {
        volume(1, 1);
        byte[] bytes = bytes(3 * EXTENT_LIMIT + 12_345);
        List<ExtentSlice> open = write(bytes, new ByteArrayOutputStream());
        List<ExtentSlice> sealed = write(bytes, new ByteArrayOutputStream(), sealer());
        List<StalledClient> stalled = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            StalledClient client = new StalledClient();
            stalled.add(client);
            try (S3Response.Body body = reader.body(bucket(), "k", found(open, 0, bytes.length), null)) {
                assertThatThrownBy(() -> body.writeTo(client)).hasMessage("stalled");
            }
        }
        assertThat(stalled.getFirst().lent).isNotEmpty();
        assertThat(buffers.free()).isLessThanOrEqualTo(2);
        assertThat(read(open, 77, bytes.length - 77)).isEqualTo(Arrays.copyOfRange(bytes, 77, bytes.length));
        assertThat(read(sealed, 77, bytes.length - 77, keys())).isEqualTo(Arrays.copyOfRange(bytes, 77, bytes.length));
        stalled.forEach(StalledClient::close);
        assertThat(buffers.inUse()).isZero();
    }
}
