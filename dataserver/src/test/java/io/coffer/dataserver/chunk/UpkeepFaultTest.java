package io.coffer.dataserver.chunk;

import static io.coffer.dataserver.chunk.ChunkStoreContract.refuses;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.time.ManualTime;
import io.coffer.dataserver.background.DiskMaintenance;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.RecordPlace;
import io.coffer.dataserver.format.SegmentHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Upkeep of disks that answer with errors: nothing is freed or given up because of them, and the rest goes on. */
final class UpkeepFaultTest {
    private static final int LENGTH = 60_000;

    /** Chunks of that length in a segment. */
    private static final int PER_SEGMENT = 16;

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final CrashableFileSystem sound = new CrashableFileSystem();
    private final FaultyFileSystem files = new FaultyFileSystem(sound);
    private OpenStore store;

    @BeforeEach
    void open() throws Exception {
        store = OpenStore.on(files);
    }

    @AfterEach
    void close() throws Exception {
        files.clear();
        store.close();
    }

    private void put(long from, long to) throws Exception {
        for (long number = from; number < to; number++) {
            store.put(store.address(number), OpenStore.bytes(number, LENGTH));
        }
    }

    private void assertReadable(long number) throws Exception {
        assertThat(store.get(store.address(number), LENGTH)).isEqualTo(OpenStore.bytes(number, LENGTH));
    }

    private RecordPlace place(long number) throws Exception {
        return store.disk.lookup(ChunkKey.of(store.address(number))).place();
    }

    private static String path(long segment) {
        return "segments/%016x.seg".formatted(segment);
    }

    /** Reads of these bytes of a segment fail. */
    private FaultRule unreadable(long segment, long from, long to) {
        return files.inject(
                attempt -> attempt.is(Operation.READ)
                        && attempt.path().equals(path(segment))
                        && attempt.position() < to
                        && attempt.position() + attempt.length() > from,
                new Fault.InputOutputError());
    }

    /** The upkeep looks while chunks are written and indexed, so it may take any segment for an empty one. */
    @Test
    void aSegmentWithAChunkIsNotFreedWhateverTheUpkeepSaw() throws Exception {
        put(0, 3 * PER_SEGMENT);
        for (int number = 0; number < PER_SEGMENT; number++) {
            store.store.delete(store.address(number));
        }
        store.disk.reclaim().eraseDead();
        assertThat(store.disk.reclaim().free(segment -> true, Long.MAX_VALUE)).isPositive();
        for (int number = PER_SEGMENT; number < 3 * PER_SEGMENT; number++) {
            assertReadable(number);
        }
    }

    /** Rebalancing adds the bytes of a moved member to the free ones, so it would miss space that is in neither number. */
    @Test
    void freedSpaceIsReportedAtOnce() throws Exception {
        put(0, 12 * PER_SEGMENT);
        for (int number = 0; number < 12 * PER_SEGMENT; number++) {
            store.store.delete(store.address(number));
        }
        store.settle();
        long before = store.disk.status().freeBytes();

        store.disk.reclaim().eraseDead();
        store.disk.reclaim().free(segment -> true, Long.MAX_VALUE);

        assertThat(store.disk.status().freeBytes()).isGreaterThan(before + 6L * PER_SEGMENT * LENGTH);
    }

    /** The index may be older than the erasing, which is then done once more. */
    @Test
    void nothingIsWrittenWhereARecordIsErasedAgainAfterAKill() throws Exception {
        ChunkWriter unfinished = store.store.create(OpenStore.descriptor(store.address(0), LENGTH));
        put(1, 2);
        RecordPlace erased = place(1);
        store.store.delete(store.address(1));
        store.disk.reclaim().free(segment -> true, Long.MAX_VALUE); // which makes the index durable
        assertThat(store.disk.reclaim().eraseDead()).isPositive();
        store.die(sound);
        sound.kill();
        unfinished.close();
        store = OpenStore.on(files);
        put(2, 6);
        assertThat(place(2).segment()).isEqualTo(erased.segment());
        store.tidy();
        for (int number = 2; number < 6; number++) {
            assertReadable(number);
        }
    }

    @Test
    void aHeaderThatCannotBeReadAtAStartCostsNothing() throws Exception {
        put(0, 1);
        store.store.delete(store.address(0));
        store.close();
        store = OpenStore.on(files);
        put(1, 11); // into the segment that the index knows as empty
        long segment = place(1).segment();
        store.die(sound);
        sound.kill();
        FaultRule rule = unreadable(segment, 0, SegmentHeader.RECORDS_START);
        store = OpenStore.on(files);
        assertThat(rule.fired()).isPositive();
        store.tidy();
        assertThat(sound.exists(path(segment))).isTrue();
        store.close();
        rule.stop();
        store = OpenStore.on(files);
        for (int number = 1; number < 11; number++) {
            assertReadable(number);
        }
    }

    @Test
    void aPageThatCannotBeReadAtAStartIsLookedAtAgainByTheNext() throws Exception {
        put(0, 1);
        // A new segment makes the index durable, which must not include the later chunks.
        store.settle();
        put(1, 10);
        RecordPlace lost = place(4);
        store.die(sound);
        sound.kill();
        FaultRule rule = unreadable(lost.segment(), lost.offset(), lost.offset() + 4096);
        store = OpenStore.on(files);
        for (int number = 0; number < 10; number++) {
            if (number == 4) {
                refuses(ChunkError.NOT_FOUND, () -> store.get(store.address(4), LENGTH));
            } else {
                assertReadable(number);
                store.store.delete(store.address(number));
            }
        }
        assertThat(store.store.doubts()).extracting(Doubt::volume).containsExactly(OpenStore.VOLUME);
        store.store.doubts().forEach(doubt -> doubt.reported().run());
        store.tidy();
        store.close();
        rule.stop();
        store = OpenStore.on(files);
        assertReadable(4);
        assertThat(store.store.doubts()).isEmpty();
        assertThat(store.store.list(store.id(), null, Long.MAX_VALUE, 100)).hasSize(1);
    }

    /** Nothing but its bytes says of the newest record whether it was ever finished. */
    @Test
    void theNewestRecordIsKeptIfItCannotBeReadAtAStart() throws Exception {
        put(0, 1);
        RecordPlace newest = place(0);
        store.die(sound);
        sound.kill();
        FaultRule rule = unreadable(newest.segment(), newest.offset() + 8192, newest.offset() + 12_288);
        store = OpenStore.on(files);
        refuses(ChunkError.DISK_FAILED, () -> store.get(store.address(0), LENGTH));
        store.tidy();
        rule.stop();
        assertReadable(0);
    }

    /** Until a dead record is erased, the mark of its deletion is needed. */
    @Test
    void aDeletedChunkStaysDeletedThoughItCouldNotBeErased() throws Exception {
        put(0, 2 * PER_SEGMENT);
        long segment = place(0).segment();
        store.close();
        FaultRule rule = unreadable(segment, 0, SegmentHeader.RECORDS_START);
        store = OpenStore.on(files);
        assertThat(store.store.delete(store.address(0))).isTrue();
        for (int number = PER_SEGMENT; number < 2 * PER_SEGMENT; number++) {
            store.store.delete(store.address(number)); // enough marks for another segment of them
        }
        store.tidy();
        rule.stop();
        store.close();
        sound.deleteRecursively("index");
        store = OpenStore.on(files);
        refuses(ChunkError.NOT_FOUND, () -> store.get(store.address(0), LENGTH));
        assertReadable(1);
    }

    @Test
    void aDiskWithoutSpaceForAHoleGoesOn() throws Exception {
        int length = 200_000; // long enough for a hole
        store.put(store.address(0), OpenStore.bytes(0, length));
        store.store.delete(store.address(0));
        FaultRule rule = files.inject(Operation.PUNCH_HOLE, new Fault.NoSpace());
        store.tidy();
        assertThat(rule.fired()).isPositive();
        assertThat(store.disk.counters().erasedRecords.sum()).isEqualTo(1);
        assertThat(store.store.disks().getFirst().state()).isEqualTo(Disk.State.HEALTHY);
        put(1, 2);
        assertReadable(1);
    }

    @Test
    void aStartReadsWhatTheIndexDoesNotCoverOnce() throws Exception {
        int volumes = 8;
        for (int volume = 1; volume <= volumes; volume++) {
            store.put(store.address(volume, new VolumeId(volume), 1), OpenStore.bytes(volume, 10_000));
        }
        store.die(sound);
        sound.kill();
        AtomicLong bytes = new AtomicLong();
        files.inject(
                attempt -> {
                    if (attempt.is(Operation.READ) && attempt.path().startsWith("segments/")) {
                        bytes.addAndGet(attempt.length());
                    }
                    return false;
                },
                new Fault.InputOutputError());
        store = OpenStore.on(files);
        assertThat(bytes.get()).isBetween(volumes * OpenStore.SMALL.segmentBytes() / 2, (volumes + 2L) << 20);
    }

    @Test
    void oneBadSectorCostsOneChunkAndUpkeepGoesOn() throws Exception {
        int segments = 8;
        put(0, PER_SEGMENT * segments + 1);
        List<Integer> kept = new ArrayList<>();
        for (int number = 0; number < PER_SEGMENT * segments; number++) {
            if (number % PER_SEGMENT < 3) {
                kept.add(number);
            } else {
                store.store.delete(store.address(number));
            }
        }
        int victim = 3 * PER_SEGMENT;
        long sector = place(victim).offset() + 8192;
        FaultRule rule = unreadable(place(victim).segment(), sector, sector + 4096);
        MaintenanceRates rates = new MaintenanceRates(64 << 20, Duration.ofSeconds(60), 64 << 20);
        DiskMaintenance upkeep = new DiskMaintenance(store.disk, rates, new ManualTime(1));
        for (int step = 0; step < 4000; step++) {
            upkeep.step(STEP_NANOS);
        }
        assertThat(rule.fired()).isPositive();
        assertThat(store.damaged).containsOnly(store.address(victim));
        assertThat(store.store.disks().getFirst().state()).isEqualTo(Disk.State.HEALTHY);
        assertThat(store.disk.counters().freedSegments.sum()).isGreaterThanOrEqualTo(segments - 1);
        assertThat(store.disk.counters().scrubbedBytes.sum()).isGreaterThan(3L * kept.size() * LENGTH);
        for (int number : kept) {
            if (number != victim) {
                assertReadable(number);
            }
        }
        refuses(ChunkError.DISK_FAILED, () -> store.get(store.address(victim), LENGTH));
        rule.stop();
        assertReadable(victim);
    }
}
