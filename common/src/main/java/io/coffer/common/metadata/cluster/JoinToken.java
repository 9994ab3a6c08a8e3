package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A one-time token with which a node may join. Its secret is known to its maker alone.
 *
 * @param secretHash SHA-256 of the secret
 * @param expiresMillis since 1970
 * @param node who used it; null while nobody has
 * @param keyHash SHA-256 of that node's public key; empty while nobody has
 */
public record JoinToken(
        String id,
        Node.Role role,
        ByteBuffer secretHash,
        long expiresMillis,
        @Nullable NodeId node,
        ByteBuffer keyHash) {
    public JoinToken {
        secretHash = secretHash.asReadOnlyBuffer();
        keyHash = keyHash.asReadOnlyBuffer();
    }

    public JoinToken redeemedBy(NodeId redeemer, ByteBuffer redeemerKeyHash) {
        return new JoinToken(id, role, secretHash, expiresMillis, redeemer, redeemerKeyHash);
    }

    public ValueMessages.JoinToken toMessage() {
        ValueMessages.JoinToken.Builder m = ValueMessages.JoinToken.newBuilder()
                .setId(id)
                .setRole(role.toMessage())
                .setSecretHash(Messages.wrap(secretHash))
                .setExpiresMillis(expiresMillis)
                .setKeyHash(Messages.wrap(keyHash));
        if (node != null) {
            m.setNode(IdCodec.encode(node));
        }
        return m.build();
    }

    public static JoinToken fromMessage(ValueMessages.JoinToken m) {
        return new JoinToken(
                m.getId(),
                Node.Role.fromMessage(m.getRole()),
                m.getSecretHash().asReadOnlyByteBuffer(),
                m.getExpiresMillis(),
                m.hasNode() ? IdCodec.node(m.getNode()) : null,
                m.getKeyHash().asReadOnlyByteBuffer());
    }
}
