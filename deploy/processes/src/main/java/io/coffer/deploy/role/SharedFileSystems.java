package io.coffer.deploy.role;

import io.coffer.common.io.Backing;
import io.coffer.common.io.MountPoints;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.hardware.Sysfs;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects disk directories that share a file system or a drive. They fail together, and those of one file system each report a share of its space. */
final class SharedFileSystems {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFileSystems.class);

    /** Identifies a file system. It includes the drive, because a new drive may get the device number of a dead one. */
    private record Device(Object number, String drive) {}

    /** The device of each disk that is there. */
    private final Map<String, Device> devices = new ConcurrentHashMap<>();

    private SharedFileSystems() {}

    /** Examines the directories, and warns of those that share a device. A disk that is not mounted is ignored until it is. */
    static SharedFileSystems of(List<DiskConfig> disks) {
        SharedFileSystems all = new SharedFileSystems();
        for (DiskConfig disk : disks) {
            boolean becomesDisk = disk.expected().isEmpty()
                    && MountPoints.whyUnmounted(disk.path()).isEmpty();
            if (becomesDisk || isThere(disk.path())) {
                all.devices.put(disk.path(), device(disk.path()));
            }
        }
        all.devices.keySet().stream().map(all::with).distinct().forEach(SharedFileSystems::warn);
        return all;
    }

    private static void warn(List<String> together) {
        if (together.size() > 1) {
            LOG.warn(
                    "{} are on one file system: if it fails, all of them do. Its space is counted once",
                    String.join(", ", together));
        }
    }

    private static boolean isThere(String path) {
        try {
            return RealFileSystem.at(path).exists(DiskIdentity.FILE_NAME);
        } catch (IOException e) {
            return false;
        }
    }

    /** The device of a directory. If its number is unknown, the directory counts as a device of its own. */
    private static Device device(String path) {
        Sysfs sysfs = Sysfs.ofHost();
        // The files of each subvolume of Btrfs show another number.
        Object number = sysfs.typeUnder(path).equals("btrfs")
                ? sysfs.fileSystemUnder(path)
                : RealFileSystem.at(path).device().orElse(path);
        return new Device(number, sysfs.identityUnder(path));
    }

    /**
     * The files below a disk's directory. A caller that asks for their space has opened the disk, so a disk that was
     * missing counts from then on.
     */
    RealFileSystem at(String path) {
        // The number of a drive that has gone is given to the next one that appears.
        Device known = devices.get(path);
        if (known != null && !known.equals(device(path))) {
            devices.remove(path);
        }
        return RealFileSystem.at(path).backedBy(() -> backing(path)).sharedBy(() -> users(path));
    }

    /** The number of disks that share this path's file system. It accesses no other disk's directory, because that may hang. */
    private int users(String path) {
        if (!devices.containsKey(path) && devices.putIfAbsent(path, device(path)) == null) {
            warn(with(path));
        }
        return with(path).size();
    }

    private Backing backing(String path) {
        Device device = devices.get(path);
        return device == null
                ? Backing.UNKNOWN
                : new Backing(
                        with(path).size() > 1 && !hasOtherDrive(device) ? "" : device.drive,
                        device.drive.isEmpty() ? "file system " + device.number : device.drive);
    }

    private boolean hasOtherDrive(Device device) {
        return devices.values().stream().anyMatch(other -> !other.drive.isEmpty() && !other.drive.equals(device.drive));
    }

    private List<String> with(String path) {
        Device device = devices.get(path);
        return device == null
                ? List.of(path)
                : devices.entrySet().stream()
                        .filter(entry -> entry.getValue().equals(device))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
    }
}
