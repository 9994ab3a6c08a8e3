package io.coffer.metaserver.restore;

import static io.coffer.metaserver.machine.TestGroup.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.PackIndex;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.BucketGroupQueries;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.MapRows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores of a backup that has a volume of three copies and one of {@code ec-3+2}, on disks 0 to 4. Disks 5 to 7 came later. Each has its own node, and the first four are in another site than the rest. */
final class CodedRestoreTest {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(9, 9));
    private static final VolumeKind KIND = VolumeKind.parse("ec-3+2/rack");
    private static final Volume COPIES = volume(1, VolumeKind.parse("replica-3"), 0, 1, 2);
    private static final Volume CODED = volume(2, KIND, 0, 1, 2, 3, 4);
    private static final Volume LATER = volume(3, KIND, 7, 6, 5, 4, 3);
    private static final int DISKS = 8;
    private static final int LENGTH = 1000;
    private static final long DAY = Duration.ofDays(1).toMillis();

    /** In place of a disk: the chunk of this slot is nowhere. */
    private static final int GONE = -1;

    @TempDir(factory = MemoryTempDirFactory.class)
    private Path temp;

    private final Random random = new Random(1);
    private final MemoryCluster disks = new MemoryCluster(() -> 1, 1);
    private TestGroup group;
    private Bucket bucket;
    private RestoredMetadata restored;
    private long takenMillis;
    private final List<Volume> alsoInTheBackup = new ArrayList<>();

    private static Member member(int disk) {
        return new Member(new NodeId(new UUID(0, disk + 1)), new DiskId(new UUID(1, disk + 1)));
    }

    private static Volume volume(int id, VolumeKind kind, int... disks) {
        List<Member> members =
                Arrays.stream(disks).mapToObj(CodedRestoreTest::member).toList();
        return new Volume(new VolumeId(id), 1, kind.toString(), kind.scheme(), Volume.State.OPEN, members);
    }

    private static Node node(Member member) {
        String site = member.node().value().getLeastSignificantBits() <= DISKS / 2 ? "uk" : "us";
        return new Node(member.node(), site + "/rack/" + member.node(), "");
    }

    @BeforeEach
    void found() throws RefusedException {
        try (TestGroup system = TestGroup.system(temp.resolve("0"))) {
            system.tell(new ClusterCommand.InitializeCluster(CLUSTER));
            system.tell(new AccountCommand.CreateAccount(TestGroup.OWNER, "f".repeat(64), "root", "", true));
            bucket = system.tell(new BucketCommand.CreateBucket(
                            "b", "b", TestGroup.OWNER, "us-east-1", "", Versioning.UNVERSIONED))
                    .bucket();
            system.tell(new BucketCommand.ActivateBucket(bucket.id()));
        }
        group = TestGroup.existing(temp.resolve("1"));
        group.tell(new PartitionCommand.OpenPartition(
                bucket.id(), bucket.partitions().getFirst()));
        takenMillis = group.nowMillis();
        for (int disk = 0; disk < DISKS; disk++) {
            disks.addDisk(member(disk).node(), member(disk).disk());
        }
    }

    @AfterEach
    void close() {
        if (restored == null) {
            group.close();
        } else {
            restored.close();
        }
        disks.close();
    }

    private ExtentSlice extent(Volume volume) {
        return new ExtentSlice(ExtentId.create(takenMillis, random), volume.id(), GROUP, LENGTH, 0, LENGTH);
    }

    private static PartitionRef ref(Bucket bucket) {
        Partition partition = bucket.partitions().getFirst();
        return new PartitionRef(bucket.id(), partition.id(), partition.epoch());
    }

    private ExtentId put(String key, ExtentSlice slice) throws RefusedException {
        group.tell(new ObjectCommand.PutObject(
                ref(bucket),
                key,
                TestGroup.OWNER,
                TestGroup.ETAG,
                LENGTH,
                null,
                ObjectAttributes.EMPTY,
                new Payload.Extents(List.of(slice)),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));
        return slice.extent();
    }

    private ExtentId putStandIn(String key) throws RefusedException {
        return put(key, extent(COPIES).asStandInFor(KIND));
    }

    private ExtentId successor(ExtentId standIn) {
        return standIn.successor(takenMillis + DAY, random);
    }

    /** @param bySlot the disk that has the chunk of each slot */
    private void store(Volume volume, ExtentId extent, int... bySlot) {
        store(volume, LENGTH, extent, bySlot);
    }

    private void store(Volume volume, long length, ExtentId extent, int... bySlot) {
        for (int slot = 0; slot < bySlot.length; slot++) {
            if (bySlot[slot] != GONE) {
                ChunkAddress address = new ChunkAddress(member(bySlot[slot]).disk(), volume.id(), 1, extent, slot);
                disks.write(new ChunkDescriptor(
                        address,
                        volume.scheme().layout(),
                        Math.ceilDiv(length, volume.scheme().readQuorum()),
                        length));
            }
        }
    }

    /** Restores a month after the backup, and returns the keys that are lost. */
    private List<String> restore(Integer... away) throws Exception {
        group.close();
        restored = RestoredMetadata.open(
                Map.of(
                        GroupId.SYSTEM,
                        temp.resolve("0").toString(),
                        GROUP,
                        temp.resolve("1").toString()),
                temp.resolve("scratch").toString());
        addVolumesToTheBackup();
        assertThat(restored.map().volumes())
                .containsKeys(COPIES.id(), CODED.id())
                .hasSize(2 + alsoInTheBackup.size());
        for (int disk = 0; disk < DISKS; disk++) {
            if (!List.of(away).contains(disk)) {
                restored.survey()
                        .add(node(member(disk)), disks.of(member(disk).node()).orElseThrow(), trouble -> {});
            }
        }
        restored.renew(
                CLUSTER,
                new BackupNotes(UUID.randomUUID(), takenMillis),
                new Sealer(new byte[ClusterKey.BYTES], new SecureRandom()),
                Optional.empty(),
                takenMillis + 30 * DAY);
        try (Snapshot rows = restored.store(GROUP).snapshot()) {
            RowInvariants.check(rows, bucket.id());
        }
        List<String> lost = new ArrayList<>();
        new LostVersions(restored).find(one -> lost.add(one.key()));
        return lost;
    }

    private void addVolumesToTheBackup() {
        Transaction tx = restored.store(GroupId.SYSTEM).begin();
        for (Member member : CODED.members()) {
            MapRows.put(tx, ClusterRows.NODES, ClusterRows.node(member.node()), node(member));
            MapRows.put(
                    tx,
                    ClusterRows.DISKS,
                    ClusterRows.disk(member.disk()),
                    new Disk(member.disk(), member.node(), "/disk", Disk.State.HEALTHY, 1, 1));
        }
        MapRows.put(tx, ClusterRows.VOLUMES, ClusterRows.volume(COPIES.id()), COPIES);
        MapRows.put(tx, ClusterRows.VOLUMES, ClusterRows.volume(CODED.id()), CODED);
        alsoInTheBackup.forEach(
                volume -> MapRows.put(tx, ClusterRows.VOLUMES, ClusterRows.volume(volume.id()), volume));
        restored.store(GroupId.SYSTEM).commit(tx, restored.store(GroupId.SYSTEM).applied());
    }

    private <R extends Reply> R ask(Query<R> query, Class<R> reply) throws RefusedException {
        return reply.cast(new BucketGroupQueries().answer(restored.store(GROUP), query));
    }

    private ExtentSlice sliceOf(String key) throws RefusedException {
        PartitionRef ref = ref(restored.ask(new BucketQuery.GetBucket("b")).bucket());
        List<DataRun> runs = ask(
                        new ObjectQuery.GetObject(ref, key, VersionSelector.LATEST, new Window.Range(0, LENGTH)),
                        ObjectReply.class)
                .runs();
        return ((DataRun.ExtentRun) runs.getFirst()).slice();
    }

    private long waiting() throws RefusedException {
        return ask(new ListStandIns(null, 0), StandInsReply.class).waiting();
    }

    private List<Member> membersOf(Volume volume) {
        return restored.map().volumes().get(volume.id()).members();
    }

    @Test
    void aCodedExtentNeedsKChunksOfDifferentSlots() throws Exception {
        store(CODED, put("whole", extent(CODED)), 0, 1, 2, 3, 4);
        store(CODED, put("three", extent(CODED)), GONE, 1, GONE, 3, 4);
        store(CODED, put("two", extent(CODED)), 0, GONE, GONE, GONE, 4);
        ExtentId twice = put("twice", extent(CODED));
        store(CODED, twice, 0, 1);
        store(CODED, twice, 5, 6);
        store(CODED, put("swapped", extent(CODED)), 1, 0, 2, 3);
        ExtentId elsewhere = put("elsewhere", extent(CODED));
        store(CODED, elsewhere, GONE, GONE, GONE, 3, 4);
        store(COPIES, elsewhere, 0, 1, 2);
        assertThat(restore()).containsExactly("elsewhere", "swapped", "twice", "two");
    }

    @Test
    void membersThatHaveMovedAreFoundInTheirSlots() throws Exception {
        store(CODED, put("a", extent(CODED)), 7, 5, 6, 3, 4);
        assertThat(restore()).isEmpty();
        assertThat(membersOf(CODED)).isEqualTo(volume(2, KIND, 7, 5, 6, 3, 4).members());
    }

    @Test
    void aDiskThatAnotherNodeHasAdoptedSinceKeepsItsSlotsAlsoInAnEmptyVolume() throws Exception {
        Member adopted = new Member(member(7).node(), member(0).disk());
        disks.addDisk(adopted.node(), adopted.disk());
        store(CODED, put("a", extent(CODED)), 0, 1, 2, 3, 4);
        assertThat(restore(0)).isEmpty();
        assertThat(membersOf(CODED)).startsWith(adopted);
        assertThat(membersOf(COPIES)).startsWith(adopted);
    }

    @Test
    void whatADeleteLeftOnOneDiskPutsNoMemberBehind() throws Exception {
        store(CODED, put("kept", extent(CODED)), 0, 1, 2, 3, 4);
        store(CODED, put("deleted", extent(CODED)), 0);
        assertThat(restore()).containsExactly("deleted");
        assertThat(membersOf(CODED)).isEqualTo(CODED.members());
    }

    @Test
    void aMemberIsBehindThatLacksWhatDisksThatAreAwayMayComplete() throws Exception {
        store(CODED, put("a", extent(CODED)), 0, 1, GONE, 3, 4);
        assertThat(restore(3, 4)).containsExactly("a");
        assertThat(membersOf(CODED)).extracting(Member::isCurrent).containsExactly(true, true, false, true, true);
    }

    @Test
    void aStandInThatWasReplacedBeforeTheBackupIsReadFromItsSuccessor() throws Exception {
        for (String key : List.of("coded", "lost")) {
            ExtentId standIn = putStandIn(key);
            ExtentId coded = successor(standIn);
            group.tell(new ReplaceStandIn(standIn, coded, CODED.id()));
            store(key.equals("coded") ? CODED : COPIES, key.equals("coded") ? coded : standIn, 0, 1, 2);
        }
        assertThat(restore()).containsExactly("lost");
    }

    @Test
    void aStandInThatWasCodedAndDeletedSinceIsReplacedAgain() throws Exception {
        ExtentId standIn = putStandIn("a");
        ExtentId coded = successor(standIn);
        store(CODED, coded, 0, 1, 5, 6, 7);
        assertThat(restore()).isEmpty();
        assertThat(sliceOf("a")).isEqualTo(new ExtentSlice(coded, CODED.id(), GROUP, LENGTH, 0, LENGTH));
        assertThat(membersOf(CODED)).isEqualTo(volume(2, KIND, 0, 1, 5, 6, 7).members());
        assertThat(waiting()).isZero();
        assertThat(restored.knows(coded)).isTrue();
        assertThat(restored.survey().unknown().chunks()).isZero();
    }

    @Test
    void aVolumeThatWasMadeAfterTheBackupIsTakenIn() throws Exception {
        int standIns = Query.MAX_PAGE + 1;
        for (int i = 0; i < standIns; i++) {
            store(LATER, successor(putStandIn("key" + i)), 7, 6, 5, 4, 3);
        }
        assertThat(restore()).isEmpty();
        Volume found = restored.map().volumes().get(LATER.id());
        assertThat(found.members()).isEqualTo(LATER.members());
        assertThat(VolumeKind.of(found)).isEqualTo(KIND);
        assertThat(found.state()).isEqualTo(Volume.State.READ_ONLY);
        assertThat(found.epoch()).isGreaterThan(takenMillis);
        assertThat(waiting()).isZero();
    }

    @Test
    void slotsOfALaterVolumeWhoseDisksAreLostGetFailedOnes() throws Exception {
        store(LATER, successor(putStandIn("a")), 7, 6, 5, 4, 3);
        assertThat(restore(6, 4)).isEmpty();
        ClusterMap map = restored.map();
        assertThat(membersOf(LATER)).extracting(Member::isCurrent).containsExactly(true, false, true, false, true);
        assertThat(membersOf(LATER))
                .extracting(member -> map.disks().get(member.disk()).state() == Disk.State.FAILED)
                .containsExactly(false, true, false, true, false);
        assertThat(membersOf(LATER)).extracting(Member::disk).doesNotHaveDuplicates();
        assertThat(membersOf(LATER)).allMatch(member -> map.nodes().containsKey(member.node()));
    }

    @Test
    void theFullestOfSeveralAttemptsIsTaken() throws Exception {
        ExtentId standIn = putStandIn("a");
        ExtentId coded = successor(standIn);
        store(CODED, coded, 0, 1, 2, 3);
        store(CODED, successor(coded), 0, 1, 2);
        assertThat(restore()).isEmpty();
        assertThat(sliceOf("a").extent()).isEqualTo(coded);
        assertThat(restored.survey().unknown().chunks()).isEqualTo(3);
    }

    @Test
    void copiesThatBearMoreLossesThanTheirSuccessorGoOnWaiting() throws Exception {
        ExtentId standIn = putStandIn("a");
        store(COPIES, standIn, 0, 1, 2);
        store(CODED, successor(standIn), 0, 1, 2);
        assertThat(restore()).isEmpty();
        assertThat(sliceOf("a").extent()).isEqualTo(standIn);
        assertThat(waiting()).isOne();
        assertThat(restored.survey().unknown().chunks()).isEqualTo(3);
    }

    @Test
    void nothingIsTakenThatMayHaveOtherBytesOrCannotBeRead() throws Exception {
        ExtentId split = putStandIn("split");
        store(LATER, successor(split), 7, 6);
        store(LATER, successor(split), GONE, GONE, 5, 4);
        store(LATER, LENGTH + 1, successor(putStandIn("longer")), 7, 6, 5);
        store(LATER, new ExtentId(1, putStandIn("older").low()), 7, 6, 5);
        ExtentId alike = successor(putStandIn("alike-1"));
        put("alike-2", new ExtentSlice(alike, COPIES.id(), GROUP, LENGTH, 0, LENGTH).asStandInFor(KIND));
        store(LATER, successor(alike.successor(takenMillis + 2 * DAY, random)), 7, 6, 5);
        assertThat(restore()).containsExactly("alike-1", "alike-2", "longer", "older", "split");
        assertThat(waiting()).isEqualTo(5);
        assertThat(restored.map().volumes()).doesNotContainKey(LATER.id());
        assertThat(restored.survey().unknown().chunks()).isEqualTo(13);
    }

    @Test
    void anExtentThatWasConvertedAndDeletedSinceIsFoundInAVolumeOfAnyScheme() throws Exception {
        ExtentId coded = successor(put("to-code", extent(COPIES)));
        store(LATER, coded, 7, 6, 5, 4, 3);
        Volume laterCopies = volume(4, VolumeKind.parse("replica-2"), 5, 6);
        ExtentId copies = successor(put("to-copies", extent(CODED)));
        store(laterCopies, copies, 5, 6);
        ExtentId kept = put("kept", extent(COPIES));
        store(COPIES, kept, 0, 1, 2);
        store(LATER, successor(kept), 7, 6, 5, 4, 3);

        assertThat(restore()).isEmpty();

        assertThat(sliceOf("to-code").extent()).isEqualTo(coded);
        assertThat(sliceOf("to-copies").extent()).isEqualTo(copies);
        assertThat(sliceOf("kept").extent()).isEqualTo(kept);
        assertThat(membersOf(LATER)).isEqualTo(LATER.members());
        assertThat(membersOf(laterCopies)).isEqualTo(laterCopies.members());
        assertThat(restored.survey().unknown().chunks()).isEqualTo(5);
    }

    @Test
    void aCopyFollowsToTheSuccessorThatTheBackupKnows() throws Exception {
        ExtentSlice shared = extent(COPIES);
        put("a", shared);
        VersionId version = group.ask(new ObjectQuery.GetObject(ref(bucket), "a", VersionSelector.LATEST, Window.NONE))
                .version()
                .version();
        group.tell(new ObjectCommand.PutObject(
                ref(bucket),
                "b",
                TestGroup.OWNER,
                TestGroup.ETAG,
                LENGTH,
                null,
                ObjectAttributes.EMPTY,
                new Payload.Shared(ref(bucket), "a", version, 0, LENGTH),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));
        FoundRun run = group.ask(new FindRuns(ref(bucket), "a", ByteBuffer.allocate(0), Long.MAX_VALUE, false, 1))
                .runs()
                .getFirst();
        ExtentSlice coded = shared.codedAs(successor(shared.extent()), CODED.id());
        group.tell(new RewriteCommand.ReplaceRuns(
                ref(bucket),
                true,
                List.of(new RunReplacement(run.position(), RunReplacement.fingerprint(run.stored()), coded))));
        store(CODED, coded.extent(), 0, 1, 2, 3, 4);

        assertThat(restore()).isEmpty();

        assertThat(sliceOf("b")).isEqualTo(coded);
    }

    @Test
    void packedBytesAreFoundByTheIndexEvenWithoutTheChunkThatHoldsIt() throws Exception {
        ExtentId first = put("a", extent(COPIES));
        ExtentId second = put("b", extent(COPIES));
        put("deleted", extent(COPIES));
        ExtentId pack = PackIndex.asPack(ExtentId.create(takenMillis + DAY, random));
        ByteBuffer[] chunks =
                Stream.generate(() -> ByteBuffer.allocate(LENGTH)).limit(5).toArray(ByteBuffer[]::new);
        chunks[0]
                .duplicate()
                .put(new PackIndex(List.of(
                                new PackIndex.Entry(first.low(), LENGTH, LENGTH),
                                new PackIndex.Entry(second.low(), 2 * LENGTH, LENGTH)))
                        .encode());
        ErasureCode.of(new ProtectionScheme.ErasureCoded(3, 2))
                .encode(Arrays.copyOf(chunks, 3), Arrays.copyOfRange(chunks, 3, 5));
        store(LATER, 3 * LENGTH, pack, GONE, 6, 5, 4, 3);
        for (int slot = 0; slot < chunks.length; slot++) {
            disks.contents.put(
                    new ChunkAddress(LATER.members().get(slot).disk(), LATER.id(), 1, pack, slot),
                    chunks[slot].clear());
        }

        assertThat(restore()).containsExactly("deleted");

        assertThat(sliceOf("b").extent()).isEqualTo(pack);
        assertThat(sliceOf("b").packing()).isEqualTo(new Packing(3 * LENGTH, 2 * LENGTH, second.low()));
        assertThat(restored.survey().unknown().chunks()).isZero();
    }

    @Test
    void aLaterVolumeKeepsItsSchemeForEachSite() throws Exception {
        VolumeKind kind = VolumeKind.parse("uk:ec-2+1,us:ec-2+1:async/host@uk,us");
        alsoInTheBackup.add(volume(4, kind, 0, 1, 2, 4, 5, 6));
        Volume later = volume(5, kind, 1, 2, 3, 5, 6, 7);
        store(later, successor(put("converted", extent(COPIES))), 1, 2, 3, 5, 6, 7);
        store(later, successor(put("coded", extent(COPIES).asStandInFor(kind))), 1, 2, 3, 5, 6, 7);

        assertThat(restore()).isEmpty();
        assertThat(VolumeKind.of(restored.map().volumes().get(later.id()))).isEqualTo(kind);
        assertThat(membersOf(later)).isEqualTo(later.members());
        assertThat(restored.survey().unknown().chunks()).isZero();
    }

    @Test
    void theSecondSiteAloneRestoresVolumesOfAPolicyThatTheBackupLacks() throws Exception {
        Volume coded = volume(4, VolumeKind.parse("uk:ec-2+1,us:ec-2+1@uk,us"), 1, 2, 3, 5, 6, 7);
        store(coded, successor(put("coded", extent(COPIES))), 1, 2, 3, 5, 6, 7);
        Volume copies = volume(5, VolumeKind.parse("a:4,b:1,us:1@a,b,us"), 0, 1, 2, 3, 4, 5);
        store(copies, successor(put("copies", extent(COPIES))), 0, 1, 2, 3, GONE, 5);

        assertThat(restore(0, 1, 2, 3)).isEmpty();
        assertThat(restored.map().volumes().get(coded.id()).policy()).isEqualTo(coded.policy());
        assertThat(membersOf(coded)).endsWith(member(5), member(6), member(7));
    }

    @Test
    void anAsynchronousSiteIsNotCurrentWhileTheOtherSiteMayHaveMore() throws Exception {
        Volume volume = volume(4, VolumeKind.parse("uk:2,us:1:async@uk,us"), 0, 1, 4);
        alsoInTheBackup.add(volume);
        store(volume, put("arrived", extent(volume)), 0, 1, 4);
        store(volume, put("backlog", extent(volume)), 0, 1);

        assertThat(restore(0, 1, 2, 3)).containsExactly("backlog");
        assertThat(membersOf(volume).getLast()).isEqualTo(member(4).behindSince(Member.BEHIND_AT_ANY_AGE));
    }
}
