package io.coffer.deploy.cli.admin.host;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.hardware.HardwareOperations.ListedDrive;
import io.coffer.gateway.api.admin.hardware.HardwareOperations.ListedSensor;
import io.coffer.gateway.api.admin.monitoring.HealthOperations.HealthReport;
import io.coffer.gateway.feature.health.AlarmKind;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin hardware}: the readings of the hardware agents. */
@Command(
        name = "hardware",
        description = "The drives, power supplies, fans and temperatures of the dataservers' hosts.",
        synopsisSubcommandLabel = "COMMAND")
public final class HardwareCommand extends Noun {
    @Command(name = "drives", description = "List all drives with their SMART health.")
    int drives() throws AdminFailure {
        return show(
                "drives",
                names -> Columns.of(ListedDrive.class)
                        .add("host", drive -> names.host(drive.node()))
                        .add("device", ListedDrive::device)
                        .add("model", ListedDrive::model)
                        .add("serial", ListedDrive::serial)
                        .optional("slot", ListedDrive::slot)
                        .add("condition", ListedDrive::condition)
                        .optional("celsius", ListedDrive::celsius)
                        .optional("located", ListedDrive::located)
                        .optional("reason", ListedDrive::reason),
                HardwareCommand::explainNoDrives);
    }

    @Command(name = "sensors", description = "List power supplies, fans and temperatures.")
    int sensors() throws AdminFailure {
        return show(
                "sensors",
                names -> Columns.of(ListedSensor.class)
                        .add("host", sensor -> names.host(sensor.node()))
                        .add("kind", ListedSensor::kind)
                        .add("name", ListedSensor::name)
                        .add("condition", ListedSensor::condition)
                        .add("reading", ListedSensor::reading),
                _ ->
                        "No sensors are reported. They need coffer-hardware.service with Redfish or ipmitool; 'coffer admin health' shows its problems.");
    }

    /** An agent that runs and finds no drive raises an alarm with the cause. */
    private static String explainNoDrives(AdminClient client) throws AdminFailure {
        String causes = client.get(HealthReport.class, "health").alarms().stream()
                .filter(alarm -> alarm.kind().equals(AlarmKind.HARDWARE_UNMONITORED.name()))
                .map(alarm -> "\nOn " + alarm.subject() + ": " + alarm.problem())
                .collect(Collectors.joining());
        return "No drives are reported."
                + (causes.isEmpty() ? " Start coffer-hardware.service on the hosts of the dataservers." : causes);
    }

    /** The text in place of an empty list. */
    private interface Explanation {
        String ask(AdminClient client) throws AdminFailure;
    }

    private int show(String path, Function<HostNames, Columns<?>> columns, Explanation ifEmpty) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode items = client.list(Map.of(), path);
            if (items.isEmpty() && !admin.printsJson()) {
                ifEmpty.ask(client).lines().forEach(admin::print);
            } else {
                admin.print(items, columns.apply(HostNames.of(client)));
            }
        }
        return 0;
    }
}
