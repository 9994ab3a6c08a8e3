package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.unit.DataSize;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Names and numbers as alarms write them. */
public final class Wording {
    private Wording() {}

    /** A disk with its node and host, such as {@code /mnt/a on data-1 (host h1)}. */
    public static String of(ClusterMap map, Disk disk) {
        Node node = map.nodes().get(disk.node());
        if (node == null) {
            return disk.path() + " on " + disk.node();
        }
        // A single-node deployment keeps its chunks in a subdirectory of the path that the operator mounts.
        String path = node.name().isEmpty() ? disk.path().replaceFirst("/disk$", "") : disk.path();
        return path + " on " + of(node);
    }

    /** The node of a single-node deployment has no name. */
    static String of(Node node) {
        if (node.name().isEmpty()) {
            return "this server";
        }
        String host = node.location().substring(node.location().lastIndexOf('/') + 1);
        return host.isEmpty() || host.equals(node.name()) ? node.name() : node.name() + " (host " + host + ")";
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    static String size(long bytes) {
        return DataSize.ofBytes(bytes).rounded();
    }

    static String day(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC).toString();
    }

    static String sentence(String clause) {
        String text = clause.strip();
        return text.isEmpty()
                ? ""
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
