package io.coffer.dataserver.chunk;

import static io.coffer.dataserver.chunk.ChunkStoreContract.refuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.DiskMaintenance;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.RecordPlace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The blocks that a disk takes from its file system, beside the bytes of its chunks. */
final class SpaceTest {
    private static final long MIB = 1L << 20;
    private static final long LARGE_DISK = 512L << 30;
    private static final long SMALL_DISK = 32 * MIB;
    private static final DiskOptions SHORT_SEGMENTS = new DiskOptions(2 * MIB, 64 << 10, -1, MIB, MIB);

    /** Too short for a hole. */
    private static final int LENGTH = 60_000;

    /** Two segments of marks, the index, and the headers of segments. */
    private static final long OVERHEAD = 2 * DataserverLimits.DEFAULT_MARKS_SEGMENT_BYTES + MIB / 2;

    private CrashableFileSystem sound;
    private FaultyFileSystem files;
    private OpenStore store;
    private DiskMaintenance upkeep;

    private void create(long diskBytes, DiskOptions options) throws Exception {
        sound = new CrashableFileSystem(4096, diskBytes);
        files = new FaultyFileSystem(sound);
        open(options);
    }

    private void open(DiskOptions options) throws Exception {
        store = OpenStore.on(files, options);
        upkeep = new DiskMaintenance(store.disk, MaintenanceRates.DEFAULT, new ManualTime(1));
    }

    @AfterEach
    void close() throws Exception {
        files.clear();
        store.close();
    }

    private ChunkAddress address(long volume, long number) {
        return store.address(1000 * volume + number, new VolumeId(volume), 1);
    }

    private void put(long volume, long from, long to) throws ChunkException {
        for (long number = from; number < to; number++) {
            store.put(address(volume, number), OpenStore.bytes(number, LENGTH));
            store.settle();
        }
    }

    private void delete(long volume, long from, long to) throws ChunkException {
        for (long number = from; number < to; number++) {
            assertThat(store.store.delete(address(volume, number))).isTrue();
        }
    }

    private void assertReadable(long volume, long from, long to) throws ChunkException {
        for (long number = from; number < to; number++) {
            assertThat(store.get(address(volume, number), LENGTH)).isEqualTo(OpenStore.bytes(number, LENGTH));
        }
    }

    private RecordPlace place(long volume, long number) throws ChunkException {
        return store.disk.lookup(ChunkKey.of(address(volume, number))).place();
    }

    private void pass(Duration time) throws ChunkException {
        for (long second = 0; second < time.toSeconds(); second++) {
            store.settle();
            upkeep.step(TimeUnit.SECONDS.toNanos(1));
        }
    }

    private long usedBytes() throws IOException {
        return sound.space().totalBytes() - sound.space().usableBytes();
    }

    private long liveBytes() {
        return store.disk.status().liveBytes();
    }

    private void fillFromOutside(long leftBytes) throws IOException {
        try (StorageFile other = sound.open("other", OpenMode.CREATE)) {
            other.allocate(other.size(), sound.space().usableBytes() - leftBytes);
        }
    }

    @Test
    void aLargeDiskAllocatesLessAheadThanItHasData() throws Exception {
        create(LARGE_DISK, DiskOptions.DEFAULT);
        assertThat(usedBytes()).isLessThan(OVERHEAD);
        for (int round = 0; round < 8; round++) {
            for (int volume = 1; volume <= 20; volume++) {
                put(volume, round, round + 1);
                assertThat(usedBytes()).isLessThan(OVERHEAD + 2 * liveBytes());
            }
        }
    }

    @Test
    void aSmallDiskAllocatesLessThanOnePercentAhead() throws Exception {
        create(SMALL_DISK, SHORT_SEGMENTS);
        long overhead = usedBytes() + MIB / 2;
        for (int volume = 1; volume <= 10; volume++) {
            put(volume, 0, 17);
            assertThat(usedBytes()).isLessThan(overhead + liveBytes() + SMALL_DISK / 100);
        }
    }

    @Test
    void mostRecordsFindTheirBlocksAllocated() throws Exception {
        create(LARGE_DISK, DiskOptions.DEFAULT);
        put(1, 0, 20);
        FaultRule allocations = files.inject(Operation.ALLOCATE, new Fault.Before(() -> {}));
        put(1, 20, 120);
        assertThat(allocations.fired()).isBetween(1L, 8L);
    }

    @Test
    void deletedBytesComeBackFromOpenSegments() throws Exception {
        create(LARGE_DISK, DiskOptions.DEFAULT);
        put(1, 0, 60);
        put(2, 0, 60);
        delete(1, 0, 60);
        delete(2, 0, 55);

        pass(Duration.ofSeconds(8));

        assertThat(usedBytes()).isLessThan(OVERHEAD + 2 * 5 * LENGTH);
        assertReadable(2, 55, 60);
    }

    @Test
    void segmentsAreRecycledOnlyWhileTheDiskHasMoreData() throws Exception {
        create(LARGE_DISK, SHORT_SEGMENTS);
        long empty = usedBytes();
        put(1, 0, 150);
        pass(Duration.ofMinutes(5));
        put(2, 0, 10);
        long recycled = place(2, 0).segment();
        delete(2, 0, 10);
        pass(Duration.ofSeconds(3));
        assertThat(sound.exists("segments/%016x.seg".formatted(recycled))).isTrue();

        delete(1, 0, 150);
        pass(Duration.ofSeconds(3));

        assertThat(usedBytes()).isLessThan(empty + MIB / 2);
    }

    @Test
    void anIdleSegmentIsClosedAndStaysWhereItIs() throws Exception {
        create(LARGE_DISK, DiskOptions.DEFAULT);
        put(1, 0, 40);
        RecordPlace first = place(1, 0);

        pass(Duration.ofMinutes(10));
        assertThat(usedBytes()).isLessThan(OVERHEAD + liveBytes());
        put(1, 40, 41);
        pass(Duration.ofSeconds(5));

        assertThat(place(1, 40).segment()).isNotEqualTo(first.segment());
        assertThat(place(1, 0)).isEqualTo(first);
    }

    @Test
    void rareWritesDoNotLeaveOneFileEach() throws Exception {
        create(LARGE_DISK, DiskOptions.DEFAULT);
        for (int number = 0; number < 30; number++) {
            put(1, number, number + 1);
            pass(Duration.ofSeconds(4));
            store.disk.reclaim().closeIdleSegments();
            store.disk.reclaim().closeIdleSegments();
        }
        assertThat(sound.list("segments")).hasSizeLessThan(10);
        assertReadable(1, 0, 30);
    }

    @Test
    void aDiskWithoutRoomForASegmentTakesTheChunksThatFit() throws Exception {
        create(SMALL_DISK, SHORT_SEGMENTS);
        long reserve = 2 * SHORT_SEGMENTS.segmentBytes();
        fillFromOutside(reserve + 3 * MIB / 2);
        for (int volume = 1; volume <= 4; volume++) {
            put(volume, 0, 1);
        }
        refuses(ChunkError.DISK_FULL, () -> store.put(address(1, 1), OpenStore.bytes(1, 1_500_000)));
        pass(Duration.ofSeconds(2));
        assertThat(store.disk.status().state()).as("for the cluster to see").isEqualTo(Disk.State.READ_ONLY);

        pass(Duration.ofSeconds(DataserverLimits.CHECKS_AFTER_REFUSAL));
        put(1, 1, 10);

        assertReadable(1, 0, 10);
        assertThat(sound.space().usableBytes()).isGreaterThanOrEqualTo(reserve);
    }

    @Test
    void aFullDiskGetsBackTheSpaceOfAMemberAndOfScatteredChunks() throws Exception {
        create(SMALL_DISK, SHORT_SEGMENTS);
        put(1, 0, 25);
        put(2, 0, 25);
        fillFromOutside(2 * SHORT_SEGMENTS.segmentBytes());
        refuses(ChunkError.DISK_FULL, () -> put(3, 0, 1));
        long full = usedBytes();

        delete(1, 0, 15);
        pass(Duration.ofSeconds(5));
        assertThat(full - usedBytes()).isGreaterThan(13L * LENGTH);
        delete(2, 0, 25);
        pass(Duration.ofSeconds(3));

        assertThat(full - usedBytes()).isGreaterThan(36L * LENGTH);
        put(3, 0, 20);
        assertReadable(1, 15, 25);
    }

    @Test
    void aWriteThatHasBegunEndsAlthoughAnotherProgramFillsTheDisk() throws Exception {
        create(SMALL_DISK, SHORT_SEGMENTS);
        put(1, 0, 1);
        byte[] bytes = OpenStore.bytes(1, 900_000);
        try (ChunkWriter writer = store.store.create(OpenStore.descriptor(address(1, 1), bytes.length))) {
            fillFromOutside(0);
            pass(Duration.ofSeconds(1));
            writer.write(ByteBuffer.wrap(bytes));
            OpenStore.await(writer.commit(OpenStore.checksums(bytes)));
        }
        sound.delete("other");
        assertThat(store.get(address(1, 1), bytes.length)).isEqualTo(bytes);
    }

    @Test
    void aFailedAllocationRefusesOneChunk() throws Exception {
        create(SMALL_DISK, SHORT_SEGMENTS);
        put(1, 0, 1);
        files.inject(Operation.ALLOCATE, new Fault.NoSpace()).times(1);
        refuses(ChunkError.DISK_FULL, () -> put(1, 1, 2));

        pass(Duration.ofSeconds(1));
        put(1, 1, 3);

        assertReadable(1, 0, 3);
    }

    /** Earlier releases allocated the whole of each segment. */
    @Test
    void aStartGivesBackTheUnwrittenBlocksOfFullyAllocatedSegments() throws Exception {
        create(LARGE_DISK, DiskOptions.DEFAULT);
        put(1, 0, 3);
        put(2, 0, 3);
        pass(Duration.ofSeconds(1));
        store.close();
        for (String name : sound.list("segments")) {
            try (StorageFile file = sound.open("segments/" + name, OpenMode.READ_WRITE)) {
                file.allocate(0, file.size());
            }
        }
        assertThat(usedBytes()).isGreaterThan(3 * DataserverLimits.DEFAULT_SEGMENT_BYTES);

        open(DiskOptions.DEFAULT);
        put(1, 3, 4);

        assertThat(usedBytes()).isLessThan(OVERHEAD + 2 * MIB);
        assertReadable(1, 0, 4);
        assertReadable(2, 0, 3);
    }
}
