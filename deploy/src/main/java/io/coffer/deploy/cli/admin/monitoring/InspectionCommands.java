package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PagePrinter;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.audit.ChainCheck;
import io.coffer.gateway.feature.inspect.TimeSpent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The commands that collect records from all nodes. They print what they got, and then fail if a node's records are missing. */
public final class InspectionCommands {
    private static final Map<String, String> REASONS = Map.of(
            "DOWN", "is down",
            "NOT_CONNECTED", "is not connected",
            "NO_ANSWER", "did not answer",
            "FILES_OFF", "writes no audit files",
            "UNREADABLE", "cannot read its audit files",
            "ROTATED", "rotated its audit files during the search");

    private InspectionCommands() {}

    static int requireComplete(Iterable<JsonNode> omissions) throws AdminFailure {
        String missing = describe(omissions);
        if (!missing.isEmpty()) {
            throw new AdminFailure("the result is incomplete: " + missing);
        }
        return 0;
    }

    /** Empty without omissions. */
    static String describe(Iterable<JsonNode> omissions) {
        Set<String> sentences = new LinkedHashSet<>();
        for (JsonNode omission : omissions) {
            String node = omission.path("node").asString("");
            String reason = omission.path("reason").asString("");
            sentences.add((node.isEmpty() ? "a node" : node) + " " + REASONS.getOrDefault(reason, reason));
        }
        return String.join("; ", sentences);
    }

    /** The parties for which a request has waited, followed by the reason for any refusal. */
    static String whySlow(JsonNode request) {
        JsonNode spent = request.path("timeSpent");
        return Stream.of(
                        spent.isObject()
                                ? JsonMapper.shared()
                                        .treeToValue(spent, TimeSpent.class)
                                        .describe()
                                : "",
                        request.path("why").asString(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** {@code coffer admin audit}. */
    @Command(name = "audit", description = "The audit log of all nodes.", synopsisSubcommandLabel = "COMMAND")
    public static final class Audit extends Noun {
        @Command(name = "search", description = "Search the audit log, newest first. --json shows all fields.")
        int search(
                @Mixin Filter filter,
                @Option(
                                names = "--limit",
                                paramLabel = "N",
                                defaultValue = "100",
                                description = "The most records to show. Default: 100")
                        int limit)
                throws AdminFailure {
            if (limit < 1) {
                throw misuse("--limit must be at least 1");
            }
            Map<String, Object> parameters = filter.parameters();
            PagePrinter printer = new PagePrinter(
                    admin,
                    List.of("time", "account", "principal", "operation", "target", "outcome", "code", "request"));
            List<JsonNode> omissions = new ArrayList<>();
            try (AdminClient client = admin.client()) {
                int left = limit;
                String next;
                do {
                    parameters.put("limit", Math.min(left, AdminRequest.MAX_LIMIT));
                    JsonNode page = client.getWith(parameters, "audit");
                    printer.print(page.path("items"));
                    page.path("omissions").forEach(omissions::add);
                    left -= page.path("items").size();
                    next = page.path("next").asString("");
                    parameters.put("after", next);
                } while (left > 0 && !next.isEmpty());
            }
            printer.end();
            return requireComplete(omissions);
        }

        @Command(
                name = "verify",
                description =
                        "Check copies of the audit log for gaps and changes. It needs no server, and exits with 1 if it finds any.")
        int verify(
                @Parameters(
                                paramLabel = "FILE",
                                arity = "1..*",
                                description = "Plain or gzip, in any order; - for standard input.")
                        List<String> files)
                throws AdminFailure {
            ChainCheck.Report report = AuditCopies.check(files);
            JsonNode document = JsonMapper.shared().valueToTree(report);
            if (admin.printsJson()) {
                admin.print(document);
            } else {
                admin.print(
                        document.path("chains"),
                        List.of("node", "series", "chain", "first", "last", "records", "from", "until"));
                admin.print("");
                admin.print(
                        report.problemCount() == 0
                                ? "No gaps or changes were found, within these limits:"
                                : String.join("\n", report.problems()) + "\n");
                report.notes().forEach(admin::print);
            }
            if (report.problemCount() > 0) {
                throw new AdminFailure("the copy has not passed the check; problems: " + report.problemCount());
            }
            return 0;
        }
    }

    /** The options that select audit records. */
    static final class Filter {
        @Option(
                names = "--since",
                paramLabel = "TIME",
                converter = MomentOption.OrDuration.class,
                description = MomentOption.PAST)
        String since = "";

        @Option(
                names = "--until",
                paramLabel = "TIME",
                converter = MomentOption.OrDuration.class,
                description = "The same, exclusive.")
        String until = "";

        @Option(
                names = "--series",
                paramLabel = "SERIES",
                description = "changes, sessions, refusals, strangers or deletions.")
        String series = "";

        @Option(names = "--account", paramLabel = "NAME", description = "The sender's account.")
        String account = "";

        @Option(names = "--principal", paramLabel = "PART", description = "A part of the sender's ARN.")
        String principal = "";

        @Option(names = "--operation", paramLabel = "NAME", description = "Such as DeleteBucket.")
        String operation = "";

        @Option(
                names = "--target",
                paramLabel = "PART",
                description = "A part of the target, or of the path of a deleted key.")
        String target = "";

        @Option(names = "--outcome", paramLabel = "OUTCOME", description = "succeeded, refused or failed.")
        String outcome = "";

        @Option(names = "--request", paramLabel = "ID", description = "A request id.")
        String request = "";

        @Option(
                names = "--text",
                paramLabel = "PART",
                description = "A part of any name, id, address, reason or detail.")
        String text = "";

        Map<String, Object> parameters() {
            return Noun.given(
                    "since",
                    since,
                    "until",
                    until,
                    "series",
                    series,
                    "account",
                    account,
                    "principal",
                    principal,
                    "operation",
                    operation,
                    "target",
                    target,
                    "outcome",
                    outcome,
                    "request",
                    request,
                    "text",
                    text);
        }
    }

    /** {@code coffer admin request}. */
    @Command(
            name = "request",
            description = "The last S3 requests of all gateways.",
            synopsisSubcommandLabel = "COMMAND")
    public static final class Requests extends Noun {
        @Command(
                name = "list",
                description = "List recent, slow or refused requests, newest first. --json shows all fields.")
        int list(
                @Option(
                                names = "--kind",
                                paramLabel = "KIND",
                                defaultValue = "recent",
                                description = "recent, slow or refused. Default: recent")
                        String kind,
                @Option(
                                names = "--text",
                                paramLabel = "PART",
                                defaultValue = "",
                                description = "A part of any name, id, address, status or reason.")
                        String text,
                @Option(
                                names = "--limit",
                                paramLabel = "N",
                                defaultValue = "100",
                                description = "The most requests to show, up to 1000. Default: 100")
                        int limit)
                throws AdminFailure {
            try (AdminClient client = admin.client()) {
                JsonNode list =
                        client.getWith(given("kind", kind, "text", text, "limit", Integer.toString(limit)), "requests");
                if (!admin.printsJson() && kind.equalsIgnoreCase("slow")) {
                    list.path("items").forEach(request -> ((ObjectNode) request).put("why", whySlow(request)));
                }
                admin.print(
                        list.path("items"),
                        List.of("time", "node", "account", "from", "operation", "target", "status", "millis", "why"));
                return requireComplete(list.path("omissions"));
            }
        }
    }
}
