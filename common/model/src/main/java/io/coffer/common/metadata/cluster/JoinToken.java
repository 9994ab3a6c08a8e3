package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.Buffers;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A one-time token with which a node may join, or a host token. Only its creator knows its secret.
 *
 * @param secretHash SHA-256 of the secret
 * @param expiresMillis since 1970
 * @param node the node that redeemed the token; null while it is unused
 * @param keyHash SHA-256 of that node's public key; empty while the token is unused
 * @param forHosts whether it is a host token, which admits no node itself but is exchanged for any number of one-time tokens
 * @param parent the id of the host token that it was exchanged for; may be empty
 */
public record JoinToken(
        String id,
        Node.Role role,
        ByteBuffer secretHash,
        long expiresMillis,
        @Nullable NodeId node,
        ByteBuffer keyHash,
        boolean forHosts,
        String parent) {
    public JoinToken {
        secretHash = secretHash.asReadOnlyBuffer();
        keyHash = keyHash.asReadOnlyBuffer();
    }

    /** Compares in constant time. */
    public boolean hasSecret(ByteBuffer hash) {
        return MessageDigest.isEqual(Buffers.bytes(secretHash), Buffers.bytes(hash));
    }

    /**
     * Whether a joining host should run a metaserver: until there are enough for the largest groups. Hosts that are still joining count,
     * except for the one that asks.
     *
     * @param own the id of the asking host's one-time token
     * @param removed whether a node was removed from the cluster
     */
    public static boolean needsMetaserver(
            Collection<Node> nodes, List<JoinToken> tokens, String own, Predicate<NodeId> removed, long nowMillis) {
        long present = nodes.stream()
                .filter(node -> node.role() == Node.Role.METASERVER && node.state() != Node.State.LOST)
                .filter(node -> !node.draining() && !node.isDeparting())
                .count();
        long joining = tokens.stream()
                .filter(token -> !token.parent.isEmpty() && !token.id.equals(own))
                .filter(token -> token.role == Node.Role.METASERVER && token.expiresMillis > nowMillis)
                .filter(token -> token.node == null
                        || (!removed.test(token.node)
                                && nodes.stream().noneMatch(node -> node.id().equals(token.node))))
                .count();
        return present + joining < GroupSize.FOR_TWO_LOSSES;
    }

    public JoinToken redeemedBy(NodeId redeemer, ByteBuffer redeemerKeyHash) {
        return new JoinToken(id, role, secretHash, expiresMillis, redeemer, redeemerKeyHash, forHosts, parent);
    }

    public ValueMessages.JoinToken toMessage() {
        return DerivedCodec.encode(this, ValueMessages.JoinToken.class);
    }

    public static JoinToken fromMessage(ValueMessages.JoinToken m) {
        return DerivedCodec.decode(m, JoinToken.class);
    }
}
