package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.unit.HeapPool;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.compression.Compressor;
import io.coffer.gateway.store.object.MemoryChunkStore.Fault;
import io.coffer.gateway.store.payload.ObjectBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When bodies are compressed, what reading them costs, and what happens when memory, disks or bytes fail. */
class CompressedObjectDataTest extends CompressionFixture {
    private static final int MIB = 1 << 20;

    private List<ExtentSlice> write(String policy, ObjectBody body, boolean sealed) throws Exception {
        try (StoredBody stored =
                writer(policy, 64 * MIB).write(bucket(), "k", body, piece -> {}, sealed ? sealer() : null, true)) {
            List<ExtentSlice> slices = stored.commit(() -> ((Payload.Extents) stored.payload()).slices());
            assertThat(stored.size())
                    .isEqualTo(slices.stream().mapToLong(ExtentSlice::length).sum());
            return slices;
        }
    }

    private List<ExtentSlice> write(byte[] bytes, boolean sealed) throws Exception {
        return write("replica-3", body(bytes, 70_001), sealed);
    }

    private void assertReads(List<ExtentSlice> slices, byte[] bytes) throws Exception {
        assertSame(read(slices, 0, bytes.length, keys()), bytes, 0, bytes.length);
    }

    private static long stored(List<ExtentSlice> slices) {
        return slices.stream().mapToLong(ExtentSlice::extentLength).sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {1001, BLOCK - 1, BLOCK, BLOCK + 1, 4 * BLOCK, 4 * BLOCK + 1, MIB + 7})
    void textShrinksAlsoWhenItIsEncrypted(int length) throws Exception {
        byte[] bytes = text(length);
        for (boolean sealed : new boolean[] {false, true}) {
            List<ExtentSlice> slices = write(bytes, sealed);

            assertThat(stored(slices)).isLessThan(length * 6 / 10);
            assertReads(slices, bytes);
        }
        assertThat(counted("plain")).isEqualTo(2L * length);
    }

    @Test
    void randomBytesAreStoredAsWithoutCompression() throws Exception {
        byte[] bytes = bytes(3 * MIB);
        List<ExtentSlice> slices = write(bytes, false);

        assertThat(slices).singleElement().matches(slice -> !slice.isCompressed());
        assertThat(stored(slices)).isEqualTo(bytes.length);
        assertThat(Stream.of("plain", "stored", "incompressible", "untried", "memory")
                        .map(this::counted))
                .containsExactly(0L, 0L, (long) bytes.length, 0L, 0L);
        assertReads(slices, bytes);
    }

    @Test
    void textBehindRandomBytesIsFoundAndNoExtentHoldsMoreThanEightMebibytes() throws Exception {
        byte[] bytes = joined(bytes(8 * MIB), text(BLOCK), bytes(8 * MIB + 5 * BLOCK));
        List<ExtentSlice> slices = write(bytes, false);

        assertThat(slices).extracting(ExtentSlice::isCompressed).containsExactly(false, true, false);
        assertThat(slices.get(1).extentLength()).isBetween(8L * MIB, 8L * MIB + 2 * BLOCK);
        assertSame(readAhead(found(slices, 0, bytes.length)), bytes, 0, bytes.length);
    }

    @Test
    void whatWouldBecomeThreeCopiesInsteadOfACodeStaysAsItIs() throws Exception {
        int smallBelow = (int) ProtectionPolicy.builtIn("ec-4+2").orElseThrow().smallBelow();
        byte[] bytes = joined(new byte[BLOCK / 5], bytes(smallBelow + 100 - BLOCK / 5));

        assertThat(write(bytes, false)).allMatch(ExtentSlice::isCompressed);
        List<ExtentSlice> coded = write("ec-4+2", body(bytes, 5000), false);
        assertThat(coded).noneMatch(ExtentSlice::isCompressed);
        assertReads(coded, bytes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSmallRangeReadsTheTableAndItsBlock(boolean sealed) throws Exception {
        byte[] bytes = text(3 * MIB);
        List<ExtentSlice> slices = write(bytes, sealed);

        assertSame(read(List.of(slices.getFirst().cut(2 * MIB + 10, 100)), 0, 100, keys()), bytes, 2 * MIB + 10, 100);
        // Encrypted bytes are read in whole blocks of the cipher: one for the table, and two at most for the range.
        assertThat(store.bytesRead.sum()).isLessThan(sealed ? 3 * BLOCK + 1024 : BLOCK / 2);
    }

    @Test
    void aDownloadReadsAheadAndNothingTwice() throws Exception {
        byte[] bytes = text(3 * MIB);
        List<ExtentSlice> slices = new ArrayList<>();
        for (int[] part : new int[][] {{0, 2 * MIB}, {2 * MIB, 2 * MIB + 5000}, {2 * MIB + 5000, 3 * MIB}}) {
            slices.addAll(write("ec-4+2", body(Arrays.copyOfRange(bytes, part[0], part[1]), 9000), false));
        }
        try (SourceBody body = downloads.source(bucket(), "k", found(slices, 0, bytes.length), null)) {
            body.read();
            body.read();
            Awaitility.await().pollDelay(Duration.ZERO).until(() -> pool.inUse() == 1 + ReadAhead.DEPTH);
            while (body.read() != null) {}
        }
        assertThat(store.bytesRead.sum()).isGreaterThanOrEqualTo(stored(slices)).isLessThan(stored(slices) * 3 / 2);
    }

    @Test
    void aDownloadNeedsOnlyOneBuffer() throws Exception {
        byte[] bytes = text(MIB);
        List<ExtentSlice> slices = write(bytes, true);
        List<PooledBuffer> others = buffers.tryAcquire(buffers.count() - 1).orElseThrow();
        try {
            assertReads(slices, bytes);
        } finally {
            others.forEach(PooledBuffer::close);
        }
    }

    @Test
    void anyChangedByteGivesAnErrorOrNoDifference() throws Exception {
        byte[] bytes = joined(text(300), new byte[BLOCK], text(300), new byte[BLOCK], bytes(100));
        List<ExtentSlice> slices = write(bytes, false);
        int errors = 0;
        for (int offset = 0; offset < stored(slices); offset++) {
            store.tamper(offset);
            try {
                assertReads(slices, bytes);
            } catch (RequestException | IOException e) {
                errors++;
            }
            store.tamper(offset);
        }
        assertThat(errors).isGreaterThan((int) stored(slices) * 9 / 10);
        assertReads(slices, bytes);
    }

    @Test
    void compressionYieldsToOtherWorkInThePoolAndGivesItsMemoryBack() throws Exception {
        long room = heap.left(HeapPool.Use.COMPRESSION);
        assertThat(write(text(MIB), false)).allMatch(ExtentSlice::isCompressed);
        assertThat(heap.left(HeapPool.Use.COMPRESSION)).isEqualTo(room);

        heap.add(room);
        assertThat(write(text(MIB), false)).noneMatch(ExtentSlice::isCompressed);
    }

    @Test
    void withLittleMemoryExtentsAreShorterAndWithNoneTheyAreNotCompressed() throws Exception {
        byte[] bytes = text(5 * MIB);
        compressor = new Compressor(2 * MIB, heap);
        List<ExtentSlice> shorter = write(bytes, false);
        assertThat(shorter).hasSizeGreaterThan(1).allMatch(ExtentSlice::isCompressed);
        assertReads(shorter, bytes);

        compressor = new Compressor(MIB, heap);
        List<ExtentSlice> plain = write(bytes, false);
        assertThat(plain).noneMatch(ExtentSlice::isCompressed);
        assertThat(counted("untried")).isEqualTo(bytes.length);
        assertReads(plain, bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1500, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK - 100})
    void aFormMayEndBeforeItsBound(int length) throws Exception {
        for (byte[] bytes : List.of(text(length), bytes(length))) {
            for (boolean sealed : new boolean[] {false, true}) {
                assertReads(write("replica-3", boundedBy(length + 700, bytes), sealed), bytes);
            }
        }
    }

    @Test
    void aWriteThatFailsLeavesNeitherChunksNorMemory() {
        members.forEach(member -> store.faults.put(member.disk(), Set.of(Fault.WRITE)));
        assertThatThrownBy(() -> write(text(MIB), false)).isInstanceOf(RequestException.class);
        store.faults.clear();

        AtomicInteger pieces = new AtomicInteger();
        Consumer<ByteBuffer> breaksOff = piece -> {
            if (pieces.incrementAndGet() == 5) {
                throw new IllegalStateException("broken off");
            }
        };
        assertThatThrownBy(() -> writer("replica-3", 3 * BLOCK)
                        .write(bucket(), "k", body(text(MIB), BLOCK), breaksOff, null, true))
                .hasMessage("broken off");
        assertThat(store.chunks()).isZero();
    }
}
