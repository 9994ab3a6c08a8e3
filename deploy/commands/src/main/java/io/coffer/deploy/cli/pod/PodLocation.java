package io.coffer.deploy.cli.pod;

import io.coffer.deploy.config.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * The failure domains of a pod, taken from its Kubernetes node. They are not stored on the volume, because a pod may move with its volume. A domain
 * that cannot be read stops the start: a guess would let the cluster report a tolerance that it lacks.
 */
final class PodLocation {
    private static final int MAX_PART = 63;

    /** Reads an object of the kind Node. */
    interface Nodes {
        JsonNode get(String name) throws IOException;
    }

    @Option(
            names = "--node",
            paramLabel = "NAME",
            description = "The Kubernetes node, which becomes the host in the pod's location.")
    private String node = "";

    @Option(names = "--site-label", paramLabel = "KEY", description = "The node's label that names the site.")
    private String siteLabel = "";

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "The value of that label, if the pod has a copy of it.")
    private String site = "";

    @Option(names = "--rack-label", paramLabel = "KEY", description = "The node's label that names the rack.")
    private String rackLabel = "";

    @Option(
            names = "--rack",
            paramLabel = "NAME",
            description = "The value of that label, if the pod has a copy of it.")
    private String rack = "";

    /** Empty for a single node. */
    Optional<String> find(Nodes nodes) throws IOException, StartException {
        if (node.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                domain("site", siteLabel, site, nodes) + "/" + domain("rack", rackLabel, rack, nodes) + "/" + host());
    }

    private String domain(String level, String label, String copy, Nodes nodes) throws IOException, StartException {
        if (label.isEmpty()) {
            return level;
        }
        String value = copy.isEmpty()
                ? nodes.get(node).path("metadata").path("labels").path(label).asString("")
                : copy;
        if (value.isEmpty()) {
            throw new StartException(
                    "the node %s has no label %s, so this pod's %s is unknown: label the node, or change the value location.%sLabel"
                            .formatted(node, label, level, level));
        }
        return value;
    }

    /** The host part of the location. The name of a Kubernetes node may be too long for it. */
    private String host() {
        if (node.length() <= MAX_PART) {
            return node;
        }
        CRC32 checksum = new CRC32();
        checksum.update(node.getBytes(StandardCharsets.UTF_8));
        String suffix = "-%08x".formatted(checksum.getValue());
        return node.substring(0, MAX_PART - suffix.length()) + suffix;
    }
}
