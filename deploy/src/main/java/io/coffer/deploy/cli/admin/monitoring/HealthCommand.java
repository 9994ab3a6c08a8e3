package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import java.util.stream.Stream;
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
            if (!admin.printsJson() && HealthText.isJudged(health)) {
                admin.write(HealthText.health(health));
                return 0;
            }
            if (admin.printsJson()) {
                admin.print(health);
            } else if (health.path("capacity").isObject()) {
                admin.print(health.path("capacity"));
                admin.write('\n' + HealthText.tolerance(health));
            }
            printAlarms(admin, health.path("alarms"));
            if (!admin.printsJson() && health.path("alarms").isEmpty()) {
                admin.print("\nThere are no alarms.");
            }
        }
        return 0;
    }

    /** For the servers of earlier releases, which do not fold their alarms. */
    static void printAlarms(Invocation admin, JsonNode alarms) {
        if (!admin.printsJson()) {
            alarms.forEach(alarm -> admin.print("\n%s %s: %s\n  %s\n  %s"
                    .formatted(Stream.of("severity", "kind", "subject", "problem", "remedy")
                            .map(name -> Table.text(name, alarm.path(name)))
                            .toArray())));
        }
    }
}
