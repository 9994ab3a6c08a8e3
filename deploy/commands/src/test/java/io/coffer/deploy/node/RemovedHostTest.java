package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.NodeConfig;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a stopped gateway, which has the cluster's key. All nodes run in this JVM. */
@Tag(Suite.UPGRADE)
final class RemovedHostTest {
    @TempDir
    private Path temp;

    private SmallCluster cluster;
    private RemoteMetadataClient client;
    private SystemGroup group;
    private NodeConfig gateway;
    private NodeId id;
    private Path key;

    @BeforeEach
    void start() throws Exception {
        cluster = new SmallCluster(temp);
        cluster.endGateway();
        NodeConfig meta = cluster.metaserver().node();
        client = JoinedNode.client(NodeIdentity.load(meta.keys()).orElseThrow(), meta);
        group = new SystemGroup(client, WallClock.SYSTEM, new SecureRandom());
        gateway =
                new NodeConfig("gate", "s/r/h", temp.resolve("gate").toString(), meta.metaservers(), "", "", List.of());
        id = NodeIdentity.load(gateway.keys()).orElseThrow().node();
        key = temp.resolve("gate/keys/cluster.key");
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void aMemberAndANodeThatIsMerelyRefusedKeepTheirKeys() throws Exception {
        byte[] before = Files.readAllBytes(key);
        RemovedHost.leave(List.of(gateway), List.of());
        group.submit(new NodeCommand.RemoveNode(id));
        Files.writeString(temp.resolve("gate/removed-in-order"), "coffer-removed-in-order: 1\nan earlier node\n");
        RemovedHost.leave(List.of(gateway), List.of());

        assertThat(key).hasBinaryContent(before);
        assertThat(NodeIdentity.load(gateway.keys())).isPresent();
        assertThat(RemovedHost.hasLeft(gateway.files())).isFalse();
    }

    @Test
    void anInterruptedDestructionIsFinishedAndOnlyThenReported() throws Exception {
        group.submit(new NodeCommand.RemoveNode(id, true));
        Path own = Files.writeString(temp.resolve("gate/notes"), "the operator's");
        Path obstacle = Files.writeString(temp.resolve("gate/meta"), "no directory");
        try (InputStream opened = Files.newInputStream(key)) {
            RemovedHost.leave(List.of(gateway), List.of());
            assertThat(opened.readAllBytes()).containsOnly(0);
        }
        assertThat(temp.resolve("gate/removed-in-order")).hasContent("coffer-removed-in-order: 1\n" + id + "\n");
        assertThat(group.map().removed().get(id).keysDestroyed()).isFalse();
        assertThatThrownBy(() -> cluster.startGateway("")).hasMessageContaining("was removed from the cluster");

        Files.delete(obstacle);
        RemovedHost.leave(List.of(gateway), List.of());
        assertThat(temp.resolve("gate/keys")).isEmptyDirectory();
        assertThat(own).exists();
        assertThat(group.map().removed().get(id).keysDestroyed()).isTrue();
        assertThatThrownBy(() -> cluster.startGateway("")).hasMessageContaining("needs an empty directory");
    }

    @Test
    void aHostWithAFormerRoleKeepsItsKeysAndReportsNoDestruction() throws Exception {
        group.submit(new NodeCommand.RemoveNode(id, true));
        NodeConfig other = cluster.metaserver().node();
        RemovedHost.leave(List.of(other, gateway), List.of());

        assertThat(key).doesNotExist();
        assertThat(temp.resolve("meta/keys/cluster.key")).exists();
        assertThat(group.map().removed().get(id).keysDestroyed()).isFalse();
    }
}
