package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.cluster.ClusterJson.Status;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin status}. */
@Command(name = "status", description = "Show whether all is well, and the alarms with their remedies.")
public final class StatusCommand extends Noun {
    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode status = client.get("status");
            if (admin.printsJson()) {
                admin.print(status);
            } else {
                admin.write(HealthText.status(Answers.read(Status.class, status)));
            }
        }
        return 0;
    }
}
