package io.coffer.it.model;

import io.coffer.deploy.cli.cluster.Liveness;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One process of Coffer with its disks. It keeps its ports and its log through restarts. */
final class Host implements AutoCloseable {
    private static final int DISK_MEBIBYTES = 2048;
    private static final Pattern SWIFT = Pattern.compile("Swift on (\\S+)");
    private static final Pattern SFTP = Pattern.compile("sftp://127\\.0\\.0\\.1:(\\d+)");

    final String name;
    final Path directory;
    final List<LoopFileSystem> disks = new ArrayList<>();
    final Map<String, String> environment;
    volatile Store root;
    final AtomicInteger starts = new AtomicInteger();
    private List<String> arguments = List.of();
    private volatile @Nullable ProcessHandle process;
    private volatile boolean isReady;
    private volatile long logStart;
    private volatile boolean hasEndedItself;

    /** @param port that of S3; the admin API has the next one */
    Host(Path directory, int port, Map<String, String> environment) {
        this.name = directory.getFileName().toString();
        this.directory = directory;
        this.environment = new HashMap<>(environment);
        this.root = new Store(
                URI.create("http://127.0.0.1:" + port),
                URI.create("http://127.0.0.1:" + (port + 1)),
                RootKey.FIRST.accessKey(),
                RootKey.FIRST.secretKey());
    }

    void signWith(RootKey key) {
        Store former = root;
        root = former.withKey(key.accessKey(), key.secretKey());
        former.close();
    }

    /** Gives the later processes and commands another root key. */
    void startWith(RootKey key) {
        environment.put("COFFER_ROOT_ACCESS_KEY", key.accessKey());
        environment.put("COFFER_ROOT_SECRET_KEY", key.secretKey());
    }

    /** Mounts a file system, and returns its root. */
    Path addDisk() throws IOException {
        Path place = Files.createDirectories(directory.resolve("medium-" + (disks.size() + 1)));
        disks.add(LoopFileSystem.make(LoopFileSystem.Kind.EXT4, place, DISK_MEBIBYTES));
        return disks.getLast().root();
    }

    /** Sets the words after {@code ./coffer}. */
    void runs(List<String> words) {
        arguments = words;
    }

    /** Takes over the process that {@code coffer cluster start} has started, if there is one. */
    void takeOver() throws IOException {
        Path pid = directory.resolve("pid");
        if (Files.exists(pid)) {
            process = ProcessHandle.of(Long.parseLong(Files.readString(pid).split(" ", 2)[0]))
                    .orElse(null);
        }
    }

    /** Starts the process without waiting for it. */
    void launch() throws IOException {
        launch(CofferCommand.program());
    }

    void launch(Path program) throws IOException {
        logStart = Files.exists(log()) ? Files.size(log()) : 0;
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = CofferCommand.process(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().putAll(environment);
        process = builder.start().toHandle();
        starts.incrementAndGet();
    }

    void awaitReady() {
        Waits.until(name + " is ready", () -> {
            boolean isRunning = isRunning();
            String startLog = logSinceStart();
            if (!isRunning) {
                throw new AssertionError(name + " has ended during its start:\n" + startLog);
            }
            return startLog.lines().anyMatch(line -> line.startsWith("ready"));
        });
        isReady = true;
    }

    void start() throws IOException {
        launch();
        awaitReady();
    }

    void kill() {
        end(ProcessHandle::destroyForcibly);
    }

    /** Stops it in order, as a shutdown of its system does. */
    void stop() {
        end(ProcessHandle::destroy);
    }

    private void end(Consumer<ProcessHandle> signal) {
        if (isReady && !isRunning()) {
            hasEndedItself = true;
        }
        isReady = false;
        ProcessHandle running = process;
        if (running != null) {
            signal.accept(running);
            Waits.until(name + " has ended", () -> !isRunning());
        }
    }

    boolean isRunning() {
        ProcessHandle running = process;
        return running != null && Liveness.isAlive(running);
    }

    /** Looks at all its starts so far. Call it while the host should be running. */
    List<Finding> brokenBounds() {
        List<Finding> findings = new ArrayList<>();
        if (hasEndedItself || !isRunning()) {
            findings.add(Finding.of(Promise.MEMORY, name + " has ended by itself"));
        }
        try (Stream<String> lines = Files.lines(log(), StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> line.contains(OutOfMemoryError.class.getName()))
                    .findFirst()
                    .ifPresent(line -> findings.add(Finding.of(Promise.MEMORY, name + " has logged " + line)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return findings;
    }

    boolean isReady() {
        return isReady;
    }

    URI swift() {
        return URI.create(announced(SWIFT));
    }

    int sftpPort() {
        return Integer.parseInt(announced(SFTP));
    }

    /** A failover to other metadata chooses these ports again, at any time. */
    private String announced(Pattern address) {
        return address.matcher(logSinceStart()).results().toList().getLast().group(1);
    }

    private String logSinceStart() {
        try (InputStream in = Files.newInputStream(log())) {
            in.skipNBytes(logStart);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path log() {
        return directory.resolve("log");
    }

    @Override
    public void close() throws IOException {
        kill();
        root.close();
        for (LoopFileSystem disk : disks) {
            disk.close();
        }
    }
}
