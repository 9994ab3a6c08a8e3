package io.coffer.deploy.cli.admin.safeguard;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.access.safeguard.Approval;
import io.coffer.gateway.api.admin.safeguard.ApprovalRoutes.ListedApproval;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin approval}. */
@Command(
        name = "approval",
        description = "List, approve and veto the requests for protected acts.",
        synopsisSubcommandLabel = "COMMAND")
public final class ApprovalCommand extends Noun {
    private static final Columns<ListedApproval> COLUMNS = Columns.of(ListedApproval.class)
            .add("id", ListedApproval::id)
            .add("state", ListedApproval::state)
            .optional("due", ListedApproval::due)
            .add("request", one -> one.requester() + " asks to " + one.description() + ": " + one.subject());
    private static final Columns<Argument> ARGUMENTS =
            Columns.of(Argument.class).add("argument", Argument::name).add("value", Argument::value);

    private record Argument(String name, String value) {}

    /** The lines that describe a request to a person. */
    record Lines(
            String id,
            Approval.State state,
            String description,
            String subject,
            String operation,
            String requester,
            String accessKey,
            String from,
            String requested,
            String due,
            String expires,
            List<String> approvedBy,
            int missingApprovers,
            String vetoedBy) {
        Lines(ListedApproval request) {
            this(
                    request.id(),
                    request.state(),
                    request.description(),
                    request.subject(),
                    request.operation(),
                    request.requester(),
                    request.accessKey(),
                    request.from(),
                    request.requested(),
                    request.due(),
                    request.expires(),
                    request.approvedBy(),
                    request.missingApprovers(),
                    request.vetoedBy());
        }
    }

    @Command(name = "list", aliases = "ls", description = "List the open requests.")
    int list(@Option(names = "--all", description = "Include the latest requests that have ended.") boolean all)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(flag("all", all), "approvals"), COLUMNS);
        }
        return 0;
    }

    @Command(name = "show", description = "Show a request with its arguments.")
    int show(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            print(client.get("approvals", id));
        }
        return 0;
    }

    @Command(name = "approve", description = "Approve another person's request, who then repeats the call.")
    int approve(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        return decide(id, "approve");
    }

    @Command(name = "veto", description = "End a request, even an approved one, or withdraw your own.")
    int veto(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        return decide(id, "veto");
    }

    private int decide(String id, String decision) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            print(client.post(Map.of(), "approvals", id, decision));
        }
        return 0;
    }

    private void print(JsonNode answer) {
        if (admin.printsJson()) {
            admin.print(answer);
            return;
        }
        ListedApproval request = Answers.read(ListedApproval.class, answer);
        List<Argument> arguments = request.arguments().entrySet().stream()
                .map(argument -> new Argument(argument.getKey(), argument.getValue()))
                .toList();
        admin.print(new Lines(request));
        if (!arguments.isEmpty()) {
            admin.write('\n' + ARGUMENTS.format(arguments));
        }
    }
}
