package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.cluster.ClusterCommand.RaiseClusterVersion;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterId;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.NodeCommand.RemoveNode;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeState;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.Background;
import io.coffer.metaserver.background.lifecycle.LifecyclePace;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The version of a cluster whose metaservers know different ones. */
@Tag(Suite.UPGRADE)
final class ClusterUpgradeTest {
    private static final int NEWEST = KnownVersions.OWN.newest();

    @TempDir
    Path directory;

    @Test
    @Tag(Suite.CI)
    void anOlderClusterRunsNoJobUntilItIsMigratedWhichOnlyARunningOlderNodePrevents() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            cluster.versions = new KnownVersions(KnownVersions.FIRST, KnownVersions.FIRST);
            for (int i = 0; i < 4; i++) {
                cluster.start(i);
            }
            try (RemoteMetadataClient client = cluster.client()) {
                await().atMost(Servers.PATIENCE).until(() -> map(client).nodes().size() == 4);
                assertThat(version(client)).isEqualTo(KnownVersions.FIRST);
                assertNamesWait(client);
                cluster.versions = KnownVersions.OWN;
                for (int i = 0; i < 2; i++) {
                    cluster.stop(i);
                    cluster.start(i);
                }
                cluster.stop(3);
                awaitRefusal(client, "the cluster stays at version 1: metaserver meta-2 knows version 1 alone");
                assertThat(map(client).groups()).containsOnlyKeys(GroupId.SYSTEM);

                cluster.stop(2);
                cluster.start(2);
                awaitRefusal(client, "");
                assertThat(version(client)).isEqualTo(NEWEST);

                cluster.awaitMembers(2, 0, 1, 2);
                for (int i = 0; i < 3; i++) {
                    startBackground(cluster.server(i));
                }
                awaitVersions(cluster, 0, 1, 2);
                for (int i = 0; i < 3; i++) {
                    cluster.server(i).checkpoint();
                }
                cluster.stop(1);
                cluster.start(1, directory.resolve("new-disk"));
                cluster.awaitMembers(2, 0, 1, 2);
                awaitVersions(cluster, 0, 1, 2);
            }
        }
    }

    /** The leader's checks must not be skipped in the moment in which a server takes over. */
    @Test
    void aServerThatDoesNotLeadProposesNothing() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            cluster.stop(1);
            cluster.stop(2);
            await().atMost(Servers.PATIENCE)
                    .until(() -> cluster.server(0).status().stream().noneMatch(MetaServer.GroupStatus::leads));
            long accepted = cluster.server(0).metrics().value("coffer.metadata.commands", "group", "0");

            var reply = cluster.server(0)
                    .localClient()
                    .submit(GroupId.SYSTEM, Servers.request(), new RaiseClusterVersion(NEWEST));

            assertThat(reply.exceptionNow()).hasMessage("this server doesn't lead group 0");
            assertThat(cluster.server(0).metrics().value("coffer.metadata.commands", "group", "0"))
                    .isEqualTo(accepted);
        }
    }

    @Test
    void aServingClusterWaitsForAnAbsentMetaserverButNotForADataserver() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            cluster.start(0);
            cluster.awaitMembers(2, 0);
            try (RemoteMetadataClient client = cluster.client()) {
                Node dataserver = new Node(new NodeId(new UUID(9, 9)), "s/r/away", "");
                Node metaserver = new Node(
                        new NodeId(new UUID(9, 8)),
                        Node.Role.METASERVER,
                        "gone",
                        "s/r/gone",
                        "127.0.0.1:" + MetaCluster.freePort(),
                        "127.0.0.1:" + MetaCluster.freePort(),
                        Node.State.UP,
                        false);
                for (Node away : List.of(dataserver, metaserver)) {
                    MetaCluster.execute(client, GroupId.SYSTEM, new RegisterNode(away));
                    MetaCluster.execute(client, GroupId.SYSTEM, new SetNodeState(away.id(), Node.State.DOWN));
                }
                awaitRefusal(client, "the cluster stays at version " + NEWEST + ": metaserver gone is away");

                MetaCluster.execute(client, GroupId.SYSTEM, new RemoveNode(metaserver.id()));
                awaitRefusal(client, "");
            }
        }
    }

    @Test
    void aProgramThatDoesNotKnowTheVersionIsSentAway() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            cluster.start(0);
            cluster.awaitMembers(2, 0);
            try (RemoteMetadataClient client = cluster.client()) {
                assertThat(version(client)).as("of a new cluster").isEqualTo(NEWEST);
                cluster.versions = new KnownVersions(KnownVersions.FIRST, KnownVersions.FIRST);
                cluster.start(1);
                await().atMost(Servers.PATIENCE).until(() -> !cluster.dismissals.isEmpty());
                assertThat(cluster.dismissals.getFirst())
                        .isEqualTo("the cluster is at version " + NEWEST + ", and the program of node "
                                + cluster.node(1) + " knows 1: run a release that knows it");
            }
        }
    }

    /** Older gateways would not find such buckets. One that names a protection policy takes another way through the gate. */
    private static void assertNamesWait(MetadataClient client) {
        AccountId owner = new AccountId("000000000001");
        for (BucketCommand.CreateBucket create : List.of(
                new BucketCommand.CreateBucket("B", "b", owner, "r", "", BucketSettings.UNSET, "", true),
                new BucketCommand.CreateBucket(
                        "b", "b t", owner, "r", "replica-1", BucketSettings.UNSET, "t", false))) {
            assertThatThrownBy(() -> MetaCluster.execute(client, GroupId.SYSTEM, create))
                    .isInstanceOfSatisfying(
                            RefusedException.class,
                            e -> assertThat(e.detail()).contains("needs version " + KnownVersions.RELEASE_0_2));
        }
    }

    private static void startBackground(MetaServer server) {
        server.startBackground(
                node -> Optional.empty(),
                WallClock.SYSTEM,
                Ticker.SYSTEM,
                new Random(),
                List::of,
                Background.Pace.DEFAULT,
                LifecyclePace.DEFAULT,
                new BackupRetention());
    }

    private static void awaitVersions(MetaCluster cluster, int... numbers) {
        await().atMost(Servers.PATIENCE).untilAsserted(() -> {
            for (int number : numbers) {
                assertThat(cluster.server(number).status())
                        .hasSize(2)
                        .allSatisfy(group -> assertThat(group.version()).isEqualTo(NEWEST));
            }
        });
    }

    private static ClusterMap map(MetadataClient client) throws RefusedException {
        return MetaCluster.ask(client, GroupId.SYSTEM, new ClusterQuery.GetClusterMap())
                .map();
    }

    private static int version(MetadataClient client) throws RefusedException {
        return MetaCluster.ask(client, GroupId.SYSTEM, new GetClusterId()).version();
    }

    /** Waits, because the heartbeat of a returning node takes a moment to arrive. */
    private static void awaitRefusal(MetadataClient client, String why) {
        await().atMost(Servers.PATIENCE)
                .untilAsserted(() -> assertThat(refusal(client)).isEqualTo(why));
    }

    /** Why the version can't rise; empty if it did. */
    private static String refusal(MetadataClient client) {
        try {
            MetaCluster.execute(client, GroupId.SYSTEM, new RaiseClusterVersion(NEWEST));
            return "";
        } catch (RefusedException e) {
            assertThat(e.refusal()).isEqualTo(Refusal.VERSION_TOO_LOW);
            return e.detail();
        }
    }
}
