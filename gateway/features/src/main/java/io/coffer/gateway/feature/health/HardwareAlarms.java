package io.coffer.gateway.feature.health;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.HardwareReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The alarms about nodes, disks and their space. */
final class HardwareAlarms {
    private static final double NEARLY_FULL = 0.9;
    private static final Duration FULL_SOON = Duration.ofDays(30);
    private static final String MAKE_ROOM = "Add disks or delete data.";

    private final Findings found;
    private final List<Alarm> alarms = new ArrayList<>();

    private HardwareAlarms(Findings found) {
        this.found = found;
    }

    static List<Alarm> of(Findings found) {
        HardwareAlarms rules = new HardwareAlarms(found);
        found.map().nodes().values().forEach(rules::node);
        found.disks().forEach(rules::disk);
        found.disks().forEach(rules::slowDisk);
        rules.openVolumes();
        rules.space();
        return rules.alarms;
    }

    private void node(Node node) {
        if (node.state() == Node.State.UP || node.isInMaintenance()) {
            return;
        }
        String role = node.role().word();
        boolean lost = node.state() == Node.State.LOST;
        String problem = "The " + role + (lost ? " does not respond and counts as lost." : " does not respond.");
        String otherwise = node.role() == Node.Role.DATASERVER && !lost
                ? "mark it as lost, so that its data are rebuilt if other disks have a place for them."
                : "remove it from the cluster.";
        alarms.add(AlarmKind.NODE_DOWN
                .of(Wording.of(node), problem, "Start it again. If it will not return, " + otherwise)
                .at(node));
    }

    private void disk(Disk disk) {
        // A disk without a path was declared lost, and needs nothing more from the operator.
        if (disk.state() == Disk.State.HEALTHY || disk.path().isEmpty()) {
            return;
        }
        Optional<List<DiskStatus>> told = found.dataservers().of(disk.node());
        String cause = DiskStates.reason(disk, told);
        String because = cause.isEmpty() ? "." : " (" + cause + ").";
        boolean absent = told.isPresent()
                && told.get().stream().noneMatch(status -> status.disk().equals(disk.id()));
        if (disk.isFull()) {
            if (mayStopWrites(disk)) {
                add(AlarmKind.DISK_FULL, disk, "The disk is full and accepts no writes.", MAKE_ROOM);
            }
        } else if (disk.state() == Disk.State.READ_ONLY) {
            add(
                    AlarmKind.DISK_READ_ONLY,
                    disk,
                    "The disk accepts no writes" + because,
                    "Unmount it with 'umount --lazy', check its file system, and mount it for writing.");
        } else if (absent) {
            add(
                    AlarmKind.DISK_MISSING,
                    disk,
                    "The disk is missing" + because,
                    "Mount it again, or mount a new disk at its path and declare the old one lost.");
        } else {
            add(
                    AlarmKind.DISK_FAILED,
                    disk,
                    "The disk has failed" + because,
                    "Check the drive and its connection. If it is broken, mount a new disk at its path, and declare the old one lost.");
        }
    }

    /** Writes can do without a class that is not essential, but the disks of a single-node deployment also hold its metadata. */
    private boolean mayStopWrites(Disk disk) {
        return found.map().groups().isEmpty()
                || found.classes().stream().noneMatch(use -> use.has(disk) && !use.isEssential());
    }

    private void slowDisk(Disk disk) {
        if (disk.slow() && disk.isInUse(found.map().nodes().get(disk.node()))) {
            add(
                    AlarmKind.DISK_SLOW,
                    disk,
                    "The disk is much slower than its peers, so reads and writes avoid it where they can.",
                    "Check the disk, its cable and other programs that use it. Replace it if it stays slow.");
        }
    }

    /** A new cluster with too few dataservers has no volume, so no rule about missing copies applies to it. */
    private void openVolumes() {
        if (found.map().volumes().values().stream().noneMatch(volume -> volume.state() == Volume.State.OPEN)) {
            alarms.add(AlarmKind.NO_OPEN_VOLUME.of(
                    "all buckets",
                    "No volume accepts data, so only the smallest objects can be written.",
                    "Add dataservers or disks until they suffice for the protection policy."));
        }
    }

    private void space() {
        if (found.classes().isEmpty()) {
            fullestDisk(null);
        }
        found.classes().forEach(this::fullestDisk);
        List<ClassUse> essential = found.classes().stream()
                .filter(use ->
                        use.isEssential() && use.capacity().growthPerDay().isPresent())
                .toList();
        essential.forEach(use -> forecast(use.capacity(), use.subject(), ClassAlarms.makeRoom(use)));
        if (essential.isEmpty()) {
            forecast(found.capacity(), "all disks", MAKE_ROOM);
        }
    }

    /** The disks of a class fill together, so one alarm names the fullest and counts the others. */
    private void fullestDisk(@Nullable ClassUse use) {
        List<Disk> disks = found.disks().stream()
                .filter(disk -> use == null || use.has(disk))
                .filter(disk ->
                        disk.isFull() ? !mayStopWrites(disk) : disk.state() == Disk.State.HEALTHY && isNearlyFull(disk))
                .sorted(Comparator.comparingDouble(Capacity::fill).reversed())
                .toList();
        if (!disks.isEmpty()) {
            Disk worst = disks.getFirst();
            String problem = "The disk%s is %d%% full, with %s free."
                    .formatted(
                            use == null ? "" : " " + Wording.of(found.map(), worst),
                            Math.round(100 * Capacity.fill(worst)),
                            Wording.size(worst.freeBytes()));
            String others = disks.size() == 1 ? "" : " It is the fullest of " + disks.size() + " nearly full disks.";
            if (use == null) {
                add(AlarmKind.DISK_NEARLY_FULL, worst, problem + others, MAKE_ROOM);
            } else {
                alarms.add(AlarmKind.DISK_NEARLY_FULL.of(use.subject(), problem + others, ClassAlarms.makeRoom(use)));
            }
        }
    }

    /** A file system that mostly holds other files is no concern while the store could still double its share of it. That share is unknown on a silent node. */
    private boolean isNearlyFull(Disk disk) {
        boolean mayDouble = found.dataservers().of(disk.node()).stream()
                .allMatch(statuses -> statuses.stream()
                        .anyMatch(status -> status.disk().equals(disk.id()) && status.liveBytes() < disk.freeBytes()));
        return disk.isNearlyFull() || Capacity.fill(disk) >= NEARLY_FULL && !mayDouble;
    }

    private void forecast(Capacity capacity, String subject, String remedy) {
        if (capacity.fullMillis() != 0 && capacity.fullMillis() - found.millis() < FULL_SOON.toMillis()) {
            String problem = "The data grow by %s a day, which fills the disks around %s."
                    .formatted(Wording.size(capacity.growthPerDay().orElse(0)), Wording.day(capacity.fullMillis()));
            alarms.add(AlarmKind.STORE_FULL_SOON.of(subject, problem, remedy));
        }
    }

    private void add(AlarmKind kind, Disk disk, String problem, String remedy) {
        String drive = found.hardware()
                .getOrDefault(disk.node(), HardwareReport.NONE)
                .disks()
                .getOrDefault(disk.id(), Drive.UNKNOWN)
                .describe();
        boolean named = !drive.isEmpty() && kind != AlarmKind.DISK_FULL && kind != AlarmKind.DISK_NEARLY_FULL;
        alarms.add(kind.of(Wording.of(found.map(), disk), named ? problem + " Drive: " + drive + "." : problem, remedy)
                .at(disk));
    }
}
