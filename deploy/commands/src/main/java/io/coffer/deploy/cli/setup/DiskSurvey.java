package io.coffer.deploy.cli.setup;

import io.coffer.common.id.DiskClass;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.disk.DiskLabel;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.dataserver.format.FormatException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides for every disk of a host whether the dataserver gets it, and why. It changes nothing. Without an explicit list it takes only the empty file
 * systems below {@code /disks}, and it plans to format a disk only if its serial number is named.
 */
final class DiskSurvey {
    /**
     * Matches the mount points of the system and those that hold the cluster key. The key must not share a drive with
     * the objects that it decrypts.
     */
    private static final Pattern SYSTEM_MOUNT =
            Pattern.compile("/|/(boot|efi|usr)(/.*)?|/var(/lib(/coffer(/metaserver|/gateway)?)?)?|\\[SWAP]");

    /** Paths that need no quoting in a unit or in fstab. */
    private static final Pattern PLAIN_PATH = Pattern.compile("(/[A-Za-z0-9_.-]+)+");

    /** Stands for the serial numbers of all blank disks. */
    static final String ALL = "all";

    enum Action {
        LEAVE,
        TAKE,
        /** The disk is only mounted, because an earlier run has formatted it. */
        MOUNT,
        FORMAT,
        WIPE,
        /** The disk is used as it is, because it has data of the cluster. */
        ADOPT;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param device empty for a directory whose device {@code lsblk} does not show
     * @param diskClass empty if the store does not use classes
     */
    record Verdict(
            Optional<BlockDevice> device,
            Optional<Path> directory,
            long bytes,
            Action action,
            String reason,
            Optional<DiskClass> diskClass) {
        Verdict(Optional<BlockDevice> device, Optional<Path> directory, long bytes, Action action, String reason) {
            this(device, directory, bytes, action, reason, Optional.empty());
        }

        Verdict in(DiskClass chosen) {
            return new Verdict(device, directory, bytes, action, reason, Optional.of(chosen));
        }

        /** Empty if the drive is unknown. */
        String drive() {
            return device.map(BlockDevice::drive).orElse("");
        }

        DiskClass classOrDefault() {
            return diskClass.orElse(DiskClass.DEFAULT);
        }
    }

    private final Machine machine;
    private final DiskFormatter formatter;
    private final List<BlockDevice> devices;

    /** The directories of a running service. They are never accessed, because one may hang. Empty on a new host. */
    private final Set<Path> inUse;

    DiskSurvey(Machine machine, DiskFormatter formatter, Set<Path> inUse) throws SetupException, InterruptedException {
        this.inUse = inUse;
        this.machine = machine;
        this.formatter = formatter;
        this.devices = BlockDevice.list(machine.programs());
    }

    /** The mount points of the disk with a serial number, or the one that fstab has for it. */
    List<Path> placesOf(String serial) throws IOException {
        return Stream.concat(
                        devices.stream()
                                .filter(device -> device.serial().equals(serial))
                                .flatMap(device -> device.allMountPoints().stream())
                                .map(Path::of),
                        formatter.mountPointOf(serial).stream())
                .toList();
    }

    /** The serial number of the drive that is mounted at a path. */
    Optional<String> serialAt(Path mountPoint) {
        return devices.stream()
                .filter(device -> device.allMountPoints().contains(mountPoint.toString()))
                .map(BlockDevice::serial)
                .filter(serial -> !serial.isEmpty())
                .findFirst();
    }

    boolean hasBlankDisk() {
        return devices.stream()
                .anyMatch(device -> device.isBlank() && !device.serial().isEmpty());
    }

    /** Whether the service would have both flash and hard disks. */
    boolean hasBothKindsWith(List<Verdict> taken) {
        return Stream.concat(taken.stream().map(this::rotates), inUse.stream().map(this::rotates))
                        .flatMap(Optional::stream)
                        .distinct()
                        .count()
                > 1;
    }

    /** Whether a disk that is taken is a hard disk according to Linux; empty if that is unknown. */
    Optional<Boolean> rotates(Verdict disk) {
        return disk.action == Action.TAKE
                ? rotates(disk.directory.orElseThrow())
                : disk.device.flatMap(BlockDevice::rotates);
    }

    /**
     * Whether the file system of a path is on a hard disk; empty if that is unknown. A volume or array rotates if any
     * of its drives does.
     */
    Optional<Boolean> rotates(Path path) {
        List<BlockDevice> drives = devices.stream()
                .filter(device -> device.allMountPoints().contains(path.toString()))
                .toList();
        Path parent = path.getParent();
        try {
            if (drives.isEmpty()
                    && parent != null
                    && !inUse.contains(path)
                    && (Files.notExists(path) || !isMountPoint(path))) {
                return rotates(parent);
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return drives.stream().flatMap(drive -> drive.rotates().stream()).reduce(Boolean::logicalOr);
    }

    /** @throws SetupException if a named directory or disk cannot be used */
    List<Verdict> decide(List<String> named, List<String> format, List<String> wipe)
            throws SetupException, IOException {
        List<String> serials =
                Stream.concat(expand(format).stream(), wipe.stream()).distinct().toList();
        for (String serial : serials) {
            DiskFormatter.find(devices, serial);
        }
        List<Path> directories = new ArrayList<>(named.isEmpty() ? conventional() : resolve(named));
        Set<Path> occupied = new HashSet<>(named.isEmpty() ? List.of() : directories);
        occupied.addAll(inUse);
        devices.forEach(device -> device.allMountPoints().forEach(mount -> occupied.add(Path.of(mount))));
        List<Verdict> verdicts = new ArrayList<>();
        for (BlockDevice device : devices) {
            List<Path> own = directories.stream()
                    .filter(directory -> device.allMountPoints().contains(directory.toString()))
                    .toList();
            directories.removeAll(own);
            Optional<Path> used = device.allMountPoints().stream()
                    .map(Path::of)
                    .filter(inUse::contains)
                    .findFirst();
            if (used.isPresent() && own.isEmpty()) {
                Action action = serials.contains(device.serial()) ? Action.TAKE : Action.LEAVE;
                verdicts.add(
                        new Verdict(Optional.of(device), used, device.bytes(), action, "it is a disk of this host"));
            } else if (serials.contains(device.serial())) {
                verdicts.add(ofSerial(device, wipe.contains(device.serial()), occupied));
            } else if (own.isEmpty() || (named.isEmpty() && isSystem(device))) {
                verdicts.add(new Verdict(
                        Optional.of(device), Optional.empty(), device.bytes(), Action.LEAVE, whyLeft(device)));
            } else {
                requireOnePathMounted(device);
                boolean taken = false;
                for (Path directory : own) {
                    Verdict verdict = taken && named.isEmpty()
                            ? verdict(
                                    Optional.of(device),
                                    directory,
                                    Action.LEAVE,
                                    "another file system of this disk is taken")
                            : ofDirectory(Optional.of(device), directory, !named.isEmpty());
                    taken |= verdict.action == Action.TAKE;
                    verdicts.add(verdict);
                }
            }
        }
        for (Path directory : directories) {
            verdicts.add(
                    named.isEmpty() && !isMountPoint(directory)
                            ? new Verdict(
                                    Optional.empty(),
                                    Optional.of(directory),
                                    0,
                                    Action.LEAVE,
                                    "nothing is mounted there")
                            : ofDirectory(Optional.empty(), directory, !named.isEmpty()));
        }
        verdicts.removeIf(verdict -> verdict.device.isEmpty()
                && verdict.action == Action.LEAVE
                && verdict.directory.filter(occupied::contains).isPresent());
        return verdicts;
    }

    /**
     * Refuses a disk that is mounted through several device paths. Linux allows that for ext4, and each mount then
     * overwrites the other.
     */
    private void requireOnePathMounted(BlockDevice device) throws SetupException {
        List<BlockDevice> mounted = devices.stream()
                .filter(other ->
                        other.equals(device) || !device.allMountPoints().containsAll(other.allMountPoints()))
                .toList();
        Optional<String> paths = DiskFormatter.separatePaths(device, mounted);
        if (paths.isPresent()) {
            throw new SetupException(
                    "the disk " + device.serial() + " is mounted twice, so unmount it. " + paths.get());
        }
    }

    /** A warning for each drive of which several parts are taken. */
    static List<String> sharedDrives(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict ->
                        verdict.action != Action.LEAVE && !verdict.drive().isEmpty())
                .collect(Collectors.groupingBy(Verdict::drive, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(parts -> parts.size() > 1)
                .map(parts -> "%s are parts of the drive %s, so they fail together"
                        .formatted(
                                parts.stream()
                                        .map(part ->
                                                part.directory.orElseThrow().toString())
                                        .collect(Collectors.joining(", ")),
                                parts.getFirst().device.orElseThrow().serial()))
                .toList();
    }

    /** A warning for each shingled drive that is taken or blank. */
    static List<String> shingledDrives(List<Verdict> verdicts) {
        return verdicts.stream()
                .flatMap(verdict -> verdict
                        .device
                        .filter(device -> device.shingled() && (verdict.action != Action.LEAVE || device.isBlank()))
                        .stream())
                .distinct()
                .map(device -> device.path() + " is shingled (SMR), so its writes can stall or fail, and --format all"
                        + " leaves it out. Use a drive with conventional recording (CMR)")
                .toList();
    }

    /** Replaces {@link #ALL} with the blank disks that are not shingled, and with those that an interrupted run has formatted. */
    private List<String> expand(List<String> format) throws SetupException, IOException {
        if (!format.contains(ALL)) {
            return format;
        }
        List<String> serials = new ArrayList<>(format);
        serials.removeIf(ALL::equals);
        for (BlockDevice device : devices) {
            if (!device.serial().isEmpty()
                    && !device.readOnly()
                    && ((device.isBlank() && !device.shingled()) || isUnfinished(device))) {
                serials.add(device.serial());
            }
        }
        if (serials.isEmpty()) {
            throw new SetupException("no blank disk has a serial number; --dry-run lists the disks");
        }
        return serials;
    }

    /**
     * Whether an interrupted run has formatted the disk. On a running host, a disk with our file system may instead be
     * in use or retired.
     */
    private boolean isUnfinished(BlockDevice device) throws IOException {
        return formatter.hasFormatted(device)
                && (inUse.isEmpty()
                        || formatter
                                .mountPointOf(device.serial())
                                .filter(path -> !inUse.contains(path))
                                .isPresent());
    }

    private List<Path> conventional() throws IOException {
        return inUse.isEmpty() ? belowMounts(machine) : List.of();
    }

    static List<Path> belowMounts(Machine machine) throws IOException {
        Path parent = machine.path(DiskFormatter.MOUNTS);
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        }
    }

    private List<Path> resolve(List<String> named) throws SetupException, IOException {
        List<Path> directories = new ArrayList<>();
        for (String name : named) {
            if (!Files.isDirectory(Path.of(name)) || name.isEmpty()) {
                throw new SetupException(
                        "the disk '" + name + "' is not a directory: name its mount point, or use --format SERIAL");
            }
            Path directory = Path.of(name).toRealPath();
            if (machine.hidesFromServices(directory)) {
                throw new SetupException("can't use " + directory + ": " + Machine.HIDDEN_REASON);
            }
            directories.add(directory);
        }
        return directories.stream().distinct().toList();
    }

    private static boolean isMountPoint(Path directory) throws IOException {
        return !Files.getAttribute(directory, "unix:dev")
                .equals(Files.getAttribute(directory.resolve(".."), "unix:dev"));
    }

    /** Whether a disk can be mounted at a directory without hiding anything. */
    static boolean isVacant(Path directory) throws IOException {
        return obstacle(directory).isEmpty() && !isMountPoint(directory);
    }

    private static boolean isSystem(BlockDevice device) {
        return device.allMountPoints().stream().anyMatch(SYSTEM_MOUNT.asMatchPredicate());
    }

    private static Verdict ofDirectory(Optional<BlockDevice> device, Path directory, boolean named)
            throws SetupException, IOException {
        Optional<String> obstacle = obstacle(directory);
        if (obstacle.isPresent() && named) {
            throw new SetupException("can't use " + directory + ": " + obstacle.get());
        }
        return obstacle.isPresent()
                ? verdict(device, directory, Action.LEAVE, obstacle.get())
                : verdict(
                        device,
                        directory,
                        Action.TAKE,
                        device.isPresent() || isMountPoint(directory)
                                ? "it is mounted and empty"
                                : "it is named and empty, but shares its file system");
    }

    private static Verdict verdict(Optional<BlockDevice> device, Path directory, Action action, String reason) {
        return new Verdict(device, Optional.of(directory), directory.toFile().getTotalSpace(), action, reason);
    }

    /** The reason why a directory cannot become a new disk. */
    static Optional<String> obstacle(Path directory) {
        if (!PLAIN_PATH.matcher(directory.toString()).matches()) {
            return Optional.of("its path has other characters than letters, digits and _.-");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            if (Files.exists(directory.resolve(DiskIdentity.FILE_NAME))) {
                byte[] identity = RealFileSystem.at(directory).readSmall(DiskIdentity.FILE_NAME, DiskIdentity.BYTES);
                return Optional.of("it has data of the cluster "
                        + DiskIdentity.decode(identity).cluster());
            }
            if (entries.anyMatch(entry -> !entry.endsWith("lost+found") && !isLabel(entry))) {
                return Optional.of("it is not empty");
            }
            return Files.getFileStore(directory).isReadOnly()
                    ? Optional.of("it is mounted read-only")
                    : Optional.empty();
        } catch (FormatException e) {
            return Optional.of("it is not empty");
        } catch (IOException e) {
            return Optional.of("it cannot be read: " + e);
        }
    }

    /**
     * Whether an entry is only the class label that an interrupted run has written. A single-node deployment keeps it
     * in a subdirectory.
     */
    private static boolean isLabel(Path entry) {
        return entry.endsWith(DiskLabel.FILE_NAME)
                ? Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)
                : entry.endsWith("disk")
                        && !Files.isSymbolicLink(entry)
                        && Arrays.equals(entry.toFile().list(), new String[] {DiskLabel.FILE_NAME});
    }

    private Verdict ofSerial(BlockDevice device, boolean wipe, Set<Path> occupied) throws SetupException, IOException {
        boolean ours = formatter.hasFormatted(device);
        if (ours && device.mountPoints().size() == 1) {
            Path mounted = Path.of(device.mountPoints().getFirst());
            if (obstacle(mounted).isEmpty()) {
                return verdict(
                        Optional.of(device), mounted, Action.TAKE, "an earlier run has formatted and mounted it");
            }
        }
        Optional<String> use = use(device);
        if (use.isPresent()) {
            throw new SetupException("the disk " + device.serial() + " is not formatted, because " + use.get());
        }
        if (!wipe && !ours && !device.isBlank()) {
            throw new SetupException("the disk " + device.serial() + " is not formatted, because " + whyLeft(device));
        }
        Path directory = formatter.mountPointFor(device, occupied);
        occupied.add(directory);
        Action action = wipe ? Action.WIPE : ours ? Action.MOUNT : Action.FORMAT;
        String reason = wipe
                ? "its serial number is named: ALL ITS DATA WILL BE ERASED"
                : ours ? "an earlier run has formatted it" : "it is blank, and its serial number is named";
        return new Verdict(Optional.of(device), Optional.of(directory), device.bytes(), action, reason);
    }

    /** The reason why a disk must not be formatted, even on request. */
    static Optional<String> use(BlockDevice device) {
        if (isSystem(device)) {
            return Optional.of("it is a system disk");
        }
        if (device.readOnly()) {
            return Optional.of("it is read-only");
        }
        if (!device.allMountPoints().isEmpty()) {
            return Optional.of("it is mounted at " + device.allMountPoints().getFirst());
        }
        return device.tree()
                .skip(1)
                .filter(child -> !child.type().equals("part"))
                .findFirst()
                .map(holder -> "it is in use by " + holder.path() + " (" + holder.type() + ")")
                .or(() -> Optional.of("its partitions are mapped; 'kpartx -d " + device.path() + "' releases them")
                        .filter(_ -> device.isMultipath() && !device.children().isEmpty()));
    }

    private String whyLeft(BlockDevice device) {
        Optional<String> use = use(device).or(() -> DiskFormatter.separatePaths(device, devices));
        if (use.isPresent()) {
            List<String> mounts = device.allMountPoints();
            if (mounts.isEmpty()
                    || isSystem(device)
                    || device.readOnly()
                    || !Files.isDirectory(Path.of(mounts.getFirst()))) {
                return use.get();
            }
            return use.get()
                    + obstacle(Path.of(mounts.getFirst()))
                            .map(obstacle -> ", and " + obstacle)
                            .orElse(" and empty; --disk " + mounts.getFirst() + " takes it");
        }
        String state = device.isBlank()
                ? "it is blank"
                : device.label().equals(DiskFormatter.LABEL)
                        ? "it was formatted for a Coffer cluster, and may have its data"
                        : device.content().isEmpty()
                                ? "it has a partition table"
                                : "it has a file system or signature (" + device.content() + ")";
        if (device.serial().isEmpty()) {
            return state + ", and has no serial number; mount it below " + DiskFormatter.MOUNTS + " to use it";
        }
        return state
                + (device.isBlank()
                        ? "; --format " + device.serial() + " takes it"
                        : "; --wipe " + device.serial() + " erases it");
    }
}
