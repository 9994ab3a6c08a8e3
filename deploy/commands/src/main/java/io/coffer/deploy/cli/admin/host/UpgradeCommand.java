package io.coffer.deploy.cli.admin.host;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.cluster.UpgradeOperations.UpgradeCheck;
import io.coffer.gateway.api.admin.cluster.UpgradeOperations.UpgradeStatus;
import io.coffer.gateway.api.admin.cluster.UpgradeOperations.UpgradedNode;
import io.coffer.gateway.api.admin.hardware.RestartOperations.ListedRestart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin upgrade}. */
@Command(
        name = "upgrade",
        description = "Upgrades of the cluster to another release.",
        synopsisSubcommandLabel = "COMMAND")
public final class UpgradeCommand extends Noun {
    /** The code of the failure for a store that is too old for a rolling upgrade. */
    public static final String OLDER_STORE = "OlderStore";

    private static final Columns<UpgradedNode> NODES = Columns.of(UpgradedNode.class)
            .add("node", UpgradedNode::node)
            .add("role", UpgradedNode::role)
            .add("state", UpgradedNode::state)
            .add("knows", UpgradedNode::knows);
    private static final Columns<ListedRestart> RESTARTS = Columns.of(ListedRestart.class)
            .add("host", ListedRestart::host)
            .add("restart", ListedRestart::restart)
            .add("nodes", ListedRestart::nodes);

    private static final int MUST_WAIT = 3;
    private static final int CANNOT_BE_SPARED = 4;
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The codes of transient failures: the server is unreachable, or a metadata group has no leader. */
    private static final Set<String> TRANSIENT = Set.of("", "ServiceUnavailable", "SlowDown");

    @Command(
            name = "check",
            description =
                    "List the obstacles to an upgrade to this release, and the changes that affect the store. The exit code is 1 if there is an obstacle.")
    int check() throws AdminFailure {
        ObjectNode answer;
        List<String> changes;
        try (AdminClient client = admin.client()) {
            int version = requireServedVersion(client);
            answer = (ObjectNode) client.get("upgrade", "check");
            changes = ChangedBehaviour.affecting(client, version);
        }
        UpgradeCheck check = Answers.read(UpgradeCheck.class, answer);
        if (admin.printsJson()) {
            changes.forEach(answer.putArray("changes")::add);
            admin.print(answer);
        } else {
            check.obstacles().forEach(admin::print);
            check.warnings().forEach(warning -> admin.print("warning: " + warning));
            changes.forEach(admin::print);
            if (check.ready()) {
                admin.print(
                        check.warnings().isEmpty() && changes.stream().allMatch(ChangedBehaviour.ENCRYPTION::equals)
                                ? "nothing stands in the way of an upgrade"
                                : "the upgrade is possible, but act on the notes above first");
            }
        }
        return check.ready() ? 0 : 1;
    }

    /** Returns the cluster version, and refuses one that is too old, because a host would not start with this release. */
    private static int requireServedVersion(AdminClient client) throws AdminFailure {
        int version = client.get(UpgradeStatus.class, "upgrade").version();
        if (version < KnownVersions.SERVED) {
            throw new AdminFailure(
                    "this store has cluster version " + version
                            + ", but a rolling upgrade needs release 0.5.0 at cluster version " + KnownVersions.SERVED
                            + ". If all hosts run 0.5.0, run 'coffer admin upgrade finish'. Otherwise upgrade to 0.5.0 first,"
                            + " or stop the store and migrate it as in docs/operate/older-store.md",
                    OLDER_STORE);
        }
        return version;
    }

    @Command(
            name = "next",
            description =
                    "Tell which hosts may be restarted now, and why the others may not. The exit code is 0 if one may, 3 if you have to wait, and 4 if the cluster has too few other hosts ever to spare one.")
    int next(
            @Parameters(
                            paramLabel = "HOST",
                            arity = "0..1",
                            defaultValue = "",
                            description = "Only this host: its location, the last part of that, or one of its nodes.")
                    String host,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Only this node, if it runs as a process of its own.")
                    String node,
            @Option(
                            names = "--wait",
                            paramLabel = "DURATION",
                            defaultValue = "0s",
                            description = "The longest time to wait until a restart is possible, such as 30min.")
                    String wait)
            throws AdminFailure, InterruptedException {
        Duration patience = patience(wait);
        JsonNode hosts = awaitRestart(given("host", host, "node", node), patience);
        admin.print(hosts, RESTARTS);
        if (!admin.printsJson()) {
            reasons(hosts).forEach(admin::print);
        }
        return exitCode(hosts);
    }

    private JsonNode awaitRestart(Map<String, Object> parameters, Duration patience)
            throws AdminFailure, InterruptedException {
        long began = System.nanoTime();
        List<String> told = List.of();
        try (AdminClient client = admin.client()) {
            while (true) {
                boolean last = Duration.ofNanos(System.nanoTime() - began).compareTo(patience) >= 0;
                List<String> reasons;
                try {
                    requireServedVersion(client);
                    JsonNode hosts = Answers.items(client.getWith(parameters, "upgrade", "restarts"));
                    if (last || exitCode(hosts) != MUST_WAIT) {
                        return hosts;
                    }
                    reasons = reasons(hosts);
                } catch (AdminFailure e) {
                    if (last || !TRANSIENT.contains(e.code())) {
                        throw e;
                    }
                    reasons = List.of(String.valueOf(e.getMessage()));
                }
                if (!reasons.equals(told)) {
                    reasons.forEach(reason -> System.err.println("waiting: " + reason));
                    told = reasons;
                }
                Thread.sleep(POLL);
            }
        }
    }

    private static List<String> reasons(JsonNode hosts) {
        return Answers.readAll(ListedRestart.class, hosts).stream()
                .flatMap(host -> host.reasons().stream()
                        .map(reason -> Table.printable(host.host()) + ": " + Table.printable(reason)))
                .toList();
    }

    private static int exitCode(JsonNode hosts) {
        List<String> verdicts = Answers.readAll(ListedRestart.class, hosts).stream()
                .map(ListedRestart::restart)
                .toList();
        return verdicts.contains("NOW") ? 0 : verdicts.contains("WAIT") ? MUST_WAIT : CANNOT_BE_SPARED;
    }

    @Command(name = "status", description = "Show the cluster version and the conditions for reaching the next one.")
    int status() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            print(client.get("upgrade"));
        }
        return 0;
    }

    @Command(
            name = "finish",
            description =
                    "Raise the cluster version to the newest that all nodes support. A rollback is then impossible.")
    int finish(
            @Option(
                            names = "--ignore-away",
                            description =
                                    "Proceed without dataservers that are down. They keep their disks, and need the new release to rejoin.")
                    boolean ignoreAway,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Finish the upgrade? A rollback is then impossible.");
        try (AdminClient client = admin.client()) {
            JsonNode status = client.post(ignoreAway ? Map.of("ignoreAway", true) : Map.of(), "upgrade", "finish");
            print(status);
            if (Answers.read(UpgradeStatus.class, status).finished()) {
                admin.note(
                        "The upgrade is finished. Now run 'coffer admin harden', which offers the protections that this store lacks.");
            }
        }
        return 0;
    }

    private void print(JsonNode status) {
        admin.print(status, UpgradeStatus.class, read -> NODES.paragraph(read.nodes()));
    }
}
