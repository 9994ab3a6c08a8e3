package io.coffer.it.release;

import io.coffer.it.HostNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A {@link SystemdHost} with keepalived and with drives that can be plugged in. They are loop devices, which have no serial numbers, so its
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

    final SystemdHost system;

    /** The loop devices by their serial numbers. */
    private final Map<String, String> drives = new LinkedHashMap<>();

    private final Path directory;

    /** @param serials the drives that the host may get; none is plugged in yet */
    RackHost(Path parent, String name, HostNetwork network, int number, String... serials)
            throws IOException, InterruptedException {
        directory = Files.createTempDirectory(parent, name);
        boolean booted = false;
        try {
            for (String serial : serials) {
                run("truncate", "--size=6G", serial);
                drives.put(serial, run("losetup", "--find", "--show", serial).strip());
            }
            Map<String, Path> devices = drives.values().stream().collect(Collectors.toMap(path -> path, Path::of));
            system = SystemdHost.boot(directory, name, network, number, devices, "keepalived");
            booted = true;
        } finally {
            if (!booted) {
                detach();
            }
        }
    }

    /** Makes these the only drives that the host sees. */
    void plug(String... serials) throws IOException, InterruptedException {
        StringBuilder script = new StringBuilder(LSBLK).append(": > /etc/plugged\n");
        for (String serial : serials) {
            script.append("echo %s %s >> /etc/plugged\n".formatted(drives.get(serial), serial));
        }
        system.sh(script.toString());
    }

    private String run(String... command) throws IOException, InterruptedException {
        return Release.run(directory, Map.of(), command);
    }

    private void detach() throws IOException, InterruptedException {
        for (String device : drives.values()) {
            run("losetup", "--detach", device);
        }
        drives.clear();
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
