package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks a joining host against its cluster: the clock, and the names and ports in both directions. */
final class ClusterChecks {
    /**
     * The tolerated difference between clocks: far more than a synchronised clock deviates, and far less than the 15
     * minutes that signatures allow.
     */
    private static final Duration MAX_CLOCK_ERROR = Duration.ofMinutes(1);

    /** The wait for the metaserver's test connection. It is short, because the metaserver connects before it answers. */
    private static final Duration ACCEPT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The length of the accept queue. If this host takes over the address of a failed one, every node of the cluster is
     * trying to connect to it.
     */
    private static final int BACKLOG = 4096;

    private ClusterChecks() {}

    /** @param cluster an answer that has just arrived */
    static void clock(HostCheck cluster, WallClock clock, Dialogue dialogue) throws SetupException {
        Duration error = Duration.ofMillis(clock.millis() - cluster.nowMillis());
        if (error.abs().compareTo(MAX_CLOCK_ERROR) > 0) {
            throw new SetupException(
                    "the clock of this host is %d seconds %s the cluster's: synchronise the clocks with NTP"
                            .formatted(error.abs().toSeconds(), error.isNegative() ? "behind" : "ahead of"));
        }
        dialogue.passed("clock", "it agrees with the cluster's");
    }

    static void outward(HostPlan plan, HostCheck cluster, Dialogue dialogue) throws SetupException {
        List<HostPort> peers = new ArrayList<>(cluster.metaservers());
        peers.addAll(cluster.dataservers());
        if (plan.runs(Node.Role.METASERVER)) {
            peers.addAll(cluster.raftAddresses());
        }
        List<String> problems = Reachability.problems(peers).join();
        if (!problems.isEmpty()) {
            throw new SetupException("this host cannot reach the cluster: " + String.join("; ", problems));
        }
        dialogue.passed("ports", "this host reaches the cluster's nodes");
    }

    /** Listens at the host's ports while a metaserver connects to them. */
    static void inward(HostPlan plan, HostClient client, Dialogue dialogue)
            throws SetupException, IOException, JoinException, InterruptedException {
        List<ServerSocket> listeners = new ArrayList<>();
        try {
            for (int port : plan.nodePorts()) {
                ServerSocket listener = new ServerSocket();
                listeners.add(listener);
                listener.bind(plan.bound(port).resolve(), BACKLOG);
                listener.setSoTimeout((int) ACCEPT_TIMEOUT.toMillis());
            }
            List<String> problems =
                    client.check(plan.address(), plan.nodePorts()).unreachable();
            if (!problems.isEmpty()) {
                throw new SetupException("the cluster cannot reach this host: " + String.join("; ", problems));
            }
            for (ServerSocket listener : listeners) {
                listener.accept().close();
            }
        } catch (SocketTimeoutException e) {
            throw new SetupException("in the cluster, " + plan.address()
                    + " leads to another machine: correct DNS or /etc/hosts there, or --address here");
        } finally {
            for (ServerSocket listener : listeners) {
                listener.close();
            }
        }
        if (!listeners.isEmpty()) {
            dialogue.passed("ports", "the cluster reaches this host at " + plan.address());
        }
    }
}
