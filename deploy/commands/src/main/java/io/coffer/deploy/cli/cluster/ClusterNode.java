package io.coffer.deploy.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.coffer.common.cluster.Node;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A process of a cluster on this host.
 *
 * @param name the name of the process and of its directory
 * @param address where it serves: S3 for a gateway
 * @param peerAddress the address of a metaserver's Raft groups; empty for other roles
 * @param adminAddress the address of its admin interface, or of its health and metrics
 * @param companions the further roles of a process that {@code coffer node} runs
 */
record ClusterNode(
        String name,
        Node.Role role,
        String address,
        String peerAddress,
        String adminAddress,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<ClusterNode> companions) {
    ClusterNode {
        companions = List.copyOf(companions);
    }

    ClusterNode(String name, Node.Role role, String address, String peerAddress, String adminAddress) {
        this(name, role, address, peerAddress, adminAddress, List.of());
    }

    ClusterNode with(String process, ClusterNode... others) {
        return new ClusterNode(process, role, address, peerAddress, adminAddress, List.of(others));
    }

    boolean isCombined() {
        return !companions.isEmpty();
    }

    /** All roles of the process. */
    List<ClusterNode> parts() {
        return Stream.concat(Stream.of(this), companions.stream()).toList();
    }

    Optional<ClusterNode> gateway() {
        return parts().stream().filter(part -> part.role() == Node.Role.GATEWAY).findFirst();
    }

    /** The address that the status shows. */
    String shownAddress() {
        return gateway().orElse(this).address();
    }

    /** The subcommand that runs the process, which is also the name of its role. */
    String command() {
        return isCombined() ? "node" : role.word();
    }

    String adminUrl() {
        return "http://" + adminAddress;
    }
}
