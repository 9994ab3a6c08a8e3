package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class StoredMetaserversFormatTest {
    private final CrashableFileSystem files = new CrashableFileSystem();
    private final List<HostPort> configured = List.of(HostPort.parse("a:1"));

    @Test
    void theAddressesOfTheNewestMapHaveTheirBytes() throws Exception {
        Node node = new Node(
                new NodeId(new UUID(1, 1)),
                Node.Role.METASERVER,
                "b",
                "site/rack/b",
                "b:1",
                "b:2",
                Node.State.UP,
                false);
        StoredMetaservers seeds = new StoredMetaservers(files);
        seeds.update(ClusterMap.of(1, List.of(node), List.of(), List.of()));
        seeds.update(ClusterMap.EMPTY);

        assertThat(files.readSmall(StoredMetaservers.FILE_NAME, 100))
                .asString()
                .isEqualTo("coffer-metaservers: 1\nb:1\n");
        assertThat(new StoredMetaservers(files).after(configured))
                .map(HostPort::toString)
                .containsExactly("a:1", "b:1");
    }

    @Test
    void removedNodesAreRememberedUntilTheNextStartHasAMap() throws Exception {
        NodeId former = new NodeId(new UUID(0, 1));
        new StoredMetaservers(files)
                .update(ClusterMap.of(
                        1, List.of(), List.of(), List.of(), List.of(), List.of(new RemovedNode(former, 1))));

        assertThat(files.readSmall("removed-nodes", 100))
                .asString()
                .isEqualTo("coffer-removed-nodes: 1\n00000000-0000-0000-0000-000000000001\n");
        StoredMetaservers restarted = new StoredMetaservers(files);
        assertThat(restarted.wasRemoved(former)).isTrue();
        // A restore may bring a removed dataserver back.
        restarted.update(ClusterMap.of(2, List.of(), List.of(), List.of()));
        assertThat(restarted.wasRemoved(former)).isFalse();
    }

    @Test
    void aDamagedFileIsIgnored() throws Exception {
        files.replace(StoredMetaservers.FILE_NAME, "coffer-metaservers: 1\nb:x".getBytes(StandardCharsets.UTF_8));

        assertThat(new StoredMetaservers(files).after(configured)).isEqualTo(configured);
    }
}
