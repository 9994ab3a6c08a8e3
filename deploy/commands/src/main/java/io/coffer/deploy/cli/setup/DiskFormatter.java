package io.coffer.deploy.cli.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats disks and mounts them through fstab. The UUID of a new file system follows from the installation and the disk's serial number. A run can
 * therefore recognise the work of an interrupted one, and never mistakes the disk of an earlier installation for it.
 */
final class DiskFormatter {
    static final String MOUNTS = "/disks";
    static final String LABEL = "coffer";
    private static final String FSTAB = "/etc/fstab";

    private final Machine machine;

    DiskFormatter(Machine machine) {
        this.machine = machine;
    }

    static BlockDevice find(List<BlockDevice> devices, String serial) throws SetupException {
        List<BlockDevice> found = devices.stream()
                .filter(device -> !serial.isEmpty() && device.serial().equals(serial))
                .toList();
        if (found.isEmpty()) {
            throw new SetupException("no disk has the serial number '" + serial + "'; --dry-run lists them");
        }
        for (BlockDevice device : found) {
            Optional<String> paths = separatePaths(device, found);
            if (paths.isPresent()) {
                throw new SetupException("the disk " + serial + " is not formatted, because " + paths.get());
            }
        }
        if (found.size() > 1) {
            throw new SetupException("several devices have the serial number '%s' (%s). %s"
                    .formatted(
                            serial,
                            names(found),
                            found.stream().anyMatch(device -> device.wwn().isEmpty())
                                    ? "They may be paths to one drive, which must be formatted only once: find that out, and mount each drive below "
                                            + MOUNTS + " yourself"
                                    : "They are separate namespaces or volumes: format and mount them below " + MOUNTS
                                            + " yourself"));
        }
        return found.getFirst();
    }

    /** The problem and its remedy if a device is one of several paths. Linux would not notice that another path is in use. */
    static Optional<String> separatePaths(BlockDevice device, List<BlockDevice> devices) {
        return Optional.of(device.pathsAmong(devices))
                .filter(paths -> paths.size() > 1)
                .map(paths -> names(paths)
                        + " are paths to one drive: let multipathd combine them, or disconnect all but one");
    }

    private static String names(List<BlockDevice> devices) {
        return devices.stream().map(BlockDevice::path).collect(Collectors.joining(", "));
    }

    private String uuid(BlockDevice device) throws IOException {
        return uuid(device.serial());
    }

    private String uuid(String serial) throws IOException {
        String source = machine.read("/etc/machine-id").strip() + " " + serial;
        return UUID.nameUUIDFromBytes(source.getBytes(StandardCharsets.UTF_8)).toString();
    }

    boolean hasFormatted(BlockDevice device) throws IOException {
        return device.uuid().equals(uuid(device));
    }

    private record Entry(String source, Path mountPoint) {}

    private List<Entry> fstab() throws IOException {
        return machine.read(FSTAB).lines().flatMap(DiskFormatter::entryOf).toList();
    }

    private static Stream<Entry> entryOf(String line) {
        String[] fields = line.strip().split("\\s+", -1);
        return fields.length > 1 && !fields[0].startsWith("#")
                ? Stream.of(new Entry(fields[0].replace("\"", ""), Path.of(fields[1])))
                : Stream.empty();
    }

    /** The mount point that fstab has for a disk that this class has formatted, even if the disk is gone. */
    Optional<Path> mountPointOf(String serial) throws IOException {
        return mountPointOfUuid(uuid(serial));
    }

    private Optional<Path> mountPointOfUuid(String uuid) throws IOException {
        String source = "UUID=" + uuid;
        return fstab().stream()
                .filter(entry -> entry.source.equals(source))
                .map(Entry::mountPoint)
                .findFirst();
    }

    /** Removes the lines of a mount point from fstab, and leaves all others as they are. */
    void unlist(Path mountPoint) throws IOException {
        String before = machine.read(FSTAB);
        String after = Stream.of(before.split("(?<=\n)", -1))
                .filter(line -> entryOf(line).noneMatch(entry -> entry.mountPoint.equals(mountPoint)))
                .collect(Collectors.joining());
        if (!after.equals(before)) {
            HostFiles.rewrite(machine.path(FSTAB), after);
        }
    }

    /** The mount point that fstab has for the disk, or else the first free one. */
    Path mountPointFor(BlockDevice device, Set<Path> occupied) throws SetupException, IOException {
        List<Entry> entries = fstab();
        String own = "UUID=" + uuid(device);
        List<String> names = new ArrayList<>();
        for (BlockDevice part : device.tree().toList()) {
            // The name of a multipath device is a link itself.
            names.addAll(List.of(
                    part.path(),
                    withoutLinks(part.path()),
                    "UUID=" + part.uuid(),
                    "LABEL=" + part.label(),
                    "/dev/disk/by-uuid/" + part.uuid()));
        }
        for (Entry entry : entries) {
            if (entry.source.equals(own)) {
                requireFree(entry.mountPoint, occupied, device);
                return entry.mountPoint;
            }
            if (names.contains(entry.source) || names.contains(withoutLinks(entry.source))) {
                throw new SetupException(
                        "the disk %s is not formatted, because %s mounts it at %s: remove that line first"
                                .formatted(device.serial(), FSTAB, entry.mountPoint));
            }
        }
        return firstFree(entries, occupied);
    }

    private Path firstFree(List<Entry> entries, Set<Path> occupied) throws IOException {
        for (int number = 1; ; number++) {
            Path candidate = machine.path(MOUNTS + "/" + number);
            if (entries.stream().noneMatch(entry -> entry.mountPoint.equals(candidate))
                    && isFree(candidate, occupied)) {
                return candidate;
            }
        }
    }

    /** Like {@link #mountPointFor}, for a disk whose file system is kept. */
    Path mountPointOfUsed(BlockDevice device, Set<Path> occupied) throws IOException {
        Optional<Path> listed = mountPointOfUuid(device.uuid());
        return listed.isPresent() ? listed.get() : firstFree(fstab(), occupied);
    }

    /** Mounts a disk with its data unless it is mounted, now and at every boot. */
    void mountUsed(BlockDevice device, Path directory) throws SetupException, IOException, InterruptedException {
        if (device.allMountPoints().isEmpty()) {
            list(device.uuid(), directory);
            machine.programs().run("mount", "-o", "noatime", device.path(), directory.toString());
        }
    }

    /** Makes the mount point and its line in fstab. Returns whether the line was there before. */
    private boolean list(String uuid, Path directory) throws IOException {
        HostFiles.createDirectory(machine.path(MOUNTS));
        HostFiles.createDirectory(directory);
        boolean listed = mountPointOfUuid(uuid).isPresent();
        if (!listed) {
            String before = machine.read(FSTAB);
            Files.writeString(
                    machine.path(FSTAB),
                    (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + "UUID=" + uuid + " " + directory
                            + " auto noatime,nofail 0 0\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND,
                    StandardOpenOption.SYNC);
        }
        return listed;
    }

    /** The device for a source in fstab that is one of the links of udev, or else the source itself. */
    private String withoutLinks(String source) throws IOException {
        String link = source.replaceFirst("^PARTUUID=", "/dev/disk/by-partuuid/")
                .replaceFirst("^PARTLABEL=", "/dev/disk/by-partlabel/");
        return link.startsWith("/dev/") && Files.exists(machine.path(link))
                ? machine.path(link).toRealPath().toString()
                : source;
    }

    private static boolean isFree(Path directory, Set<Path> occupied) throws IOException {
        return !occupied.contains(directory) && (Files.notExists(directory) || DiskSurvey.isVacant(directory));
    }

    private static void requireFree(Path directory, Set<Path> occupied, BlockDevice device)
            throws SetupException, IOException {
        if (!isFree(directory, occupied)) {
            throw new SetupException("the disk %s is left alone, because its mount point %s is in use or not empty"
                    .formatted(device.serial(), directory));
        }
    }

    /** Carries out a verdict that names a device. */
    void prepare(String serial, DiskSurvey.Action action, Path directory)
            throws SetupException, IOException, InterruptedException {
        Programs programs = machine.programs();
        // The operator may have taken long to confirm, and device names change when disks come and go.
        BlockDevice device = find(BlockDevice.list(programs), serial);
        Optional<String> use = DiskSurvey.use(device);
        if (use.isPresent()) {
            throw new SetupException("the disk " + serial + " is not formatted, because " + use.get());
        }
        requireFree(directory, Set.of(), device);
        String uuid = uuid(device);
        if (action != DiskSurvey.Action.MOUNT) {
            format(device, uuid, action == DiskSurvey.Action.WIPE);
        }
        boolean listed = list(uuid, directory);
        programs.run("mount", "-o", "noatime", device.path(), directory.toString());
        Optional<String> obstacle = DiskSurvey.obstacle(directory);
        if (obstacle.isPresent()) {
            if (!listed) {
                // A disk that was replaced earlier has our file system too, and must stay free for --wipe.
                programs.run("umount", directory.toString());
                unlist(directory);
            }
            throw new SetupException("can't use the disk " + serial + " at " + directory + ": " + obstacle.get());
        }
    }

    /**
     * A command that opens the whole disk exclusively, and so fails if any partition is in use. lsblk does not show the mounts of containers, ZFS
     * pools, or the further disks of a btrfs. Without a filter that excludes the partition table, even this trial would make the kernel drop the
     * partitions and read them again.
     */
    static List<String> exclusiveTrial(BlockDevice device) {
        return List.of("wipefs", "--all", "--no-act", "--types", "swap", device.path());
    }

    private void format(BlockDevice device, String uuid, boolean wipe) throws SetupException, InterruptedException {
        Programs programs = machine.programs();
        boolean xfs = programs.attempt(List.of("mkfs.xfs", "-V")).exitCode() == 0;
        if (!xfs && programs.attempt(List.of("mkfs.ext4", "-V")).exitCode() != 0) {
            throw new SetupException("neither mkfs.xfs nor mkfs.ext4 is on the PATH: install xfsprogs");
        }
        if (wipe) {
            programs.run(exclusiveTrial(device).toArray(String[]::new));
            for (BlockDevice part : device.tree().toList().reversed()) {
                programs.run("wipefs", "--all", part.path());
            }
        } else if (!programs.run("wipefs", "--no-act", device.path()).isEmpty()) {
            // lsblk reports the cache of udev, whereas wipefs reads the disk.
            throw new SetupException("the disk %1$s is not formatted, because it is not blank; --wipe %1$s erases it"
                    .formatted(device.serial()));
        }
        if (xfs) {
            programs.run("mkfs.xfs", "-q", "-f", "-L", LABEL, "-m", "uuid=" + uuid, device.path());
        } else {
            programs.run("mkfs.ext4", "-q", "-F", "-L", LABEL, "-m", "0", "-U", uuid, device.path());
        }
    }
}
