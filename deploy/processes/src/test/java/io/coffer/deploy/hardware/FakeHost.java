package io.coffer.deploy.hardware;

import io.coffer.deploy.config.HardwareConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/** A directory with the kernel's tables of a host, and with scripts in place of the tools, so that no test addresses a real device. */
public final class FakeHost {
    public static final String ROOT_PROPERTY = AgentFiles.ROOT_PROPERTY;

    final Path root;
    private int devices;

    public FakeHost(Path root) throws IOException {
        this.root = root;
        write("proc/self/mountinfo", "20 1 0:30 / / rw - overlay overlay rw\n");
        write("answers/--scan", "{}");
        // Exit code 4 is usual for healthy drives behind RAID controllers.
        tool("smartctl", "for last; do :; done; cat \"answers/${last##*/}\"; exit 4");
        tool("ledctl", "");
    }

    /** A recording from the files that SOURCES.txt lists. */
    public static String recorded(String name) throws IOException {
        try (InputStream json = FakeHost.class.getResourceAsStream(name + ".json")) {
            return new String(json.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    public HardwareConfig config() {
        return config("", new HardwareConfig.Redfish());
    }

    HardwareConfig config(String ipmitool, HardwareConfig.Redfish redfish) {
        return new HardwareConfig(
                root + "/smartctl", Duration.ofHours(1), root + "/ledctl", ipmitool, Duration.ofMinutes(1), redfish);
    }

    /** Adds a SATA drive in an enclosure's bay, with one partition. */
    public void sata(String name, String serial, String bay) throws IOException {
        String device = "sys/devices/pci0000:00/host0/0:0:" + devices++ + ":0";
        write(device + "/vendor", "ATA     \n");
        write(device + "/model", "ST4000NM0033-9ZM\n");
        Files.write(
                root.resolve(device + "/vpd_pg80"), ("\0\200\0\24    " + serial).getBytes(StandardCharsets.ISO_8859_1));
        link(device + "/enclosure_device:" + bay, "sys/class/enclosure/0:0:8:0/" + bay);
        block(name, device + "/block/" + name);
        link("sys/block/" + name + "/device", device);
        write("sys/block/" + name + "/" + name + "1/partition", "1\n");
        link("sys/class/block/" + name + "1", device + "/block/" + name + "/" + name + "1");
    }

    /** Adds a namespace of an NVMe controller. */
    public void nvme(String name, String model, String serial) throws IOException {
        String controller = "sys/devices/pci0000:00/nvme/" + name.replaceFirst("n\\d+$", "");
        write(controller + "/model", model + "\n");
        write(controller + "/serial", serial + "\n");
        write(controller + "/" + name + "/wwid", "eui." + devices++ + "\n");
        block(name, controller + "/" + name);
        link("sys/block/" + name + "/device", controller);
    }

    void block(String name, String path) throws IOException {
        link("sys/block/" + name, path);
        link("sys/class/block/" + name, path);
    }

    public void mount(String device, String point) throws IOException {
        String number = "8:" + devices++;
        link("sys/dev/block/" + number, "sys/class/block/" + device);
        mountLine(
                "30 20 " + number + " / " + point.replace(" ", "\\040") + " rw shared:1 - xfs /dev/disk/by-label/x rw");
    }

    public void mountLine(String line) throws IOException {
        Files.writeString(root.resolve("proc/self/mountinfo"), line + "\n", StandardOpenOption.APPEND);
    }

    /** Sets the output of smartctl for the device with this last part of its path. */
    public void answer(String device, String json) throws IOException {
        write("answers/" + device, json);
    }

    String tool(String name, String script) throws IOException {
        write(name, "#!/bin/sh\ncd '" + root + "'\necho \"$*\" >> " + name + ".calls\n" + script + "\n");
        return Files.setPosixFilePermissions(root.resolve(name), PosixFilePermissions.fromString("rwx------"))
                .toString();
    }

    /** The arguments of each call of a tool. */
    public List<String> calls(String tool) throws IOException {
        Path calls = root.resolve(tool + ".calls");
        return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    void link(String path, String target) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        if (!Files.exists(root.resolve(target))) {
            Files.createDirectories(root.resolve(target));
        }
        Files.deleteIfExists(root.resolve(path));
        Files.createSymbolicLink(root.resolve(path), root.resolve(target));
    }
}
