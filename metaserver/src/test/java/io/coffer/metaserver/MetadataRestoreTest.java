package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.GROUP;
import static io.coffer.metaserver.Servers.IDENTITY;
import static io.coffer.metaserver.Servers.get;
import static io.coffer.metaserver.Servers.open;
import static io.coffer.metaserver.Servers.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand.ClosePartition;
import io.coffer.common.metadata.bucket.PartitionCommand.OpenPartition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectCommand.DeleteObject;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.image.MetadataImages;
import io.coffer.metaserver.restore.DiskSurvey;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Metadata that are founded anew from images of live groups. */
final class MetadataRestoreTest {
    private static final AccountId OWNER = new AccountId("000000000001");
    private static final long NOW = System.currentTimeMillis();

    @TempDir
    private Path temp;

    private static Bucket create(MetadataClient client, String name) throws Exception {
        Bucket bucket = get(client.submit(
                        GroupId.SYSTEM,
                        request(),
                        TestValues.createBucket(name, name, OWNER, "us-east-1", "", Versioning.UNVERSIONED)))
                .bucket();
        Partition partition = bucket.partitions().getFirst();
        get(client.submit(
                GROUP,
                request(),
                new OpenPartition(bucket.id(), partition, bucket.settings().partition())));
        get(client.submit(GroupId.SYSTEM, request(), new BucketCommand.ActivateBucket(bucket.id())));
        return bucket(client, name);
    }

    private static Bucket bucket(MetadataClient client, String name) throws Exception {
        return get(client.query(GroupId.SYSTEM, new BucketQuery.GetBucket(name)))
                .bucket();
    }

    private static PartitionRef ref(Bucket bucket) {
        Partition partition = bucket.partitions().getFirst();
        return new PartitionRef(bucket.id(), partition.id(), partition.epoch());
    }

    private static void put(MetadataClient client, Bucket bucket, String key) throws Exception {
        get(client.submit(GROUP, request(), Servers.put(ref(bucket), key, key, WriteCondition.NONE)));
    }

    private static String read(MetadataClient client, Bucket bucket, String key) throws Exception {
        ObjectReply reply = get(client.query(
                GROUP, new ObjectQuery.GetObject(ref(bucket), key, VersionSelector.LATEST, ByteSelection.NONE)));
        return reply.version().etag();
    }

    private static void found(MetadataClient client) throws Exception {
        get(client.submit(GroupId.SYSTEM, request(), new ClusterCommand.InitializeCluster(IDENTITY.cluster())));
        get(client.submit(
                GroupId.SYSTEM, request(), new AccountCommand.CreateAccount(OWNER, "f".repeat(64), "root", "", true)));
    }

    /** As a backup would: all files, by their paths. */
    private static void copy(MetadataImages images, FileSystem to) throws IOException {
        for (MetadataImages.Entry entry : images.entries()) {
            to.createDirectories(entry.path().substring(0, entry.path().lastIndexOf('/')));
            ByteBuffer bytes = ByteBuffer.allocate((int) entry.file().length());
            images.read(entry, 0, bytes);
            to.replace(entry.path(), bytes.array());
        }
    }

    private void restore(MetadataRestore restore) throws IOException {
        restore(restore, survey -> {});
    }

    private void restore(MetadataRestore restore, ThrowingConsumer<DiskSurvey> disks) throws IOException {
        Map<GroupId, LogPosition> positions;
        try (RestoredMetadata states = restore.open(Set.of(GroupId.SYSTEM, GROUP))) {
            disks.accept(states.survey());
            positions = states.renew(
                    IDENTITY.cluster(),
                    new BackupNotes(UUID.randomUUID(), NOW),
                    new Sealer(new byte[ClusterKey.BYTES], new SecureRandom()),
                    Optional.empty(),
                    NOW);
        }
        restore.finish(IDENTITY, "", positions);
    }

    @Test
    void theRestoredGroupsHaveWhatTheImagesHadAndNumbersAboveAllThatWereGivenOut() throws Exception {
        FileSystem fresh = RealFileSystem.at(temp).subdirectory("new");
        MetadataRestore restore = MetadataRestore.begin(fresh);
        Bucket before;
        Bucket later;
        try (MetaServer server = open(temp.resolve("old"))) {
            MetadataClient client = server.client();
            found(client);
            before = create(client, "before");
            put(client, before, "one");
            try (MetadataImages images = server.takeImages()) {
                put(client, before, "two");
                later = create(client, "later");
                copy(images, restore.files());
            }
            assertThat(temp.resolve("old/images")).isEmptyDirectory();
        }
        restore(restore);
        for (int start = 0; start < 2; start++) {
            try (MetaServer server = open(temp.resolve("new"))) {
                MetadataClient client = server.client();
                Bucket restored = bucket(client, "before");
                assertThat(restored.id()).isEqualTo(before.id());
                assertThat(restored.settings().revision())
                        .isGreaterThan(before.settings().revision() + 1000);
                assertThat(read(client, restored, "one")).isEqualTo("one");
                assertThatThrownBy(() -> read(client, restored, "two"))
                        .isInstanceOf(ExecutionException.class)
                        .hasCauseInstanceOf(RefusedException.class);
                put(client, restored, "three");
                Bucket next = create(client, "next-" + start);
                assertThat(next.id()).isGreaterThan(later.id());
                assertThat(next.partitions().getFirst().id())
                        .isGreaterThan(later.partitions().getFirst().id());
                put(client, next, "four");
                DocumentReply held =
                        get(client.query(GroupId.SYSTEM, new ClusterQuery.GetDocument(ValueNames.HELD_ORPHANS)));
                assertThat(HeldOrphans.decode(held.value()).restoredMillis()).isEqualTo(NOW);
            }
        }
    }

    @Test
    void aHostThatWasToBeReplacedIsNotSucceededByItsOwnGateway() throws Exception {
        MetadataRestore restore = MetadataRestore.begin(RealFileSystem.at(temp).subdirectory("new"));
        Node data = new Node(new NodeId(new UUID(1, 1)), "s/r/a", "a:1");
        try (MetaServer server = open(temp.resolve("old"))) {
            MetadataClient client = server.client();
            found(client);
            get(client.submit(
                    GroupId.SYSTEM, request(), new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_4)));
            get(client.submit(GroupId.SYSTEM, request(), new NodeCommand.RegisterNode(data)));
            get(client.submit(
                    GroupId.SYSTEM,
                    request(),
                    new NodeCommand.SetDeparture(List.of(data.id()), Node.Departure.AWAITING_SUCCESSOR)));
            try (MetadataImages images = server.takeImages()) {
                copy(images, restore.files());
            }
        }
        restore(restore);
        try (MetaServer server = open(temp.resolve("new"))) {
            Node gateway = new Node(
                    new NodeId(new UUID(2, 1)), Node.Role.GATEWAY, "g", "s/r/a", "a:2", "", Node.State.UP, false);
            get(server.client().submit(GroupId.SYSTEM, request(), new NodeCommand.RegisterNode(gateway)));
            assertThat(get(server.client().query(GroupId.SYSTEM, new ClusterQuery.GetClusterMap()))
                            .map()
                            .nodes()
                            .values())
                    .hasSize(2)
                    .allMatch(node -> node.location().equals("s/r/a") && !node.isDeparting());
        }
    }

    @Test
    void bucketsThatWereMadeOrDeletedBetweenTheCopiesOfTwoGroupsAreWhole() throws Exception {
        FileSystem fresh = RealFileSystem.at(temp).subdirectory("new");
        MetadataRestore restore = MetadataRestore.begin(fresh);
        BucketId gone;
        try (MetaServer server = open(temp.resolve("old"))) {
            MetadataClient client = server.client();
            found(client);
            Bucket deleted = create(client, "deleted");
            gone = deleted.id();
            put(client, deleted, "one");
            try (MetadataImages images = server.takeImages()) {
                copy(images, restore.files());
            }
            get(client.submit(
                    GROUP,
                    request(),
                    new DeleteObject(
                            ref(deleted),
                            new DeleteTarget("one", null, WriteCondition.NONE, -1, -1, false),
                            Versioning.UNVERSIONED,
                            OWNER)));
            get(client.submit(GroupId.SYSTEM, request(), new BucketCommand.BeginBucketDeletion(gone)));
            get(client.submit(
                    GROUP,
                    request(),
                    new ClosePartition(gone, deleted.partitions().getFirst().id())));
            get(client.submit(GroupId.SYSTEM, request(), new BucketCommand.FinishBucketDeletion(gone)));
            create(client, "made");
            // The system group as it was later.
            restore.files().deleteRecursively("0");
            FileSystem second = RealFileSystem.at(temp).subdirectory("second");
            try (MetadataImages images = server.takeImages()) {
                copy(images, second);
            }
            RealFileSystem.at(temp).rename("second/0", "new/restoring/0");
        }
        restore(restore);
        try (MetaServer server = open(temp.resolve("new"))) {
            MetadataClient client = server.client();
            Bucket made = bucket(client, "made");
            put(client, made, "two");
            assertThat(read(client, made, "two")).isEqualTo("two");
            assertThat(made.id()).isNotEqualTo(gone);
        }
    }

    @Test
    void chunksFromAfterTheBackupAreHeldAlsoIfTheRestoringHostsClockIsBehind() throws Exception {
        MetadataRestore restore = MetadataRestore.begin(RealFileSystem.at(temp).subdirectory("new"));
        try (MetaServer server = open(temp.resolve("old"))) {
            found(server.client());
            try (MetadataImages images = server.takeImages()) {
                copy(images, restore.files());
            }
        }
        long born = NOW + Duration.ofHours(8).toMillis();
        Node node = new Node(IDENTITY.node(), "site/rack/node", "");
        DiskId disk = new DiskId(new UUID(1, 1));
        Volume volume = new Volume(
                new VolumeId(1),
                1,
                "replica-1",
                new ProtectionScheme.Replicated(1),
                Volume.State.OPEN,
                List.of(new Member(node.id(), disk)));
        try (MemoryCluster disks = MemoryCluster.atFirstVersion(() -> born, 1)) {
            disks.addDisk(node.id(), disk);
            disks.write(volume, ExtentId.create(born, new Random(1)));
            restore(restore, survey -> survey.add(node, disks.of(node.id()).orElseThrow(), trouble -> {}));
        }
        try (MetaServer server = open(temp.resolve("new"))) {
            DocumentReply held =
                    get(server.client().query(GroupId.SYSTEM, new ClusterQuery.GetDocument(ValueNames.HELD_ORPHANS)));
            assertThat(HeldOrphans.decode(held.value()).restoredMillis()).isGreaterThan(born);
        }
    }

    @Test
    void whatIsRestoredByHalvesLeavesNothing() throws Exception {
        FileSystem fresh = RealFileSystem.at(temp).subdirectory("new");
        try (MetadataRestore restore = MetadataRestore.begin(fresh)) {
            restore.files().createDirectories("0/state");
            assertThatThrownBy(() -> restore.open(Set.of(GROUP))).isInstanceOf(IOException.class);
        }
        assertThat(MetadataRestore.isInUse(fresh)).isFalse();
        assertThat(fresh.list("")).isEmpty();
    }
}
