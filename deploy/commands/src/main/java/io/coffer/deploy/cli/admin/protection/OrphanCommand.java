package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.host.NodeCommand;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.hardware.OrphanOperations.ListedOrphans;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code coffer admin orphan}. */
@Command(
        name = "orphan",
        description = "Orphan chunks, which no metadata refer to and which are kept until you decide.",
        synopsisSubcommandLabel = "COMMAND")
public final class OrphanCommand extends Noun {
    @Command(name = "list", description = "List the disks with orphan chunks, and the reasons for keeping them.")
    int list() throws AdminFailure {
        return listByHost(
                "orphans",
                names -> Columns.of(ListedOrphans.class)
                        .add("disk", orphans -> names.disk(orphans.node(), orphans.path(), orphans.diskId()))
                        .add("reason", ListedOrphans::reason)
                        .add("state", ListedOrphans::state)
                        .add("chunks", ListedOrphans::chunks)
                        .bytes("bytes", ListedOrphans::bytes));
    }

    @Command(name = "delete", description = "Delete the orphan chunks now listed for a disk. This cannot be undone.")
    int delete(
            @Parameters(paramLabel = "DISK", description = NodeCommand.DISK) String disk,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(
                admin,
                "Delete the orphan chunks of the disk " + disk
                        + "? After a restore, they may be the only copy of newer objects.");
        return submit("DELETE", "orphans", disk);
    }
}
