package io.coffer.deploy.cli.admin.host;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.time.Ticker;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.time.Duration;
import java.util.ArrayList;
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
import tools.jackson.databind.node.ArrayNode;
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

    /** A running host stops its roles first, and overwrites all its metadata. */
    private static final Duration DESTRUCTION_PATIENCE = Duration.ofMinutes(2);

    @Command(name = "list", description = "List the hosts.")
    int list() throws AdminFailure {
        ArrayNode hosts;
        try (AdminClient client = admin.client()) {
            hosts = client.list(Map.of(), "hosts");
        }
        if (admin.printsJson()) {
            admin.print(hosts);
            return 0;
        }
        ArrayNode rows = hosts.arrayNode();
        hosts.forEach(host -> rows.add(row(host)));
        NodeCommand.addClassColumn(rows);
        admin.print(rows, List.of("name", "state", "roles", "disks", "class?", "size", "free"));
        hosts.valueStream().filter(HostsCommand::hasTask).forEach(host -> admin.print("\n" + task(host)));
        return 0;
    }

    private static ObjectNode row(JsonNode host) {
        int failed = host.path("failedDisks").asInt();
        return withSizes(host)
                .put("disks", host.path("disks").asInt() + (failed > 0 ? " (" + failed + " failed)" : ""));
    }

    private static ObjectNode withSizes(JsonNode item) {
        long total = item.path("totalBytes").asLong();
        long free = item.path("freeBytes").asLong();
        boolean known = total > 0 && !item.path("state").asString().equals("FAILED");
        return ((ObjectNode) item.deepCopy())
                .put("size", known ? DataSize.ofBytes(total).rounded() : "")
                .put("free", known ? DataSize.ofBytes(free).rounded() : "")
                .put("used", known ? Math.round(100.0 * (total - free) / total) + " %" : "");
    }

    @Command(
            name = "show",
            description = "Show a host's roles and disks, and the progress of its drain or replacement.")
    int show(@Parameters(paramLabel = "HOST", description = HOST) String name) throws AdminFailure {
        JsonNode shown;
        try (AdminClient client = admin.client()) {
            shown = client.get("hosts", name);
        }
        if (admin.printsJson()) {
            admin.print(shown);
            return 0;
        }
        JsonNode host = shown.path("host");
        admin.print(row(host).retain("name", "location", "state", "size", "free"));
        if (hasTask(host)) {
            admin.print("\n" + task(host));
        }
        admin.print("");
        admin.print(shown.path("nodes"), List.of("role", "name", "state", "address"));
        ArrayNode disks = ((ObjectNode) shown).arrayNode();
        shown.path("disks").forEach(disk -> disks.add(withSizes(disk)));
        HostNames.markUnreachable(disks, shown.path("nodes"));
        if (!disks.isEmpty()) {
            admin.print("");
            NodeCommand.addClassColumn(disks);
            admin.print(disks, List.of("path", "class?", "serial", "state", "size", "used", "reason?"));
        }
        return 0;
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
            JsonNode host = answer.path("host");
            admin.print("Run this as root on the successor of %s, before %s:\n\n%s\n"
                    .formatted(text(host, "name"), text(answer, "expires"), text(answer, "joinLine")));
            admin.print(
                    text(host, "state").equals("DOWN")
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
        JsonNode host = client.get("hosts", name).path("host");
        return form.formatted("%s (%s, %s)"
                .formatted(
                        text(host, "name"),
                        text(host, "state"),
                        count(host.path("disks").asInt(), "disk")));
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
        JsonNode host = first;
        while (List.of("DRAINING", "LEAVING").contains(text(host, "task"))) {
            if (Duration.ofNanos(Ticker.SYSTEM.nanos() - start).compareTo(limit) >= 0) {
                throw new AdminFailure(task(host));
            }
            admin.progress(task(host));
            Thread.sleep(PAUSE);
            Optional<JsonNode> now = find(client, first);
            if (now.isEmpty()) {
                report(((ObjectNode) host).put("task", "REMOVED").put("keys", awaitKeys(client, host)));
                return;
            }
            host = now.get();
        }
        if (!text(host, "task").equals("DRAINED")) {
            throw new AdminFailure("the work was cancelled: " + task(host));
        }
        report(host);
    }

    /** Returns the worst state of the keys of a removed host, or UNKNOWN if the server does not tell it. */
    private String awaitKeys(AdminClient client, JsonNode host) throws InterruptedException {
        List<JsonNode> nodes = host.path("nodeIds").valueStream().toList();
        long start = Ticker.SYSTEM.nanos();
        while (true) {
            List<String> states;
            try {
                states = client.list(Map.of(), "removed-nodes")
                        .valueStream()
                        .filter(node -> nodes.contains(node.path("nodeId")))
                        .map(node -> text(node, "keys"))
                        .toList();
            } catch (AdminFailure e) {
                return "UNKNOWN";
            }
            if (states.size() < nodes.size() || states.contains("KEPT")) {
                return "KEPT";
            }
            if (!states.contains("PENDING")) {
                return "DESTROYED";
            }
            if (text(host, "state").equals("DOWN") || Ticker.SYSTEM.nanos() - start > DESTRUCTION_PATIENCE.toNanos()) {
                return "PENDING";
            }
            admin.progress(text(host, "name") + " is destroying its keys.");
            Thread.sleep(PAUSE);
        }
    }

    /** A successor may take the name, so the nodes identify the host. */
    private static Optional<JsonNode> find(AdminClient client, JsonNode host) throws AdminFailure {
        List<JsonNode> nodes = host.path("nodeIds").valueStream().toList();
        try {
            return client.list(Map.of(), "hosts")
                    .valueStream()
                    .filter(other -> other.path("nodeIds").valueStream().anyMatch(nodes::contains))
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
            admin.print(task(host));
        }
    }

    private static boolean hasTask(JsonNode host) {
        return !text(host, "task").isEmpty();
    }

    private static String task(JsonNode host) {
        String name = text(host, "name");
        return switch (text(host, "task")) {
            case "MAINTENANCE" -> name + " is in maintenance until " + text(host, "maintenanceUntil") + ".";
            case "DRAINING" -> name + " is being drained. " + rest(host);
            case "DRAINED" -> name + " is drained.";
            case "AWAITING_SUCCESSOR" ->
                name + " awaits its successor. 'coffer admin host replace " + name + "' prints a join line.";
            case "LEAVING" -> name + " is leaving the cluster. " + rest(host);
            case "REMOVED" ->
                name + " was removed from the cluster. " + keys(text(host, "keys"))
                        + "\nBefore its drives leave, unmount them and run 'coffer disk erase SERIAL' for each.";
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

    private static String rest(JsonNode host) {
        List<String> left = new ArrayList<>();
        if (host.path("volumes").asInt() > 0) {
            left.add(count(host.path("volumes").asInt(), "volume") + " ("
                    + DataSize.ofBytes(host.path("leftBytes").asLong()).rounded() + ")");
        }
        if (host.path("groups").asInt() > 0) {
            left.add(count(host.path("groups").asInt(), "metadata group"));
        }
        String obstacle = text(host, "obstacle");
        return (left.isEmpty()
                        ? "Nothing is left on it that the store needs."
                        : "Left: " + String.join(" and ", left) + ".")
                + (obstacle.isEmpty() ? "" : " It is blocked, because " + obstacle + ".");
    }

    private static String text(JsonNode document, String member) {
        return document.path(member).asString("");
    }
}
