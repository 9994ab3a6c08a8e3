package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin status}. */
@Command(name = "status", description = "Show whether all is well, and the alarms with their remedies.")
public final class StatusCommand extends Noun {
    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode status = client.get("status");
            if (!admin.printsJson() && HealthText.isJudged(status)) {
                admin.write(HealthText.status(status));
                return 0;
            }
            Set<String> emptyNotes = Stream.of("notReady", "unfinishedUpgrade")
                    .filter(note -> !admin.printsJson()
                            && status.path(note).asString("").isEmpty())
                    .collect(Collectors.toSet());
            admin.print(
                    Table.without(admin.printsJson() ? status : Table.without(status, Set.of("alarms")), emptyNotes),
                    Map.of(
                            "troubledDisks",
                            List.of("diskId", "node", "path", "state", "reason"),
                            "siteBacklogs",
                            List.of("site", "volumes", "since", "seconds")));
            HealthCommand.printAlarms(admin, status.path("alarms"));
            if (!admin.printsJson()
                    && !status.path("redundancy").asString("WHOLE").equals("WHOLE")) {
                admin.print("\nRun 'coffer admin repair status' to see whether repair needs you.");
                admin.print("If it has nothing to do, metadata are damaged or lack a copy: see the servers' logs.");
            }
        }
        return 0;
    }
}
