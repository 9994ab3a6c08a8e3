package io.coffer.metaserver.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class HostKeyRulesTest {
    private static final AccountId ROOT = new AccountId("000000000001");

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(new ManualTime(1_800_000_000_000L));

    private NodeId host(int number) {
        Node node = new Node(new NodeId(new UUID(1, number)), "site/rack/host" + number, "host:1");
        metadata.execute(new NodeCommand.RegisterNode(node));
        key("root@host" + number, AccessKey.hostKeyOf(node.id()));
        return node.id();
    }

    private void key(String id, String description) {
        metadata.execute(new AccountCommand.CreateAccessKey(id, ROOT, ByteBuffer.allocate(8), description));
    }

    @Test
    void theRemovalOfANodeDeletesOnlyTheKeyOfItsHost() {
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_4));
        metadata.execute(new AccountCommand.CreateAccount(ROOT, "canonical", "root", "", true, ""));
        NodeId first = host(1);
        host(2);
        key("root@example.com", "imported");

        metadata.execute(new NodeCommand.RemoveNode(first));

        assertThat(metadata.ask(new AccountQuery.ListAccessKeys(ROOT)).keys())
                .extracting(AccessKey::accessKey)
                .containsExactlyInAnyOrder("root@host2", "root@example.com");
        assertThatThrownBy(() -> metadata.attempt(
                        GroupId.SYSTEM,
                        new AccountCommand.CreateAccessKey(
                                "root@host1", ROOT, ByteBuffer.allocate(8), AccessKey.hostKeyOf(first))))
                .hasMessageContaining("was removed");
    }
}
