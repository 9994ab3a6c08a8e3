package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.it.HostNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A freshly installed Debian without Java, booted with its own systemd in a container of {@code systemd-nspawn}. It reaches no network but the one
 * that it is plugged into. Commands may run in several threads.
 *
 * <p>It needs root, and downloads that system once into {@code ~/.cache/coffer/debian}.
 */
public final class SystemdHost implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private final Path tree;
    private final Path directory;
    private final List<String> options;
    private final Thread atExit = new Thread(this::signalShutdown);
    private volatile Process container;
    private volatile long init;

    /** The exit code of a script, and its standard output and standard error together. */
    public record Result(int code, String output) {}

    private SystemdHost(Path parent, String name, Path tree, Map<String, Path> mounts, String... extraOptions)
            throws IOException, InterruptedException {
        this.tree = tree;
        directory = Files.createDirectory(parent.resolve(name));
        options = new ArrayList<>(List.of(extraOptions));
        options.add("--machine=" + name);
        mounts.forEach((inside, outside) -> options.add("--bind=" + outside + ":" + inside));
        Path etc = Files.createDirectories(directory.resolve("changes/etc"));
        Files.writeString(etc.resolve("hostname"), name + "\n");
        Files.writeString(etc.resolve("hosts"), "127.0.0.1 localhost\n");
        Files.writeString(etc.resolve("resolv.conf"), "");
        start();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Skips the test, and says why, where no host can be booted. */
    public static void assumePossible() {
        assumeTrue("root".equals(System.getProperty("user.name")), "containers need root");
        Stream.of("systemd-nspawn", "debootstrap", "nsenter").forEach(SystemdHost::assumeInstalled);
    }

    static void assumeInstalled(String tool) {
        assumeTrue(
                Stream.of(PATH.split(":")).anyMatch(directory -> Files.isExecutable(Path.of(directory, tool))),
                tool + " is not installed");
    }

    /** Boots a host that has only its loopback interface. Its files are kept below {@code parent}. */
    public static SystemdHost boot(Path parent, String name) throws IOException, InterruptedException {
        assumePossible();
        return new SystemdHost(parent, name, DebianTree.get(), Map.of(), "--private-network");
    }

    /** The same with Samba, NFS-Ganesha and their clients, and with the device and the system call that a container lacks for them. */
    static SystemdHost bootFileGateway(Path parent, String name) throws IOException, InterruptedException {
        assumePossible();
        Path fuse = Path.of("/dev/fuse");
        assumeTrue(Files.exists(fuse), fuse + " is missing");
        return new SystemdHost(
                parent,
                name,
                DebianTree.get("fuse3", "samba", "nfs-ganesha", "nfs-ganesha-vfs", "smbclient", "libnfs-utils"),
                Map.of(fuse.toString(), fuse),
                "--private-network",
                "--system-call-filter=open_by_handle_at");
    }

    /**
     * Boots one of the hosts of a network. No name resolves until it is added to {@code /etc/hosts}.
     *
     * @param mounts directories or mounted disks of this machine, by their paths in the host
     * @param packages further packages of Debian to install
     */
    public static SystemdHost boot(
            Path parent, String name, HostNetwork network, int number, Map<String, Path> mounts, String... packages)
            throws IOException, InterruptedException {
        assumePossible();
        return new SystemdHost(
                parent,
                name,
                DebianTree.get(packages),
                mounts,
                "--network-namespace-path=/run/netns/" + network.namespace(number),
                "--capability=CAP_NET_ADMIN");
    }

    /** Boots a host that is off. */
    void start() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c", bootScript(), "boot"));
        command.addAll(List.of(tree.toString(), directory.toString()));
        command.addAll(options);
        Path log = directory.resolve("console.log");
        container = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Awaitility.await("the boot of " + directory.getFileName())
                    .atMost(TIMEOUT)
                    .until(() -> !container.isAlive() || findInit().isPresent());
            init = findInit().orElseThrow(() -> new IOException("the host did not boot"));
            // A failed unit makes the system "degraded", which is for the test to judge.
            attempt("systemctl is-system-running --wait");
        } catch (IOException | RuntimeException e) {
            shutDown();
            throw new IOException(e.getMessage() + ": " + Files.readString(log), e);
        }
    }

    private static String bootScript() throws IOException {
        try (InputStream script = Objects.requireNonNull(SystemdHost.class.getResourceAsStream("boot"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The process of systemd, once it takes commands. */
    private Optional<Long> findInit() {
        return container
                .children()
                .flatMap(ProcessHandle::children)
                .filter(process -> process.info().command().orElse("").endsWith("/systemd"))
                .map(ProcessHandle::pid)
                .filter(pid -> Files.exists(Path.of("/proc/" + pid + "/root/run/dbus/system_bus_socket")))
                .findFirst();
    }

    /** The words before a command of this machine that make it run in the host, as root in {@code /root}. */
    public List<String> enter() {
        return List.of(
                "nsenter",
                "--target=" + init,
                "--mount",
                "--uts",
                "--ipc",
                "--net",
                "--pid",
                "--root",
                "env",
                "--ignore-environment",
                "--chdir=/root",
                "HOME=/root",
                "PATH=" + PATH);
    }

    /** Runs a script with {@code bash -e} and returns its output. Fails with that output and the end of the journal if the script fails. */
    public String sh(String script) throws IOException, InterruptedException {
        Result result = attempt(script);
        if (result.code() != 0) {
            throw new AssertionError("exit code %d of:%n%s%n%s%nThe journal:%n%s"
                    .formatted(
                            result.code(),
                            script,
                            result.output(),
                            attempt("journalctl --lines=60").output()));
        }
        return result.output();
    }

    /** Runs a script that may fail. */
    public Result attempt(String script) throws IOException, InterruptedException {
        return run(script, Path.of("/dev/null"));
    }

    /** Runs a script that must fail, and returns its output. */
    String refuse(String script) throws IOException, InterruptedException {
        Result result = attempt(script);
        assertThat(result.code()).as("%s%n%s", script, result.output()).isNotZero();
        Rack.note(script + "\n" + result.output().indent(4));
        return result.output();
    }

    /** Copies a file of this machine into the host. */
    public void copy(Path file, String target) throws IOException, InterruptedException {
        Result result = run("cat > '" + target + "'", file);
        if (result.code() != 0) {
            throw new IOException(result.output());
        }
    }

    /** Installs the Debian package of this build, and returns the output of that. Skips the test where none was made. */
    public String install() throws IOException, InterruptedException {
        copy(Release.assumeDeb(), "coffer.deb");
        return sh("dpkg --install coffer.deb");
    }

    private Result run(String script, Path input) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(enter());
        command.addAll(List.of("bash", "-e", "-o", "pipefail", "-c", script));
        // The output may have secrets, which tests search for on the host's system disk.
        Path output = Files.createTempFile("coffer-host", ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .redirectInput(input.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(TIMEOUT)) {
                process.destroyForcibly();
                throw new IOException("no end of:\n" + script + "\n" + Files.readString(output));
            }
            return new Result(process.exitValue(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
        } finally {
            Files.delete(output);
        }
    }

    /** Shuts the host down in good order, and returns when it has booted again. */
    public void reboot() throws IOException, InterruptedException {
        shutDown();
        start();
    }

    /** Waits until a host that was told to power off has done so. */
    void awaitEnd() throws InterruptedException {
        if (!container.waitFor(TIMEOUT)) {
            throw new AssertionError("the host has not powered off");
        }
    }

    /** Stops all processes until the result is closed. The kernel still accepts connections. */
    AutoCloseable freeze() throws IOException {
        Path unified = Path.of("/sys/fs/cgroup/unified");
        String group = Files.readAllLines(Path.of("/proc/" + init + "/cgroup")).stream()
                .filter(line -> line.startsWith("0::"))
                .map(line -> line.replaceFirst("^0::/(.*coffer-host[^/]*).*", "$1"))
                .findFirst()
                .orElseThrow();
        Path state = (Files.exists(unified) ? unified : unified.getParent()).resolve(group + "/cgroup.freeze");
        Files.writeString(state, "1");
        return () -> Files.writeString(state, "0");
    }

    /** Cuts the power. The end of systemd ends every process of the host. */
    void kill() throws InterruptedException {
        ProcessHandle.of(init).filter(_ -> container.isAlive()).ifPresent(ProcessHandle::destroyForcibly);
        container.waitFor(TIMEOUT);
    }

    private void signalShutdown() {
        container.destroy();
    }

    private void shutDown() throws InterruptedException {
        signalShutdown();
        if (!container.waitFor(TIMEOUT)) {
            container.descendants().forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public void close() throws InterruptedException {
        Runtime.getRuntime().removeShutdownHook(atExit);
        kill();
    }
}
