package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.unit.DataSize;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Names and numbers as alarms write them. */
public final class Wording {
    private static final int MAX_NAMES = 5;
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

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

    static String size(long bytes) {
        return DataSize.ofBytes(bytes).rounded();
    }

    static String day(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC).toString();
    }

    /** A time to the minute, such as {@code 2026-01-31 07:45 UTC}. */
    static String time(long millis) {
        return MINUTE.format(Instant.ofEpochMilli(millis));
    }

    /** Names such as {@code a, b and c}. A long list ends with the number of the others. */
    static String list(Stream<String> names) {
        List<String> all = names.toList();
        int shown = Math.min(all.size() - 1, MAX_NAMES);
        if (shown < 1) {
            return String.join("", all);
        }
        return String.join(", ", all.subList(0, shown)) + " and "
                + (shown == all.size() - 1 ? all.getLast() : (all.size() - shown) + " more");
    }

    static String sentence(String clause) {
        String text = clause.strip();
        return text.isEmpty()
                ? ""
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
