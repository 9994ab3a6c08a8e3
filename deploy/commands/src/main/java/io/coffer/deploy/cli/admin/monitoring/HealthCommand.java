package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.monitoring.HealthOperations.HealthReport;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin health}. */
@Command(
        name = "health",
        description =
                "Show the details behind 'status': all alarms, the failures that the cluster tolerates now, and when it will be full.")
public final class HealthCommand extends Noun {
    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode health = client.get("health");
            if (admin.printsJson()) {
                admin.print(health);
            } else {
                admin.write(HealthText.health(Answers.read(HealthReport.class, health)));
            }
        }
        return 0;
    }
}
