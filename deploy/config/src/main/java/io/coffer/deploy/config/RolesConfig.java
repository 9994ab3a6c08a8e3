package io.coffer.deploy.config;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import java.util.List;

/**
 * The settings that only {@code coffer node} has. docs/reference/configuration.md is generated from the parameter comments of this record and its sections.
 *
 * @param roles the roles that the process runs. See docs/deploy/node.md
 * @param readyAfterCatchUp whether the gateway's {@code /readyz} fails after a start until the process's metadata and volumes have caught up. See docs/deploy/kubernetes.md
 */
public record RolesConfig(
        List<Node.Role> roles,
        boolean readyAfterCatchUp,
        NodeConfig node,
        Server metaserver,
        Server dataserver,
        Gateway gateway,
        TracingConfig tracing) {
    /** The roles in descending order of rights. Each may invite those after it into the cluster. */
    private static final List<Node.Role> BY_RIGHTS =
            List.of(Node.Role.METASERVER, Node.Role.GATEWAY, Node.Role.DATASERVER);

    public RolesConfig() {
        this(
                BY_RIGHTS,
                false,
                new NodeConfig(),
                new Server("", "", new MetaserverConfig().admin().address()),
                new Server("", "", new DataserverConfig().admin().address()),
                new Gateway("", ""),
                new TracingConfig());
    }

    /** Orders the roles so that the first is the one that needs the join token. */
    public RolesConfig {
        roles = BY_RIGHTS.stream().filter(roles::contains).toList();
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("roles must name at least one role");
        }
    }

    /**
     * The settings that a metaserver or dataserver cannot share with other roles.
     *
     * @param name the role's name in the cluster. Empty means {@code node.name}, a hyphen and the role
     * @param directory the role's directory. Empty means the subdirectory of {@code node.directory} that is named after the role
     * @param admin the address of the role's admin endpoint, with its health checks and metrics
     */
    public record Server(String name, String directory, HostPort admin) {}

    /**
     * The settings that a gateway cannot share with other roles.
     *
     * @param name the gateway's name in the cluster. Empty means {@code node.name} with the suffix {@code -gateway}
     * @param directory the gateway's directory. Empty means {@code gateway} in {@code node.directory}
     */
    public record Gateway(String name, String directory) {}
}
