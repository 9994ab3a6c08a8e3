package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Segment files that vanish or are cut off: their chunks count as missing, and their volume is in doubt. */
final class LostSegmentsTest {
    private static final int LENGTH = 60_000;

    /** Chunks of that length in a segment. */
    private static final int PER_SEGMENT = 16;

    private final CrashableFileSystem files = new CrashableFileSystem();
    private OpenStore store;

    private enum Loss {
        DELETED,
        CUT_OFF,
        EMPTIED;

        void strike(CrashableFileSystem files, String path) throws IOException {
            if (this == DELETED) {
                files.delete(path);
                return;
            }
            try (StorageFile file = files.open(path, OpenMode.READ_WRITE)) {
                file.truncate(this == EMPTIED ? 0 : SegmentHeader.RECORDS_START + 100);
            }
        }
    }

    @BeforeEach
    void open() throws Exception {
        store = OpenStore.on(files);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private void put(long from, long to) throws ChunkException {
        for (long number = from; number < to; number++) {
            store.put(store.address(number), OpenStore.bytes(number, LENGTH));
        }
        store.store.list(store.id(), null, Long.MAX_VALUE, 1); // waits for the index
    }

    private void replace(long number) throws ChunkException {
        byte[] bytes = OpenStore.bytes(number, LENGTH);
        try (ChunkWriter writer = store.store.replace(OpenStore.descriptor(store.address(number), LENGTH))) {
            writer.write(ByteBuffer.wrap(bytes));
            OpenStore.await(writer.commit(OpenStore.checksums(bytes)));
        }
    }

    private String fileOf(ChunkAddress chunk) throws ChunkException {
        return "segments/%016x.seg"
                .formatted(store.disk.lookup(ChunkKey.of(chunk)).place().segment());
    }

    private boolean has(long number) throws ChunkException {
        return store.store.has(store.address(number));
    }

    private void assertVolumeIsInDoubt() {
        assertThat(store.store.doubts()).extracting(Doubt::volume).containsExactly(OpenStore.VOLUME);
    }

    private void reportDoubts() {
        store.store.doubts().forEach(doubt -> doubt.reported().run());
    }

    private void restart() throws Exception {
        store.close();
        open();
    }

    private static void refuses(ChunkError error, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ChunkException.class, e -> assertThat(e.error()).isEqualTo(error));
    }

    @Test
    void laterWritesDoNotHideThatAFileWasCutOff() throws Exception {
        put(0, 1);
        String path = fileOf(store.address(0));
        Loss.CUT_OFF.strike(files, path);
        long number = 0;
        while (fileOf(store.address(number)).equals(path)) {
            store.put(store.address(++number), OpenStore.bytes(number, 100));
        }

        restart();

        assertThat(has(0)).isFalse();
        assertVolumeIsInDoubt();
    }

    @ParameterizedTest
    @EnumSource
    void aStartCountsTheChunksOfAFullSegmentAsMissing(Loss loss) throws Exception {
        put(0, PER_SEGMENT + 1);
        String path = fileOf(store.address(0));
        store.close();
        loss.strike(files, path);
        open();
        assertVolumeIsInDoubt();
        assertThat(has(0)).isFalse();
        assertThat(has(PER_SEGMENT)).isTrue();
        assertThat(store.store.list(store.id(), null, Long.MAX_VALUE, 100))
                .as("others must still learn that the extents exist")
                .hasSize(PER_SEGMENT + 1);
    }

    @ParameterizedTest
    @EnumSource
    void anOpenFileThatIsLostTakesNoMoreChunksAndIsGivenUpAfterTheRepair(Loss loss) throws Exception {
        put(0, 2);
        String path = fileOf(store.address(0));
        byte[] late = OpenStore.bytes(2, LENGTH);
        try (ChunkWriter underWay = store.store.create(OpenStore.descriptor(store.address(2), LENGTH))) {
            underWay.write(ByteBuffer.wrap(late));
            loss.strike(files, path);
            store.disk.doubts().inspectFiles();
            refuses(ChunkError.DISK_FAILED, () -> OpenStore.await(underWay.commit(OpenStore.checksums(late))));
        }
        assertVolumeIsInDoubt();
        assertThat(has(0)).isFalse();
        reportDoubts();
        replace(0);
        replace(1);
        store.tidy();
        assertThat(files.exists(path)).isFalse();
        restart();
        assertThat(store.store.doubts()).isEmpty();
        assertThat(has(0)).isTrue();
        assertThat(store.get(store.address(1), LENGTH)).isEqualTo(OpenStore.bytes(1, LENGTH));
    }

    @Test
    void aHeaderThatAReadFindsDestroyedIsRememberedOverARestart() throws Exception {
        put(0, PER_SEGMENT + 1);
        String path = fileOf(store.address(0));
        restart();
        try (StorageFile file = files.open(path, OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.allocate((int) SegmentHeader.RECORDS_START + LENGTH), 0);
        }
        assertThat(store.get(store.address(1), LENGTH)).isEqualTo(OpenStore.bytes(1, LENGTH));
        refuses(ChunkError.CORRUPT, () -> store.get(store.address(0), LENGTH));
        assertVolumeIsInDoubt();
        reportDoubts();
        restart();
        assertThat(has(1)).isFalse();
    }

    @Test
    void theScrubChecksAHeaderThatReadsHaveSkipped() throws Exception {
        put(0, PER_SEGMENT + 1);
        restart();
        try (StorageFile file = files.open(fileOf(store.address(0)), OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.allocate((int) SegmentHeader.RECORDS_START), 0);
        }
        assertThat(store.get(store.address(0), LENGTH)).isEqualTo(OpenStore.bytes(0, LENGTH));

        store.disk.scrub().step(LENGTH);

        assertVolumeIsInDoubt();
    }

    @Test
    void aNewSegmentIsMissedAfterAKill() throws Exception {
        put(0, 2);
        String path = fileOf(store.address(0));
        store.die(files);
        files.kill();
        files.delete(path);
        open();
        assertVolumeIsInDoubt();
    }

    @Test
    void aFileThatIsPutBackAfterAnOrderlyStopGivesBackTheChunksThatTheIndexNeverKnew() throws Exception {
        put(0, 1);
        put(1, 3);
        String path = fileOf(store.address(0));
        store.die(files);
        files.kill();
        files.rename(path, "found");
        open();
        assertThat(store.store.list(store.id(), null, Long.MAX_VALUE, 100)).hasSize(1);
        store.close();
        files.rename("found", path);
        open();
        put(3, 4);
        for (long number = 0; number < 4; number++) {
            assertThat(store.get(store.address(number), LENGTH)).isEqualTo(OpenStore.bytes(number, LENGTH));
        }
    }

    @Test
    void aChunkThatWasMovedIntoALostSegmentIsNotTakenForItsErasedRecord() throws Exception {
        put(0, PER_SEGMENT + 1);
        restart();
        replace(0);
        String path = fileOf(store.address(0));
        store.reclaim();
        store.die(files);
        files.kill();
        files.delete(path);
        open();
        assertThat(has(0)).isFalse();
    }

    @Test
    void theDoubtOfARebuiltIndexLastsUntilItIsReported() throws Exception {
        put(0, 1);
        store.close();
        files.deleteRecursively("index");
        open();
        restart();
        assertThat(store.store.doubts())
                .extracting(Doubt::volume)
                .singleElement()
                .isNull();
        reportDoubts();
        restart();
        assertThat(store.store.doubts()).isEmpty();
    }

    @Test
    void aReportDoesNotSettleALaterLoss() throws Exception {
        put(0, PER_SEGMENT + 1);
        files.delete(fileOf(store.address(0)));
        store.disk.doubts().inspectFiles();
        Doubt first = store.store.doubts().getFirst();
        files.delete(fileOf(store.address(PER_SEGMENT)));
        store.disk.doubts().inspectFiles();
        first.reported().run();
        assertVolumeIsInDoubt();
    }

    @Test
    void aDiskThatHasLostAllItsFilesGoesOn() throws Exception {
        for (int volume = 1; volume <= 2 * DataserverLimits.MAX_UNREADABLE_SEGMENTS_IN_A_ROW; volume++) {
            store.put(store.address(100 + volume, new VolumeId(100 + volume), 1), OpenStore.bytes(volume, 10));
        }
        put(0, 1);
        store.die(files);
        files.kill();
        deleteAllSegments();
        open();
        deleteAllSegments(); // the free ones that the start has made
        put(1, 2);
        assertThat(store.store.delete(store.address(0))).isTrue();
        store.tidy();
        assertThat(store.disk.status().state()).isEqualTo(Disk.State.HEALTHY);
        assertThat(has(1)).isTrue();
    }

    private void deleteAllSegments() throws IOException {
        for (String name : files.list("segments")) {
            files.delete("segments/" + name);
        }
    }

    @Test
    void aChunkThatWasFoundDamagedIsNotSaidToBeThere() throws Exception {
        put(0, 2);
        try (StorageFile file = files.open(fileOf(store.address(0)), OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(100), SegmentHeader.RECORDS_START + 20_000);
        }
        refuses(ChunkError.CORRUPT, () -> store.get(store.address(0), LENGTH));
        store.reclaim();
        store.damaged.clear(); // repair drops the chunks of a disk that is not a member
        refuses(ChunkError.CORRUPT, () -> has(0));
        assertThat(store.damaged).as("a comparison leaves it to the queue").containsExactly(store.address(0));
        assertThat(has(1)).isTrue();
        assertThat(store.store.doubts()).isEmpty();
    }

    @Test
    void damageForWhichTheListenerHadNoRoomIsToldAgain() throws Exception {
        put(0, 1);
        store.disk.reportDamaged();
        try (StorageFile file = files.open(fileOf(store.address(0)), OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(100), SegmentHeader.RECORDS_START + 20_000);
        }
        store.listenerIsFull = true;
        refuses(ChunkError.CORRUPT, () -> store.get(store.address(0), LENGTH));
        assertThat(store.disk.unreportedChunks()).isOne();
        assertThat(store.disk.hasDamageToReport()).isFalse();
        store.listenerIsFull = false;
        assertThat(store.disk.hasDamageToReport()).isTrue();
        store.disk.reportDamaged();
        assertThat(store.damaged).containsExactly(store.address(0));
        assertThat(store.disk.unreportedChunks()).isZero();
    }

    @Test
    void aCrashDoesNotForgetADamagedChunk() throws Exception {
        put(0, 1);
        try (StorageFile file = files.open(fileOf(store.address(0)), OpenMode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(100), SegmentHeader.RECORDS_START + 20_000);
        }
        refuses(ChunkError.CORRUPT, () -> store.get(store.address(0), LENGTH));
        store.settle();
        store.die(files);
        files.kill();
        open();
        assertThat(store.disk.hasUncountedDamage()).isTrue();
        store.disk.reportDamaged();
        assertThat(store.disk.hasUncountedDamage()).isFalse();
        assertThat(store.damaged).containsExactly(store.address(0));
    }

    @Test
    void aMissingChunkIsRememberedUntilItsRepairHasEnded() throws Exception {
        put(0, 1);
        store.missing.add(store.address(5));
        store.disk.noteMissing();
        store.settle();
        store.die(files);
        files.kill();
        open();
        store.listenerIsFull = true;
        store.disk.noteMissing();
        assertThat(store.disk.unreportedChunks()).isOne();
        store.listenerIsFull = false;
        store.disk.noteMissing();
        assertThat(store.missing).containsExactly(store.address(5));
        assertThat(store.disk.unreportedChunks()).isZero();

        store.missing.set(0, store.address(6));
        store.close();
        open();
        store.disk.noteMissing();
        assertThat(store.missing).containsExactly(store.address(6));
    }
}
