package io.coffer.deploy.cli.setup;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.Node;
import io.coffer.gateway.feature.address.LocalNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** Checks that a host can hold the cluster's shared addresses, before anything changes. */
final class SharedAddressChecks {
    private SharedAddressChecks() {}

    /** For the host that founds the cluster. */
    static void ofNew(SharedAddresses wanted, HostPlan plan, Dialogue dialogue) throws SetupException, IOException {
        wanted.requireOutsideName(plan.address());
        for (SharedAddress one : wanted.addresses()) {
            require(LocalNetwork.SYSTEM.obstacleToNew(one.address(), listen(plan)));
            dialogue.passed("shared address", one.address() + " is free, and keepalived is installed");
        }
    }

    /** A joining host outside the subnet is only warned, because a cluster may span several. */
    static void ofCluster(String name, List<String> addresses, HostPlan plan, Dialogue dialogue)
            throws SetupException, IOException {
        if (!plan.runs(Node.Role.GATEWAY)) {
            return;
        }
        new SharedAddresses(name, List.of()).requireOutsideName(plan.address());
        for (String address : addresses) {
            if (LocalNetwork.linkFor(address, LocalNetwork.SYSTEM.links()).isEmpty()) {
                dialogue.warn("shared address", address + " is in no subnet of this host, which will never hold it");
            } else {
                require(LocalNetwork.SYSTEM.obstacle(address, listen(plan)));
                dialogue.passed("shared address", "this host can hold " + address);
            }
        }
    }

    private static Optional<InetAddress> listen(HostPlan plan) {
        return Optional.of(InetAddress.ofLiteral(plan.listen()));
    }

    private static void require(Optional<String> obstacle) throws SetupException {
        if (obstacle.isPresent()) {
            throw new SetupException(obstacle.get());
        }
    }
}
