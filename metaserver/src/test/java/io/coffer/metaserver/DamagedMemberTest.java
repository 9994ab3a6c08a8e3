package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.GROUP;
import static io.coffer.metaserver.Servers.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.consensus.ScrubPace;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of a group whose files rot is replaced from the intact ones, however the damage is found. */
@Tag(Suite.CLUSTER)
final class DamagedMemberTest {
    private static final int KEYS = 20;

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @Test
    void eachMemberInTurnIsReplaced() throws Exception {
        try (MetaCluster cluster = new MetaCluster(directory, 1)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(i);
            }
            cluster.awaitMembers(2, 0, 1, 2);
            try (RemoteMetadataClient client = cluster.client()) {
                MetaCluster.execute(client, GROUP, Servers.openPartitionCommand());
                for (int i = 0; i < KEYS; i++) {
                    MetaCluster.execute(client, GROUP, Servers.put("key-" + i, body(i), WriteCondition.NONE));
                }

                // A client's read meets the damage on the leader.
                int leader = await().atMost(PATIENCE).until(() -> cluster.leader(GROUP), found -> found >= 0);
                awaitLastWrite(cluster, leader);
                cluster.server(leader).checkpoint();
                rot(cluster, leader, GROUP, Rot.BLOB);
                for (int i = 0; i < KEYS; i++) {
                    assertThat(Servers.text(MetaCluster.ask(client, GROUP, Servers.getBody("key-" + i))))
                            .isEqualTo(body(i));
                }
                awaitReplaced(cluster, leader);

                // A scrub finds it in the system group, on the server that plans all replacements.
                int planner = await().atMost(PATIENCE).until(() -> cluster.leader(GroupId.SYSTEM), found -> found >= 0);
                cluster.server(planner).checkpoint();
                rot(cluster, planner, GroupId.SYSTEM, Rot.TABLE);
                assertThat(cluster.server(planner).scrubber().scrub(ScrubPace.UNLIMITED))
                        .isFalse();
                awaitReplaced(cluster, planner);

                // A start finds it in the log, and can't open the group.
                int stopped = (leader + 1) % 3;
                cluster.stop(stopped);
                rot(cluster, stopped, GROUP, Rot.LOG);
                cluster.start(stopped);
                awaitReplaced(cluster, stopped);
            }
        }
    }

    private static String body(int number) {
        return number + "b".repeat(2000);
    }

    private static void rot(MetaCluster cluster, int server, GroupId group, Rot kind) throws Exception {
        List<Path> files = kind.files(cluster.directory(server), group).stream()
                .filter(file -> kind == Rot.LOG || file.getParent().endsWith("store"))
                .toList();
        assertThat(files).isNotEmpty();
        for (Path file : files) {
            Rot.flip(file, kind == Rot.BLOB ? 100 : 20, 0);
        }
    }

    private static void awaitReplaced(MetaCluster cluster, int server) throws Exception {
        await().atMost(PATIENCE).until(() -> !cluster.server(server).isDamaged());
        cluster.awaitMembers(2, 0, 1, 2);
        assertThat(cluster.server(server).scrubber().scrub(ScrubPace.UNLIMITED)).isTrue();
        awaitLastWrite(cluster, server);
        for (int i = 0; i < KEYS; i++) {
            assertThat(Servers.text(
                            MetaCluster.ask(cluster.server(server).localClient(), GROUP, Servers.getBody("key-" + i))))
                    .isEqualTo(body(i));
        }
    }

    /** Waits until a server has applied the last write, without reading a body into its cache. */
    private static void awaitLastWrite(MetaCluster cluster, int server) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> Servers.etag(cluster.server(server).localClient(), "key-" + (KEYS - 1))
                        .equals(body(KEYS - 1)));
    }
}
