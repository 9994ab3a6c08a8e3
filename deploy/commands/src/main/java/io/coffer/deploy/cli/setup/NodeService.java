package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.time.Ticker;
import io.coffer.deploy.config.CombinedConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The systemd service {@code coffer-node}. */
final class NodeService {
    static final String UNIT = "coffer-node.service";

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The poll interval. It is shorter than the unit's pause before a restart, so that a failed start is noticed. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Programs programs;

    NodeService(Programs programs) {
        this.programs = programs;
    }

    void requireInstalled() throws SetupException, InterruptedException {
        if (!property("LoadState").equals("loaded")
                || programs.attempt(List.of("id", "coffer")).exitCode() != 0) {
            throw new SetupException("the unit " + UNIT
                    + " or the user coffer is missing: install the package, as in docs/deploy/install.md");
        }
    }

    boolean isEnabled() throws SetupException, InterruptedException {
        return property("UnitFileState").equals("enabled");
    }

    /** Whether it has a process, which may still be starting. */
    boolean isRunning() throws SetupException, InterruptedException {
        return List.of("running", "start").contains(property("SubState"));
    }

    /** The id of the service's main process; 0 while it has none. */
    String processId() throws SetupException, InterruptedException {
        return property("MainPID");
    }

    private String property(String name) throws SetupException, InterruptedException {
        return programs.run("systemctl", "show", "--property=" + name, "--value", UNIT);
    }

    void enable() throws SetupException, InterruptedException {
        programs.run("systemctl", "enable", UNIT);
    }

    void stop() throws SetupException, InterruptedException {
        programs.run("systemctl", "stop", UNIT);
    }

    /** Waits until the dataserver serves its disks, which is all that a host does during a recovery. */
    void awaitDisks(CombinedConfig config) throws SetupException, IOException, InterruptedException {
        HostPort port = config.dataserver().chunks().reachedAt();
        await(() -> Reachability.problems(List.of(port)).join().isEmpty());
    }

    void restart() throws SetupException, InterruptedException {
        programs.run("systemctl", "daemon-reload");
        programs.run("systemctl", "restart", "--no-block", UNIT);
    }

    /** Restarts the service, and the hardware agent if it runs, and returns when the host serves again. */
    void restartUntilReady() throws SetupException, InterruptedException {
        programs.run("systemctl", "daemon-reload");
        if (programs.attempt(List.of("systemctl", "restart", UNIT)).exitCode() != 0) {
            throw failure("has failed");
        }
        programs.attempt(List.of("systemctl", "try-restart", "coffer-hardware.service"));
        await(() -> property("StatusText").startsWith("ready"));
    }

    /** Waits for the admin port of every role. A gateway opens it even while the cluster has too few disks to store anything. */
    void awaitStart(CombinedConfig config) throws SetupException, InterruptedException {
        List<HostPort> ports = config.process().roles().stream()
                .map(role -> adminAddress(config, role))
                .toList();
        await(() -> Reachability.problems(ports).join().isEmpty());
    }

    private interface Condition {
        boolean holds() throws SetupException, InterruptedException;
    }

    private void await(Condition started) throws SetupException, InterruptedException {
        long start = Ticker.SYSTEM.nanos();
        do {
            Thread.sleep(PAUSE);
            if (List.of("failed", "auto-restart").contains(property("SubState"))) {
                throw failure("has failed");
            }
            if (Ticker.SYSTEM.nanos() - start > PATIENCE.toNanos()) {
                throw failure("has not started within " + PATIENCE.toMinutes() + " minutes");
            }
        } while (!started.holds());
    }

    private static HostPort adminAddress(CombinedConfig config, Node.Role role) {
        HostPort bound = switch (role) {
            case METASERVER -> config.metaserver().admin().address();
            case GATEWAY -> config.gateway().admin().address();
            case DATASERVER -> config.dataserver().admin().address();
        };
        return List.of("0.0.0.0", "::").contains(bound.host()) ? HostPlan.loopback(bound.port()) : bound;
    }

    private SetupException failure(String outcome) throws InterruptedException {
        String log = programs.attempt(
                        List.of("journalctl", "--unit", UNIT, "--lines", "12", "--output", "cat", "--no-pager"))
                .output();
        return new SetupException(UNIT + " " + outcome
                + ". Correct the cause, and run this command again. Its log ends with:\n" + log.strip());
    }
}
