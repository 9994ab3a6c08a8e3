package io.coffer.it.release;

import io.coffer.it.HostNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A {@link SystemdHost} with keepalived and with drives that can be plugged in and pulled. They are loop devices, which have no serial numbers, so its
 * {@code lsblk} is a filter that shows only the plugged drives and gives them their numbers.
 */
final class RackHost implements AutoCloseable {
    private static final String LSBLK = """
            cat > /usr/local/bin/lsblk <<'END'
            #!/usr/bin/python3
            import json, subprocess, sys
            def output(*command):
                return subprocess.run(command, capture_output=True, text=True).stdout
            serials = dict(line.split() for line in open("/etc/plugged"))
            listed = json.loads(output("/usr/bin/lsblk", "--all", *sys.argv[1:], *serials))
            for device in listed["blockdevices"]:
                probed = dict(line.split("=", 1) for line in output("blkid", "-p", "-o", "export", device["name"]).splitlines())
                device.update(serial=serials[device["name"]], type="disk", fstype=probed.get("TYPE"), uuid=probed.get("UUID"), label=probed.get("LABEL"))
            print(json.dumps(listed))
            END
            chmod 755 /usr/local/bin/lsblk
            """;

    /** A container has no udev. This script makes the device files and their links, at each change and each boot. */
    private static final String UDEV = """
            cat > /usr/local/bin/show-drives <<'END'
            mkdir -p /dev/disk/by-uuid
            for device in /dev/loop[0-9]*; do
              grep -q "^$device " /etc/plugged || rm -f "$device"
            done
            find /dev/disk -xtype l -delete
            while read -r device serial; do
              [ -e $device ] || mknod -m 600 $device b $(tr : ' ' < /sys/block/${device#/dev/}/dev)
              if uuid=$(blkid -p -o value -s UUID $device); then ln -sf $device /dev/disk/by-uuid/$uuid; fi
            done < /etc/plugged
            END
            cd /etc/systemd/system
            printf '%s\\n' [Unit] DefaultDependencies=no Before=sysinit.target [Service] Type=oneshot RemainAfterExit=yes \\
              'ExecStart=sh -e /usr/local/bin/show-drives' > show-drives.service
            mkdir -p sysinit.target.wants
            ln -sf ../show-drives.service sysinit.target.wants
            sh -e /usr/local/bin/show-drives
            """;

    /** Limits a loop device to one byte, so that every read and write fails while its image stays whole. */
    private static final String CUT_OFF = """
            import fcntl, struct, sys
            LOOP_SET_STATUS64, LOOP_GET_STATUS64, SIZE_LIMIT = 0x4C04, 0x4C05, 32
            with open(sys.argv[1], "rb") as device:
                status = bytearray(232)
                fcntl.ioctl(device, LOOP_GET_STATUS64, status)
                struct.pack_into("Q", status, SIZE_LIMIT, 1)
                fcntl.ioctl(device, LOOP_SET_STATUS64, status)
            """;

    final SystemdHost system;

    /** The loop devices of the plugged drives by their serial numbers. */
    private final Map<String, String> drives = new LinkedHashMap<>();

    /** All loop devices. Those of pulled drives stay too, so that a drive returns under another name. */
    private final List<String> devices = new ArrayList<>();

    private final Path directory;

    /** @param serials the drives that the host may get; none is plugged in yet */
    RackHost(Path parent, String name, HostNetwork network, int number, String... serials)
            throws IOException, InterruptedException {
        this(parent, parent, name, network, number, Map.of(), serials);
    }

    /**
     * @param systemDisk the directory for the system's own files
     * @param mounts files of this machine, by their paths in the host
     */
    RackHost(
            Path parent,
            Path systemDisk,
            String name,
            HostNetwork network,
            int number,
            Map<String, Path> mounts,
            String... serials)
            throws IOException, InterruptedException {
        directory = Files.createTempDirectory(parent, name);
        for (String serial : serials) {
            run("truncate", "--size=6G", serial);
        }
        system = SystemdHost.boot(
                Files.createTempDirectory(systemDisk, name), name, network, number, mounts, "keepalived", "nftables");
    }

    /** Plugs in those drives that are not there, and lets the host see the file systems of all. */
    void plug(String... serials) throws IOException, InterruptedException {
        for (String serial : serials) {
            if (!drives.containsKey(serial)) {
                devices.add(run("losetup", "--find", "--show", serial).strip());
                drives.put(serial, devices.getLast());
            }
        }
        show();
    }

    /** Takes drives away from under their file systems. */
    void pull(String... serials) throws IOException, InterruptedException {
        for (String serial : serials) {
            run("python3", "-c", CUT_OFF, device(serial));
            drives.remove(serial);
        }
        show();
    }

    /** Takes over a drive of a host that is off. It still has to be plugged in. */
    void take(RackHost former, String serial) throws IOException {
        Files.move(former.image(serial), image(serial));
    }

    /** The raw content of a drive. */
    Path image(String serial) {
        return directory.resolve(serial);
    }

    /** Keeps the image of a blank drive that is not plugged in on another file system. */
    void moveImage(String serial, Path target) throws IOException, InterruptedException {
        run("mv", serial, target.toString());
        Files.createSymbolicLink(image(serial), target.resolve(serial));
    }

    String device(String serial) {
        return Objects.requireNonNull(drives.get(serial));
    }

    private void show() throws IOException, InterruptedException {
        StringBuilder script = new StringBuilder(LSBLK).append(": > /etc/plugged\n");
        drives.forEach((serial, device) -> script.append("echo %s %s >> /etc/plugged\n".formatted(device, serial)));
        system.sh(script + UDEV);
    }

    private String run(String... command) throws IOException, InterruptedException {
        return Release.run(directory, Map.of(), command);
    }

    private void detach() throws IOException, InterruptedException {
        for (String device : devices) {
            run("losetup", "--detach", device);
        }
        devices.clear();
    }

    /** Cuts the power for good. */
    @Override
    public void close() throws IOException, InterruptedException {
        try {
            system.close();
        } finally {
            detach();
        }
    }
}
