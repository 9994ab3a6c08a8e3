package io.coffer.deploy.cli.admin;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin volume}. */
@Command(name = "volume", description = "Volumes and the disks that hold them.", mixinStandardHelpOptions = true)
final class VolumeCommand extends ListingCommands.Listing {
    VolumeCommand() {
        super("volumes", List.of("volumeId", "epoch", "policy", "scheme", "state", "behind", "members"));
    }

    @Command(
            name = "lost",
            description =
                    "List the volumes that are beyond repair and their objects, and close those volumes to new data.",
            mixinStandardHelpOptions = true)
    int lost() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            String after = "";
            do {
                JsonNode page = client.post(given("after", after), "lost-volumes", "objects");
                page.path("objects").forEach(this::printObject);
                after = page.path("next").asString("");
            } while (!after.isEmpty());
            printVolumes(client.list(Map.of(), "lost-volumes"));
        }
        return 0;
    }

    private void printObject(JsonNode object) {
        admin.print(
                admin.printsJson()
                        ? JsonMapper.shared()
                                .createObjectNode()
                                .set("object", object)
                                .toString()
                        : VerifyText.printable("%-8s volume %s: %s"
                                .formatted(
                                        object.path("state").asString(""),
                                        object.path("volumeId").asString(""),
                                        VerifyText.name(object))));
    }

    private void printVolumes(JsonNode volumes) {
        if (admin.printsJson()) {
            volumes.forEach(volume -> admin.print(
                    JsonMapper.shared().createObjectNode().set("volume", volume).toString()));
        } else if (volumes.isEmpty()) {
            admin.print(
                    "No volume is beyond repair. Only disks that were declared lost with 'coffer admin disk replace' count as lost.");
        } else {
            admin.print(
                    volumes,
                    List.of("volumeId", "scheme", "listed", "lostObjects", "readableObjects", "unknownObjects"));
        }
    }

    @Command(
            name = "give-up",
            description =
                    "Give up volumes that are beyond repair, after their objects were listed. This cannot be undone.",
            mixinStandardHelpOptions = true)
    int giveUp(
            @Parameters(
                            paramLabel = "VOLUME",
                            arity = "1..*",
                            description = "The volumes' ids. The command stops at the first refusal.")
                    List<String> volumes,
            @Option(names = "--discard-readable", description = "Also give up the objects that are still readable.")
                    boolean discardReadable)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            for (String volume : volumes) {
                client.send("POST", Map.of("discardReadable", discardReadable), "volumes", volume, "give-up");
                if (!admin.printsJson()) {
                    admin.print("Volume " + volume + " was given up.");
                }
            }
        }
        return 0;
    }
}
