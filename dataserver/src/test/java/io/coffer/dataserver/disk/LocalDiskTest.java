package io.coffer.dataserver.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultRule;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.dataserver.format.DataserverLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LocalDiskTest {
    private static final DiskDirectory.Owner OWNER = new DiskDirectory.Owner(
            new ClusterId(new UUID(1, 2)), new NodeId(new UUID(3, 4)), null, ClusterMap.EMPTY, null);
    private static final DiskOptions OPTIONS = new DiskOptions(1L << 20, 64L << 10, 0, 64L << 10, 64L << 10);

    /** A reader that knows a segment from before it was freed looks at it for a moment. */
    @Test
    void aFreeSegmentThatIsPinnedIsUsedLater() throws Exception {
        try (LocalDisk disk = started(new CrashableFileSystem(), OPTIONS)) {
            Segment free = disk.segments().stream()
                    .filter(segment -> segment.phase() == Segment.Phase.FREE && segment.size() == 1L << 20)
                    .findFirst()
                    .orElseThrow();
            free.pin();
            Region elsewhere = disk.reserve(1, 0, 4096, false);
            assertThat(elsewhere.segment()).isNotSameAs(free);
            elsewhere.abandon();
            free.unpin();
            Region region = disk.reserve(2, 0, 4096, false);
            assertThat(region.segment()).isSameAs(free);
            region.abandon();
        }
    }

    @Test
    void theMembersOfManyVolumesKeepTheirSegments() throws Exception {
        try (LocalDisk disk = started(new CrashableFileSystem(), OPTIONS)) {
            Set<Segment> used = new HashSet<>();
            for (int record = 0; record < 3 * 200; record++) {
                Region region = disk.reserve(1 + record % 200, 0, 4096, false);
                used.add(region.segment());
                region.abandon();
            }
            assertThat(used).hasSize(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"256, 26, 0.99", "1024, 60, 0.99"})
    void aSmallDiskWithManyMembersIsFullOfRecordsAndNotOfEmptySegments(long diskMiB, int members, double part)
            throws Exception {
        try (LocalDisk disk = started(new CrashableFileSystem(4096, diskMiB << 20), DiskOptions.DEFAULT)) {
            long promised = disk.freeBytes();
            assertThat((double) fill(disk, members) / promised).isGreaterThan(part);
            assertThat(disk.freeBytes()).as("free bytes of a full disk").isZero();
        }
    }

    @Test
    void idleMembersGiveUpTheirBlocksWhenSpaceIsTight() throws Exception {
        try (LocalDisk disk = started(new CrashableFileSystem(4096, 4L << 30), DiskOptions.DEFAULT)) {
            long promised = disk.freeBytes();
            for (int idle = 100; idle < 150; idle++) {
                disk.reserve(idle, 0, 4 << 20, false).abandon();
            }
            long stored = fill(disk, 10);
            disk.checkSpace();
            for (Segment segment : disk.segments()) {
                if (segment.phase() == Segment.Phase.FULL) {
                    disk.trim(segment);
                }
            }
            disk.checkSpace();
            stored += fill(disk, 10);
            assertThat((double) stored / promised).isGreaterThan(0.99);
        }
    }

    @Test
    void aDiskWhoseDirectoryWasEmptiedIsGivenUp() throws Exception {
        CrashableFileSystem files = new CrashableFileSystem();
        try (LocalDisk disk = started(files, OPTIONS)) {
            disk.drive().check();
            assertThat(disk.health().isReadable()).isTrue();
            for (String name : files.list("")) {
                files.deleteRecursively(name);
            }
            disk.drive().check();
            assertThat(disk.health().reason()).contains("removed, emptied or unmounted");
            assertThat(disk.health().isReadable()).isFalse();
            disk.directory().obey(ClusterMap.of(7, List.of(), List.of(), List.of()));
            assertThat(disk.directory().storeObeyed()).isFalse();
        }
        assertThat(files.list("")).as("what the next start finds").isEmpty();
    }

    @Test
    void aFailedSyncOfCachedBytesFailsTheirLaterCommit() throws Exception {
        FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
        try (LocalDisk disk = started(files, OPTIONS)) {
            Region region = disk.reserve(1, 0, 4096, false);
            FaultRule rule = files.inject(attempt -> attempt.is(Operation.SYNC), new Fault.InputOutputError())
                    .times(1);
            disk.cached(region, DataserverLimits.MAX_CACHED_BYTES);
            Awaitility.await().until(() -> rule.fired() == 1);

            List<ChunkError> failures = new ArrayList<>();
            disk.commit(region, disk.begin(), new CommitOutcome() {
                @Override
                public void durable() {}

                @Override
                public void failed(ChunkException why) {
                    failures.add(why.error());
                }
            });
            disk.stop();

            assertThat(failures).containsExactly(ChunkError.DISK_FAILED);
            assertThat(region.segment().retire()).as("no pin is left").isTrue();
        }
    }

    /** Takes room for records of random members until the disk is full, and returns their bytes. */
    private static long fill(LocalDisk disk, int members) {
        long recordBytes = 68 << 10;
        Random random = new Random(1);
        long stored = 0;
        try {
            while (true) {
                Region region = disk.reserve(1 + random.nextInt(members), 0, recordBytes, false);
                region.release();
                region.settle();
                stored += recordBytes;
            }
        } catch (ChunkException e) {
            assertThat(e.error()).isEqualTo(ChunkError.DISK_FULL);
            return stored;
        }
    }

    private static LocalDisk started(FileSystem files, DiskOptions options) throws Exception {
        Random random = new Random(1);
        DiskDirectory directory = DiskDirectory.open(files, "/disk", OWNER, 1000, random);
        LocalDisk.Hooks hooks = new LocalDisk.Hooks(List::of, region -> {}, () -> Long.MAX_VALUE, Threads.PLATFORM);
        LocalDisk disk = LocalDisk.open(directory, options, random, hooks, Map.of(), 1);
        disk.start();
        return disk;
    }
}
