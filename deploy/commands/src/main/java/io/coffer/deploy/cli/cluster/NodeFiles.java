package io.coffer.deploy.cli.cluster;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.FileSystem;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The configuration files of a cluster's processes. They are written only once, so an operator's additions stay. */
final class NodeFiles {
    static final String CONFIG = "config.yaml";
    static final String TOKEN = "token";

    private static final String FOUNDS = "initialize: true\n";
    private static final int MAX_CONFIG_BYTES = 1 << 20;

    private final FileSystem directory;
    private final String path;
    private final ClusterLayout layout;

    /** @param path where {@code directory} is on this host */
    NodeFiles(FileSystem directory, String path, ClusterLayout layout) {
        this.directory = directory;
        this.path = path;
        this.layout = layout;
    }

    boolean exist(ClusterNode node) throws IOException {
        return directory.exists(node.name() + "/" + CONFIG);
    }

    String config(ClusterNode node) {
        return path + "/" + node.name() + "/" + CONFIG;
    }

    /** @param token with which it joins; empty for the metaserver that founds the cluster */
    void write(ClusterNode node, String token, String protection) throws IOException {
        directory.createDirectories(node.name());
        if (!token.isEmpty()) {
            put(node, TOKEN, token + "\n");
        }
        // The configuration is written last, so its presence shows that the other files exist.
        put(node, CONFIG, text(node, token.isEmpty(), protection));
    }

    /** Gives a new token to a node that is already configured. If the node founded the cluster, it joins like any other from now on. */
    void invite(ClusterNode node, String token) throws IOException {
        put(node, TOKEN, token + "\n");
        String text = read(node);
        if (text.contains(FOUNDS)) {
            put(node, CONFIG, text.replace(FOUNDS, "").replace("node:\n", "node:\n" + tokenLine(node)));
        }
    }

    private String tokenLine(ClusterNode node) {
        return "  token-file: \"" + path + "/" + node.name() + "/" + TOKEN + "\"\n";
    }

    private String read(ClusterNode node) throws IOException {
        return new String(directory.readSmall(node.name() + "/" + CONFIG, MAX_CONFIG_BYTES), StandardCharsets.UTF_8);
    }

    MetaserverConfig metaserver(ClusterNode node) throws StartException {
        try {
            return ConfigLoader.load(MetaserverConfig.class, ConfigSource.ofFile(config(node), Map.of(), Set.of()));
        } catch (ConfigException | IllegalArgumentException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns those of the nodes that have joined the cluster, and so have an identity. */
    List<ClusterNode> joined(List<ClusterNode> nodes) throws IOException, StartException {
        List<ClusterNode> joined = new ArrayList<>();
        for (ClusterNode node : nodes) {
            if (exist(node) && keys(node).exists(NodeIdentity.FILE)) {
                joined.add(node);
            }
        }
        return joined;
    }

    /**
     * The dataservers whose directories were deleted. At the founding, all configurations are written before a second
     * node joins, so a configuration that is missing after that must have been deleted.
     */
    List<ClusterNode> deleted() throws IOException, StartException {
        List<ClusterNode> deleted = new ArrayList<>();
        for (ClusterNode node : layout.of(Node.Role.DATASERVER)) {
            if (!exist(node)) {
                deleted.add(node);
            }
        }
        return deleted.isEmpty() || joined(layout.nodes()).size() > 1 ? deleted : List.of();
    }

    Optional<NodeIdentity> identity(ClusterNode node) throws IOException, StartException {
        return NodeIdentity.load(keys(node));
    }

    /** Deletes the identity of a metaserver that a restore has removed from the cluster. */
    void forgetIdentity(ClusterNode node) throws IOException, StartException {
        keys(node).deleteRecursively(NodeIdentity.FILE);
    }

    /** A node's key directory according to its configuration, because an operator may have given a metaserver another directory. */
    private FileSystem keys(ClusterNode node) throws IOException, StartException {
        if (node.isCombined()) {
            try {
                return CombinedConfig.load(ConfigSource.ofFile(config(node), Map.of(), Set.of()))
                        .node(node.role())
                        .keys();
            } catch (ConfigException | IllegalArgumentException e) {
                throw new StartException(String.valueOf(e.getMessage()), e);
            }
        }
        return node.role() == Node.Role.METASERVER
                ? metaserver(node).node().keys()
                : directory.subdirectory(node.name() + "/data/keys");
    }

    /** The configuration line with the metaservers that a process contacts first. */
    private static String metaservers(ClusterLayout layout) {
        return layout.of(Node.Role.METASERVER).stream()
                .map(metaserver -> "\"" + metaserver.address() + "\"")
                .collect(Collectors.joining(", ", "  metaservers: [", "]\n"));
    }

    /**
     * Writes the current list of metaservers into every configuration after one was added or removed. It applies from
     * the next start. A list that an operator has edited stays as it is.
     */
    void renewMetaservers(ClusterLayout before) throws IOException {
        for (ClusterNode node : layout.nodes()) {
            if (!exist(node)) {
                continue;
            }
            String text = read(node);
            String renewed = text.replace(metaservers(before), metaservers(layout));
            if (!renewed.equals(text)) {
                put(node, CONFIG, renewed);
            }
        }
    }

    private void put(ClusterNode node, String file, String content) throws IOException {
        directory.replace(node.name() + "/" + file, content.getBytes(StandardCharsets.UTF_8));
    }

    private String text(ClusterNode node, boolean founds, String protection) {
        String own = path + "/" + node.name();
        StringBuilder text = new StringBuilder();
        text.append("node:\n");
        text.append("  name: ").append(node.name()).append('\n');
        // On one host, each process stands for a host of its own.
        text.append("  location: site/rack/").append(node.name()).append('\n');
        text.append("  directory: \"").append(own).append("/data\"\n");
        text.append(metaservers(layout));
        if (!founds) {
            text.append(tokenLine(node));
        }
        if (node.isCombined()) {
            text.append(node.parts().stream()
                    .map(part -> part.role().word())
                    .collect(Collectors.joining(", ", "roles: [", "]\n")));
        }
        for (ClusterNode part : node.parts()) {
            text.append(
                    node.isCombined() && part.role() != Node.Role.GATEWAY
                            ? part.role().word() + ":\n  admin: "
                            : "admin:\n  address: ");
            text.append(part.adminAddress()).append('\n').append(roleText(part, own, founds, protection));
        }
        return text.toString();
    }

    private static String roleText(ClusterNode node, String own, boolean founds, String protection) {
        StringBuilder text = new StringBuilder();
        switch (node.role()) {
            case METASERVER -> {
                text.append("rpc:\n  address: ").append(node.address()).append('\n');
                text.append("raft:\n  address: ").append(node.peerAddress()).append('\n');
                if (founds) {
                    text.append(FOUNDS);
                    text.append("founding:\n  protection: ").append(protection).append('\n');
                }
            }
            case DATASERVER -> {
                text.append("disks: [\"").append(own).append("/disk-1\"]\n");
                text.append("chunks:\n  address: ").append(node.address()).append('\n');
            }
            case GATEWAY ->
                text.append("s3:\n  address: ").append(node.address()).append("\nshutdown:\n  drain: 1s\n");
        }
        return text.toString();
    }
}
