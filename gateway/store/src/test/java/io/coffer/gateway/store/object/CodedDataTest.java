package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.StandInCoder;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.object.MemoryChunkStore.Fault;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.ObjectBody;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects in volumes of {@code ec-4+2} on six nodes, with volumes of three copies beside them. */
class CodedDataTest extends ObjectDataFixture {
    private static final int CELL = Striping.CELL_BYTES;
    private static final int ROW = 4 * CELL;
    private static final VolumeKind CODED = VolumeKind.parse("ec-4+2");
    private static final VolumeId CODED_VOLUME = new VolumeId(1);

    private final List<Member> members = new ArrayList<>();
    private final ObjectWriter codedWriter = new ObjectWriter(
            places,
            reader,
            new DegradedWrites(metadata),
            InstantSource.system(),
            () -> random,
            new ObjectWriter.Settings(0, 4 * ROW, "ec-4+2"));

    @BeforeEach
    void cluster() throws Exception {
        for (int i = 0; i < 6; i++) {
            Member member = new Member(new NodeId(new UUID(1, i)), new DiskId(new UUID(2, i)));
            group.given().node(new Node(member.node(), "s/r/" + i, "host:" + i));
            group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
            members.add(member);
        }
        add(1, CODED, members);
        add(2, VolumeKind.parse("replica-3"), members.subList(3, 6));
    }

    @AfterEach
    @Override
    void everyBufferIsGivenBack() {
        store.thaw.countDown();
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(buffers::requireNoneInUse);
    }

    private void add(long id, VolumeKind kind, List<Member> on) throws Exception {
        group.given().volume(new Volume(new VolumeId(id), 1, kind.toString(), kind.scheme(), Volume.State.OPEN, on));
        maps.refresh();
    }

    private void fail(Fault fault, int... indexes) {
        for (int index : indexes) {
            store.faults.put(members.get(index).disk(), Set.of(fault));
        }
    }

    private List<ExtentSlice> write(byte[] bytes) throws Exception {
        return write(body(bytes, 70_001), null);
    }

    private List<ExtentSlice> write(ObjectBody body, @Nullable BodySealer sealer) throws Exception {
        try (StoredBody stored = codedWriter.write(bucket(), "k", body, piece -> {}, sealer, false)) {
            return stored.commit(() -> ((Payload.Extents) stored.payload()).slices());
        }
    }

    /** A body during which something happens, once so many of its bytes were read. */
    private static ObjectBody disturbed(byte[] bytes, int after, Runnable event) {
        ObjectBody whole = body(bytes, 65_536);
        return new ObjectBody() {
            private int read;

            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public @Nullable ByteBuffer read() throws RequestException, IOException {
                if (read == after) {
                    event.run();
                }
                read += 65_536;
                return whole.read();
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
    }

    private void assertReads(List<ExtentSlice> slices, byte[] bytes) throws Exception {
        assertThat(Arrays.mismatch(read(slices, 0, bytes.length), bytes)).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(ints = {CELL, CELL + 1, ROW - 1, ROW, ROW + 1, 4 * ROW + CELL + 3})
    void anyTwoMembersMayBeLost(int length) throws Exception {
        byte[] bytes = bytes(length);
        List<ExtentSlice> slices = write(bytes);
        assertThat(slices).extracting(ExtentSlice::volume).containsOnly(CODED_VOLUME);
        for (int one = 0; one < 6; one++) {
            for (int other = one; other < 6; other++) {
                store.faults.clear();
                fail(Fault.READ_CORRUPT, one, other);
                assertReads(slices, bytes);
            }
        }
    }

    @Test
    void withThreeMembersLostNothingIsServed() throws Exception {
        List<ExtentSlice> slices = write(bytes(ROW));
        fail(Fault.READ_CORRUPT, 0, 4, 5);

        assertThatThrownBy(() -> read(slices, 0, ROW)).isInstanceOf(RequestException.class);
        assertThat(repairs).contains("1/0", "1/4", "1/5");
    }

    @Test
    void thePaddingIsZerosWhateverTheBuffersHeldBefore() throws Exception {
        write(bytes(ROW));
        ExtentSlice slice = write(bytes(CELL + 1)).getFirst();
        int length = CELL / 4 + 1;
        ByteBuffer[] chunks = new ByteBuffer[6];
        for (int i = 0; i < 6; i++) {
            chunks[i] = ByteBuffer.allocate(length);
            store.read(
                    new ChunkAddress(members.get(i).disk(), CODED_VOLUME, 1, slice.extent(), i),
                    0,
                    chunks[i].duplicate());
        }
        ByteBuffer[] parity = {ByteBuffer.allocate(length), ByteBuffer.allocate(length)};
        ErasureCode.of(new ProtectionScheme.ErasureCoded(4, 2)).encode(Arrays.copyOf(chunks, 4), parity);

        assertThat(chunks[3].slice(length - 3, 3)).isEqualTo(ByteBuffer.allocate(3));
        assertThat(parity).containsExactly(chunks[4], chunks[5]);
    }

    @Test
    void aRangeTouchesOnlyItsOwnBytes() throws Exception {
        byte[] bytes = bytes(2 * ROW + 1000);
        List<ExtentSlice> slices = write(bytes);
        for (int offset : new int[] {0, CELL - 10, ROW - 10, 2 * ROW - 10, 2 * ROW + 240}) {
            store.bytesRead.reset();
            assertThat(read(List.of(slices.getFirst().cut(offset, 600)), 0, 600))
                    .isEqualTo(Arrays.copyOfRange(bytes, offset, offset + 600));
            assertThat(store.bytesRead.sum()).isEqualTo(600);
        }
    }

    @Test
    void encryptedBytesAreReadWithTwoMembersLost() throws Exception {
        for (int length : new int[] {CELL, ROW - 7, 5 * ROW + 1}) {
            store.faults.clear();
            byte[] bytes = bytes(length);
            List<ExtentSlice> slices = write(body(bytes, 70_001), sealer());
            fail(Fault.READ_CORRUPT, 0, 3);
            assertThat(Arrays.mismatch(read(slices, 0, length, keys()), bytes)).isEqualTo(-1);
        }
    }

    @Test
    void membersThatHangAreReadAround() throws Exception {
        byte[] bytes = bytes(2 * ROW);
        List<ExtentSlice> slices = write(bytes);
        fail(Fault.READ_HANGS, 0, 2);

        assertReads(slices, bytes);
        assertThat(places.metrics().value("coffer.reads.rebuilt.bytes")).isGreaterThanOrEqualTo(4L * CELL);
    }

    @Test
    void aMemberThatIsAvoidedIsAskedWhenNothingElseIsLeft() throws Exception {
        byte[] bytes = bytes(ROW);
        List<ExtentSlice> slices = write(bytes);
        fail(Fault.UNAVAILABLE, 4, 5);
        health.slow(members.getFirst().location(), Duration.ofSeconds(10));

        assertReads(slices, bytes);
    }

    @Test
    void shortExtentsAreCopiesForGood() throws Exception {
        ExtentSlice slice = write(bytes(CELL - 1)).getFirst();

        assertThat(slice.volume()).isEqualTo(new VolumeId(2));
        assertThat(slice.standsInFor()).isNull();
    }

    @Test
    void oneMemberThatMissesAWriteIsMarked() throws Exception {
        byte[] bytes = bytes(3 * ROW);
        List<ExtentSlice> slices = write(disturbed(bytes, 2 * ROW, () -> fail(Fault.UNAVAILABLE, 1)), null);

        assertThat(slices.getFirst().volume()).isEqualTo(CODED_VOLUME);
        assertThat(group.calls(MarkBehind.class))
                .flatExtracting(MarkBehind::missed)
                .containsExactly(new MissedWrite(
                        CODED_VOLUME, 1, 1, slices.getFirst().extent().birthMillis()));
        assertReads(slices, bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, CELL, 2 * ROW, 3 * ROW - 65_536})
    void aWriteThatLosesTwoMembersAtAnyPointIsKeptAsCopies(int after) throws Exception {
        byte[] bytes = bytes(3 * ROW);
        List<ExtentSlice> slices = write(disturbed(bytes, after, () -> fail(Fault.UNAVAILABLE, 0, 1)), null);

        assertThat(slices.getFirst().standsInFor()).isEqualTo(CODED);
        assertThat(store.chunks()).as("nothing stays in the coded volume").isEqualTo(3);
        assertReads(slices, bytes);
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATE", "FULL_AT_COMMIT"})
    void aCodeIsNeverWrittenWithoutAMemberThatIsFull(Fault fault) throws Exception {
        byte[] bytes = bytes(3 * ROW);
        fail(fault, 0);
        for (int writes = 1; writes <= 2; writes++) {
            List<ExtentSlice> slices = write(bytes);
            assertThat(slices.getFirst().standsInFor()).isEqualTo(CODED);
            assertThat(store.chunks()).isEqualTo(3 * writes);
            assertReads(slices, bytes);
        }
        fail(fault, 3);
        assertRefusedAsFull(() -> write(bytes));
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "READ_ONLY"})
    void copiesStandInWhileADiskOfTheCodeTakesNoWrites(Disk.State state) throws Exception {
        byte[] bytes = bytes(ROW);
        report(0, state);
        List<ExtentSlice> slices = write(bytes);

        assertThat(slices.getFirst().standsInFor()).isEqualTo(CODED);
        assertThat(group.calls(MarkBehind.class)).isEmpty();
        fail(Fault.READ_CORRUPT, 3, 4);
        assertReads(slices, bytes);
    }

    @Test
    void aCodeGoesOnWithoutANodeThatIsDownButNotWithoutOneThatIsLost() throws Exception {
        report(0, Node.State.DOWN);
        assertThat(write(bytes(ROW)).getFirst().volume()).isEqualTo(CODED_VOLUME);
        report(0, Node.State.LOST);
        assertThat(write(bytes(ROW)).getFirst().standsInFor()).isEqualTo(CODED);
    }

    @Test
    void aCodeGoesOnWithItsQuorumIfTheCopiesLackTheSameDisk() throws Exception {
        report(5, Disk.State.FAILED);

        assertThat(write(bytes(ROW)).getFirst().volume()).isEqualTo(CODED_VOLUME);
        assertThat(store.chunks()).isEqualTo(5);
    }

    private void report(int index, Disk.State state) throws Exception {
        group.execute(new NodeCommand.ReportDisk(members.get(index).disk(), state, 1 << 30, 1 << 30, 0));
        maps.refresh();
    }

    private void report(int index, Node.State state) throws Exception {
        group.execute(new NodeCommand.SetNodeState(members.get(index).node(), state));
        maps.refresh();
    }

    @Test
    void copiesThatTolerateFewerFailuresDoNotStandInForLackOfRoom() throws Exception {
        List<Member> seven = new ArrayList<>(members);
        seven.add(new Member(members.getFirst().node(), new DiskId(new UUID(2, 6))));
        group.given()
                .disk(new Disk(seven.getLast().disk(), seven.getLast().node(), "/e", Disk.State.READ_ONLY, 1 << 30, 0));
        add(3, VolumeKind.parse("ec-2+5"), seven);
        add(4, VolumeKind.parse("replica-5"), members.subList(0, 5));
        ObjectWriter wide = new ObjectWriter(
                places,
                reader,
                new DegradedWrites(metadata),
                InstantSource.system(),
                () -> random,
                new ObjectWriter.Settings(0, 4 * ROW, "ec-2+5"));

        assertRefusedAsFull(() -> wide.write(bucket(), "k", body(bytes(ROW), 70_001), piece -> {}, null, false));
    }

    private void assertRefusedAsFull(ThrowingCallable write) {
        assertThatThrownBy(write)
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.error()).isEqualTo(RequestError.INSUFFICIENT_STORAGE));
        assertThat(group.calls(MarkBehind.class)).isEmpty();
    }

    @Test
    void membersThatNeverCommitAreLeftBehindAndNotAskedAgain() throws Exception {
        byte[] bytes = bytes(2 * ROW);
        fail(Fault.COMMIT_HANGS, 0, 1);
        List<ExtentSlice> slices = write(bytes);

        assertThat(slices.getFirst().standsInFor()).isEqualTo(CODED);
        assertThat(store.chunks()).isEqualTo(3);
        assertReads(slices, bytes);
    }

    @Test
    void aMemberThatMissedAWriteIsNotAskedWhenItIsReadBack() throws Exception {
        byte[] bytes = bytes(2 * ROW);
        fail(Fault.COMMIT_HANGS, 0, 1);
        write(bytes);

        assertThat(repairs).isEmpty();
    }

    @Test
    void inABurstAMemberThatIsLateButMakesProgressIsWaitedFor() throws Exception {
        byte[] bytes = bytes(2 * ROW);
        write(bytes);
        writeAtOnce(8, bytes, () -> fail(Fault.COMMITS_LATE, 5));

        assertThat(store.chunksOn(members.get(5).disk())).isEqualTo(9);
        assertThat(maps.refresh().volumes().get(CODED_VOLUME).members()).allMatch(Member::isCurrent);
    }

    @Test
    void inABurstAMemberThatMakesNoProgressIsLeftBehind() throws Exception {
        byte[] bytes = bytes(2 * ROW);
        write(bytes);
        time.advance(Duration.ofSeconds(10));
        writeAtOnce(8, bytes, () -> fail(Fault.COMMIT_HANGS, 5));

        assertThat(maps.refresh().volumes().get(CODED_VOLUME).members().get(5).isCurrent())
                .isFalse();
    }

    /** Each write begins in the middle of the one before, and the event happens in the middle of the last. */
    private void writeAtOnce(int writes, byte[] bytes, Runnable event) {
        Runnable inner = writes == 1 ? event : () -> writeAtOnce(writes - 1, bytes, event);
        try {
            write(disturbed(bytes, ROW + CELL, inner), null);
            store.faults.replaceAll(
                    (_, faults) -> faults.contains(Fault.COMMIT_HANGS) ? Set.of(Fault.COMMIT) : Set.of());
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aStalledMemberIsAwaitedOnlyIfTheQuorumNeedsIt() throws Exception {
        List<Duration> limits = new ArrayList<>();
        Runnable note =
                () -> limits.add(store.stallLimits.get(members.get(1).disk()).get());

        write(disturbed(bytes(3 * ROW), 2 * ROW, note), null);
        fail(Fault.UNAVAILABLE, 0);
        write(disturbed(bytes(3 * ROW), 2 * ROW, note), null);

        assertThat(limits.getFirst().toSeconds()).isBetween(2L, 8L);
        assertThat(limits.getLast()).hasSeconds(30);
    }

    @Test
    void aWriteThatLosesThreeMembersLateIsRefused() {
        ObjectBody body = disturbed(bytes(3 * ROW), 2 * ROW, () -> fail(Fault.UNAVAILABLE, 0, 1, 2));

        assertThatThrownBy(() -> write(body, null)).isInstanceOf(RequestException.class);
        assertThat(store.chunks()).isZero();
    }

    /** An object whose only extent is a stand-in, as a reader is told of it. */
    private ObjectReply standIn(byte[] bytes) throws Exception {
        fail(Fault.COMMIT, 0, 1);
        Payload payload = new Payload.Extents(write(bytes));
        store.faults.clear();
        time.advance(Duration.ofMinutes(1));
        group.given().bucket(bucket());
        metadata.submit(
                bucket(),
                "k",
                partition -> new ObjectCommand.PutObject(
                        partition,
                        "k",
                        bucket().owner(),
                        "00",
                        bytes.length,
                        null,
                        ObjectAttributes.EMPTY,
                        payload,
                        WriteCondition.NONE,
                        Versioning.UNVERSIONED));
        return lookUp(bytes.length);
    }

    private ObjectReply lookUp(int length) throws Exception {
        return metadata.query(
                bucket(),
                "k",
                partition -> new ObjectQuery.GetObject(
                        partition, "k", VersionSelector.LATEST, new ByteSelection.Range(0, length)));
    }

    private List<ExtentSlice> waiting() {
        return group.ask(new GroupId(1), new ListStandIns(null, 10)).extents();
    }

    @Test
    void aStandInIsCodedOnceAndADownloadThatKnewItsCopiesGoesOn() throws Exception {
        byte[] bytes = bytes(ROW + 5);
        ObjectReply before = standIn(bytes);
        ExtentSlice standIn = waiting().getFirst();
        StandInCoder coder = codedWriter.standInCoder(metadata);

        assertThat(coder.code(standIn)).isTrue();
        assertThat(coder.code(standIn)).as("a second gateway").isFalse();
        assertThat(waiting()).isEmpty();
        assertThat(store.chunks()).as("three copies and one code").isEqualTo(3 + 6);

        for (int i = 0; i < 3; i++) {
            store.delete(new ChunkAddress(members.get(3 + i).disk(), standIn.volume(), 1, standIn.extent(), i));
        }
        assertThat(Arrays.mismatch(send(before, null), bytes)).isEqualTo(-1);
        fail(Fault.READ_CORRUPT, 2, 3);
        assertThat(Arrays.mismatch(send(lookUp(bytes.length), null), bytes)).isEqualTo(-1);
    }

    @Test
    void aStandInStaysUnlessEveryMemberHasItsCode() throws Exception {
        standIn(bytes(ROW));
        fail(Fault.COMMIT, 5);

        assertThat(codedWriter.standInCoder(metadata).code(waiting().getFirst()))
                .isFalse();
        assertThat(waiting()).hasSize(1);
        assertThat(store.chunks()).isEqualTo(3);
    }

    @Test
    void aStandInStaysIfItsParityCannotBeReadBack() throws Exception {
        standIn(bytes(ROW));
        fail(Fault.READ_CORRUPT, 5);

        assertThat(codedWriter.standInCoder(metadata).code(waiting().getFirst()))
                .isFalse();
        assertThat(waiting()).hasSize(1);
        assertThat(store.chunks()).isEqualTo(3);
    }

    @Test
    void aStandInStaysIfItsParityDoesNotMatchItsData() throws Exception {
        standIn(bytes(ROW));
        store.beforeRead = () -> {
            if (store.chunks() == 3 + 6) {
                store.beforeRead = () -> {};
                store.tamperSlot(5);
            }
        };

        assertThat(codedWriter.standInCoder(metadata).code(waiting().getFirst()))
                .isFalse();
        assertThat(waiting()).hasSize(1);
        assertThat(store.chunks()).isEqualTo(3);
    }

    /** Does something while so many uploads wait for their next bytes; they break off afterwards. */
    private void whileStalled(int uploads, Runnable event) {
        ObjectBody body = disturbed(new byte[CELL], 65_536, () -> {
            if (uploads > 1) {
                whileStalled(uploads - 1, event);
            } else {
                event.run();
            }
            throw new CancellationException();
        });
        assertThatThrownBy(() -> write(body, null)).isInstanceOf(CancellationException.class);
    }

    @Test
    void whenStalledUploadsHoldAllParityOthersAreKeptAsCopies() throws Exception {
        List<List<ExtentSlice>> written = new ArrayList<>();
        whileStalled(128, () -> written.add(assertDoesNotThrow(() -> write(bytes(ROW)))));
        assertThat(written.getFirst().getFirst().standsInFor()).isEqualTo(CODED);

        assertThat(write(bytes(ROW)).getFirst().volume()).isEqualTo(CODED_VOLUME);
    }
}
