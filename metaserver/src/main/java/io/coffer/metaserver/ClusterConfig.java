package io.coffer.metaserver;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.metaserver.background.ClusterBackground;
import java.util.List;

/**
 * A metaserver's configuration as a member of a cluster.
 *
 * @param self as it puts itself on the cluster map: a metaserver with the addresses at which others reach it
 * @param contacts {@code host:port} of some metaservers; none for the first
 * @param versions the cluster versions that this server knows
 */
public record ClusterConfig(
        Node self, List<String> contacts, ClusterBackground.Settings background, KnownVersions versions) {
    public ClusterConfig {
        contacts = List.copyOf(contacts);
        if (self.role() != Node.Role.METASERVER
                || self.address().isEmpty()
                || self.peerAddress().isEmpty()) {
            throw new IllegalArgumentException("not a metaserver with its addresses: " + self);
        }
    }

    public ClusterConfig(Node self, List<String> contacts, ClusterBackground.Settings background) {
        this(self, contacts, background, KnownVersions.OWN);
    }
}
