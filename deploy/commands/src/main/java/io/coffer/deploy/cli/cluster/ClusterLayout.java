package io.coffer.deploy.cli.cluster;

import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.FileSystem;
import io.coffer.deploy.config.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The processes of a cluster on this host and their addresses. They are stored in {@code cluster.json}, so a restart keeps them. */
record ClusterLayout(List<ClusterNode> nodes) {
    private static final String FILE = "cluster.json";
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final String LOOPBACK = "127.0.0.1:";

    ClusterLayout {
        nodes = List.copyOf(nodes);
    }

    /** The number of processes of each role, and the first gateway's port. Each gateway takes two ports. */
    record Size(int metaservers, int dataservers, int gateways, int s3Port, boolean combined) {
        Size(int metaservers, int dataservers, int gateways, int s3Port) {
            this(metaservers, dataservers, gateways, s3Port, false);
        }

        /** Processes with a dataserver and a gateway each. Three also have a metaserver, or one if there are fewer. */
        static Size ofNodes(int nodes, int s3Port) {
            return new Size(nodes < GroupSize.FOR_ONE_LOSS ? 1 : GroupSize.FOR_ONE_LOSS, nodes, nodes, s3Port, true);
        }
    }

    /** Lays out the processes of a new cluster, with free ports from {@code ports}. */
    static ClusterLayout of(Size size, FreePorts ports) throws IOException {
        List<ClusterNode> nodes = new ArrayList<>();
        for (int i = 1; i <= size.metaservers(); i++) {
            nodes.add(new ClusterNode(
                    "metaserver-" + i,
                    Node.Role.METASERVER,
                    LOOPBACK + ports.next(),
                    LOOPBACK + ports.next(),
                    LOOPBACK + ports.next()));
        }
        for (int i = 1; i <= size.dataservers(); i++) {
            nodes.add(new ClusterNode(
                    "dataserver-" + i, Node.Role.DATASERVER, LOOPBACK + ports.next(), "", LOOPBACK + ports.next()));
        }
        for (int i = 0; i < size.gateways(); i++) {
            int port = size.s3Port() + 2 * i;
            nodes.add(new ClusterNode(
                    "gateway-" + (i + 1), Node.Role.GATEWAY, LOOPBACK + port, "", LOOPBACK + (port + 1)));
        }
        ClusterLayout separate = new ClusterLayout(nodes);
        return size.combined() ? separate.combined() : separate;
    }

    /** Puts the roles with the same number into one process. */
    private ClusterLayout combined() {
        List<ClusterNode> metaservers = of(Node.Role.METASERVER);
        List<ClusterNode> processes = new ArrayList<>();
        for (ClusterNode gateway : of(Node.Role.GATEWAY)) {
            int i = processes.size();
            ClusterNode dataserver = of(Node.Role.DATASERVER).get(i);
            String name = "node-" + (i + 1);
            processes.add(
                    i < metaservers.size()
                            ? metaservers.get(i).with(name, gateway, dataserver)
                            : gateway.with(name, dataserver));
        }
        return new ClusterLayout(processes);
    }

    boolean hasCombinedRoles() {
        return nodes.stream().anyMatch(ClusterNode::isCombined);
    }

    /**
     * Assigns addresses to one more process.
     *
     * @param name the name of the new process
     * @param ports supplies free ports
     */
    ClusterNode next(String name, Node.Role role, FreePorts ports) throws IOException {
        return new ClusterNode(
                name,
                role,
                LOOPBACK + ports.next(),
                role == Node.Role.METASERVER ? LOOPBACK + ports.next() : "",
                LOOPBACK + ports.next());
    }

    ClusterLayout with(ClusterNode node) {
        return new ClusterLayout(Stream.concat(nodes.stream(), Stream.of(node)).toList());
    }

    ClusterLayout without(ClusterNode node) {
        return new ClusterLayout(
                nodes.stream().filter(other -> !other.equals(node)).toList());
    }

    /** Gives ports that nobody listens on now. */
    @FunctionalInterface
    interface FreePorts {
        int next() throws IOException;
    }

    static Optional<ClusterLayout> read(FileSystem directory) throws IOException, StartException {
        if (!directory.exists(FILE)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    JsonMapper.shared().readValue(directory.readSmall(FILE, MAX_FILE_BYTES), ClusterLayout.class));
        } catch (JacksonException e) {
            throw new StartException(FILE + " is damaged", e);
        }
    }

    void write(FileSystem directory) throws IOException {
        directory.replace(
                FILE, JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(this));
    }

    List<ClusterNode> of(Node.Role role) {
        return nodes.stream().filter(node -> node.role() == role).toList();
    }

    ClusterNode require(String name) throws StartException {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new StartException("there is no process '" + name + "' in this cluster"));
    }
}
