package io.coffer.deploy.cli.cluster;

import io.coffer.common.io.FileSystem;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.deploy.config.SecretVariable;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.migration.MigrationNotice;
import io.coffer.deploy.node.RemovedNodeExit;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One process of a cluster on this host. The file {@code pid} identifies it by its id and its start time, because the
 * id alone may have been reused by another process.
 */
final class NodeProcess {
    private static final String PID = "pid";
    private static final String LOG = "log";
    private static final String READY = "ready";
    private static final int MAX_PID_BYTES = 64;
    private static final int MAX_LOG_BYTES = 64 << 20;
    private static final Pattern PID_FORM = Pattern.compile("(\\d+) (\\d+)\n");
    private static final Duration POLL = Duration.ofMillis(50);

    /** The amount by which the start time that the system reports for a process may vary between calls. */
    private static final long START_TOLERANCE_MILLIS = 2_000;

    /** The current state of the process. */
    enum State {
        STOPPED,
        STARTING,
        READY
    }

    private final ClusterNode node;
    private final FileSystem directory;
    private final String path;
    private final String launcher;
    private final MemoryBudget memory;

    /** The process that {@link #start} started. */
    private @Nullable Process started;

    /**
     * @param directory the directory of the process
     * @param path the path of that directory on this host
     * @param launcher the program {@code coffer}
     */
    NodeProcess(ClusterNode node, FileSystem directory, String path, String launcher, MemoryBudget memory) {
        this.memory = memory;
        this.node = node;
        this.directory = directory;
        this.path = path;
        this.launcher = launcher;
    }

    ClusterNode node() {
        return node;
    }

    /** The process, if it runs. */
    Optional<ProcessHandle> running() throws IOException {
        if (!directory.exists(PID)) {
            return Optional.empty();
        }
        Matcher matcher = PID_FORM.matcher(new String(directory.readSmall(PID, MAX_PID_BYTES), StandardCharsets.UTF_8));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long started = Long.parseLong(matcher.group(2));
        return ProcessHandle.of(Long.parseLong(matcher.group(1)))
                .filter(Liveness::isAlive)
                .filter(handle -> handle.info()
                        .startInstant()
                        .map(start -> Math.abs(start.toEpochMilli() - started) <= START_TOLERANCE_MILLIS)
                        .orElse(true));
    }

    State state() throws IOException {
        return running().isEmpty() ? State.STOPPED : hasPrinted(READY) ? State.READY : State.STARTING;
    }

    private boolean hasPrinted(String start) throws IOException {
        return log().lines().anyMatch(line -> line.startsWith(start));
    }

    private String log() throws IOException {
        return directory.exists(LOG) ? new String(directory.readSmall(LOG, MAX_LOG_BYTES), StandardCharsets.UTF_8) : "";
    }

    /** Starts it, unless it runs; {@link #awaitReady} waits for it. */
    void start(String config, Map<String, String> environment) throws IOException {
        if (running().isPresent()) {
            return;
        }
        if (directory.exists(LOG)) {
            directory.rename(LOG, LOG + ".old");
        }
        ProcessBuilder builder = new ProcessBuilder(command(config));
        if (!node.isCombined()) {
            RoleVariables.narrow(builder.environment(), node.role());
        }
        // A file would take precedence over the given value, and may be a pipe that this process has emptied.
        environment.keySet().forEach(name -> builder.environment().remove(name + SecretVariable.FILE));
        builder.environment().putAll(environment);
        builder.environment().put(MemoryBudget.VARIABLE, (memory.bytes() >> 20) + "MiB");
        builder.redirectInput(new File("/dev/null"));
        builder.redirectErrorStream(true);
        builder.redirectOutput(new File(path, LOG));
        Process process = builder.start();
        this.started = process;
        long since = process.info()
                .startInstant()
                .map(java.time.Instant::toEpochMilli)
                .orElse(0L);
        directory.replace(PID, (process.pid() + " " + since + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The command line of the process. It uses {@code setsid} if available, so that a Ctrl-C meant for another program
     * does not reach it.
     */
    private List<String> command(String config) {
        List<String> command = new ArrayList<>();
        if (new File("/usr/bin/setsid").canExecute()) {
            command.add("/usr/bin/setsid");
        }
        command.addAll(List.of(launcher, node.command(), "--config", config));
        return command;
    }

    /** Whether it was started here and has ended because its node was removed from the cluster. */
    boolean wasRemoved() {
        Process process = started;
        return process != null && !process.isAlive() && process.exitValue() == RemovedNodeExit.EXIT_CODE;
    }

    /** @throws StartException if it ends, or isn't ready in time, with the last line it wrote */
    void awaitReady(Duration atMost) throws IOException, InterruptedException, StartException {
        await(READY, atMost);
    }

    /** Waits only for its metaserver, because its other roles may need further nodes. */
    void awaitMetaserver(Duration atMost) throws IOException, InterruptedException, StartException {
        await(node.isCombined() ? "started metaserver" : READY, atMost);
    }

    private void await(String printed, Duration atMost) throws IOException, InterruptedException, StartException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (!hasPrinted(printed)) {
            boolean alive = running().isPresent();
            if (!alive || System.nanoTime() > deadline) {
                String last = log().lines().reduce("", (before, line) -> line);
                throw new StartException(node.name() + (alive ? " is not ready in time" : " has ended") + ": " + last
                        + " (see " + path + "/" + LOG + ")");
            }
            requireMigrated();
            Thread.sleep(POLL);
        }
    }

    /**
     * Fails if the process waits for a migration. Only a process that was just started is checked, because the log
     * keeps the notice after a migration.
     */
    private void requireMigrated() throws IOException, StartException {
        Optional<String> notice = started == null ? Optional.empty() : MigrationNotice.in(log());
        if (notice.isPresent()) {
            throw new StartException("the processes wait, because " + notice.get());
        }
    }

    /** Asks the process to finish its requests in flight and exit, and waits until it has. */
    void terminate(Duration atMost) throws IOException, InterruptedException, StartException {
        end(ProcessHandle::destroy, atMost);
    }

    /** Kills the process at once, as a crash would. */
    void kill(Duration atMost) throws IOException, InterruptedException, StartException {
        end(ProcessHandle::destroyForcibly, atMost);
    }

    private void end(java.util.function.Consumer<ProcessHandle> how, Duration atMost)
            throws IOException, InterruptedException, StartException {
        Optional<ProcessHandle> handle = running();
        if (handle.isEmpty()) {
            return;
        }
        how.accept(handle.get());
        if (!Liveness.awaitEnd(handle.get(), atMost)) {
            throw new StartException(node.name() + " (process " + handle.get().pid() + ") doesn't end");
        }
    }
}
