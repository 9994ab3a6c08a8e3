package io.coffer.deploy.cli.setup;

import static org.awaitility.Awaitility.await;

import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A host in a directory, with loop devices as its disks and a real process as its service. Only systemd, the user {@code coffer} and the serial numbers
 * are made up, and {@code lsblk} is asked for no other devices.
 */
final class LoopHost {
    static final Programs REAL = Programs::execute;
    private static final JsonMapper JSON = JsonMapper.shared();

    final Path root;
    final List<String> commands = new ArrayList<>();
    Predicate<String> failing = _ -> false;
    int starts;

    private final String role;
    private final Map<String, String> devices = new LinkedHashMap<>();
    private final Map<Path, String> formerFlags = new LinkedHashMap<>();
    private @Nullable Process service;

    record Run(int exitCode, String out, String err) {}

    LoopHost(Path root, String role) throws IOException {
        this.root = root.toRealPath();
        this.role = role;
        for (String directory : List.of("run", "etc/coffer")) {
            Files.createDirectories(path(directory));
        }
        Files.createSymbolicLink(path("proc"), Path.of("/proc"));
        // The UUIDs of the disks follow from it, and XFS mounts no duplicate of another run.
        Files.writeString(path("etc/machine-id"), path("").toString());
        Files.writeString(path("etc/fstab"), "# The operator's.\n");
    }

    Path path(String relative) {
        return root.resolve(relative);
    }

    void plug(String... serials) throws IOException, SetupException, InterruptedException {
        plug(4L << 30, serials);
    }

    void plug(long bytes, String... serials) throws IOException, SetupException, InterruptedException {
        for (String serial : serials) {
            try (RandomAccessFile image = new RandomAccessFile(path(serial).toFile(), "rw")) {
                image.setLength(bytes);
            }
            devices.put(
                    serial, REAL.run("losetup", "--find", "--show", path(serial).toString()));
        }
    }

    /** Makes Linux report loop devices as hard disks or as flash, until {@link #remove}. */
    void plug(boolean rotates, String... serials) throws IOException, SetupException, InterruptedException {
        plug(serials);
        for (String serial : serials) {
            Path flag = Path.of(devices.getOrDefault(serial, "").replace("/dev/", "/sys/block/"), "queue/rotational");
            Assumptions.assumeTrue(Files.isWritable(flag), "/sys is read-only");
            formerFlags.put(flag, Files.readAllLines(flag).getFirst());
            Files.writeString(flag, rotates ? "1" : "0");
        }
    }

    Machine machine() {
        return new Machine(
                root,
                this::execute,
                () -> List.of(InetAddress.getLoopbackAddress()),
                WallClock.SYSTEM,
                Map.of(),
                Optional.empty());
    }

    Run add(String... options) {
        Run run = run(new CommandLine(new DiskAddCommand(machine())), options);
        System.out.println("coffer disk add " + String.join(" ", options) + "\n" + run.out + run.err);
        return run;
    }

    Run erase(String... options) {
        return run(new CommandLine(new DiskEraseCommand(machine())), options);
    }

    String device(String serial) {
        return devices.getOrDefault(serial, "");
    }

    JsonNode admin(Map<String, String> environment, String... words) {
        String[] all = Stream.concat(Stream.of(words), Stream.of("--json")).toArray(String[]::new);
        Run run = run(
                new AdminCommand(environment, root.toFile(), path("etc/coffer").toFile()).commandLine(all), all);
        if (run.exitCode != 0) {
            throw new AssertionError(run.err);
        }
        return JSON.readTree(run.out);
    }

    static Run run(CommandLine command, String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = command.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new Run(exitCode, out.toString(), err.toString());
    }

    private Programs.Result execute(List<String> command) throws InterruptedException {
        String line = String.join(" ", command);
        commands.add(line);
        if (failing.test(line)) {
            return new Programs.Result(1, "", "it broke");
        }
        try {
            return switch (command.getFirst()) {
                case "lsblk" -> new Programs.Result(0, listed(command), "");
                case "systemctl" -> new Programs.Result(0, systemctl(line), "");
                case "journalctl" -> new Programs.Result(0, Files.readString(path("log")), "");
                case "mount", "umount", "wipefs", "mkfs.xfs", "blkdiscard" -> REAL.attempt(command);
                default -> new Programs.Result(0, "", "");
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** There may be no udev that tells lsblk of file systems. */
    private String listed(List<String> command) throws InterruptedException {
        ObjectNode all = JSON.createObjectNode();
        ArrayNode rows = all.putArray("blockdevices");
        for (Map.Entry<String, String> device : devices.entrySet()) {
            List<String> one = Stream.concat(command.stream(), Stream.of(device.getValue()))
                    .toList();
            ObjectNode row = (ObjectNode) JSON.readTree(REAL.attempt(one).output())
                    .path("blockdevices")
                    .path(0);
            rows.add(row.put("serial", device.getKey())
                    .put("fstype", probe(device.getValue(), "TYPE"))
                    .put("uuid", probe(device.getValue(), "UUID"))
                    .put("label", probe(device.getValue(), "LABEL")));
        }
        return all.toString();
    }

    private static String probe(String device, String tag) throws InterruptedException {
        return REAL.attempt(List.of("blkid", "--probe", "--output", "value", "--match-tag", tag, device))
                .output();
    }

    private String systemctl(String line) throws IOException, InterruptedException {
        if (line.contains(" restart ")) {
            restart();
        }
        Process running = service;
        if (line.contains("LoadState")) {
            return "loaded";
        }
        if (running == null || !running.isAlive() || !line.contains("coffer-" + role)) {
            return "dead";
        }
        return line.contains("MainPID") ? Long.toString(running.pid()) : "running";
    }

    void restart() throws IOException, InterruptedException {
        stop();
        ProcessBuilder builder = CofferCommand.process(List.of(
                        CofferCommand.program().toString(),
                        role,
                        "--config",
                        path("etc/coffer/" + role + ".yaml").toString()))
                .redirectErrorStream(true)
                .redirectOutput(path("log").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("COFFER_ROOT_"));
        Process started = builder.start();
        service = started;
        starts++;
        await().until(() -> !started.isAlive() || Files.readString(path("log")).contains("ready: "));
    }

    /** Whether the service has a file of a disk open. */
    boolean holds(String serial) throws IOException, InterruptedException {
        try (Stream<Path> mountPoints = Files.list(path("disks"))) {
            for (Path mountPoint : mountPoints.toList()) {
                LoopFileSystem.dropCopies(mountPoint);
            }
        }
        // It opens the device exclusively, which fails while a detached file system lingers.
        return REAL.attempt(List.of("wipefs", "--all", "--no-act", "--types", "swap", devices.getOrDefault(serial, "")))
                        .exitCode()
                != 0;
    }

    private void stop() throws InterruptedException {
        if (service != null) {
            service.destroyForcibly().waitFor();
        }
    }

    void remove() throws InterruptedException, IOException {
        stop();
        Files.delete(path("proc"));
        for (Map.Entry<Path, String> flag : formerFlags.entrySet()) {
            Files.writeString(flag.getKey(), flag.getValue());
        }
        for (String device : devices.values()) {
            REAL.attempt(List.of("umount", "--lazy", device));
            REAL.attempt(List.of("losetup", "--detach", device));
        }
        if (Files.exists(path("log"))) {
            Files.readAllLines(path("log")).stream()
                    .filter(line -> line.matches(".*(WARN|ERROR).*"))
                    .limit(40)
                    .forEach(System.out::println);
        }
    }
}
