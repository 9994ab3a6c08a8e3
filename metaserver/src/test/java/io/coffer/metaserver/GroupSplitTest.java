package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.common.suite.LiveFiles;
import io.coffer.common.suite.Suite;
import io.coffer.common.unit.DataSize;
import io.coffer.metaserver.background.group.SplitLimits;
import io.coffer.metaserver.consensus.ScrubPace;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.metaserver.image.MetadataImages;
import io.coffer.metaserver.machine.TestGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real metaservers split a group through Raft while a client writes. */
@Tag(Suite.CLUSTER)
final class GroupSplitTest {
    private static final SplitLimits LIMITS =
            new SplitLimits(300, DataSize.parse("1 GiB"), Long.MAX_VALUE, Duration.ZERO);

    @TempDir
    Path directory;

    private MetaCluster cluster;
    private RemoteMetadataClient client;
    private final List<String> keys = new ArrayList<>();
    private String padding = "";

    @BeforeEach
    void start() throws Exception {
        cluster = new MetaCluster(directory, MetaCluster.settings(1, LIMITS));
        for (int i = 0; i < 3; i++) {
            cluster.start(i);
        }
        cluster.awaitMembers(2, 0, 1, 2);
        client = cluster.client();
        MetaCluster.execute(client, Servers.GROUP, new RaiseGroupVersion(KnownVersions.OWN.newest()));
        MetaCluster.execute(
                client,
                GroupId.SYSTEM,
                new AccountCommand.CreateAccount(TestGroup.OWNER, "1".repeat(64), "owner", "", false));
        Bucket bucket = MetaCluster.execute(
                        client,
                        GroupId.SYSTEM,
                        TestValues.createBucket(
                                "photos", "photos", TestGroup.OWNER, "us-east-1", "", BucketSettings.UNSET))
                .bucket();
        MetaCluster.execute(
                client,
                Servers.GROUP,
                TestValues.openPartition(bucket.id(), bucket.partitions().getFirst()));
        MetaCluster.execute(client, GroupId.SYSTEM, new BucketCommand.ActivateBucket(bucket.id()));
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        cluster.close();
    }

    @Test
    void aChildServesItsKeysAfterRestartsAndReachesAMemberThatMissedTheFork() throws Exception {
        cluster.stop(2);
        writeUntil(2);
        cluster.start(2);
        cluster.awaitMembers(3, 0, 1, 2);

        for (int i = 0; i < 3; i++) {
            cluster.stop(i);
        }
        cluster.start(1);
        cluster.start(2);

        assertAllKeysAreThere();
        await().atMost(Servers.PATIENCE)
                .untilAsserted(() -> assertThat(forkCopies(1)).isEmpty());

        try (MetadataImages images = cluster.server(1).takeImages()) {
            assertThat(images.applied()).hasSizeGreaterThan(2);
        }
    }

    @Test
    void imagesUnderWritesShowOneMomentAndTheLogsContinueThem() throws Exception {
        writeUntil(2);
        AtomicBoolean writes = new AtomicBoolean(true);
        try (ExecutorService writer = Executors.newSingleThreadExecutor()) {
            Future<?> written = writer.submit(() -> {
                while (writes.get() && keys.size() < 480) {
                    write();
                }
                return null;
            });
            LogPositions from;
            try (MetadataImages images = cluster.server(1).takeImages()) {
                from = new LogPositions(images.applied());
                for (GroupId group : from.groups()) {
                    assertThat(positionIn(images, group)).isLessThanOrEqualTo(from.get(group));
                }
            } finally {
                writes.set(false);
            }
            written.get();
            write();

            LogCuts cuts = cluster.server(2).cuts();
            LogPositions to = cuts.take(LogSource.Progress.UNKNOWN).positions();
            Map<GroupId, Long> reached = new HashMap<>(from.indexes());
            cuts.read(from, to, run -> {
                assertThat(run.after()).isEqualTo(reached.getOrDefault(run.group(), LogPositions.start(run.group())));
                reached.put(run.group(), run.through());
            });
            assertThat(from.isBehind(to)).isTrue();
            assertThat(reached).isEqualTo(to.indexes());
        }
    }

    /** The last entry with a command in the image of a group, after which its log has only Raft's own entries up to the image's position. */
    private long positionIn(MetadataImages images, GroupId group) throws IOException {
        Path copy = Files.createTempDirectory(directory, "image");
        for (MetadataImages.Entry entry : images.entries()) {
            if (entry.group().equals(group)) {
                ByteBuffer bytes = ByteBuffer.allocate((int) entry.file().length());
                images.read(entry, 0, bytes);
                Files.write(copy.resolve(entry.file().name()), bytes.array());
            }
        }
        try (TestGroup state = TestGroup.existing(copy, group)) {
            long last = state.machine().applied().index();
            cluster.server(1)
                    .cuts()
                    .read(
                            LogPositions.of(Map.of(group, last)),
                            LogPositions.of(Map.of(group, images.applied().get(group))),
                            run -> assertThat(run.entries()).isEmpty());
            return last;
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void aSplitIsUndoneIfTooFewMembersCanOpenTheChild() throws Exception {
        GroupId child = new GroupId(GroupId.FIRST_FORKED);
        UUID id = Servers.IDENTITY.cluster().value();
        String name = "raft/" + new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() + child.value());
        int leader = cluster.leader(Servers.GROUP);
        for (int i = 1; i < 3; i++) {
            Files.createDirectories(
                    cluster.directory((leader + i) % 3).resolve(name).resolve("obstacle"));
        }
        write();
        MetaCluster.execute(
                client,
                Servers.GROUP,
                new SplitCommand.BeginCut(ref(bucket(), bucket().partitions().getFirst()), "8"));
        await().atMost(Servers.PATIENCE)
                .until(() -> MetaCluster.ask(client, Servers.GROUP, new SplitQuery.GetSplitState())
                                .fork()
                        != null);

        write();

        assertThat(MetaCluster.ask(client, GroupId.SYSTEM, new GetSplitStatus(child)))
                .isEqualTo(SplitStatus.CANCELLED);
        assertThat(bucket().partitions()).hasSize(1);
        await().atMost(Servers.PATIENCE)
                .until(() -> !Files.exists(cluster.directory(leader).resolve(name)));
        writeUntil(2);
        assertAllKeysAreThere();
    }

    @Test
    @Tag(Suite.CLUSTER)
    void theNextLeaderEndsTheSplitOfOneThatStopsDuringThePause() throws Exception {
        for (int groups = 2; groups <= 5; groups++) {
            write();
            Partition first = bucket().partitions().getFirst();
            MetaCluster.execute(
                    client,
                    first.group(),
                    new SplitCommand.BeginCut(ref(bucket(), first), Integer.toString(10 - groups)));
            int wanted = groups;
            await().atMost(Servers.PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> MetaCluster.ask(client, first.group(), new SplitQuery.GetSplitState())
                                            .fork()
                                    != null
                            || bucket().partitions().size() >= wanted);
            Thread.sleep((groups - 2) * 60L);
            int leader = Math.max(0, cluster.leader(first.group()));
            cluster.stop(leader);
            write();
            cluster.start(leader);
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> bucket().partitions().size() >= wanted);
            cluster.awaitMembers(groups + 1, 0, 1, 2);
        }
        assertAllKeysAreThere();
    }

    /** The count of the cut meets a damaged table. It reads no blob, so the child inherits that damage through its hard links. */
    @ParameterizedTest
    @EnumSource(names = {"TABLE", "BLOB"})
    void aSplitSurvivesDamagedFilesOnTheLeader(Rot kind) throws Exception {
        padding = "b".repeat(2000);
        while (keys.size() < 40) {
            write();
        }
        int damaged = cluster.leader(Servers.GROUP);
        cluster.server(damaged).checkpoint();
        List<Path> files = kind.files(cluster.directory(damaged), Servers.GROUP).stream()
                .filter(file -> file.getParent().endsWith("store"))
                .toList();
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            Rot.flip(file, kind == Rot.BLOB ? 100 : 20, 0);
        }

        MetaCluster.execute(
                client,
                Servers.GROUP,
                new SplitCommand.BeginCut(ref(bucket(), bucket().partitions().getFirst()), "8"));
        await().atMost(Duration.ofMinutes(2)).until(() -> bucket().partitions().size() == 2);
        write();
        assertAllKeysAreThere();

        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> cluster.server(damaged).scrubber().scrub(ScrubPace.UNLIMITED)
                        && !cluster.server(damaged).isDamaged());
        cluster.awaitMembers(3, 0, 1, 2);
        assertThat(cluster.server(damaged).scrubber().scrub(ScrubPace.UNLIMITED))
                .isTrue();
        cluster.stop((damaged + 1) % 3);
        write();
        assertAllKeysAreThere();
    }

    private List<Path> forkCopies(int server) throws IOException {
        return LiveFiles.walk(cluster.directory(server).resolve("raft"))
                .filter(file -> file.getFileName().toString().startsWith("fork-"))
                .toList();
    }

    private Bucket bucket() throws RefusedException {
        return MetaCluster.ask(client, GroupId.SYSTEM, new BucketQuery.GetBucket("photos"))
                .bucket();
    }

    private static PartitionRef ref(Bucket bucket, Partition partition) {
        return new PartitionRef(bucket.id(), partition.id(), partition.epoch());
    }

    private void writeUntil(int partitions) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .until(() -> {
                    if (keys.size() < 400) {
                        write();
                    }
                    return bucket().partitions().size() >= partitions;
                });
    }

    private void write() throws Exception {
        String key = Integer.toHexString(Integer.reverse(keys.size() + 1));
        routed(
                key,
                (group, partition) -> MetaCluster.execute(
                        client, group, Servers.put(partition, key, "etag-" + key + padding, WriteCondition.NONE)));
        keys.add(key);
    }

    private void assertAllKeysAreThere() throws Exception {
        for (String key : keys) {
            ObjectReply found = routed(
                    key,
                    (group, partition) -> MetaCluster.ask(
                            client,
                            group,
                            new ObjectQuery.GetObject(
                                    partition, key, VersionSelector.LATEST, new ByteSelection.Part(1))));
            assertThat(Servers.text(found)).isEqualTo("etag-" + key + padding);
        }
        Bucket bucket = bucket();
        long objects = 0;
        for (Partition partition : bucket.partitions()) {
            objects += MetaCluster.ask(client, partition.group(), new GetUsage(ref(bucket, partition)))
                    .objects();
        }
        assertThat(objects).isEqualTo(keys.size());
    }

    @FunctionalInterface
    private interface Call<R> {
        R to(GroupId group, PartitionRef partition) throws RefusedException;
    }

    private <R> R routed(String key, Call<R> call) {
        return await().atMost(Servers.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .ignoreExceptionsMatching(e -> e instanceof RefusedException refused
                        && Set.of(Refusal.SPLITTING, Refusal.WRONG_PARTITION).contains(refused.refusal()))
                .until(
                        () -> {
                            Bucket bucket = bucket();
                            Partition partition = bucket.partitions().stream()
                                    .filter(one -> one.contains(key))
                                    .findFirst()
                                    .orElseThrow();
                            return call.to(partition.group(), ref(bucket, partition));
                        },
                        Objects::nonNull);
    }
}
