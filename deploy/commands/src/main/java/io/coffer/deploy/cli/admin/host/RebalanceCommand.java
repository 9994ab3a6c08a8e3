package io.coffer.deploy.cli.admin.host;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.cluster.RebalanceOperations.PlannedMove;
import io.coffer.gateway.api.admin.cluster.RebalanceOperations.RebalancePreview;
import io.coffer.gateway.api.admin.cluster.RebalanceOperations.RebalanceStatus;
import io.coffer.gateway.api.admin.cluster.RebalanceOperations.RebalancedDisk;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin rebalance}. */
@Command(
        name = "rebalance",
        description = "Moves of data from fuller disks to emptier ones.",
        synopsisSubcommandLabel = "COMMAND")
public final class RebalanceCommand extends Noun {
    private static final String CHOICES =
            "spread or space. The first never narrows the spread of a volume; the second may narrow it, within the placement rule.";

    private static final Columns<PlannedMove> MOVES = Columns.of(PlannedMove.class)
            .add("volume id", PlannedMove::volumeId)
            .add("index", PlannedMove::index)
            .bytes("bytes", PlannedMove::bytes)
            .add("reason", PlannedMove::reason)
            .add("from", PlannedMove::from)
            .add("to", PlannedMove::to);

    @Command(name = "status", description = "Show how full each disk is, and the progress of rebalancing.")
    int status() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            print(client, client.get("rebalance"));
        }
        return 0;
    }

    @Command(name = "plan", description = "Show which members will move and how long that will take. Changes nothing.")
    int plan(
            @Option(
                            names = "--prefer",
                            paramLabel = "PREFERENCE",
                            defaultValue = "",
                            description = "Plan with another preference: " + CHOICES)
                    String prefer)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode plan = Objects.requireNonNull(client.send("POST", given("prefer", prefer), "rebalance", "plan"));
            if (admin.printsJson()) {
                admin.print(plan);
            } else {
                RebalancePreview preview = Answers.read(RebalancePreview.class, plan);
                describe(HostNames.of(client), preview.status(), preview.moves());
            }
        }
        return 0;
    }

    @Command(
            name = "prefer",
            description = "Choose between the widest spread and evenly filled disks, where they conflict.")
    int prefer(@Parameters(paramLabel = "PREFERENCE", description = CHOICES) String prefer) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            print(client, Objects.requireNonNull(client.send("PUT", Map.of("prefer", prefer), "rebalance")));
        }
        return 0;
    }

    private void print(AdminClient client, JsonNode status) {
        if (admin.printsJson()) {
            admin.print(status);
        } else {
            describe(HostNames.of(client), Answers.read(RebalanceStatus.class, status), List.of());
        }
    }

    private void describe(HostNames names, RebalanceStatus status, List<PlannedMove> moves) {
        Map<String, Object> lines = new LinkedHashMap<>();
        lines.put("state", status.state());
        lines.put("prefer", status.prefer());
        lines.put("imbalance", status.imbalance());
        lines.put("plannedImbalance", status.plannedImbalance());
        lines.put("movingMembers", status.movingMembers());
        lines.put("plannedMoves", status.plannedMoves());
        lines.put("leftBytes", Table.size(status.leftBytes()));
        lines.put("bytesPerSecond", Table.size(status.bytesPerSecond()));
        lines.put("secondsLeft", status.secondsLeft());
        Columns<RebalancedDisk> disks = Columns.of(RebalancedDisk.class)
                .add("disk", disk -> names.disk(disk.node(), disk.path(), disk.diskId()))
                .optional("class", NodeCommand.classColumn(status.disks(), RebalancedDisk::diskClass))
                .bytes("total", RebalancedDisk::totalBytes)
                .add("used percent", RebalancedDisk::usedPercent)
                .add("planned percent", RebalancedDisk::plannedPercent)
                .bytes("incoming", RebalancedDisk::incomingBytes)
                .bytes("outgoing", RebalancedDisk::outgoingBytes);
        admin.write(Table.lines(lines) + disks.paragraph(status.disks()) + MOVES.paragraph(moves));
        if (!status.advice().isEmpty()) {
            admin.print("\n" + status.advice());
        }
    }
}
