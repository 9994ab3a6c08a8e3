package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin volume}. */
@Command(name = "volume", description = "Volumes and the disks that hold them.")
public final class VolumeCommand extends Noun {
    @Command(name = "list", description = "List all volumes.")
    int list() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode volumes = client.list(Map.of(), "volumes");
            HostNames names = HostNames.forTables(admin, client);
            volumes.forEach(volume -> names.addTo(volume.path("members")));
            admin.print(volumes, List.of("volumeId", "epoch", "policy", "scheme", "state", "behind", "members"));
        }
        return 0;
    }

    @Command(
            name = "lost",
            description =
                    "List the volumes that are beyond repair and their objects, and close those volumes to new data.")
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
                    "No volume is beyond repair. Only disks that were declared lost with 'coffer admin disk lost' count as lost.");
        } else {
            admin.print(
                    volumes,
                    List.of("volumeId", "scheme", "listed", "lostObjects", "readableObjects", "unknownObjects"));
            admin.print(
                    "\nKeep this list, and save any READABLE objects. Then 'coffer admin volume give-up VOLUME...' removes the volumes permanently.");
        }
    }

    @Command(
            name = "give-up",
            description =
                    "Give up volumes that are beyond repair, after their objects were listed. This cannot be undone.")
    int giveUp(
            @Parameters(
                            paramLabel = "VOLUME",
                            arity = "1..*",
                            description =
                                    "The volumes' ids. The command skips those that are gone, and stops at any other refusal.")
                    List<String> volumes,
            @Option(names = "--discard-readable", description = "Also give up the objects that are still readable.")
                    boolean discardReadable,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(
                admin,
                "Give up the volumes " + String.join(", ", volumes) + "? Their objects are lost permanently"
                        + (discardReadable ? ", including the readable ones." : "."));
        List<String> missing = new ArrayList<>();
        try (AdminClient client = admin.client()) {
            for (String volume : volumes) {
                try {
                    client.send("POST", Map.of("discardReadable", discardReadable), "volumes", volume, "give-up");
                } catch (AdminFailure e) {
                    if (!e.code().equals("NoSuchVolume")) {
                        throw e;
                    }
                    missing.add(volume);
                    continue;
                }
                if (!admin.printsJson()) {
                    admin.print("Volume " + volume + " was given up.");
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new AdminFailure("there is no volume '" + String.join("' or '", missing)
                    + "'. An empty volume is deleted by itself after its listing");
        }
        return 0;
    }
}
