package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.proto.metadata.ClusterMessages;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;

/** Commands that change the cluster as a whole: its id, its version, its join tokens and its named values. */
public sealed interface ClusterCommand<R extends Reply> extends SystemGroupCommand<R> {
    /** Names the cluster; refused with INVALID_ARGUMENT when it has another name already. Idempotent. */
    record InitializeCluster(ClusterId cluster) implements ClusterCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getInitializeClusterBuilder().setCluster(IdCodec.encode(cluster));
        }

        public static InitializeCluster fromMessage(CommandMessages.InitializeCluster m) {
            return new InitializeCluster(IdCodec.cluster(m.getCluster()));
        }
    }

    /**
     * Raises the version of the cluster, for good; a lower one than it has changes nothing. VERSION_TOO_LOW while a node doesn't know it,
     * or a metaserver or gateway is away. The bucket groups follow by {@link RaiseGroupVersion}.
     */
    record RaiseClusterVersion(int version) implements ClusterCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setRaiseClusterVersion(
                    CommandMessages.RaiseClusterVersion.newBuilder().setVersion(version));
        }

        public static RaiseClusterVersion fromMessage(CommandMessages.RaiseClusterVersion m) {
            return new RaiseClusterVersion(m.getVersion());
        }
    }

    /**
     * Makes a one-time token with which a node may join.
     *
     * @param secretHash SHA-256 of its secret
     * @param expiresMillis since 1970
     * @param forHosts makes it a host token instead, for {@link ExchangeToken}; its role has no meaning
     */
    record CreateToken(String id, Node.Role role, ByteBuffer secretHash, long expiresMillis, boolean forHosts)
            implements ClusterCommand<Reply.Done> {
        public CreateToken(String id, Node.Role role, ByteBuffer secretHash, long expiresMillis) {
            this(id, role, secretHash, expiresMillis, false);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getCreateTokenBuilder()
                    .setId(id)
                    .setRole(role.toMessage())
                    .setSecretHash(Messages.wrap(secretHash))
                    .setExpiresMillis(expiresMillis)
                    .setForHosts(forHosts);
        }

        public static CreateToken fromMessage(ClusterMessages.CreateToken m) {
            return new CreateToken(
                    m.getId(),
                    Node.Role.fromMessage(m.getRole()),
                    m.getSecretHash().asReadOnlyByteBuffer(),
                    m.getExpiresMillis(),
                    m.getForHosts());
        }
    }

    /**
     * Creates a one-time token for the owner of a host token, and replies with it. It replaces a token of the same id that was created in this
     * way, so a host can repeat the exchange. INVALID_TOKEN.
     *
     * @param parent the id of the host token
     * @param metaserverIfNeeded makes the role METASERVER if {@link JoinToken#needsMetaserver}
     */
    record ExchangeToken(
            String parent,
            ByteBuffer parentSecretHash,
            String id,
            ByteBuffer secretHash,
            Node.Role role,
            boolean metaserverIfNeeded)
            implements ClusterCommand<TokensReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getExchangeTokenBuilder()
                    .setParent(parent)
                    .setParentSecretHash(Messages.wrap(parentSecretHash))
                    .setId(id)
                    .setSecretHash(Messages.wrap(secretHash))
                    .setRole(role.toMessage())
                    .setMetaserverIfNeeded(metaserverIfNeeded);
        }

        public static ExchangeToken fromMessage(ClusterMessages.ExchangeToken m) {
            return new ExchangeToken(
                    m.getParent(),
                    m.getParentSecretHash().asReadOnlyByteBuffer(),
                    m.getId(),
                    m.getSecretHash().asReadOnlyByteBuffer(),
                    Node.Role.fromMessage(m.getRole()),
                    m.getMetaserverIfNeeded());
        }
    }

    /**
     * Uses a token up for a node; the same node may use it again with the same key until it expires, so that a lost answer can be
     * asked for again. INVALID_TOKEN.
     *
     * @param keyHash SHA-256 of the node's public key
     */
    record RedeemToken(String id, ByteBuffer secretHash, Node.Role role, NodeId node, ByteBuffer keyHash)
            implements ClusterCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getRedeemTokenBuilder()
                    .setId(id)
                    .setSecretHash(Messages.wrap(secretHash))
                    .setRole(role.toMessage())
                    .setNode(IdCodec.encode(node))
                    .setKeyHash(Messages.wrap(keyHash));
        }

        public static RedeemToken fromMessage(ClusterMessages.RedeemToken m) {
            return new RedeemToken(
                    m.getId(),
                    m.getSecretHash().asReadOnlyByteBuffer(),
                    Node.Role.fromMessage(m.getRole()),
                    IdCodec.node(m.getNode()),
                    m.getKeyHash().asReadOnlyByteBuffer());
        }
    }

    /** Also deletes the unused tokens that it was exchanged for. Idempotent. */
    record DeleteToken(String id) implements ClusterCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getDeleteTokenBuilder().setId(id);
        }

        public static DeleteToken fromMessage(ClusterMessages.DeleteToken m) {
            return new DeleteToken(m.getId());
        }
    }

    /**
     * Stores a named value of the cluster, such as its certificate authority.
     *
     * @param expectedRevision of the value it replaces, 0 if there must be none; STALE_EPOCH otherwise
     */
    record SetDocument(String name, long expectedRevision, ByteBuffer value) implements ClusterCommand<DocumentReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getSetDocumentBuilder()
                    .setName(name)
                    .setExpectedRevision(expectedRevision)
                    .setValue(Messages.wrap(value));
        }

        public static SetDocument fromMessage(CommandMessages.SetDocument m) {
            return new SetDocument(
                    m.getName(), m.getExpectedRevision(), m.getValue().asReadOnlyByteBuffer());
        }
    }
}
