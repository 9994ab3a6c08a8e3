package io.coffer.deploy.cli.cluster;

import io.coffer.common.backup.DamagedException;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.DamagedFileException;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.shared.CommandFamily;
import io.coffer.deploy.cli.shared.Progress;
import io.coffer.deploy.cli.shared.RestoreOptions;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.StandardStreams;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer cluster}: separate processes on this host, the same way a rack runs them. */
@Command(
        name = "cluster",
        description = "Run a cluster of separate processes on this host, for trials and tests.",
        synopsisSubcommandLabel = "COMMAND")
public final class ClusterCommand extends CommandFamily {
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int MAX_PROCESSES = 16;
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            defaultValue = "cluster",
            description = "The cluster's directory. Default: cluster")
    private String dir = "cluster";

    @Option(
            names = "--json",
            scope = ScopeType.INHERIT,
            description = "Print JSON, and other messages on standard error.")
    private boolean json;

    private Progress progress = new Progress(new PrintWriter(Writer.nullWriter()));

    @Command(name = "start", description = "Start the cluster, creating it if necessary, and wait until it is ready.")
    int start(
            @Option(
                            names = "--nodes",
                            paramLabel = "N",
                            description =
                                    "Create a cluster of N processes that each run a dataserver and a gateway, and of which three run a metaserver.")
                    Optional<Integer> nodes,
            @Option(
                            names = "--metaservers",
                            paramLabel = "N",
                            defaultValue = "3",
                            description = "Their number in a new cluster. Default: 3")
                    int metaservers,
            @Option(
                            names = "--dataservers",
                            paramLabel = "N",
                            defaultValue = "4",
                            description = "Their number in a new cluster. Default: 4")
                    int dataservers,
            @Option(
                            names = "--gateways",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "Their number in a new cluster. Default: 1")
                    int gateways,
            @Option(
                            names = "--s3-port",
                            paramLabel = "PORT",
                            defaultValue = "9000",
                            description =
                                    "The first gateway's S3 port; its admin API uses the next port. Default: 9000")
                    int s3Port,
            @Option(
                            names = "--protection",
                            paramLabel = "SCHEME",
                            defaultValue = "",
                            description =
                                    "The scheme of a new cluster: replica-N or ec-K+M. Default: a copy on each of up to three dataservers, or ec-4+2 with eight or more")
                    String protection) {
        if (nodes.isPresent()
                && Stream.of("--metaservers", "--dataservers", "--gateways")
                        .anyMatch(spec.commandLine().getParseResult().subcommand()::hasMatchedOption)) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes cannot be combined with --metaservers, --dataservers or --gateways");
        }
        return start(
                nodes.map(count -> ClusterLayout.Size.ofNodes(count, s3Port))
                        .orElse(new ClusterLayout.Size(metaservers, dataservers, gateways, s3Port)),
                protection);
    }

    private int start(ClusterLayout.Size size, String protection) {
        int dataservers = size.dataservers();
        int s3Port = size.s3Port();
        for (int count : List.of(size.metaservers(), dataservers, size.gateways())) {
            if (count < 1 || count > MAX_PROCESSES) {
                throw new ParameterException(
                        spec.commandLine(), "there are 1 to " + MAX_PROCESSES + " processes of each kind");
            }
        }
        if (s3Port < 1 || s3Port + 2 * size.gateways() - 1 > MAX_PORT) {
            throw new ParameterException(spec.commandLine(), s3Port + " leaves no ports for the gateways");
        }
        Optional<ClusterLayout> existing;
        try (LocalCluster cluster = LocalCluster.look(dir, "")) {
            existing = cluster.existing();
        } catch (IOException | StartException e) {
            return failed(String.valueOf(e.getMessage()));
        }
        int disks = existing.map(
                        layout -> (layout.hasCombinedRoles() ? layout.nodes() : layout.of(Node.Role.DATASERVER)).size())
                .orElse(dataservers);
        ProtectionScheme scheme = scheme(protection, disks);
        if (existing.isEmpty() && scheme.width() > dataservers) {
            throw new ParameterException(
                    spec.commandLine(),
                    "%s takes %d dataservers, not %d: ask for more with %s, or choose a narrower scheme"
                            .formatted(
                                    scheme,
                                    scheme.width(),
                                    dataservers,
                                    size.combined() ? "--nodes" : "--dataservers"));
        }
        String policy = scheme.toString();
        return with(cluster -> {
            if (existing.isEmpty()) {
                out().println("protection: " + policy + " on " + dataservers
                        + (dataservers == 1 ? " dataserver" : " dataservers"));
                out().flush();
            }
            LocalCluster.Started started = cluster.start(size, policy, System.getenv());
            RootCredentials root = started.root();
            if (root.made()) {
                root.introduction(
                                new File(dir, "root"),
                                RootCredentials.firstCommand("http://127.0.0.1:" + s3Port),
                                StandardStreams.isTerminal(StandardStreams.OUTPUT))
                        .forEach(out()::println);
            }
            cluster.existing().stream()
                    .flatMap(layout -> layout.nodes().stream())
                    .flatMap(node -> node.gateway().stream())
                    .findFirst()
                    .ifPresent(gateway -> out().println("console: " + gateway.adminUrl() + "/"));
            print(cluster.status());
            for (String node : started.removed()) {
                out().println(node + " stays stopped: it was removed from the cluster");
            }
            for (String node : started.deleted()) {
                out().println(node
                        + " stays stopped: its directory is gone; replace it with 'coffer cluster add' and 'remove'");
            }
        });
    }

    /** The scheme that was asked for, or the one that suits so many dataservers. */
    private ProtectionScheme scheme(String asked, int dataservers) {
        try {
            return asked.isBlank() ? ProtectionScheme.automatic(dataservers) : ProtectionScheme.parse(asked);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    @Command(name = "status", description = "Show each process's name, role, address, pid and state.")
    int status() {
        return with(LocalCluster::look, cluster -> print(cluster.status()));
    }

    @Command(name = "stop", description = "Stop every process gracefully.")
    int stop() {
        return silently(LocalCluster::stop);
    }

    @Command(name = "kill", description = "Kill a process, as a crash would.")
    int kill(@Parameters(paramLabel = "NODE") String node) {
        return silently(cluster -> cluster.kill(node));
    }

    @Command(name = "restart", description = "Restart or start a process, and wait until it is ready.")
    int restart(@Parameters(paramLabel = "NODE") String node) {
        return silently(cluster -> {
            progress.show("Waiting for " + node);
            cluster.restart(node, System.getenv());
        });
    }

    @Command(name = "add", description = "Add a process to the running cluster, and wait until it is ready.")
    int add(@Parameters(paramLabel = "ROLE", description = "metaserver, dataserver or gateway.") Node.Role role) {
        return with(cluster -> {
            progress.show("Waiting for the new process");
            ClusterNode added = cluster.add(role, System.getenv());
            print(cluster.status().stream()
                    .filter(line -> line.node().equals(added))
                    .toList());
        });
    }

    @Command(
            name = "remove",
            description = "Move a process's data to others, and remove it from the cluster permanently.")
    int remove(@Parameters(paramLabel = "NODE") String node) {
        return silently(cluster -> {
            progress.show("Moving the data of " + node + " to other processes");
            boolean hasFiles = cluster.remove(node, System.getenv());
            out().println(node + " was removed"
                    + (hasFiles ? "; its files stay in " + new File(dir, node) + " until you delete them" : ""));
        });
    }

    @Command(name = "restore", description = "Restore lost metadata from a backup, and start the cluster.")
    int restore(@Mixin RestoreOptions from) {
        return with(cluster -> {
            try (RestoreSource backup = from.open(out(), progress::show)) {
                cluster.restore(backup, System.getenv());
            } catch (DamagedFileException | DamagedException e) {
                throw RestoreOptions.refusalOfDamaged(e);
            }
            print(cluster.status());
        });
    }

    @FunctionalInterface
    private interface Action {
        void run(LocalCluster cluster) throws IOException, StartException, InterruptedException, AdminFailure;
    }

    @FunctionalInterface
    private interface Opening {
        LocalCluster open(String dir, String launcher) throws IOException;
    }

    /** Runs an action that prints no table. With {@code --json}, it prints the state of the processes afterwards. */
    private int silently(Action action) {
        return with(cluster -> {
            action.run(cluster);
            if (json) {
                print(cluster.status());
            }
        });
    }

    private int with(Action action) {
        return with(LocalCluster::open, action);
    }

    private int with(Opening opening, Action action) {
        progress = new Progress(spec.commandLine().getErr());
        try (LocalCluster cluster = opening.open(dir, launcher())) {
            cluster.showProgress(progress::show);
            action.run(cluster);
            out().flush();
            return DONE;
        } catch (AlreadyLockedException e) {
            return failed("another command works on the cluster in " + dir);
        } catch (IOException | StartException | AdminFailure e) {
            return failed(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed("interrupted");
        }
    }

    private int failed(String why) {
        out().flush();
        spec.commandLine().getErr().println("coffer: " + why);
        return FAILED;
    }

    /** The path of the launcher script, which passes it in a system property. The cluster's processes are started with that script too. */
    private static String launcher() throws StartException {
        String launcher = System.getProperty("coffer.launcher", "");
        if (launcher.isEmpty()) {
            throw new StartException("'coffer cluster' works only through the launcher script coffer");
        }
        return launcher;
    }

    /** The destination of text for people. Asking for it erases the line of progress. */
    private PrintWriter out() {
        progress.show("");
        return json ? spec.commandLine().getErr() : spec.commandLine().getOut();
    }

    private void print(List<LocalCluster.Line> lines) {
        if (json) {
            progress.show("");
            spec.commandLine().getOut().println(document(lines));
            spec.commandLine().getOut().flush();
            return;
        }
        for (LocalCluster.Line line : lines) {
            ClusterNode node = line.node();
            out().printf(
                            "%-14s %-10s %-21s %-8s %s%n",
                            node.name(),
                            node.command(),
                            node.shownAddress(),
                            line.pid().map(String::valueOf).orElse("-"),
                            state(line));
        }
    }

    private static String state(LocalCluster.Line line) {
        return line.state().name().toLowerCase(Locale.ROOT);
    }

    /** A node in the output of {@code --json}. */
    private record NodeJson(
            String name,
            String role,
            String address,
            @Nullable Long pid,
            String state) {}

    private static String document(List<LocalCluster.Line> lines) {
        return JsonMapper.shared()
                .writeValueAsString(lines.stream()
                        .map(line -> new NodeJson(
                                line.node().name(),
                                line.node().command(),
                                line.node().shownAddress(),
                                line.pid().orElse(null),
                                state(line)))
                        .toList());
    }
}
