package io.coffer.deploy.cli.setup;

import io.coffer.common.hardware.Drive;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A device as {@code lsblk} reports it. Absent texts are empty.
 *
 * @param wwn its worldwide name
 * @param drive its {@link Drive#identity}
 * @param shingled whether its drive reports zones. Drives that manage their shingles themselves do not, and recent kernels hide those of host-aware ones
 * @param content the type of its file system or other signature
 * @param children its partitions, and the volumes and arrays on it
 */
record BlockDevice(
        String path,
        String type,
        String serial,
        String wwn,
        String drive,
        long bytes,
        boolean readOnly,
        Optional<Boolean> rotates,
        boolean shingled,
        String content,
        String label,
        String uuid,
        boolean partitioned,
        List<String> mountPoints,
        List<BlockDevice> children) {
    private static final String MULTIPATH = "mpath";

    /** Lists the disks, without those that have no medium. A multipath device takes the place of its paths. */
    static List<BlockDevice> list(Programs programs) throws SetupException, InterruptedException {
        try {
            // Older releases of lsblk refuse the names of newer columns, so none is named.
            JsonNode listed = JsonReader.tree(programs.run("lsblk", "--json", "--bytes", "--paths", "--output-all"));
            List<BlockDevice> devices = new ArrayList<>();
            for (JsonNode disk : listed.path("blockdevices")) {
                BlockDevice device = of(multipathOf(disk).orElse(disk), disk);
                boolean isListed =
                        device.isMultipath() && devices.stream().anyMatch(other -> other.path.equals(device.path));
                if (device.bytes > 0 && !isListed) {
                    devices.add(device);
                }
            }
            return devices;
        } catch (JsonException e) {
            throw new SetupException("the output of lsblk is not readable: " + e.getMessage());
        }
    }

    private static Optional<JsonNode> multipathOf(JsonNode disk) {
        return disk.path("children")
                .valueStream()
                .filter(child -> text(child.path("type")).equals(MULTIPATH))
                .findFirst();
    }

    /** @param disk the entry that identifies the hardware below the device */
    private static BlockDevice of(JsonNode node, JsonNode disk) {
        String serial = text(disk.path("serial"));
        String wwn = text(disk.path("wwn"));
        String name = text(disk.path("name")).replaceFirst(".*/", "");
        return new BlockDevice(
                text(node.path("name")),
                text(node.path("type")),
                serial,
                wwn,
                new Drive(name, text(disk.path("model")), serial, "").identity(wwn),
                node.path("size").asLong(0),
                List.of("true", "1").contains(text(node.path("ro"))),
                Optional.of(text(node.path("rota")))
                        .filter(value -> !value.isEmpty())
                        .map(List.of("true", "1")::contains),
                text(disk.path("zoned")).startsWith("host-"),
                text(node.path("fstype")),
                text(node.path("label")),
                text(node.path("uuid")),
                !text(node.path("pttype")).isEmpty(),
                Stream.concat(node.path("mountpoints").valueStream(), Stream.of(node.path("mountpoint")))
                        .map(BlockDevice::text)
                        .filter(mountPoint -> !mountPoint.isEmpty())
                        .distinct()
                        .toList(),
                node.path("children")
                        .valueStream()
                        .map(child -> of(child, disk))
                        .toList());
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

    boolean isMultipath() {
        return type.equals(MULTIPATH);
    }

    /** The devices that lead to the same blocks as this one, including itself. There are several if no multipath device combines them. */
    List<BlockDevice> pathsAmong(List<BlockDevice> devices) {
        return devices.stream()
                .filter(other -> other.path.equals(path)
                        || (!wwn.isEmpty() && other.wwn.equals(wwn) && other.serial.equals(serial)))
                .distinct()
                .toList();
    }

    boolean isBlank() {
        return content.isEmpty() && !partitioned && children.isEmpty() && mountPoints.isEmpty();
    }
}
