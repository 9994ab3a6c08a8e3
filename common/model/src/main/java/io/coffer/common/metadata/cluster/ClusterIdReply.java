package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The id and the version of the cluster.
 *
 * @param version the cluster version
 * @param nodes the cluster versions that each node supports, for the nodes that have recently reported to the leader;
 *     empty if the leader predates versioning
 */
public record ClusterIdReply(@Nullable ClusterId cluster, int version, Map<NodeId, KnownVersions> nodes)
        implements Reply {
    public ClusterIdReply {
        if (version < KnownVersions.FIRST) {
            throw new IllegalArgumentException("version " + version);
        }
        nodes = Map.copyOf(nodes);
    }

    /** A note for operators if the cluster is below the newest version that this program or a node knows. */
    public Optional<String> unfinishedUpgrade() {
        int newest =
                nodes.values().stream().mapToInt(KnownVersions::newest).reduce(KnownVersions.OWN.newest(), Math::max);
        return version >= newest
                ? Optional.empty()
                : Optional.of("the upgrade is unfinished: the cluster version is " + version + " of " + newest
                        + ", and new features wait for 'coffer admin upgrade finish'");
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        ReplyMessages.ClusterIdReply.Builder m =
                ReplyMessages.ClusterIdReply.newBuilder().setVersion(version);
        if (cluster != null) {
            m.setCluster(IdCodec.encode(cluster));
        }
        nodes.entrySet().stream()
                .sorted(Comparator.comparing(node -> node.getKey().value()))
                .forEach(node -> m.addNodes(ReplyMessages.NodeVersions.newBuilder()
                        .setNode(IdCodec.encode(node.getKey()))
                        .setOldest(node.getValue().oldest())
                        .setNewest(node.getValue().newest())));
        envelope.setClusterId(m);
    }

    public static ClusterIdReply fromMessage(ReplyMessages.ClusterIdReply m) {
        Map<NodeId, KnownVersions> nodes = new HashMap<>();
        m.getNodesList()
                .forEach(node ->
                        nodes.put(IdCodec.node(node.getNode()), new KnownVersions(node.getOldest(), node.getNewest())));
        return new ClusterIdReply(
                m.hasCluster() ? IdCodec.cluster(m.getCluster()) : null,
                Math.max(KnownVersions.FIRST, m.getVersion()),
                nodes);
    }
}
