package io.coffer.deploy.cli.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.core.outbound.Trust;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** Announces added and removed nodes to the cluster through its admin interface. Used by one command. */
final class Membership implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(500);

    /** The code of a refusal to remove a node. */
    private static final String IN_USE = "InUse";

    private final AdminClient client;

    /** @param asked a process that runs and has the admin interface */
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
        return client.post(Map.of("role", role.word()), "tokens").path("token").asString();
    }

    /** Gives a metaserver its share of the metadata groups. */
    void takeIn(ClusterNode metaserver) throws AdminFailure {
        client.tell("POST", "metaservers", metaserver.name());
    }

    /** Waits until the cluster has noticed the stop of a gateway, because the removal of a running one is a protected act. */
    void awaitAbsence(ClusterNode gateway, Duration atMost) throws AdminFailure, InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (System.nanoTime() < deadline
                && client.list(Map.of(), "nodes")
                        .valueStream()
                        .anyMatch(known -> known.path("name").asString("").equals(gateway.name())
                                && known.path("state").asString("").equals("UP"))) {
            Thread.sleep(POLL);
        }
    }

    /** Whether the cluster still knows a node. */
    boolean has(ClusterNode node) throws AdminFailure {
        return StreamSupport.stream(client.list(Map.of(), "nodes").spliterator(), false)
                .anyMatch(known -> known.path("name").asString("").equals(node.name()));
    }

    /**
     * Has everything that is on a node moved to others.
     *
     * @throws StartException if there are too few others
     */
    void empty(ClusterNode node) throws AdminFailure, StartException {
        switch (node.role()) {
            case GATEWAY -> {}
            case DATASERVER -> {
                requireOthers(node);
                client.tell("POST", "nodes", node.name(), "drain");
            }
            case METASERVER -> {
                // Only where it is being emptied it isn't taken in again by groups that have few members.
                client.tell("POST", "nodes", node.name(), "drain");
                client.tell("DELETE", "metaservers", node.name());
            }
        }
    }

    /** Each member of a volume is on another dataserver. */
    private void requireOthers(ClusterNode leaving) throws AdminFailure, StartException {
        int width = 0;
        for (JsonNode volume : client.list(Map.of(), "volumes")) {
            width = Math.max(width, volume.path("members").size());
        }
        Set<String> others = new HashSet<>();
        for (JsonNode node : client.list(Map.of(), "nodes")) {
            boolean takesData = node.path("role").asString("").equals(leaving.command())
                    && node.path("state").asString("").equals("UP")
                    && !node.path("draining").asBoolean(false);
            if (takesData && !node.path("name").asString("").equals(leaving.name())) {
                others.add(node.path("name").asString(""));
            }
        }
        if (others.size() < width) {
            throw new StartException("volumes have up to " + width + " members, and without " + leaving.name()
                    + " there are only " + others.size() + " dataservers for them: add another one first");
        }
    }

    /**
     * Takes a node out of the cluster as soon as nothing is on it any more. That is for good: it never comes back as this one.
     *
     * @throws StartException if it still has something after that time; it goes on moving
     */
    void removeWhenEmpty(ClusterNode node, Duration atMost) throws AdminFailure, StartException, InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (true) {
            try {
                client.tell("DELETE", "nodes", node.name());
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
