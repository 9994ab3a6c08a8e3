package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.GROUP;
import static io.coffer.metaserver.Servers.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterMap;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroup;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeDraining;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.CLUSTER)
final class MetaClusterTest {
    @TempDir
    Path directory;

    @Test
    void writesAndNewLeadersEndTheCalmThatAClientSees() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            try (RemoteMetadataClient client = cluster.client()) {
                Changes changes = client.changes();
                AtomicInteger data = new AtomicInteger();
                AtomicInteger settings = new AtomicInteger();
                await().atMost(Servers.PATIENCE)
                        .until(() -> Stream.of(Changes.Kind.values())
                                .allMatch(kind -> changes.calm(kind).isPositive()));
                changes.of(Changes.Kind.DATA).listen(data::incrementAndGet);
                changes.of(Changes.Kind.SETTINGS).listen(settings::incrementAndGet);

                MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
                await().atMost(Servers.PATIENCE).until(() -> data.get() > 0);
                assertThat(settings).hasValue(0);

                cluster.stop(cluster.leader(GROUP));
                await().atMost(Servers.PATIENCE).until(() -> settings.get() > 0);
                await().atMost(Servers.PATIENCE)
                        .until(() -> changes.calm(Changes.Kind.SETTINGS).isPositive());
            }
        }
    }

    @Test
    void aClusterGrowsFromOneToThreeToFiveAndShrinksAgain() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 2)) {
            cluster.start(0);
            cluster.awaitMembers(3, 0);
            try (RemoteMetadataClient client = cluster.client()) {
                MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
                for (int i = 0; i < 100; i++) {
                    MetaCluster.execute(client, GROUP, put("key-" + i, "etag-" + i, WriteCondition.NONE));
                }
                cluster.start(1);
                cluster.start(2);
                cluster.awaitMembers(3, 0, 1, 2);
                cluster.start(3);
                cluster.start(4);
                await().atMost(Servers.PATIENCE)
                        .until(() -> client.watch().current().nodes().size() == 5);
                setMembers(client, cluster, 0, 1, 2, 3, 4);
                cluster.awaitMembers(3, 0, 1, 2, 3, 4);
                for (int leaving : List.of(0, 1)) {
                    MetaCluster.execute(client, GroupId.SYSTEM, new SetNodeDraining(cluster.node(leaving), true));
                }
                setMembers(client, cluster, 2, 3, 4);
                cluster.awaitMembers(3, 2, 3, 4);
                // The removed servers host no members any more.
                await().atMost(Servers.PATIENCE)
                        .until(() -> cluster.server(0).members().isEmpty()
                                && cluster.server(1).members().isEmpty());
                cluster.stop(0);
                cluster.stop(1);
                for (int i = 0; i < 100; i += 9) {
                    assertThat(MetaCluster.ask(client, GROUP, Servers.get("key-" + i))
                                    .version()
                                    .etag())
                            .isEqualTo("etag-" + i);
                }
                // The first in each list leads.
                await().atMost(Servers.PATIENCE).until(() -> cluster.leader(GroupId.SYSTEM) == 2);
            }
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void groupsSpreadOverSevenServersAndLeaveADrainedOneUnderWrites() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 3)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(4, 0, 1, 2);
            AtomicBoolean writing = new AtomicBoolean(true);
            int written;
            try (RemoteMetadataClient client = cluster.client()) {
                for (int i = 0; i < 3; i++) {
                    MetaCluster.execute(client, groupOf(i), Servers.openPartitionCommand(groupOf(i)));
                }
                FutureTask<Integer> writer = new FutureTask<>(() -> write(client, writing));
                Thread.startVirtualThread(writer);
                try {
                    for (int i = 3; i < 7; i++) {
                        cluster.start(i);
                    }
                    awaitSpread(cluster, client, 1, 2, 0, 1, 2, 3, 4, 5, 6);
                    MetaCluster.execute(client, GroupId.SYSTEM, new SetNodeDraining(cluster.node(0), true));
                    awaitSpread(cluster, client, 0, 0, 0);
                    awaitSpread(cluster, client, 1, 3, 1, 2, 3, 4, 5, 6);
                } finally {
                    writing.set(false);
                }
                written = writer.get();
                assertThat(client.watch().current().groups().values())
                        .allMatch(group ->
                                group.members().size() == 3 && group.load().bytes() > 0);
            }
            await().atMost(Servers.PATIENCE)
                    .untilAsserted(() ->
                            assertThat(cluster.directory(0).resolve("raft")).isEmptyDirectory());
            // The empty server still takes backups, and leads a new client to the groups.
            cluster.server(0).takeImages().close();
            try (RemoteMetadataClient client = new RemoteMetadataClient(
                    MetaCluster.PLAIN,
                    cluster.seeds().subList(0, 1),
                    RemoteMetadataClient.Settings.DEFAULT,
                    Ticker.SYSTEM)) {
                assertThat(written).isPositive();
                for (int i = 0; i < written; i++) {
                    assertThat(MetaCluster.ask(client, groupOf(i), Servers.get("key-" + i))
                                    .version()
                                    .etag())
                            .isEqualTo("etag-" + i);
                }
            }
        }
    }

    private static GroupId groupOf(int key) {
        return new GroupId(1 + key % 3);
    }

    private static int write(RemoteMetadataClient client, AtomicBoolean writing) throws Exception {
        int written = 0;
        for (; writing.get(); written++) {
            MetaCluster.execute(
                    client, groupOf(written), put("key-" + written, "etag-" + written, WriteCondition.NONE));
            Thread.sleep(10);
        }
        return written;
    }

    /** Waits until no member moves, and the numbers of groups on some servers are within a range. */
    private static void awaitSpread(
            MetaCluster cluster, RemoteMetadataClient client, int least, int most, int... servers) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            assertThat(client.watch().current().groups().values()).allMatch(group -> group.move() == null);
            for (int server : servers) {
                assertThat(cluster.server(server).members()).hasSizeBetween(least, most);
            }
        });
    }

    private static void setMembers(RemoteMetadataClient client, MetaCluster cluster, int... numbers) throws Exception {
        List<NodeId> members = new ArrayList<>();
        for (int number : numbers) {
            members.add(cluster.node(number));
        }
        ClusterMap map =
                MetaCluster.ask(client, GroupId.SYSTEM, new GetClusterMap()).map();
        for (GroupId group : map.groups().keySet()) {
            MetaCluster.execute(client, GroupId.SYSTEM, new SetGroup(new MetadataGroup(group, members)));
        }
    }

    @Test
    void aReplacedMemberWithAnEmptyDiskReceivesEverything() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            try (RemoteMetadataClient client = cluster.client()) {
                MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
                for (int i = 0; i < 300; i++) {
                    MetaCluster.execute(client, GROUP, put("key-" + i, "etag-" + i, WriteCondition.NONE));
                }
                for (int i = 0; i < 3; i++) {
                    cluster.server(i).checkpoint();
                }
                cluster.stop(1);
                cluster.start(3);
                await().atMost(Servers.PATIENCE)
                        .until(() -> client.watch().current().nodes().size() == 4);
                setMembers(client, cluster, 0, 2, 3);
                cluster.awaitMembers(2, 0, 2, 3);
                cluster.stop(0);
                for (int i = 0; i < 300; i += 17) {
                    assertThat(MetaCluster.ask(client, GROUP, Servers.get("key-" + i))
                                    .version()
                                    .etag())
                            .isEqualTo("etag-" + i);
                }
                MetaCluster.execute(client, GROUP, put("after", "that", WriteCondition.NONE));
            }
        }
    }

    @Test
    void aServerThatLostItsDiskDoesNotVoteUntilTheOthersHaveFilledIt() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            try (RemoteMetadataClient client = cluster.client()) {
                MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
                for (int i = 0; i < 50; i++) {
                    MetaCluster.execute(client, GROUP, put("key-" + i, "etag-" + i, WriteCondition.NONE));
                }
                cluster.stop(1);
                cluster.start(1, directory.resolve("new-disk"));
                // It is a member by its id, and must not vote as who it was.
                assertThat(cluster.server(1).members()).isEmpty();
                cluster.awaitMembers(2, 0, 1, 2);
                cluster.stop(0);
                for (int i = 0; i < 50; i += 7) {
                    assertThat(MetaCluster.ask(client, GROUP, Servers.get("key-" + i))
                                    .version()
                                    .etag())
                            .isEqualTo("etag-" + i);
                }
                MetaCluster.execute(client, GROUP, put("after", "that", WriteCondition.NONE));
            }
        }
    }

    @Test
    void aServerThatStopsIsDownAndComesBack() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            try (RemoteMetadataClient client = cluster.client()) {
                cluster.stop(2);
                awaitState(client, cluster.node(2), Node.State.DOWN);
                cluster.start(2);
                awaitState(client, cluster.node(2), Node.State.UP);
                cluster.awaitMembers(2, 0, 1, 2);
            }
        }
    }

    private static void awaitState(RemoteMetadataClient client, NodeId node, Node.State state) {
        await().atMost(Servers.PATIENCE).until(() -> {
            Node known = client.watch().current().nodes().get(node);
            return known != null && known.state() == state;
        });
    }

    @Test
    void aLargeMapIsAnsweredFromTheWatchAndIsNeverOutdated() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            cluster.start(0);
            cluster.awaitMembers(2, 0);
            try (RemoteMetadataClient client = cluster.client()) {
                Disk disk = new Disk(new DiskId(new UUID(2, 1)), cluster.node(0), "/d", Disk.State.HEALTHY, 100, 100);
                MetaCluster.execute(client, GroupId.SYSTEM, new NodeCommand.RegisterDisk(disk, 1));
                Volume volume = new Volume(
                        new VolumeId(1),
                        1,
                        "replica-1",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        List.of(new Member(disk.node(), disk.id())));
                for (int i = 0; i < 500; i++) {
                    MetaCluster.execute(client, GroupId.SYSTEM, new VolumeCommand.CreateVolume(volume));
                }
                await().atMost(Servers.PATIENCE)
                        .untilAsserted(() -> assertThat(MetaCluster.ask(client, GroupId.SYSTEM, new GetClusterMap())
                                        .map())
                                .isSameAs(client.watch().current()));

                client.watch().close();
                MetaCluster.execute(client, GroupId.SYSTEM, new VolumeCommand.CreateVolume(volume));
                assertThat(MetaCluster.ask(client, GroupId.SYSTEM, new GetClusterMap())
                                .map()
                                .volumes())
                        .hasSize(501);
            }
        }
    }
}
