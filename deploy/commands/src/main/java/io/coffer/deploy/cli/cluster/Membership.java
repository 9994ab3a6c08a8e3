package io.coffer.deploy.cli.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.api.admin.cluster.ClusterJson.ListedVolume;
import io.coffer.gateway.api.admin.hardware.ListedNode;
import io.coffer.gateway.api.admin.hardware.TokenOperations.CreatedToken;
import io.coffer.gateway.core.outbound.Trust;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Announces added and removed nodes to the cluster through its admin interface. Used by one command. */
final class Membership implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(500);

    /** The code of a refusal to remove a node. */
    private static final String IN_USE = "InUse";

    private final AdminClient client;

    /** @param asked a running process that serves the admin API */
    Membership(ClusterNode asked, RootCredentials root) {
        this(asked, root, System.getenv());
    }

    /** @param environment may name a one-time code and the place of kept sessions */
    Membership(ClusterNode asked, RootCredentials root, Map<String, String> environment) {
        this.client = AdminClient.attended(
                URI.create(asked.adminUrl()), root, Trust.SYSTEM, WallClock.SYSTEM::now, environment);
    }

    /** A token with which a node joins. */
    String invite(Node.Role role) throws AdminFailure {
        return client.post(CreatedToken.class, Map.of("role", role.word()), "tokens")
                .token();
    }

    /** Gives a metaserver its share of the metadata groups. */
    void takeIn(ClusterNode metaserver) throws AdminFailure {
        client.submit("POST", "metaservers", metaserver.name());
    }

    /** Waits until the cluster has noticed the stop of a gateway, because the removal of a running one is a protected act. */
    void awaitAbsence(ClusterNode gateway, Duration atMost) throws AdminFailure, InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (System.nanoTime() < deadline
                && nodes().stream()
                        .anyMatch(known -> known.name().equals(gateway.name())
                                && known.state().equals("UP"))) {
            Thread.sleep(POLL);
        }
    }

    /** Whether the cluster still knows a node. */
    boolean has(ClusterNode node) throws AdminFailure {
        return nodes().stream().anyMatch(known -> known.name().equals(node.name()));
    }

    private List<ListedNode> nodes() throws AdminFailure {
        return client.list(ListedNode.class, Map.of(), "nodes");
    }

    /**
     * Begins to move a node's data or metadata groups to other nodes.
     *
     * @throws StartException if there are too few others
     */
    void empty(ClusterNode node) throws AdminFailure, StartException {
        switch (node.role()) {
            case GATEWAY -> {}
            case DATASERVER -> {
                requireOthers(node);
                client.submit("POST", "nodes", node.name(), "drain");
            }
            case METASERVER -> {
                // The drain comes first, because groups with too few members would otherwise add it again.
                client.submit("POST", "nodes", node.name(), "drain");
                client.submit("DELETE", "metaservers", node.name());
            }
        }
    }

    /** Checks that enough dataservers remain, because each member of a volume needs a different one. */
    private void requireOthers(ClusterNode leaving) throws AdminFailure, StartException {
        int width = 0;
        for (ListedVolume volume : client.list(ListedVolume.class, Map.of(), "volumes")) {
            width = Math.max(width, volume.members().size());
        }
        Set<String> others = new HashSet<>();
        for (ListedNode node : nodes()) {
            boolean takesData =
                    node.role().equals(leaving.command()) && node.state().equals("UP") && !node.draining();
            if (takesData && !node.name().equals(leaving.name())) {
                others.add(node.name());
            }
        }
        if (others.size() < width) {
            throw new StartException("volumes have up to " + width + " members, and without " + leaving.name()
                    + " there are only " + others.size() + " dataservers for them: add another one first");
        }
    }

    /**
     * Removes a node from the cluster permanently, as soon as it is empty.
     *
     * @throws StartException if it is not empty after that time; its drain continues
     */
    void removeWhenEmpty(ClusterNode node, Duration atMost) throws AdminFailure, StartException, InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (true) {
            try {
                client.submit("DELETE", "nodes", node.name());
                return;
            } catch (AdminFailure e) {
                if (!e.code().equals(IN_USE)) {
                    throw e;
                }
                if (System.nanoTime() > deadline) {
                    throw new StartException(node.name() + " isn't empty yet (" + e.getMessage()
                            + "): run the command again;" + " 'coffer admin repair status' shows what is being moved");
                }
            }
            Thread.sleep(POLL);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
