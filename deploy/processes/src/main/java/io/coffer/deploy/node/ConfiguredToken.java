package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.io.GivenFile;
import io.coffer.common.rpc.AuthorityProbe;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.StartException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the join token from a node's configuration, and detects when it contradicts the other settings. */
final class ConfiguredToken {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredToken.class);
    private static final int MAX_BYTES = 4096;

    private ConfiguredToken() {}

    /** @throws StartException if the text is not a token */
    static Optional<Invitation> read(NodeConfig config) throws IOException, StartException {
        try {
            String text = text(config);
            return text.isBlank() ? Optional.empty() : Optional.of(Invitation.parse(text));
        } catch (FileNotFoundException e) {
            throw new StartException("can't read node.token-file: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String text(NodeConfig config) throws IOException {
        if (config.tokenFile().isEmpty()) {
            return config.token();
        }
        return GivenFile.text(config.tokenFile(), MAX_BYTES);
    }

    /**
     * Refuses to found a cluster if a join token is configured, which shows that one exists. A missing token file is
     * only a warning, because all metaservers may share one template.
     */
    static void refuseFounding(NodeConfig config) throws IOException, StartException {
        try {
            if (!text(config).isBlank()) {
                throw new StartException(
                        "this metaserver has both 'initialize: true' and a join token:"
                                + " set 'initialize: false' to join the token's cluster, or remove the token to found a new one");
            }
        } catch (FileNotFoundException e) {
            LOG.warn(
                    "founding a new cluster, because 'initialize' is true and there is no token in {}",
                    config.tokenFile());
        }
    }

    /** Refuses a metaserver that is alone in another cluster than its token's. A cluster with more nodes is in use, and keeps running. */
    static void checkCluster(NodeConfig config, NodeIdentity identity, ClusterMap stored) throws StartException {
        if (!isForeign(config, identity)) {
            return;
        }
        String conflict = config.directory() + " belongs to cluster " + identity.cluster()
                + ", but the join token is of another one: remove the token to stay in this cluster,"
                + " or set 'initialize: false' and use an empty node.directory to join the other";
        if (stored.nodes().size() == 1 && stored.nodes().containsKey(identity.node())) {
            throw new StartException(conflict);
        }
        LOG.warn("{}", conflict);
    }

    /**
     * Whether the configured token belongs to another cluster. After a renewal, a joined node's token is of a former
     * authority, so it counts as foreign only if a metaserver's certificate proves that.
     */
    static boolean isForeign(NodeConfig config, NodeIdentity identity) {
        return ofAnotherAuthority(config, identity)
                .filter(token -> AuthorityProbe.at(config.metaservers()).values().stream()
                        .anyMatch(shown -> token.isFrom(shown)
                                && !shown.getSubjectX500Principal()
                                        .equals(identity.authority().getSubjectX500Principal())))
                .isPresent();
    }

    static Optional<Invitation> ofAnotherAuthority(NodeConfig config, NodeIdentity identity) {
        try {
            return read(config).filter(token -> !token.isFrom(identity.authority()));
        } catch (IOException | StartException e) {
            // A node that has joined needs no token.
            return Optional.empty();
        }
    }
}
