package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.monitoring.DestinationOperations.AlarmDestination;
import io.coffer.gateway.api.admin.monitoring.DestinationOperations.AlarmDestinationList;
import io.coffer.gateway.api.admin.recovery.TimelineRoutes.AcknowledgedAlarms;
import io.coffer.gateway.api.admin.safeguard.SafeguardRoutes.AcknowledgedWeakenings;
import io.coffer.gateway.core.error.RequestError;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin alarm}. */
@Command(
        name = "alarm",
        description = "Acknowledge alarms, and check their messages by e-mail and webhook. 'health' lists the alarms.",
        synopsisSubcommandLabel = "COMMAND")
public final class AlarmCommand extends Noun {
    private static final Columns<AlarmDestination> COLUMNS = Columns.of(AlarmDestination.class)
            .add("node", AlarmDestination::node)
            .add("destination", AlarmDestination::destination)
            .add("address", AlarmDestination::address)
            .add("last sent", AlarmDestination::lastSent)
            .add("failure", AlarmDestination::failure);

    @Command(
            name = "destinations",
            description = "List the destinations of all gateways, with the outcome of their last messages.")
    int destinations() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode list = client.get("alarm-destinations");
            admin.print(Answers.items(list), COLUMNS);
            return InspectionCommands.requireComplete(
                    Answers.read(AlarmDestinationList.class, list).omissions());
        }
    }

    @Command(name = "test", description = "Send a test message to the destinations of the gateway that is called.")
    int test() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode list = client.post(Map.of(), "alarm-destinations", "test");
            admin.print(Answers.items(list), COLUMNS);
            if (Answers.read(AlarmDestinationList.class, list).items().stream()
                    .anyMatch(item -> !item.failure().isEmpty())) {
                throw new AdminFailure("a destination has not accepted the test message");
            }
        }
        return 0;
    }

    @Command(
            name = "acknowledge",
            description =
                    "End the alarms about a bucket's unusual losses and about its shorter recovery window, or those about weakened protection.")
    int acknowledge(
            @Parameters(paramLabel = "BUCKET", arity = "0..1", defaultValue = "") String bucket,
            @Option(names = "--weakened", description = "End the alarms PROTECTION_WEAKENED.") boolean weakened)
            throws AdminFailure {
        if (weakened != bucket.isEmpty()) {
            throw misuse("give either a bucket or --weakened");
        }
        try (AdminClient client = admin.client()) {
            JsonNode answer = weakened
                    ? client.post(Map.of(), "safeguards", "acknowledge")
                    : client.post(Map.of(), "buckets", bucket, "acknowledge");
            if (admin.printsJson()) {
                admin.print(answer);
            } else if (weakened) {
                AcknowledgedWeakenings ended = Answers.read(AcknowledgedWeakenings.class, answer);
                admin.print(outcome(ended.alarms(), "weakened protection", ended.end()));
            } else {
                AcknowledgedAlarms ended = Answers.read(AcknowledgedAlarms.class, answer);
                admin.print(outcome(ended.alarms(), "the bucket " + ended.bucket(), ended.end()));
            }
        } catch (AdminFailure e) {
            throw e.is(RequestError.NO_SUCH_BUCKET)
                    ? new AdminFailure(
                            e.getMessage()
                                    + ". Give the bucket that the alarm names, or --weakened for PROTECTION_WEAKENED. Other alarms end with their causes",
                            e.code())
                    : e;
        }
        return 0;
    }

    private static String outcome(long alarms, String topic, String end) {
        return "Acknowledged %s about %s. %s at %s. An alarm lasts for at least 30 minutes, so that its messages go out."
                .formatted(
                        alarms == 1 ? "the alarm" : alarms + " alarms",
                        topic,
                        alarms == 1 ? "It ends by itself" : "The last one ends by itself",
                        end);
    }
}
