package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand.MarkBehind;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.ExtentRange;
import io.coffer.gateway.store.extent.ExtentReader;
import io.coffer.gateway.store.extent.MissingChunks;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests writers and readers when one of several nodes fails, hangs or has moved. */
class SeveralNodesTest {
    private static final int SHORT = 700_000;
    private static final int EXTENT_LIMIT = 3 << 20;

    private final Random random = new Random(7);
    private final MemoryChunkStore store = new MemoryChunkStore();

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(WallClock.SYSTEM).upgraded();

    private final BufferPool buffers = BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 4);
    private final MetadataService metadata =
            new MetadataService(group, InstantSource.system(), () -> random, Duration.ofSeconds(1));
    private final ClusterMapCache maps = new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY);
    private final MemberHealth health = new MemberHealth(Ticker.SYSTEM);
    private final ChunkPlaces places = new ChunkPlaces(
            maps,
            node -> Optional.of(store),
            health,
            new MissingChunks(node -> Optional.of(store)),
            "",
            new MetricSet(),
            RemoteExtents.NONE);
    private final ObjectWriter writer = new ObjectWriter(
            places,
            new ObjectReader(metadata, places, buffers),
            new DegradedWrites(metadata),
            InstantSource.system(),
            () -> random,
            new ObjectWriter.Settings(1000, EXTENT_LIMIT, "replica-3"));
    private final ExtentReader reader = new ExtentReader(places, buffers);

    @AfterEach
    void everyBufferIsGivenBack() {
        store.thaw.countDown();
        Awaitility.await().ignoreException(IllegalStateException.class).untilAsserted(buffers::requireNoneInUse);
    }

    private Volume volume() {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int number = group.map().nodes().size();
            NodeId node = new NodeId(new UUID(1, number));
            DiskId disk = new DiskId(new UUID(2, number));
            group.given().node(new Node(node, "s/r/" + number, "host:" + number));
            group.given().disk(new Disk(disk, node, "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
            members.add(new Member(node, disk));
        }
        Volume volume = new Volume(
                new VolumeId(group.map().volumes().size() + 1),
                1,
                "replica-3",
                new ProtectionScheme.Replicated(3),
                Volume.State.OPEN,
                members);
        group.given().volume(volume);
        return volume;
    }

    private void fault(Volume volume, int index, MemoryChunkStore.Fault fault) {
        store.faults.put(volume.members().get(index).disk(), Set.of(fault));
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private List<ExtentSlice> write(byte[] bytes, Runnable halfway) throws Exception {
        ObjectBody body = new ObjectBody() {
            private int position;

            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public @Nullable ByteBuffer read() {
                if (position >= bytes.length / 2) {
                    halfway.run();
                }
                if (position == bytes.length) {
                    return null;
                }
                byte[] lent = java.util.Arrays.copyOfRange(bytes, position, Math.min(bytes.length, position + 70_001));
                position += lent.length;
                return ByteBuffer.wrap(lent);
            }

            @Override
            public @Nullable String trailer(String name) {
                return null;
            }
        };
        Bucket bucket = TestValues.bucket(
                new BucketId(1),
                "bucket",
                new AccountId("000000000001"),
                "us-east-1",
                0,
                Bucket.State.ACTIVE,
                Versioning.UNVERSIONED,
                "",
                List.of(new Partition(new PartitionId(1), "", "", new GroupId(1), 1)));
        try (StoredBody stored = writer.write(bucket, "k", body, digest -> {}, null, false)) {
            return stored.commit(() -> ((Payload.Extents) stored.payload()).slices());
        }
    }

    private void assertRead(List<ExtentSlice> slices, byte[] bytes) throws Exception {
        int at = 0;
        for (ExtentSlice slice : slices) {
            for (long offset = 0; offset < slice.length(); offset += 100_000) {
                int length = (int) Math.min(100_000, slice.length() - offset);
                byte[] read = new byte[length];
                try (PooledBuffer buffer = reader.read(new ExtentRange(slice, slice.offset() + offset, length))) {
                    assertThat(buffer.buffer().remaining()).isEqualTo(length);
                    buffer.buffer().get(read);
                }
                assertThat(read).isEqualTo(java.util.Arrays.copyOfRange(bytes, at, at + length));
                at += length;
            }
        }
        assertThat(at).isEqualTo(bytes.length);
    }

    @Test
    void anExtentThatAMemberMissesGoesToAnotherVolumeWhileItsBytesAreHere() throws Exception {
        for (MemoryChunkStore.Fault fault : List.of(
                MemoryChunkStore.Fault.UNAVAILABLE,
                MemoryChunkStore.Fault.WRITE,
                MemoryChunkStore.Fault.COMMIT,
                MemoryChunkStore.Fault.COMMIT_STALE)) {
            Volume first = volume();
            Volume second = volume();
            maps.refresh();
            byte[] bytes = bytes(SHORT);
            List<Volume> left = new ArrayList<>();
            List<ExtentSlice> slices = write(bytes, () -> {
                if (left.isEmpty()) {
                    Volume used = first.members().getLast().disk().equals(store.opened) ? first : second;
                    fault(used, 1, fault);
                    left.add(used);
                }
            });
            assertThat(slices.getFirst().volume())
                    .as("after %s", fault)
                    .isNotEqualTo(left.getFirst().id());
            assertRead(slices, bytes);
            assertThat(behind()).isEmpty();
            assertThat(store.chunks()).as("nothing stays in the other volume").isEqualTo(3);
            store.clear();
            group.given().noVolumes();
        }
    }

    /** The first member may have compared itself with the second before that one committed. */
    @Test
    void aMemberThatLosesItsChunkWhileTheWriteHangsOnAnotherIsBehind() throws Exception {
        Volume volume = volume();
        maps.refresh();
        fault(volume, 0, MemoryChunkStore.Fault.LOSES_COMMITS);
        fault(volume, 2, MemoryChunkStore.Fault.COMMIT_HANGS);
        write(bytes(SHORT), () -> {});
        assertThat(behind()).extracting(MissedWrite::index).containsExactly(2, 0);
    }

    @Test
    void aLongExtentHearsWhetherItsMembersAreThereBeforeItIsBoundToThem() throws Exception {
        Volume whole = volume();
        fault(volume(), 1, MemoryChunkStore.Fault.REFUSES_LATE);
        fault(volume(), 2, MemoryChunkStore.Fault.REFUSES_LATE);
        maps.refresh();
        byte[] bytes = bytes(3 * EXTENT_LIMIT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        assertThat(slices).extracting(ExtentSlice::volume).containsOnly(whole.id());
        assertThat(behind()).isEmpty();
        assertRead(slices, bytes);
    }

    @Test
    void whereNoVolumeIsWholeItGoesOnWithoutTheMemberAndSaysSo() throws Exception {
        Volume only = volume();
        maps.refresh();
        byte[] bytes = bytes(SHORT);
        List<ExtentSlice> slices = write(bytes, () -> fault(only, 1, MemoryChunkStore.Fault.UNAVAILABLE));
        assertThat(behind())
                .containsExactly(new MissedWrite(
                        only.id(), 1, 1, slices.getFirst().extent().birthMillis()));
        assertRead(slices, bytes);
    }

    @ParameterizedTest
    @CsvSource({"CREATE, 700000", "FULL_AT_COMMIT, 700000", "FULL_AT_COMMIT, 2000000"})
    void anExtentNeverCountsWithoutAMemberThatIsFull(MemoryChunkStore.Fault fault, int length) {
        fault(volume(), 1, fault);
        assertThatThrownBy(() -> write(bytes(length), () -> {}))
                .isInstanceOfSatisfying(
                        RequestException.class,
                        e -> assertThat(e.error()).isEqualTo(RequestError.INSUFFICIENT_STORAGE));
        assertThat(behind()).isEmpty();
        assertThat(store.chunks()).isZero();
    }

    @Test
    void aLongExtentThatFindsADiskFullIsReadBackAndWrittenElsewhere() throws Exception {
        fault(volume(), 1, MemoryChunkStore.Fault.FULL_AT_COMMIT);
        Volume roomy = volume();
        byte[] bytes = bytes(2 * EXTENT_LIMIT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        assertThat(slices).extracting(ExtentSlice::volume).containsExactly(roomy.id(), roomy.id());
        assertThat(behind()).isEmpty();
        assertThat(store.chunks()).isEqualTo(6);
        assertRead(slices, bytes);
    }

    @Test
    void anExtentDoesNotCountWithoutAMemberThatHasNoRoomToCatchUp() {
        Volume only = volume();
        group.execute(
                new NodeCommand.ReportDisk(only.members().get(1).disk(), Disk.State.HEALTHY, 1 << 30, 1 << 20, 1));
        assertThatThrownBy(() -> write(bytes(SHORT), () -> fault(only, 1, MemoryChunkStore.Fault.UNAVAILABLE)))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
        assertThat(behind()).isEmpty();
    }

    @Test
    void aLongExtentGoesOnWithoutTheMemberAndTheNextOnesElsewhere() throws Exception {
        Volume first = volume();
        Volume second = volume();
        maps.refresh();
        byte[] bytes = bytes(3 * EXTENT_LIMIT);
        List<ExtentSlice> slices = write(bytes, () -> {
            fault(first, 1, MemoryChunkStore.Fault.UNAVAILABLE);
            fault(second, 1, MemoryChunkStore.Fault.UNAVAILABLE);
        });
        // In the middle of the second extent, both volumes lose a member: it goes on in its own, and so does the third.
        assertThat(slices).hasSize(3);
        assertThat(behind()).isNotEmpty();
        assertRead(slices, bytes);
    }

    @Test
    void aWriteToMembersThatHaveChangedIsMadeAgain() throws Exception {
        Volume only = volume();
        maps.refresh();
        // The volume goes on to another epoch whenever the writer is about to report the missing member.
        group.intercept(Interceptor.before(call -> {
                    Volume now = group.map().volumes().get(only.id());
                    group.execute(new VolumeCommand.UpdateVolume(now, now.epoch()));
                })
                .when(MetadataCall::isCommand));
        assertThatThrownBy(() -> write(bytes(SHORT), () -> fault(only, 1, MemoryChunkStore.Fault.UNAVAILABLE)))
                .as("nowhere else to go")
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
        assertThat(store.chunks()).isZero();
    }

    @Test
    void aMemberThatLacksAChunkIsToldSoByWhoReadsIt() throws Exception {
        Volume only = volume();
        maps.refresh();
        byte[] bytes = bytes(SHORT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        ChunkAddress lost = new ChunkAddress(
                only.members().get(1).disk(), only.id(), 1, slices.getFirst().extent(), 1);
        store.delete(lost);
        assertReadFromEachMember(slices, bytes);
        Awaitility.await().untilAsserted(() -> assertThat(store.missing).isNotEmpty());
        assertThat(store.missing).containsOnly(lost);
    }

    @Test
    void aReadThatTakesLongIsOvertakenAndTouchesNobodysBuffer() throws Exception {
        Volume only = volume();
        maps.refresh();
        byte[] bytes = bytes(SHORT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        fault(only, 0, MemoryChunkStore.Fault.READ_HANGS);
        assertReadFromEachMember(slices, bytes);
        assertThat(health.avoidReads(only.members().getFirst().location())).isTrue();
        assertThat(buffers.inUse())
                .as("the late readers' own")
                .isBetween(1, Math.ceilDiv(SHORT, BufferPool.DEFAULT_DATA_BYTES));
        store.thaw.countDown();
    }

    @Test
    void aHangingCopyIsOvertakenAlsoWhenTheHedgesAreUsedUp() throws Exception {
        Volume only = volume();
        maps.refresh();
        ExtentSlice slice = write(bytes(SHORT), () -> {}).getFirst();
        fault(only, 0, MemoryChunkStore.Fault.READ_HANGS);
        AtomicLong now = new AtomicLong();
        BufferPool many = BufferPool.ofCount(1024, 100);
        ExtentReader forgetful = new ExtentReader(
                new ChunkPlaces(
                        maps,
                        node -> Optional.of(store),
                        new MemberHealth(now::get),
                        new MissingChunks(node -> Optional.of(store)),
                        "s/r/0",
                        new MetricSet(),
                        RemoteExtents.NONE),
                many);
        int reads = 69; // A little more than the saved hedges, and those that these reads earn.
        for (int read = 0; read < reads; read++) {
            now.addAndGet(Duration.ofMinutes(1).toNanos());
            forgetful.read(new ExtentRange(slice, slice.offset(), 1024)).close();
        }
        assertThat(many.inUse()).as("the buffers of the hanging reads").isGreaterThanOrEqualTo(reads);
    }

    @Test
    void aNodeThatIsGoneIsAvoidedAfterTheFirstTry() throws Exception {
        Volume only = volume();
        maps.refresh();
        byte[] bytes = bytes(SHORT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        fault(only, 2, MemoryChunkStore.Fault.UNAVAILABLE);
        assertReadFromEachMember(slices, bytes);
        assertThat(health.avoidReads(only.members().getLast().location())).isTrue();
    }

    @Test
    void whileNoCopyCanBeAskedAReadWaitsALittle() throws Exception {
        Volume only = volume();
        maps.refresh();
        byte[] bytes = bytes(SHORT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        for (int i = 0; i < 3; i++) {
            fault(only, i, MemoryChunkStore.Fault.UNAVAILABLE);
        }
        Thread heal = Thread.ofVirtual().start(() -> {
            Awaitility.await()
                    .until(() -> health.avoidReads(only.members().getLast().location()));
            store.faults.clear();
        });
        assertRead(slices, bytes);
        heal.join();
    }

    @Test
    void whileNoNodeCanBeAskedAWriteWaitsALittle() throws Exception {
        Volume only = volume();
        maps.refresh();
        for (int i = 0; i < 3; i++) {
            fault(only, i, MemoryChunkStore.Fault.UNAVAILABLE);
        }
        Thread heal = Thread.ofVirtual().start(() -> {
            Awaitility.await()
                    .until(() -> health.avoidWrites(only.members().getLast().location()));
            store.faults.clear();
        });
        byte[] bytes = bytes(SHORT);
        assertRead(write(bytes, () -> {}), bytes);
        heal.join();
    }

    @Test
    void aChunkThatWasMovedIsReadFromWhereItWas() throws Exception {
        Volume only = volume();
        maps.refresh();
        byte[] bytes = bytes(SHORT);
        List<ExtentSlice> slices = write(bytes, () -> {});
        Volume elsewhere = volume();
        group.given().noVolumes();
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Member fresh = elsewhere.members().get(i);
            members.add(new Member(
                    fresh.node(),
                    fresh.disk(),
                    Member.BEHIND_FROM_THE_START,
                    only.members().get(i).location(),
                    true));
        }
        group.given().volume(new Volume(only.id(), 2, "replica-3", only.scheme(), only.state(), members));
        maps.refresh();
        assertRead(slices, bytes);
    }

    private List<MissedWrite> behind() {
        return group.calls(MarkBehind.class).stream()
                .flatMap(mark -> mark.missed().stream())
                .toList();
    }

    /** A request stays with one copy, which its id selects. */
    private void assertReadFromEachMember(List<ExtentSlice> slices, byte[] bytes) throws Exception {
        for (String request : List.of("A1", "A2", "A3")) {
            try (Work.Scope _ = new Work(request).enter()) {
                assertRead(slices, bytes);
            }
        }
    }
}
