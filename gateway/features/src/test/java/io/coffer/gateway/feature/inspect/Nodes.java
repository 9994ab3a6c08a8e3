package io.coffer.gateway.feature.inspect;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Scheduler;
import io.coffer.common.relay.NotListeningException;
import io.coffer.common.relay.Relay;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.audit.AuditFiles;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Gateways whose relay is a direct call. */
public final class Nodes {
    private final Sealer sealer = new Sealer(new byte[32], new SecureRandom());
    private final Map<NodeId, Node> map = new HashMap<>();
    public final Map<NodeId, Relay.Responder> listening = new HashMap<>();

    NodeId register(String name, Node.State state) {
        NodeId id = new NodeId(UUID.randomUUID());
        map.put(id, new Node(id, Node.Role.GATEWAY, name, "", "", "", state, false));
        return id;
    }

    public Inspection start(String name, Optional<AuditFiles> files) {
        NodeId id = register(name, Node.State.UP);
        Inspection inspection = Inspection.of(
                new Inspection.Local(id, name, files, new Direct(id), ProcessView.NONE),
                sealer,
                () -> ClusterMap.EMPTY);
        listening.put(id, inspection.peers());
        return inspection;
    }

    private final class Direct implements Relay {
        private final NodeId self;

        Direct(NodeId self) {
            this.self = self;
        }

        @Override
        public List<Node> others() {
            return map.values().stream().filter(node -> !node.id().equals(self)).toList();
        }

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, String topic, byte[] question) {
            Relay.Responder responder = listening.get(node);
            return responder == null
                    ? CompletableFuture.failedFuture(new NotListeningException(node))
                    : responder.answer(topic, question);
        }

        @Override
        public Scheduler.Running listen(Scheduler scheduler, Relay.Responder responder) {
            listening.put(self, responder);
            return () -> listening.remove(self);
        }
    }
}
