package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Drive;
import io.coffer.common.io.MountPoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Identifies drives from the tables of Linux. It needs no rights, touches no file system of a disk and wakes no drive. Thread-safe. */
public final class Sysfs {
    private static final Pattern PHYSICAL = Pattern.compile("sd[a-z]+|nvme\\d+n\\d+");
    private static final Pattern ATA_PORT = Pattern.compile("/ata(\\d+)/");
    private static final String ENCLOSURE_LINK = "enclosure_device:";

    /** The file systems whose subvolumes or datasets have device numbers of their own, although they share their drives. */
    private static final Set<String> POOLED = Set.of("btrfs", "zfs");

    /** The page of a SCSI device's serial number begins with its type, code and length. */
    private static final int PAGE_HEADER_BYTES = 4;

    private final Path root;

    /** @param root the directory that contains {@code sys} and {@code proc} */
    Sysfs(Path root) {
        this.root = root;
    }

    public static Sysfs ofHost() {
        return new Sysfs(AgentFiles.ofHost().root());
    }

    /** The SATA, SAS and NVMe drives. A drive with several paths or namespaces appears once for each. */
    List<Drive> drives() {
        return children(root.resolve("sys/block")).stream()
                .filter(block -> PHYSICAL.matcher(name(block)).matches())
                .map(this::describe)
                .toList();
    }

    boolean isSata(Drive drive) {
        return text(root.resolve("sys/block/" + drive.device() + "/device/vendor"))
                .equals("ATA");
    }

    /**
     * The drive under a directory. A volume over several drives is known only by its own device name, if it has one.
     *
     * @param directory absolute and without links
     */
    Drive under(String directory) {
        List<Path> blocks = blockDevices(directory);
        List<Drive> members =
                blocks.stream().flatMap(Sysfs::members).map(this::describe).toList();
        if (!members.isEmpty() && members.stream().allMatch(members.getFirst()::isSame)) {
            return members.getFirst();
        }
        return blocks.size() == 1 ? new Drive(name(blocks.getFirst()), "", "", "") : Drive.UNKNOWN;
    }

    /** The {@link Drive#identity} of the drive under a directory; empty if it is unknown, or if there are several. */
    public String identityUnder(String directory) {
        List<String> identities =
                membersUnder(directory).map(this::identity).distinct().toList();
        return identities.size() == 1 ? identities.getFirst() : "";
    }

    /** Names every drive under a directory, also those without an identity, and its pool on Btrfs or ZFS. Directories with a name in common fail together. */
    public Set<String> drivesUnder(String directory) {
        Set<String> names = new TreeSet<>(knownDrivesUnder(directory));
        if (POOLED.contains(typeUnder(directory))) {
            names.add("pool " + fileSystemUnder(directory));
        }
        return names;
    }

    /** Names every drive under a directory; empty if they are unknown, as on ZFS. */
    List<String> knownDrivesUnder(String directory) {
        return membersUnder(directory)
                .map(block -> identity(block).isEmpty() ? name(block) : identity(block))
                .distinct()
                .sorted()
                .toList();
    }

    /** The type of the file system under a directory; empty if it is unknown. */
    public String typeUnder(String directory) {
        List<String> mount = mount(directory);
        int type = mount.indexOf("-") + 1;
        return type > 0 && type + 1 < mount.size() ? mount.get(type) : "";
    }

    /** Whether a directory is in the writable layer of a Docker or Podman container on Btrfs or ZFS, where the type does not reveal that. */
    public boolean isInContainerLayer(String directory) {
        return POOLED.contains(typeUnder(directory))
                && mount(directory).get(4).equals("/")
                && Stream.of(".dockerenv", "run/.containerenv")
                        .map(root::resolve)
                        .anyMatch(Files::exists);
    }

    private Stream<Path> membersUnder(String directory) {
        return blockDevices(directory).stream().flatMap(Sysfs::members);
    }

    private String identity(Path block) {
        return describe(block).identity(text(block.resolve("wwid")) + text(block.resolve("device/wwid")));
    }

    /** The fields of the line in the table of mounts that applies to a directory. */
    private List<String> mount(String directory) {
        List<String> mount = List.of();
        int longest = 0;
        for (String line : text(root.resolve("proc/self/mountinfo")).lines().toList()) {
            List<String> fields = List.of(line.split(" ", -1));
            String point = fields.size() > 4 ? MountPoints.unescape(fields.get(4)) : "";
            boolean contains = point.equals("/") || (directory + "/").startsWith(point + "/");
            if (!point.isEmpty() && contains && point.length() >= longest) {
                mount = fields;
                longest = point.length();
            }
        }
        return mount;
    }

    /** The device or pool that a line of the table of mounts names; empty if there is none. */
    private static String source(List<String> mount) {
        int source = mount.indexOf("-") + 2;
        return source < 2 || source >= mount.size() ? "" : MountPoints.unescape(mount.get(source));
    }

    /** The whole devices of the file system under a directory. Only Btrfs can have several. */
    private List<Path> blockDevices(String directory) {
        return mountedDevice(mount(directory)).stream()
                .flatMap(this::withOtherBtrfsDevices)
                .map(Sysfs::whole)
                .toList();
    }

    private Optional<Path> mountedDevice(List<String> mount) {
        String source = source(mount);
        if (source.isEmpty()) {
            return Optional.empty();
        }
        // Btrfs has a device number of its own, so only the source names its device.
        return Stream.of("sys/dev/block/" + mount.get(2), source.replace("/dev/", "sys/class/block/"))
                .filter(path -> path.startsWith("sys/"))
                .map(root::resolve)
                .filter(Files::exists)
                .findFirst()
                .or(() -> mappedDevice(source));
    }

    private Optional<Path> mappedDevice(String source) {
        return children(root.resolve("sys/block")).stream()
                .filter(block -> source.equals("/dev/mapper/" + text(block.resolve("dm/name"))))
                .findFirst();
    }

    private Stream<Path> withOtherBtrfsDevices(Path block) {
        String name = name(real(block));
        for (Path fileSystem : children(root.resolve("sys/fs/btrfs"))) {
            if (Files.exists(fileSystem.resolve("devices").resolve(name))) {
                return children(fileSystem.resolve("devices")).stream();
            }
        }
        return Stream.of(block);
    }

    /** The serial numbers of all drives under a directory. */
    List<String> serialsUnder(String directory) {
        return membersUnder(directory)
                .map(block -> describe(block).serial())
                .filter(serial -> !serial.isEmpty())
                .distinct()
                .toList();
    }

    /** The device number of the file system under a directory, which all subvolumes of Btrfs share, or its pool on ZFS; empty if it is unknown. */
    public String fileSystemUnder(String directory) {
        List<String> mount = mount(directory);
        if (typeUnder(directory).equals("zfs")) {
            return source(mount).replaceFirst("/.*", "");
        }
        return mount.isEmpty() ? "" : mount.get(2);
    }

    /** A text that is equal in all processes and containers of one running kernel; empty if it is unknown. */
    String machine() {
        return text(root.resolve("proc/sys/kernel/random/boot_id"));
    }

    /** The device of a partition, or the device itself. */
    private static Path whole(Path block) {
        Path real = real(block);
        return Files.exists(real.resolve("partition")) ? real.resolve("..").normalize() : real;
    }

    /** The devices below LVM, encryption, multipath and software RAID. */
    private static Stream<Path> members(Path block) {
        List<Path> below = children(block.resolve("slaves"));
        return below.isEmpty() ? Stream.of(block) : below.stream().flatMap(one -> members(whole(one)));
    }

    private Drive describe(Path block) {
        Path device = block.resolve("device");
        byte[] page = bytes(device.resolve("vpd_pg80"));
        String serial = page.length > PAGE_HEADER_BYTES
                ? new String(page, PAGE_HEADER_BYTES, page.length - PAGE_HEADER_BYTES, StandardCharsets.US_ASCII)
                : text(device.resolve("serial")) + text(block.resolve("serial"));
        return new Drive(name(block), text(device.resolve("model")), serial, slot(device));
    }

    private String slot(Path device) {
        List<Path> entries = children(device);
        for (Path entry : entries) {
            if (name(entry).startsWith(ENCLOSURE_LINK)) {
                Path bay = real(entry);
                return "enclosure " + name(bay.resolve("..").normalize()) + " bay " + name(bay);
            }
        }
        // With NVMe multipath the device is a subsystem, which has the controller as an entry.
        List<String> addresses = Stream.concat(
                        Stream.of(device),
                        entries.stream().filter(entry -> name(entry).matches("nvme\\d+")))
                .map(controller -> text(controller.resolve("address")))
                .toList();
        for (Path slot : children(root.resolve("sys/bus/pci/slots"))) {
            String prefix = text(slot.resolve("address")) + ".";
            if (addresses.stream().anyMatch(address -> address.startsWith(prefix))) {
                return "PCIe slot " + name(slot);
            }
        }
        Matcher port = ATA_PORT.matcher(real(device).toString());
        return port.find() ? "SATA port " + port.group(1) : "";
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path;
        }
    }

    private static String text(Path file) {
        return new String(bytes(file), StandardCharsets.UTF_8).strip();
    }

    /** An attribute is empty if the kernel or the drive lacks it. */
    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            return new byte[0];
        }
    }

    private static List<Path> children(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }
}
