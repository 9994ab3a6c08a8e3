package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.id.PartitionId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The progress of lifecycle scans in one group, as {@code docs/internals/formats/jobs.md} describes it.
 *
 * @param dueMillis every scan that came due before this time is complete
 */
record LifecycleCursor(long dueMillis, Map<PartitionId, Position> positions) {
    private static final String COMPLETE = "-";

    /**
     * @param revision the revision of the {@link LifecycleOrders}
     * @param day on which the scan began
     * @param key the last complete key; null if the scan is complete
     */
    record Position(long revision, long day, @Nullable String key) {
        Position at(@Nullable String other) {
            return new Position(revision, day, other);
        }
    }

    String encode() {
        StringBuilder text = new StringBuilder().append(dueMillis).append('\n');
        new TreeMap<>(positions).forEach((partition, position) -> {
            String key = position.key();
            String hex = key == null ? COMPLETE : HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8));
            text.append(partition.value() + " " + position.revision() + " " + position.day() + " " + hex + "\n");
        });
        return text.toString();
    }

    static LifecycleCursor decode(String text) {
        Map<PartitionId, Position> positions = new HashMap<>();
        for (String line : text.lines().skip(1).toList()) {
            String[] fields = line.split(" ", -1);
            if (fields.length != 4) {
                throw new IllegalArgumentException("not a position of a lifecycle scan: " + line);
            }
            String key = fields[3].equals(COMPLETE)
                    ? null
                    : new String(HexFormat.of().parseHex(fields[3]), StandardCharsets.UTF_8);
            positions.put(
                    new PartitionId(Long.parseLong(fields[0])),
                    new Position(Long.parseLong(fields[1]), Long.parseLong(fields[2]), key));
        }
        return new LifecycleCursor(Long.parseLong(text.lines().findFirst().orElse("")), positions);
    }
}
