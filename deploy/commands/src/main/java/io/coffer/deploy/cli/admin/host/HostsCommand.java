package io.coffer.deploy.cli.admin.host;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.time.Ticker;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.hardware.DiskOperations.ListedDisk;
import io.coffer.gateway.api.admin.hardware.HostJson.ListedHost;
import io.coffer.gateway.api.admin.hardware.HostJson.Replacement;
import io.coffer.gateway.api.admin.hardware.HostJson.ShownHost;
import io.coffer.gateway.api.admin.hardware.ListedNode;
import io.coffer.gateway.api.admin.hardware.NodeOperations.ListedRemoval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin host}. The cluster does the work, so these commands may be interrupted and repeated. */
@Command(
        name = "host",
        description = "The machines of the cluster, with all their roles and disks.",
        synopsisSubcommandLabel = "COMMAND")
public final class HostsCommand extends Noun {
    private static final String HOST = "The host's name or location, or one of its nodes.";
    private static final String FORCE = "Proceed even if protection falls or the drain cannot finish.";
    private static final String WAIT =
            "Show the progress for at most this long, and fail if the work has not ended. Default: until the end at a terminal, and otherwise not at all";
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How long a removed host may take to destroy its keys. It stops its roles first, and overwrites all its metadata. */
    private static final Duration DESTRUCTION_PATIENCE = Duration.ofMinutes(2);

    private static final Columns<ListedNode> NODES = Columns.of(ListedNode.class)
            .add("role", ListedNode::role)
            .add("name", ListedNode::name)
            .add("state", ListedNode::state)
            .add("address", ListedNode::address);

    @Command(name = "list", description = "List the hosts.")
    int list() throws AdminFailure {
        JsonNode answer;
        try (AdminClient client = admin.client()) {
            answer = client.list(Map.of(), "hosts");
        }
        if (admin.printsJson()) {
            admin.print(answer);
            return 0;
        }
        List<ListedHost> hosts = Answers.readAll(ListedHost.class, answer);
        admin.write(Columns.of(ListedHost.class)
                .add("name", ListedHost::name)
                .add("state", ListedHost::state)
                .add("roles", ListedHost::roles)
                .add(
                        "disks",
                        host -> host.disks() + (host.failedDisks() > 0 ? " (" + host.failedDisks() + " failed)" : ""))
                .optional("class", NodeCommand.classColumn(hosts, host -> String.join(",", host.diskClasses())))
                .add("size", host -> size(host, host.totalBytes()))
                .add("free", host -> size(host, host.freeBytes()))
                .format(hosts));
        hosts.forEach(this::printTask);
        return 0;
    }

    /** Empty if the host has reported no capacity. */
    private static String size(ListedHost host, long bytes) {
        return host.totalBytes() > 0 ? DataSize.ofBytes(bytes).rounded() : "";
    }

    private void printTask(ListedHost host) {
        if (!host.task().isEmpty()) {
            admin.print("\n" + task(host));
        }
    }

    @Command(
            name = "show",
            description = "Show a host's roles and disks, and the progress of its drain or replacement.")
    int show(@Parameters(paramLabel = "HOST", description = HOST) String name) throws AdminFailure {
        JsonNode answer;
        try (AdminClient client = admin.client()) {
            answer = client.get("hosts", name);
        }
        if (admin.printsJson()) {
            admin.print(answer);
            return 0;
        }
        ShownHost shown = Answers.read(ShownHost.class, answer);
        ListedHost host = shown.host();
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("name", host.name());
        lines.put("location", host.location());
        lines.put("state", host.state());
        lines.put("size", size(host, host.totalBytes()));
        lines.put("free", size(host, host.freeBytes()));
        admin.write(Table.lines(lines));
        printTask(host);
        admin.write("\n" + NODES.format(shown.nodes()) + disks(shown));
        return 0;
    }

    private static String disks(ShownHost shown) {
        return Columns.of(ListedDisk.class)
                .add("path", ListedDisk::path)
                .optional("class", NodeCommand.classColumn(shown.disks(), ListedDisk::diskClass))
                .add("serial", ListedDisk::serial)
                .add("state", disk -> HostNames.state(disk, shown.nodes()))
                .bytes("size", disk -> hasSize(disk) ? disk.totalBytes() : null)
                .add("used", disk -> hasSize(disk) ? usedPercent(disk) + " %" : "")
                .optional("reason", ListedDisk::reason)
                .paragraph(shown.disks());
    }

    private static boolean hasSize(ListedDisk disk) {
        return disk.totalBytes() > 0 && !disk.state().equals("FAILED");
    }

    private static long usedPercent(ListedDisk disk) {
        return Math.round(100.0 * (disk.totalBytes() - disk.freeBytes()) / disk.totalBytes());
    }

    @Command(name = "maintain", description = "Let a host be down for a time without a rebuild.")
    int maintain(
            @Parameters(paramLabel = "HOST", description = HOST) String name,
            @Option(
                            names = "--for",
                            paramLabel = "DURATION",
                            defaultValue = "2h",
                            description = "How long from now, at most 7d. Default: ${DEFAULT-VALUE}")
                    String duration,
            @Option(names = "--force", description = "Proceed even if requests would fail without the host.")
                    boolean force)
            throws AdminFailure {
        return change(Map.of("duration", duration, "force", force), name, "maintain");
    }

    @Command(name = "resume", description = "End the maintenance of a host.")
    int resume(@Parameters(paramLabel = "HOST", description = HOST) String name) throws AdminFailure {
        return change(Map.of(), name, "resume");
    }

    @Command(name = "drain", description = "Move all data and metadata off a host, and place nothing new on it.")
    int drain(
            @Parameters(paramLabel = "HOST", description = HOST) String name,
            @Option(names = "--force", description = FORCE) boolean force,
            @Option(names = "--wait", paramLabel = "DURATION", description = WAIT) @Nullable String wait)
            throws AdminFailure, InterruptedException {
        return empty(name, "drain", force, limit(wait));
    }

    @Command(name = "undrain", description = "Cancel the drain, replacement or removal of a host.")
    int undrain(@Parameters(paramLabel = "HOST", description = HOST) String name) throws AdminFailure {
        return change(Map.of(), name, "undrain");
    }

    @Command(
            name = "replace",
            description =
                    "Print the join line for the successor of a failed or running host. When the successor has joined, the host is emptied and removed.")
    int replace(
            @Parameters(paramLabel = "HOST", description = HOST) String name,
            @Option(
                            names = "--ttl",
                            paramLabel = "TIME",
                            defaultValue = "1h",
                            description = "How long the line is valid. Default: ${DEFAULT-VALUE}")
                    String ttl,
            @Option(names = "--force", description = "Proceed even if its disks may hold the last copies of some data.")
                    boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            confirmation.ask(admin, () -> question(client, name, "Remove %s permanently when the next host joins?"));
            JsonNode answer = client.post(Map.of("ttl", ttl, "force", force), "hosts", name, "replace");
            if (admin.printsJson()) {
                admin.print(answer);
                return 0;
            }
            Replacement replacement = Answers.read(Replacement.class, answer);
            ListedHost host = replacement.host();
            admin.print("Run this as root on the successor of %s, before %s:\n\n%s\n"
                    .formatted(host.name(), replacement.expires(), replacement.joinLine()));
            admin.print(
                    host.state().equals("DOWN")
                            ? "The successor may have the same name and address."
                            : "The successor needs another name and address, because this host is running.");
            admin.print(
                    "The cluster then moves everything to it and removes the old host, as 'coffer admin host list' shows."
                            + " The old host destroys its keys only if it runs then or later, and 'coffer disk erase SERIAL' erases its drives.");
        }
        return 0;
    }

    @Command(name = "remove", description = "Drain a host, and then remove it from the cluster permanently.")
    int remove(
            @Parameters(paramLabel = "HOST", description = HOST) String name,
            @Option(names = "--force", description = FORCE) boolean force,
            @Option(names = "--wait", paramLabel = "DURATION", description = WAIT) @Nullable String wait,
            @Mixin Confirmation confirmation)
            throws AdminFailure, InterruptedException {
        Optional<Duration> limit = limit(wait);
        confirmation.ask(admin, () -> {
            try (AdminClient client = admin.client()) {
                return question(client, name, "Drain %s and remove it permanently?");
            }
        });
        return empty(name, "remove", force, limit);
    }

    private static String question(AdminClient client, String name, String form) throws AdminFailure {
        ListedHost host = client.get(ShownHost.class, "hosts", name).host();
        return form.formatted("%s (%s, %s)".formatted(host.name(), host.state(), count(host.disks(), "disk")));
    }

    private int change(Map<String, ?> document, String name, String verb) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            report(client.post(document, "hosts", name, verb));
        }
        return 0;
    }

    /** Empty if the command does not wait. */
    private Optional<Duration> limit(@Nullable String wait) {
        if (wait != null) {
            return Optional.of(patience(wait));
        }
        return Optional.of(Duration.ofDays(365))
                .filter(_ -> !admin.printsJson() && admin.terminal().isTypedCommand());
    }

    private int empty(String name, String verb, boolean force, Optional<Duration> limit)
            throws AdminFailure, InterruptedException {
        try (AdminClient client = admin.client()) {
            JsonNode host = Objects.requireNonNull(client.ask("POST", flag("force", force), "hosts", name, verb));
            if (limit.isPresent()) {
                follow(client, host, limit.get());
            } else {
                report(host);
            }
        }
        return 0;
    }

    private void follow(AdminClient client, JsonNode first, Duration limit) throws AdminFailure, InterruptedException {
        if (!admin.printsJson()) {
            admin.print("The cluster continues if you interrupt this command.");
        }
        long start = Ticker.SYSTEM.nanos();
        JsonNode answer = first;
        ListedHost host = read(first);
        List<String> nodes = host.nodeIds();
        while (List.of("DRAINING", "LEAVING").contains(host.task())) {
            if (Duration.ofNanos(Ticker.SYSTEM.nanos() - start).compareTo(limit) >= 0) {
                throw new AdminFailure(task(host));
            }
            admin.progress(task(host));
            Thread.sleep(PAUSE);
            Optional<JsonNode> now = find(client, nodes);
            if (now.isEmpty()) {
                reportRemoval(answer, awaitKeys(client, host));
                return;
            }
            answer = now.get();
            host = read(answer);
        }
        if (!host.task().equals("DRAINED")) {
            throw new AdminFailure("the work was cancelled: " + task(host));
        }
        report(answer);
    }

    /** Returns the worst state of the keys of a removed host, or UNKNOWN if the server does not tell it. */
    private String awaitKeys(AdminClient client, ListedHost host) throws InterruptedException {
        List<String> nodes = host.nodeIds();
        long start = Ticker.SYSTEM.nanos();
        while (true) {
            List<String> states;
            try {
                states = client.list(ListedRemoval.class, Map.of(), "removed-nodes").stream()
                        .filter(node -> nodes.contains(node.nodeId()))
                        .map(ListedRemoval::keys)
                        .toList();
            } catch (AdminFailure | Answers.Unreadable e) {
                return "UNKNOWN";
            }
            if (states.size() < nodes.size() || states.contains("KEPT")) {
                return "KEPT";
            }
            if (!states.contains("PENDING")) {
                return "DESTROYED";
            }
            if (host.state().equals("DOWN") || Ticker.SYSTEM.nanos() - start > DESTRUCTION_PATIENCE.toNanos()) {
                return "PENDING";
            }
            admin.progress(host.name() + " is destroying its keys.");
            Thread.sleep(PAUSE);
        }
    }

    /** Finds a host by the ids of its nodes, because a successor may take its name. */
    private static Optional<JsonNode> find(AdminClient client, List<String> nodes) throws AdminFailure {
        try {
            return client.list(Map.of(), "hosts")
                    .valueStream()
                    .filter(other -> read(other).nodeIds().stream().anyMatch(nodes::contains))
                    .findFirst();
        } catch (AdminFailure e) {
            // The gateway that answered may have left with its host.
            throw new AdminFailure(
                    "the cluster continues, and 'coffer admin host list' on another host shows the result."
                            + " The progress cannot be read here any more: " + e.getMessage());
        }
    }

    private void report(JsonNode host) {
        if (admin.printsJson()) {
            admin.print(host);
        } else {
            admin.print(task(read(host)));
        }
    }

    /** @param host the last answer that listed the host */
    private void reportRemoval(JsonNode host, String keys) {
        if (admin.printsJson()) {
            admin.print(((ObjectNode) host).put("task", "REMOVED").put("keys", keys));
        } else {
            admin.print(read(host).name() + " was removed from the cluster. " + keys(keys)
                    + "\nBefore its drives leave, unmount them and run 'coffer disk erase SERIAL' for each.");
        }
    }

    private static ListedHost read(JsonNode host) {
        return Answers.read(ListedHost.class, host);
    }

    private static String task(ListedHost host) {
        String name = host.name();
        return switch (host.task()) {
            case "MAINTENANCE" -> name + " is in maintenance until " + host.maintenanceUntil() + ".";
            case "DRAINING" -> name + " is being drained. " + rest(host);
            case "DRAINED" -> name + " is drained.";
            case "AWAITING_SUCCESSOR" ->
                name + " awaits its successor. 'coffer admin host replace " + name + "' prints a join line.";
            case "LEAVING" -> name + " is leaving the cluster. " + rest(host);
            default -> name + " has no maintenance, drain or replacement.";
        };
    }

    private static String keys(String state) {
        return switch (state) {
            case "DESTROYED" ->
                "It has destroyed its keys. The free blocks of its system disk may still show deleted metadata.";
            case "PENDING" ->
                "It has not confirmed the destruction of its keys and metadata. Start it once while it reaches the cluster, and read its log, or erase its system disk.";
            default -> "It may still have the cluster's keys and metadata, so erase its system disk.";
        };
    }

    private static String rest(ListedHost host) {
        List<String> left = new ArrayList<>();
        if (host.volumes() > 0) {
            left.add(count(host.volumes(), "volume") + " ("
                    + DataSize.ofBytes(host.leftBytes()).rounded() + ")");
        }
        if (host.groups() > 0) {
            left.add(count(host.groups(), "metadata group"));
        }
        String obstacle = host.obstacle();
        return (left.isEmpty()
                        ? "Nothing is left on it that the store needs."
                        : "Left: " + String.join(" and ", left) + ".")
                + (obstacle.isEmpty() ? "" : " It is blocked, because " + obstacle + ".");
    }
}
