package io.coffer.deploy.cli.setup;

import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A device as {@code lsblk} reports it. Absent texts are empty.
 *
 * @param content the type of its file system or other signature
 * @param children its partitions, and the volumes and arrays on it
 */
record BlockDevice(
        String path,
        String type,
        String serial,
        long bytes,
        boolean readOnly,
        Optional<Boolean> rotates,
        String content,
        String label,
        String uuid,
        boolean partitioned,
        List<String> mountPoints,
        List<BlockDevice> children) {

    /** Lists the disks, without those that have no medium. */
    static List<BlockDevice> list(Programs programs) throws SetupException, InterruptedException {
        try {
            // Older releases of lsblk refuse the names of newer columns, so none is named.
            return JsonReader.tree(programs.run("lsblk", "--json", "--bytes", "--paths", "--output-all"))
                    .path("blockdevices")
                    .valueStream()
                    .map(BlockDevice::of)
                    .filter(device -> device.bytes > 0)
                    .toList();
        } catch (JsonException e) {
            throw new SetupException("the output of lsblk is not readable: " + e.getMessage());
        }
    }

    private static BlockDevice of(JsonNode node) {
        return new BlockDevice(
                text(node.path("name")),
                text(node.path("type")),
                text(node.path("serial")),
                node.path("size").asLong(0),
                List.of("true", "1").contains(text(node.path("ro"))),
                Optional.of(text(node.path("rota")))
                        .filter(value -> !value.isEmpty())
                        .map(List.of("true", "1")::contains),
                text(node.path("fstype")),
                text(node.path("label")),
                text(node.path("uuid")),
                !text(node.path("pttype")).isEmpty(),
                Stream.concat(node.path("mountpoints").valueStream(), Stream.of(node.path("mountpoint")))
                        .map(BlockDevice::text)
                        .filter(mountPoint -> !mountPoint.isEmpty())
                        .distinct()
                        .toList(),
                node.path("children").valueStream().map(BlockDevice::of).toList());
    }

    private static String text(JsonNode value) {
        return value.isNull() ? "" : value.asString("").strip();
    }

    /** This device and everything on it, the outer ones first. */
    Stream<BlockDevice> tree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(BlockDevice::tree));
    }

    List<String> allMountPoints() {
        return tree().flatMap(device -> device.mountPoints.stream()).distinct().toList();
    }

    boolean isBlank() {
        return content.isEmpty() && !partitioned && children.isEmpty() && mountPoints.isEmpty();
    }
}
