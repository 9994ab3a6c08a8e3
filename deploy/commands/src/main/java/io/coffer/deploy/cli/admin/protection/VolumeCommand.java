package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.cluster.ClusterJson.ListedVolume;
import io.coffer.gateway.api.admin.verify.LostVolumeOperations.LostObjects;
import io.coffer.gateway.api.admin.verify.LostVolumeOperations.LostVersion;
import io.coffer.gateway.api.admin.verify.LostVolumeOperations.LostVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin volume}. */
@Command(name = "volume", description = "Volumes and the disks that hold them.")
public final class VolumeCommand extends Noun {
    private static final Columns<LostVolume> LOST = Columns.of(LostVolume.class)
            .add("volume id", LostVolume::volumeId)
            .add("scheme", LostVolume::scheme)
            .add("listed", LostVolume::listed)
            .add("lost objects", LostVolume::lostObjects)
            .add("readable objects", LostVolume::readableObjects)
            .add("unknown objects", LostVolume::unknownObjects);

    @Command(name = "list", description = "List all volumes.")
    int list() throws AdminFailure {
        return listByHost(
                "volumes",
                names -> Columns.of(ListedVolume.class)
                        .add("volume id", ListedVolume::volumeId)
                        .add("epoch", ListedVolume::epoch)
                        .add("policy", ListedVolume::policy)
                        .add("scheme", ListedVolume::scheme)
                        .add("state", ListedVolume::state)
                        .add("behind", ListedVolume::behind)
                        .add(
                                "members",
                                volume -> volume.members().stream()
                                        .map(member -> names.node(member.node()))
                                        .toList()));
    }

    @Command(
            name = "lost",
            description =
                    "List the volumes that are beyond repair and their objects, and close those volumes to new data.")
    int lost() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            String after = "";
            do {
                LostObjects page = client.post(LostObjects.class, given("after", after), "lost-volumes", "objects");
                for (LostVersion object : page.objects()) {
                    admin.print(admin.printsJson() ? VerifyText.jsonLine("object", object) : VerifyText.lost(object));
                }
                after = page.next();
            } while (!after.isEmpty());
            printVolumes(client.list(Map.of(), "lost-volumes"));
        }
        return 0;
    }

    private void printVolumes(JsonNode volumes) {
        if (admin.printsJson()) {
            volumes.forEach(volume -> admin.print(VerifyText.jsonLine("volume", volume)));
        } else if (volumes.isEmpty()) {
            admin.print(
                    "No volume is beyond repair. Only disks that were declared lost with 'coffer admin disk lost' count as lost.");
        } else {
            admin.print(volumes, LOST);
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
