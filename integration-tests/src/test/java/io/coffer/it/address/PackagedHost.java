package io.coffer.it.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.CofferCommand;
import io.coffer.it.HostNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host of a {@link HostNetwork} with its own {@code /etc}, {@code /var/lib} and {@code /run}. This class takes the place of systemd: it runs the node
 * and the service for shared addresses as their units do.
 */
final class PackagedHost implements AutoCloseable {
    private static final Path PACKAGE = CofferCommand.program().resolveSibling("deploy/src/main/package");

    private static final String BOOT = """
            set -e
            mount -t tmpfs -o size=4g run /run
            mkdir -p /run/{bin,disk,coffer-gateway,coffer-address}
            for top in /etc /var/lib; do
              mkdir -p /run/layers$top/{upper,work}
              mount -t overlay -o lowerdir=$top,upperdir=/run/layers$top/upper,workdir=/run/layers$top/work layer $top
            done
            rm -rf /etc/coffer /var/lib/coffer
            mkdir /var/lib/coffer
            id coffer > /dev/null 2>&1 || echo coffer:x:0:0::/:/bin/false >> /etc/passwd
            cat > /run/bin/systemctl <<'END'
            #!/bin/sh
            case "$*" in
              *LoadState*) echo loaded ;;
              *SubState*) test -e /run/started && echo running || echo dead ;;
              restart*) touch /run/started ;;
            esac
            END
            cat > /run/bin/lsblk <<'END'
            #!/bin/sh
            echo '{"blockdevices":[]}'
            END
            chmod +x /run/bin/*
            echo
            exec sleep infinity
            """;

    final String name;
    final String address;

    private final Path log;
    private final Process root;
    private final List<Process> started = new CopyOnWriteArrayList<>();
    private String javaOptions = CofferCommand.SHORT_LIVED;
    private @Nullable Process node;

    record Result(int exitCode, String output) {}

    record Key(String accessKey, String secretKey) {}

    PackagedHost(HostNetwork network, int number, Path temp) throws IOException {
        this.name = "store-" + number;
        this.address = network.address(number);
        this.log = temp.resolve(name + ".log");
        this.root = new ProcessBuilder(
                        Stream.concat(network.on(number).stream(), Stream.of("unshare", "--mount", "bash", "-c", BOOT))
                                .toList())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (root.getInputStream().read() < 0) {
            throw new IOException(name + " has not booted");
        }
        String capabilities = Files.readAllLines(PACKAGE.resolve("systemd/coffer-address.service")).stream()
                .filter(line -> line.startsWith("CapabilityBoundingSet="))
                .findFirst()
                .orElseThrow()
                .replaceAll("(^.*=| )CAP_", ",+")
                .toLowerCase(Locale.ROOT);
        spawn(
                "while sleep 0.5; do [ ! -e /run/coffer-gateway/addresses ] || nice -n -10 setpriv --bounding-set=-all%s %s; done"
                        .formatted(capabilities, PACKAGE.resolve("bin/coffer-address")));
    }

    /** Lets later processes use the optimizing compiler, as installed ones do. Without it, encryption is many times slower. */
    PackagedHost atFullSpeed() {
        javaOptions = "";
        return this;
    }

    private ProcessBuilder shell(String script) {
        ProcessBuilder builder = CofferCommand.process(List.of(
                "nsenter",
                "--target",
                "" + root.pid(),
                "--mount",
                "--net",
                "bash",
                "-c",
                "PATH=/run/bin:%s:$PATH:/usr/sbin; %s"
                        .formatted(CofferCommand.program().getParent(), script)));
        builder.environment()
                .keySet()
                .removeIf(variable -> variable.startsWith("COFFER_ROOT_")
                        || variable.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        builder.environment().put("COFFER_JAVA_OPTS", javaOptions + " -Xmx512m");
        return builder.redirectErrorStream(true);
    }

    private Process spawn(String script) throws IOException {
        Process process = shell(script)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        started.add(process);
        return process;
    }

    Result attempt(String script) {
        try {
            Process process = shell(script).start();
            started.add(process);
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.onExit().join().exitValue(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String sh(String script) {
        Result result = attempt(script);
        assertThat(result.exitCode)
                .as("%s on %s: %s", script, name, result.output)
                .isZero();
        return result.output;
    }

    /** Begins {@code coffer setup} or {@code coffer join}, and starts the node when the command asks for it. */
    CompletableFuture<String> enter(String command) throws IOException {
        CompletableFuture<String> output = CompletableFuture.supplyAsync(
                () -> sh("%s --yes --disk /run/disk --name %s --address %s".formatted(command, name, address)),
                Thread::startVirtualThread);
        await().until(() -> output.isDone() || Files.exists(file("/run/started")));
        if (!output.isDone()) {
            start();
        }
        return output;
    }

    Path file(String absolute) {
        return Path.of("/proc/" + root.pid() + "/root" + absolute);
    }

    void start() throws IOException {
        node = spawn("RUNTIME_DIRECTORY=/run/coffer-gateway exec coffer node --config /etc/coffer/node.yaml");
    }

    /** Sends SIGTERM, and returns the end of the process. */
    CompletableFuture<Process> terminate() {
        Objects.requireNonNull(node).destroy();
        return node.onExit();
    }

    /** Unlike systemd, this leaves the gateway's file in place. */
    void kill() {
        Objects.requireNonNull(node).destroyForcibly().onExit().join();
    }

    /** Kills the node, and removes the gateway's file as systemd does. */
    void crash() throws IOException {
        kill();
        Files.deleteIfExists(file("/run/coffer-gateway/addresses"));
    }

    /** Stops the node until the result is closed. */
    AutoCloseable freeze() {
        long pid = Objects.requireNonNull(node).pid();
        sh("kill -STOP " + pid);
        return () -> sh("kill -CONT " + pid);
    }

    /** The root account's key, which only the host of {@code coffer setup} has. */
    Key rootKey() throws IOException {
        List<String> lines = Files.readAllLines(file("/var/lib/coffer/metaserver/keys/root"));
        return new Key(
                lines.get(lines.size() - 2).replaceFirst(".* ", ""),
                lines.getLast().replaceFirst(".* ", ""));
    }

    /** Asks the kernel. */
    boolean holds(String shared) throws IOException {
        return Files.readString(Path.of("/proc/" + root.pid() + "/net/fib_trie"))
                .contains("|-- " + shared + "\n");
    }

    /** All threads of the node, with the virtual ones, which explain a start that hangs. */
    String threads() throws IOException {
        return node == null || !node.isAlive()
                ? ""
                : attempt("%s/bin/jcmd %d Thread.dump_to_file -overwrite /run/threads && cat /run/threads"
                                .formatted(System.getProperty("java.home"), node.pid()))
                        .output();
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        for (Process process : started) {
            List<ProcessHandle> below = process.descendants().toList();
            process.destroyForcibly();
            below.forEach(ProcessHandle::destroyForcibly);
        }
        root.destroyForcibly();
    }
}
