package io.coffer.it.compare;

import io.coffer.it.HostNetwork;
import io.coffer.it.SiteLinks;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The hosts on which all stores run, their certificate, and the programs of this machine. */
final class Testbed implements AutoCloseable {
    private static final Duration PROGRAM_TIMEOUT = Duration.ofHours(1);

    /** A refused connection takes one round trip. */
    private static final String ROUND_TRIP = """
            import socket, statistics, sys, time
            def once():
                with socket.socket() as probe:
                    began = time.monotonic()
                    probe.connect_ex((sys.argv[1], 9))
                    return time.monotonic() - began
            print("%.2f" % (1000 * statistics.median(once() for _ in range(51))))
            """;

    private final Path work;
    private final List<Integer> hosts;
    private final HostNetwork network;
    private @Nullable SiteLinks links;
    private String delayNote = "No delay is added between them";

    Testbed(Path work, int count, Duration delay) throws IOException, InterruptedException {
        require("openssl", "Debian's package openssl");
        require("python3", "Debian's package python3");
        this.work = work;
        this.hosts = IntStream.rangeClosed(1, count).boxed().toList();
        this.network = HostNetwork.make(count);
        if (count > 1 && delay.isPositive()) {
            try {
                links = SiteLinks.make(
                        network, hosts.stream().map(String::valueOf).toList(), delay);
                delayNote = "A program on the same cores delays the packets between them, and its processor time is not"
                        + " counted";
            } catch (IOException e) {
                delayNote = "**The delay between them could not be arranged** (" + e.getMessage() + ")";
                System.err.println(delayNote);
            }
        }
        String names = Stream.concat(hosts.stream().map(this::address), Stream.of(ownAddress()))
                .map(address -> "IP:" + address)
                .collect(Collectors.joining(","));
        run(
                Map.of(),
                "openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=compare -addext",
                "subjectAltName=" + names,
                "-keyout",
                key(),
                "-out",
                certificate());
    }

    String describe() throws IOException, InterruptedException {
        if (hosts.size() == 1) {
            return "The server has its own network and mount namespace.";
        }
        String roundTrip = run(Map.of(), String.join(" ", on(1)), "python3", "-c", ROUND_TRIP, address(2));
        return ("Each node has its own network and mount namespace, and sees only its own data. %s. The measured round"
                        + " trip is %s ms.")
                .formatted(delayNote, roundTrip);
    }

    Path work() {
        return work;
    }

    List<Integer> hosts() {
        return hosts;
    }

    String address(int host) {
        return network.address(host);
    }

    /** The address of the clients, and of the servers that are no nodes of the store. */
    String ownAddress() {
        return network.ownAddress();
    }

    List<String> on(int host) {
        return network.on(host);
    }

    /** It is self-signed, and valid for all hosts. */
    Path certificate() {
        return work.resolve("certificate.pem");
    }

    Path key() {
        return work.resolve("key.pem");
    }

    static void require(String program, String source) throws IOException {
        if (Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .noneMatch(directory -> Files.isExecutable(Path.of(directory, program)))) {
            throw new Unavailable(program + " is not on the PATH; install " + source);
        }
    }

    /** A process that ignores the caller's proxies and S3 settings. */
    static ProcessBuilder process(List<String> command, Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy|(AWS|RCLONE|RESTIC|MINIO|MC)_.*"));
        builder.environment().putAll(variables);
        return builder;
    }

    /**
     * Runs a program and returns its output, or throws if it fails.
     *
     * @param words the beginning of the command, which is split at its spaces
     */
    String run(Map<String, String> variables, String words, Object... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(words.split(" ")));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        Path log = work.resolve("program.log");
        Process process =
                process(command, variables).redirectOutput(log.toFile()).start();
        if (!process.waitFor(PROGRAM_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new IOException(words + " has not ended");
        }
        String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip();
        if (process.exitValue() != 0) {
            throw new IOException(words + " ended with " + process.exitValue() + ": " + tail(output));
        }
        return output;
    }

    static String tail(String output) {
        return output.substring(Math.max(0, output.length() - 600));
    }

    @Override
    public void close() throws IOException {
        try (network) {
            if (links != null) {
                links.close();
            }
        }
    }
}
