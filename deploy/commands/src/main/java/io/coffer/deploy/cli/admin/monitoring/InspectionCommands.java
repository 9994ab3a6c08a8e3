package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PagedTable;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.inspect.InspectionOperations.AuditPage;
import io.coffer.gateway.api.admin.inspect.InspectionOperations.RequestList;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.audit.AuditRecord;
import io.coffer.gateway.core.audit.ChainCheck;
import io.coffer.gateway.core.audit.ChainCheck.Span;
import io.coffer.gateway.feature.inspect.RecentRequest;
import io.coffer.gateway.feature.inspect.TimeSpent;
import io.coffer.gateway.store.peer.Omission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands that collect records from all nodes. They print what they got, and then fail if a node's records are missing. */
public final class InspectionCommands {
    private InspectionCommands() {}

    static int requireComplete(List<Omission> omissions) throws AdminFailure {
        String missing = describe(omissions);
        if (!missing.isEmpty()) {
            throw new AdminFailure("the result is incomplete: " + missing);
        }
        return 0;
    }

    /** Says which nodes are missing from a result, and why. It is empty if none is missing. */
    static String describe(List<Omission> omissions) {
        return omissions.stream()
                .map(one -> (one.node().isEmpty() ? "a node" : one.node()) + " " + describe(one.reason()))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static String describe(Omission.Reason reason) {
        return switch (reason) {
            case DOWN -> "is down";
            case NOT_CONNECTED -> "is not connected";
            case NO_ANSWER -> "did not answer";
            case FILES_OFF -> "writes no audit files";
            case UNREADABLE -> "cannot read its audit files";
            case ROTATED -> "rotated its audit files during the search";
        };
    }

    /** Says where a request has spent its time, followed by the reason for any refusal. */
    static String whySlow(RecentRequest request) {
        TimeSpent spent = request.timeSpent();
        return Stream.of(spent == null ? "" : spent.describe(), request.why())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** {@code coffer admin audit}. */
    @Command(name = "audit", description = "The audit log of all nodes.", synopsisSubcommandLabel = "COMMAND")
    public static final class Audit extends Noun {
        private static final Columns<AuditRecord> RECORDS = Columns.of(AuditRecord.class)
                .add("time", AuditRecord::time)
                .add("account", AuditRecord::account)
                .add("principal", AuditRecord::principal)
                .add("operation", AuditRecord::operation)
                .add("target", AuditRecord::target)
                .add("outcome", AuditRecord::outcome)
                .add("code", AuditRecord::code)
                .add("request", AuditRecord::request);
        private static final Columns<Span> CHAINS = Columns.of(Span.class)
                .add("node", Span::node)
                .add("series", Span::series)
                .add("chain", Span::chain)
                .add("first", Span::first)
                .add("last", Span::last)
                .add("records", Span::records)
                .add("from", Span::from)
                .add("until", Span::until);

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
            PagedTable<AuditRecord> table = new PagedTable<>(admin, RECORDS);
            List<Omission> omissions = new ArrayList<>();
            try (AdminClient client = admin.client()) {
                int left = limit;
                String next;
                do {
                    parameters.put("limit", Math.min(left, AdminRequest.MAX_LIMIT));
                    JsonNode answer = client.getWith(parameters, "audit");
                    AuditPage page = Answers.read(AuditPage.class, answer);
                    table.print(Answers.items(answer));
                    omissions.addAll(page.omissions());
                    left -= page.items().size();
                    next = Objects.requireNonNullElse(page.next(), "");
                    parameters.put("after", next);
                } while (left > 0 && !next.isEmpty());
            }
            table.end();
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
            if (admin.printsJson()) {
                admin.print(JsonMapper.shared().writeValueAsString(report));
            } else {
                admin.write(CHAINS.format(report.chains()));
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
                boolean slow = kind.equalsIgnoreCase("slow");
                admin.print(
                        Answers.items(list),
                        Columns.of(RecentRequest.class)
                                .add("time", RecentRequest::time)
                                .add("node", RecentRequest::node)
                                .add("account", RecentRequest::account)
                                .add("from", RecentRequest::from)
                                .add("operation", RecentRequest::operation)
                                .add("target", RecentRequest::target)
                                .add("status", RecentRequest::status)
                                .add("millis", RecentRequest::millis)
                                .add("why", request -> slow ? whySlow(request) : request.why()));
                return requireComplete(Answers.read(RequestList.class, list).omissions());
            }
        }
    }
}
