package io.coffer.deploy.cli.admin.protection;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.cluster.RepairJson;
import io.coffer.gateway.api.admin.cluster.RepairJson.Exposed;
import io.coffer.gateway.api.admin.cluster.RepairJson.UnsettledSlot;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin repair}. */
@Command(name = "repair", description = "The repair of lost redundancy.", synopsisSubcommandLabel = "COMMAND")
public final class RepairCommand extends Noun {
    private static final Columns<Exposed> EXPOSURE = Columns.of(Exposed.class)
            .add("spare", Exposed::spare)
            .add("missing", Exposed::missing)
            .add("volumes", Exposed::volumes);

    @Command(
            name = "status",
            description = "Show the health of volumes, and the rate, expected end and obstacles of repair.")
    int status() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.get("repair");
            if (admin.printsJson()) {
                admin.print(answer);
                return 0;
            }
            RepairJson status = Answers.read(RepairJson.class, answer);
            ObjectNode shown = answer.asObject()
                    .put(
                            "bytesPerSecond",
                            DataSize.ofBytes(status.bytesPerSecond()).rounded());
            if (status.secondsLeft() < 0) {
                shown.put("secondsLeft", "unknown");
            }
            admin.print(shown, status.exposure(), EXPOSURE);
            if (!status.members().isEmpty()) {
                admin.write('\n' + members(HostNames.of(client)).format(status.members()));
            }
            status.obstacles().forEach(obstacle -> admin.print("\nHeld up: " + obstacle));
        }
        return 0;
    }

    private static Columns<UnsettledSlot> members(HostNames names) {
        return Columns.of(UnsettledSlot.class)
                .add("volume id", UnsettledSlot::volumeId)
                .add("index", UnsettledSlot::index)
                .add("spare", UnsettledSlot::spare)
                .add("state", UnsettledSlot::state)
                .add("disk", member -> names.disk(member.node(), member.path(), member.diskId()))
                .optional("from", UnsettledSlot::from)
                .add("behind since", UnsettledSlot::behindSince)
                .add("behind seconds", UnsettledSlot::behindSeconds);
    }
}
