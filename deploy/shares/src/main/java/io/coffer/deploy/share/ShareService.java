package io.coffer.deploy.share;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.mount.Export;
import io.coffer.deploy.mount.Mount;
import io.coffer.deploy.mount.Views;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Runs the mount, Samba and Ganesha as a unit, which ends with any of them. Ganesha must not outlive the mount: only its restart tells NFS clients to
 * send the writes again that they have not committed.
 */
public final class ShareService implements AutoCloseable, Measured {
    private static final Duration START_TIME = Duration.ofMinutes(1);
    private static final Duration START_POLL = Duration.ofMillis(100);

    /** The servers close their files when they stop, which stores them. */
    private static final Duration STOP_TIME = Duration.ofSeconds(50);

    private final List<Process> servers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final MetricSet metrics = new MetricSet();

    /**
     * Returns when the servers take connections. They are killed when the calling thread ends.
     *
     * @param joined the host's domain, of which Samba is a member only while a share needs that
     * @param graceSeconds how long NFS clients get to reclaim their open files and locks after a restart
     */
    public void start(Map<String, ShareConfig> shares, Optional<Domain> joined, StateDirectory state, int graceSeconds)
            throws IOException, InterruptedException {
        List<Daemon> daemons = Daemon.neededBy(shares.values());
        for (Daemon daemon : daemons) {
            requireNotRunning(daemon);
        }
        state.create();
        List<Export> exports = new ArrayList<>();
        Map<String, IntFunction<Optional<Export>>> views = new HashMap<>();
        for (Map.Entry<String, ShareConfig> entry : shares.entrySet()) {
            String name = entry.getKey();
            ShareConfig share = entry.getValue();
            if (share.domain().isPresent()) {
                views.put(name, share.views(name, share.requireDomain(name, joined), Ticker.SYSTEM));
            } else {
                exports.add(share.export(name));
            }
        }
        Optional<Domain> domain = views.isEmpty() ? Optional.empty() : joined;
        Mount mount = new Mount(exports, new Views(views), state.handles(), state.spool());
        metrics.include(mount);
        mount.attach(state.mount()).thenAccept(failure::complete);
        for (Daemon daemon : daemons) {
            Files.writeString(
                    daemon.configurationFile(state), daemon.configuration(shares, domain, state, graceSeconds));
            servers.add(launch(daemon, domain.isPresent(), state));
            if (daemon == Daemon.WINBIND) {
                // Samba queries winbind when it starts, so winbind must be ready first.
                awaitPort(daemon, servers.getLast());
            }
        }
        for (int i = 0; i < daemons.size(); i++) {
            awaitPort(daemons.get(i), servers.get(i));
        }
    }

    private static void requireNotRunning(Daemon daemon) throws IOException {
        if (daemon == Daemon.WINBIND) {
            if (daemon.problems().isEmpty()) {
                throw new IOException("another winbindd runs: stop and disable the host's own service winbind");
            }
            Files.createDirectories(Daemon.WINBIND_SOCKET.resolve("../..").normalize());
            return;
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(daemon.port()));
        } catch (IOException e) {
            throw new IOException(
                    "port %d cannot be opened (%s): run this command as root, and stop and disable the host's own service of %s"
                            .formatted(daemon.port(), e.getMessage(), daemon.program),
                    e);
        }
    }

    private Process launch(Daemon daemon, boolean inDomain, StateDirectory state) throws IOException {
        List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL"));
        if (daemon == Daemon.SAMBA && inDomain) {
            command.addAll(UserLookup.preferWinbind(state));
        }
        command.addAll(daemon.command(state));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO().redirectInput(new File("/dev/null"));
        builder.environment().keySet().retainAll(Set.of("PATH", "TZ"));
        Process process = builder.start();
        process.onExit()
                .thenRun(() -> failure.complete(daemon.program + " has ended with code " + process.exitValue()));
        return process;
    }

    private static void awaitPort(Daemon daemon, Process process) throws IOException, InterruptedException {
        long start = Ticker.SYSTEM.nanos();
        while (!daemon.problems().isEmpty()) {
            if (process.waitFor(START_POLL) || Ticker.SYSTEM.nanos() - start > START_TIME.toNanos()) {
                throw new IOException(
                        daemon.program + " has not started. Its messages are above; it needs " + daemon.packages);
            }
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** Waits until a part of the service ends, and returns the reason. */
    public String awaitFailure() {
        return failure.join();
    }

    /** Stops the servers. The mount ends with the process. */
    @Override
    public void close() {
        List<ProcessHandle> all = servers.stream()
                .flatMap(server -> Stream.concat(Stream.of(server.toHandle()), server.descendants()))
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, STOP_TIME.toSeconds(), TimeUnit.SECONDS)
                .join();
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
