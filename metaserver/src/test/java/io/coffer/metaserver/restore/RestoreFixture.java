package io.coffer.metaserver.restore;

import static io.coffer.metaserver.machine.TestGroup.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.common.seal.ClusterKey;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.BucketGroupQueries;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.MapRows;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Transaction;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A backup that has a volume of three copies and one of {@code ec-3+2}, on disks 0 to 4. Disks 5 to 7 came later. Each has its own node, and the first four are in another site than the rest. */
abstract class RestoreFixture {
    private static final ClusterId CLUSTER = new ClusterId(new UUID(9, 9));
    static final VolumeKind KIND = VolumeKind.parse("ec-3+2/rack");
    static final Volume COPIES = volume(1, VolumeKind.parse("replica-3"), 0, 1, 2);
    static final Volume CODED = volume(2, KIND, 0, 1, 2, 3, 4);
    static final Volume LATER = volume(3, KIND, 7, 6, 5, 4, 3);
    private static final int DISKS = 8;
    static final int LENGTH = 1000;
    static final long DAY = Duration.ofDays(1).toMillis();

    /** In place of a disk: the chunk of this slot is nowhere. */
    static final int GONE = -1;

    ClusterKey clusterKey = ClusterKey.of(new byte[ClusterKey.BYTES]);

    @TempDir(factory = MemoryTempDirFactory.class)
    private Path temp;

    final Random random = new Random(1);
    final MemoryCluster disks = MemoryCluster.atFirstVersion(() -> 1, 1);
    TestGroup group;
    Bucket bucket;
    RestoredMetadata restored;
    long takenMillis;
    private int attempts;
    UnaryOperator<ChunkStore> watch = UnaryOperator.identity();
    final List<Volume> alsoInTheBackup = new ArrayList<>();
    final List<GroupId> groups = new ArrayList<>(List.of(GroupId.SYSTEM, GROUP));

    static Member member(int disk) {
        return new Member(new NodeId(new UUID(0, disk + 1)), new DiskId(new UUID(1, disk + 1)));
    }

    static Volume volume(int id, VolumeKind kind, int... disks) {
        List<Member> members =
                Arrays.stream(disks).mapToObj(RestoreFixture::member).toList();
        return new Volume(new VolumeId(id), 1, kind.toString(), kind.scheme(), Volume.State.OPEN, members);
    }

    static Node node(Member member) {
        String site = member.node().value().getLeastSignificantBits() <= DISKS / 2 ? "uk" : "us";
        return new Node(member.node(), site + "/rack/" + member.node(), "");
    }

    @BeforeEach
    void found() throws RefusedException {
        try (TestGroup system = TestGroup.system(temp.resolve("0"))) {
            system.execute(new ClusterCommand.InitializeCluster(CLUSTER));
            system.execute(new AccountCommand.CreateAccount(TestGroup.OWNER, "f".repeat(64), "root", "", true));
            bucket = system.execute(
                            TestValues.createBucket("b", "b", TestGroup.OWNER, "us-east-1", "", Versioning.UNVERSIONED))
                    .bucket();
            system.execute(new BucketCommand.ActivateBucket(bucket.id()));
        }
        group = TestGroup.existing(temp.resolve("1"));
        group.execute(TestValues.openPartition(bucket.id(), bucket.partitions().getFirst()));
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

    /** Opens the system group of the backup a moment later, so that its requests get new ids. */
    TestGroup openSystem() {
        TestGroup system = TestGroup.existing(temp.resolve("0"), GroupId.SYSTEM);
        system.pass(1000);
        return system;
    }

    String directoryOf(GroupId id) {
        return temp.resolve(Integer.toString(id.value())).toString();
    }

    ExtentSlice extent(Volume volume) {
        return new ExtentSlice(ExtentId.create(takenMillis, random), volume.id(), GROUP, LENGTH, 0, LENGTH);
    }

    static PartitionRef ref(Bucket bucket) {
        Partition partition = bucket.partitions().getFirst();
        return new PartitionRef(bucket.id(), partition.id(), partition.epoch());
    }

    ExtentId put(String key, ExtentSlice slice) throws RefusedException {
        group.execute(new ObjectCommand.PutObject(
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

    ExtentId putStandIn(String key) throws RefusedException {
        return put(key, extent(COPIES).asStandInFor(KIND));
    }

    ExtentId successor(ExtentId standIn) {
        return standIn.successor(takenMillis + DAY, random);
    }

    /** @param bySlot the disk that has the chunk of each slot */
    void store(Volume volume, ExtentId extent, int... bySlot) {
        store(volume, LENGTH, extent, bySlot);
    }

    void store(Volume volume, long length, ExtentId extent, int... bySlot) {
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
    List<String> restore(Integer... away) throws Exception {
        survey(away);
        return renew();
    }

    /** Opens the backup and lists the disks. A second call acts like a restore after an interruption. */
    void survey(Integer... away) throws Exception {
        if (restored == null) {
            group.close();
        } else {
            restored.close();
        }
        restored = RestoredMetadata.open(
                groups.stream().collect(Collectors.toMap(id -> id, this::directoryOf)),
                temp.resolve("scratch" + attempts++).toString(),
                temp.resolve("listings").toString(),
                RestoreProgress.silent());
        addVolumesToTheBackup();
        assertThat(restored.map().volumes())
                .containsKeys(COPIES.id(), CODED.id())
                .hasSize(2 + alsoInTheBackup.size());
        for (int disk = 0; disk < DISKS; disk++) {
            if (!List.of(away).contains(disk)) {
                restored.survey()
                        .add(
                                node(member(disk)),
                                watch.apply(disks.of(member(disk).node()).orElseThrow()),
                                trouble -> {});
            }
        }
    }

    private List<String> renew() throws Exception {
        restored.renew(
                CLUSTER,
                new BackupNotes(UUID.randomUUID(), takenMillis),
                clusterKey.sealer(new SecureRandom()),
                Optional.empty(),
                takenMillis + 30 * DAY);
        try (Snapshot rows = restored.store(GROUP).snapshot()) {
            RowInvariants.check(rows);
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

    <R extends Reply> R ask(Query<R> query, Class<R> reply) throws RefusedException {
        return reply.cast(new BucketGroupQueries().answer(restored.store(GROUP), query));
    }

    ExtentSlice sliceOf(String key) throws RefusedException {
        PartitionRef ref = ref(restored.ask(new BucketQuery.GetBucket("b")).bucket());
        List<DataRun> runs = ask(
                        new ObjectQuery.GetObject(ref, key, VersionSelector.LATEST, new ByteSelection.Range(0, LENGTH)),
                        ObjectReply.class)
                .runs();
        return ((DataRun.ExtentRun) runs.getFirst()).slice();
    }

    long waiting() throws RefusedException {
        return ask(new ListStandIns(null, 0), StandInsReply.class).waiting();
    }

    List<Member> membersOf(Volume volume) {
        return restored.map().volumes().get(volume.id()).members();
    }

    boolean isCounted(ExtentId extent) {
        return restored.store(GROUP).begin().get(ContentRows.EXTENTS, ContentRows.extent(extent)) != null;
    }
}
