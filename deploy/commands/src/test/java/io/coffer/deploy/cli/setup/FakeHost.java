package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.cluster.LoopbackPorts;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.CombinedProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedNodeExit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A host in a directory. Its devices are entries of {@code lsblk}, and its systemd runs the node in this process, on loopback ports. */
final class FakeHost implements AutoCloseable {
    private static final Set<Integer> TAKEN = ConcurrentHashMap.newKeySet();
    private static final JsonMapper JSON = JsonMapper.shared();

    final Path root;
    final Map<String, Integer> ports = new TreeMap<>();
    final Map<String, String> environment = new HashMap<>();
    final List<String> commands = new ArrayList<>();
    final Deque<String> replies = new ArrayDeque<>();
    final List<String> questions = new ArrayList<>();
    List<InetAddress> addresses = List.of(InetAddress.ofLiteral("127.0.0.1"));
    WallClock clock = WallClock.SYSTEM;
    Predicate<String> failing = _ -> false;
    Runnable onQuestion = () -> {};

    /** Whether wipefs and mkfs really run. They only ever get files of this host. */
    boolean formatsImages;

    /** Whether the node is a process of its own, which {@link #close} kills. */
    boolean runsProcess;

    /** A file of answers also suppresses the questions that have a default. */
    boolean answersFromFile = true;

    private @Nullable NodeProcess separate;
    private final String name;
    private final ArrayNode devices = JSON.createArrayNode();
    private boolean enabled;
    private volatile String state = "dead";
    private volatile String journal = "";
    private volatile @Nullable CombinedProcess process;
    private @Nullable Thread starter;

    record Run(int exitCode, String out, String err) {
        JsonNode json() {
            return JSON.readTree(out);
        }
    }

    FakeHost(Path parent, String name) throws IOException {
        this.name = name;
        this.root = Files.createDirectory(parent.toRealPath().resolve(name));
        Files.createDirectory(root.resolve("run"));
        write("proc/sys/kernel/hostname", "localhost\n");
        write("proc/sys/fs/nr_open", "1048576\n");
        write("proc/meminfo", "MemTotal:        1048576 kB\n");
        write("etc/machine-id", name);
        for (String port : List.of("s3", "console", "rpc", "raft", "chunks", "metaserver-admin", "dataserver-admin")) {
            synchronized (TAKEN) {
                ports.put(port, LoopbackPorts.free(TAKEN));
                TAKEN.add(ports.get(port));
            }
        }
        device("SYSTEM")
                .put("pttype", "gpt")
                .putArray("children")
                .addObject()
                .put("type", "part")
                .putArray("mountpoints")
                .add("/");
    }

    Path write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text);
    }

    /** Adds a blank disk. */
    ObjectNode device(String serial) {
        return devices.addObject()
                .put("name", root + "/" + serial + ".img")
                .put("type", "disk")
                .put("serial", serial)
                .put("size", 1L << 40)
                .putNull("fstype");
    }

    /** Adds a disk with an empty file system. */
    Path mounted(String serial, String mountPoint) throws IOException {
        Path directory = root.resolve(mountPoint);
        Files.createDirectories(directory.resolve("lost+found"));
        device(serial).put("fstype", "ext4").putArray("mountpoints").add(directory.toString());
        return directory;
    }

    Run setup(String... options) throws IOException {
        return run(new CommandLine(new SetupCommand(machine())), withAnswers(options));
    }

    /** Runs {@code coffer setup} without a file of answers. */
    Run setupByHand(String... options) {
        return run(new CommandLine(new SetupCommand(machine())), options);
    }

    Run join(String... options) throws IOException {
        return run(new CommandLine(new JoinCommand(machine())), withAnswers(options));
    }

    Run recover(String... options) throws IOException {
        return run(new CommandLine(new RecoverCommand(machine())), answersFromFile ? withAnswers(options) : options);
    }

    /** Makes systemd report a running service, without starting a node. */
    void pretendToRun() {
        state = "running";
    }

    Run restart(String... options) {
        return run(new CommandLine(new RestartCommand(machine())), options);
    }

    Run migrate(String... words) {
        return run(new CommandLine(new MigrateCommand(machine())), words);
    }

    Run admin(String... words) {
        return run(
                new AdminCommand(
                                Map.of(),
                                root.toFile(),
                                root.resolve("etc/coffer").toFile())
                        .commandLine(words),
                words);
    }

    private String[] withAnswers(String... options) throws IOException {
        StringBuilder answers = new StringBuilder("\uFEFFname: " + name + "\r\nlisten: 127.0.0.1\r\nports:\r\n");
        ports.forEach((port, number) -> answers.append("  " + port + ": " + number + "\r\n"));
        Path file = Files.writeString(root.resolveSibling(name + ".yaml"), answers);
        return Stream.concat(Stream.of("--answers", file.toString()), Stream.of(options))
                .toArray(String[]::new);
    }

    private static Run run(CommandLine command, String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = command.setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err, true))
                .execute(words);
        return new Run(exitCode, out.toString(), err.toString());
    }

    /** The time of the last change of every file in {@code etc}. */
    Map<Path, Object> configuration() throws IOException {
        Map<Path, Object> times = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root.resolve("etc"))) {
            for (Path file : all.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    private Machine machine() {
        Machine.Terminal terminal = question -> {
            questions.add(question);
            onQuestion.run();
            return replies.poll();
        };
        return new Machine(
                root,
                this::execute,
                () -> addresses,
                clock,
                environment,
                replies.isEmpty() ? Optional.empty() : Optional.of(terminal));
    }

    private Programs.Result execute(List<String> command) throws InterruptedException {
        String line = String.join(" ", command);
        commands.add(line);
        if (failing.test(line)) {
            return new Programs.Result(1, "", "it broke");
        }
        String program = command.getFirst();
        if (formatsImages && (program.equals("wipefs") || program.startsWith("mkfs"))) {
            Programs.Result result = Programs.execute(command);
            if (program.equals("wipefs") || result.exitCode() != 0) {
                return result;
            }
        }
        String output = switch (program) {
            case "lsblk" -> JSON.createObjectNode().set("blockdevices", devices).toString();
            case "systemctl" -> systemctl(command.get(1), line);
            case "journalctl" -> journal;
            case "mkfs.xfs", "mkfs.ext4" -> {
                if (!line.endsWith("-V")) {
                    deviceAt(command.getLast())
                            .put("fstype", program.substring(5))
                            .put("label", "coffer")
                            .put("uuid", command.get(command.size() - 2).replace("uuid=", ""));
                }
                yield "";
            }
            case "mount" -> {
                deviceAt(command.get(command.size() - 2))
                        .putArray("mountpoints")
                        .add(command.getLast());
                yield "";
            }
            default -> "";
        };
        return new Programs.Result(0, output, "");
    }

    private ObjectNode deviceAt(String path) {
        return (ObjectNode) devices.findParents("name").stream()
                .filter(device -> device.path("name").asString().equals(path))
                .findFirst()
                .orElseThrow();
    }

    private String systemctl(String verb, String line) {
        enabled |= verb.equals("enable");
        if (verb.equals("restart")) {
            close();
            start();
        }
        if (verb.equals("stop")) {
            close();
            separate = null;
            state = "dead";
        }
        if (separate != null && !separate.isAlive()) {
            journal = log();
            state = "failed";
        }
        if (line.contains("StatusText")) {
            return state.equals("running") ? "ready" : "starting";
        }
        return line.contains("LoadState")
                ? "loaded"
                : line.contains("UnitFileState") ? (enabled ? "enabled" : "disabled") : state;
    }

    void start() {
        state = "start";
        if (runsProcess) {
            separate = new NodeProcess(root.resolve("etc/coffer/node.yaml"), root.resolve("log"));
        } else {
            starter = Thread.ofPlatform().start(this::runNode);
        }
    }

    int awaitExit() {
        return separate.awaitExit();
    }

    String log() {
        return separate == null ? "" : separate.lastLines();
    }

    private void runNode() {
        try {
            process = CombinedProcess.start(
                    new HostFiles(machine()).load(),
                    new ProcessEnvironment(Map.of(), WallClock.SYSTEM, new RemovedNodeExit(() -> {})),
                    (_, _) -> {});
            state = "running";
        } catch (StartException | IOException | ConfigException | InterruptedException e) {
            journal = String.valueOf(e.getMessage());
            state = "failed";
        }
    }

    @Override
    public void close() {
        if (separate != null) {
            separate.kill();
        }
        try {
            if (starter != null) {
                starter.interrupt();
                starter.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CombinedProcess running = process;
        process = null;
        if (running != null) {
            running.close();
        }
    }
}
