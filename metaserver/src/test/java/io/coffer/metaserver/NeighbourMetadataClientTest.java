package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.rpc.PeerIdentity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class NeighbourMetadataClientTest {
    private final PeerIdentity gateway =
            new PeerIdentity(new ClusterId(UUID.randomUUID()), Node.Role.GATEWAY, new NodeId(UUID.randomUUID()));
    private final Set<NodeId> removed = new HashSet<>();
    private final List<String> routes = new ArrayList<>();
    private final MetadataClient client = new NeighbourMetadataClient(
            gateway, removed::contains, new Route("direct", routes), new Route("network", routes));

    @Test
    void onlyCallsThatTheRoleMayMakeAreDirect() {
        RequestId request = RequestId.create(1, new Random(1));
        client.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId());
        client.submit(GroupId.SYSTEM, request, new ClusterCommand.DeleteToken("id"));
        client.query(GroupId.SYSTEM, new ClusterQuery.GetDocument(ValueNames.AUTHORITY));
        client.submit(GroupId.SYSTEM, request, new ClusterCommand.InitializeCluster(gateway.cluster()));

        assertThat(routes).containsExactly("direct", "direct", "network", "network");
    }

    @Test
    void aRemovedRoleMakesNoDirectCall() {
        removed.add(gateway.node());
        client.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId());

        assertThat(routes).containsExactly("network");
    }

    private record Route(String name, List<String> taken) implements MetadataClient {
        @Override
        public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
            taken.add(name);
            return new CompletableFuture<>();
        }

        @Override
        public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
            taken.add(name);
            return new CompletableFuture<>();
        }
    }
}
