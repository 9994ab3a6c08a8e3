package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import java.nio.ByteBuffer;

/** Commands that change the cluster as a whole: its id, its version, its join tokens and its named values. */
public sealed interface ClusterCommand<R extends Reply> extends SystemGroupCommand<R> {
    /**
     * Sets the id of the cluster. It is refused with INVALID_ARGUMENT if the cluster already has another id.
     * Idempotent.
     */
    record InitializeCluster(ClusterId cluster) implements ClusterCommand<Reply.Done> {}

    /**
     * Raises the version of the cluster irreversibly; a version below the current one changes nothing. VERSION_TOO_LOW
     * while a node doesn't know it, or a metaserver or gateway of a serving cluster is away. The bucket groups follow
     * by {@link RaiseGroupVersion}.
     */
    record RaiseClusterVersion(int version) implements ClusterCommand<Reply.Done> {}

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
            implements ClusterCommand<TokensReply> {}

    /**
     * Uses a token up for a node; the same node may use it again with the same key until it expires, so that a lost answer can be
     * asked for again. INVALID_TOKEN.
     *
     * @param keyHash SHA-256 of the node's public key
     */
    record RedeemToken(String id, ByteBuffer secretHash, Node.Role role, NodeId node, ByteBuffer keyHash)
            implements ClusterCommand<Reply.Done> {}

    /** Also deletes the unused tokens that it was exchanged for. Idempotent. */
    record DeleteToken(String id) implements ClusterCommand<Reply.Done> {}

    /**
     * Stores a named value of the cluster, such as its certificate authority.
     *
     * @param expectedRevision the revision of the value to replace, or 0 if there must be none; any other is refused
     *     with STALE_EPOCH
     */
    record SetDocument(String name, long expectedRevision, ByteBuffer value) implements ClusterCommand<DocumentReply> {}
}
