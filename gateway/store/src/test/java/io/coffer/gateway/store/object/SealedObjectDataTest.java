package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Payload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.WrappingKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests {@link ObjectWriter} and {@link ObjectReader} with encrypted bodies. */
class SealedObjectDataTest extends ObjectDataFixture {
    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_5;
    }

    @Test
    void aSealedBodyIsReadBackFromAnyOffsetInPiecesOfItsOwn() throws Exception {
        volume(3, 3);
        byte[] bytes = bytes(3 * EXTENT_LIMIT + 12_345);
        ByteArrayOutputStream hashed = new ByteArrayOutputStream();
        List<ExtentSlice> slices = write(bytes, hashed, sealer());
        assertThat(hashed.toByteArray()).as("digests are of what came").isEqualTo(bytes);
        assertThat(slices).hasSizeGreaterThan(3).allMatch(slice -> !slice.seal().isNone());
        assertThat(slices.stream().mapToLong(ExtentSlice::length).sum()).isEqualTo(bytes.length);
        assertThat(slices).allMatch(slice -> slice.extentLength() <= EXTENT_LIMIT);
        int first = (int) slices.getFirst().length();
        for (int from : new int[] {0, 1, 65_535, 65_536, first - 1, first, 2 * first + 77, bytes.length - 1}) {
            assertThat(read(slices, from, bytes.length - from, keys()))
                    .isEqualTo(Arrays.copyOfRange(bytes, from, bytes.length));
        }
        // A part of an extent, as a copy of a range has it, and the same again behind it.
        ExtentSlice part = slices.get(1).cut(70_000, 100);
        byte[] expected = Arrays.copyOfRange(bytes, first + 70_000, first + 70_100);
        assertThat(read(List.of(part, part), 0, 200, keys()))
                .isEqualTo(ByteBuffer.allocate(200).put(expected).put(expected).array());
    }

    @Test
    void aRangeOfASealedBodyReadsItsBlocksAndTheTagsOnly() throws Exception {
        volume(1, 1);
        byte[] bytes = bytes(260_000);
        List<ExtentSlice> slices = write(bytes, new ByteArrayOutputStream(), sealer());
        store.bytesRead.reset();
        List<ExtentSlice> range = List.of(slices.getFirst().cut(65_530, 10));
        assertThat(read(range, 0, 10, keys())).isEqualTo(Arrays.copyOfRange(bytes, 65_530, 65_540));
        assertThat(store.bytesRead.sum()).isEqualTo(2 * SealedLayout.BLOCK_BYTES + SealedLayout.tagBytes(bytes.length));
    }

    @Test
    void theTagsComeOnTopOfTheExtentLimitOnceAllProcessesAcceptThat() throws Exception {
        volume(1, 1);
        byte[] bytes = bytes(EXTENT_LIMIT);
        WrappingKey ofStore = new WrappingKey(new DataSeal.Wrapper(new UUID(1, 1), 1), new byte[32], "");
        assertThat(metadata.hasReached(KnownVersions.RELEASE_0_6)).isFalse();
        assertThat(write(bytes, new ByteArrayOutputStream(), ofStore.sealer(new SecureRandom(), null)))
                .hasSize(2)
                .allMatch(slice -> slice.extentLength() <= EXTENT_LIMIT);

        group.upgradedTo(KnownVersions.RELEASE_0_6);
        assertThat(metadata.hasReached(KnownVersions.RELEASE_0_6)).isTrue();
        List<ExtentSlice> slices = write(bytes, new ByteArrayOutputStream(), ofStore.sealer(new SecureRandom(), null));
        assertThat(slices).hasSize(1);
        assertThat(read(slices, 0, bytes.length, new DataKeys(_ -> ofStore))).isEqualTo(bytes);
        assertThat(write(bytes, new ByteArrayOutputStream(), sealer()))
                .as("under a customer's key, whose extents an earlier release may get")
                .hasSize(2)
                .allMatch(slice -> slice.extentLength() <= EXTENT_LIMIT);
    }

    @Test
    void sealedBytesThatWereChangedAreNeverSent() throws Exception {
        volume(1, 1);
        List<ExtentSlice> slices = write(bytes(100_000), new ByteArrayOutputStream(), sealer());
        store.tamper(99_999);
        assertThatThrownBy(() -> read(slices, 0, 100_000, keys()))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.INTERNAL_ERROR));
        assertThatThrownBy(() -> read(slices, 0, 100_000, null))
                .as("without keys")
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.INTERNAL_ERROR));
    }

    @Test
    void aSmallSealedBodyIsInlinedToo() throws Exception {
        byte[] bytes = bytes(1000);
        try (StoredBody stored = writer.write(bucket(), "k", body(bytes, 400), digest -> {}, sealer(), false)) {
            Payload.Inline inline = (Payload.Inline) stored.payload();
            assertThat(stored.size()).isEqualTo(1000);
            assertThat(inline.bytes().remaining()).isEqualTo(SealedLayout.sealedLength(1000));
            DataRun run = new DataRun.InlineRun(inline.bytes(), 10, 20, inline.seal());
            assertThat(send(new ObjectReply(version(1000), 10, 20, List.of(run)), keys()))
                    .isEqualTo(Arrays.copyOfRange(bytes, 10, 30));
        }
        try (StoredBody stored = writer.write(bucket(), "k", body(new byte[0], 1), digest -> {}, sealer(), false)) {
            assertThat(stored.payload()).isEqualTo(new Payload.Inline(ByteBuffer.allocate(0)));
        }
    }

    @Test
    void aSealedBodyMayEndEarly() throws Exception {
        volume(1, 1);
        for (int length : new int[] {0, 500, 100_000, EXTENT_LIMIT + 5_000}) {
            byte[] bytes = bytes(length);
            ObjectBody body = boundedBy(length + 300L, bytes);
            try (StoredBody stored = writer.write(bucket(), "k", body, digest -> {}, sealer(), false)) {
                assertThat(stored.size()).isEqualTo(length);
                if (stored.payload() instanceof Payload.Extents(List<ExtentSlice> slices)) {
                    assertThat(read(slices, 0, length, keys())).isEqualTo(bytes);
                }
            }
        }
    }
}
