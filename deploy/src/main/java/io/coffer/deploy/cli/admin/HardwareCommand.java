package io.coffer.deploy.cli.admin;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin hardware}: the readings of the hardware agents. */
@Command(
        name = "hardware",
        description = "The drives, power supplies, fans and temperatures of the dataservers' hosts.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
final class HardwareCommand extends Noun {
    @Command(name = "drives", description = "List all drives with their SMART health.", mixinStandardHelpOptions = true)
    int drives() throws AdminFailure {
        return show(
                "drives",
                List.of("node", "device", "model", "serial", "slot", "condition", "celsius", "located", "reason"),
                "No drives are reported. Start coffer-hardware.service on the hosts of the dataservers.");
    }

    @Command(
            name = "sensors",
            description = "List power supplies, fans and temperatures.",
            mixinStandardHelpOptions = true)
    int sensors() throws AdminFailure {
        return show(
                "sensors",
                List.of("node", "kind", "name", "condition", "reading"),
                "No sensors are reported. They need coffer-hardware.service with Redfish or ipmitool; 'coffer admin health' shows its problems.");
    }

    private int show(String path, List<String> columns, String ifEmpty) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode items = client.list(Map.of(), path);
            if (items.isEmpty() && !admin.printsJson()) {
                admin.print(ifEmpty);
            } else {
                admin.print(items, columns);
            }
        }
        return 0;
    }
}
