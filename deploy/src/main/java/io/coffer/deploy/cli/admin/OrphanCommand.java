package io.coffer.deploy.cli.admin;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code coffer admin orphan}. */
@Command(
        name = "orphan",
        description = "Orphan chunks, which no metadata refer to and which are kept until you decide.",
        synopsisSubcommandLabel = "COMMAND")
final class OrphanCommand extends Noun {
    @Command(name = "list", description = "List the disks with orphan chunks, and the reasons for keeping them.")
    int list() throws AdminFailure {
        return list("orphans", List.of("diskId", "node", "path", "reason", "state", "chunks", "bytes"));
    }

    @Command(name = "delete", description = "Delete the orphan chunks now listed for a disk. This cannot be undone.")
    int delete(@Parameters(paramLabel = "DISK", description = NodeCommand.DISK) String disk) throws AdminFailure {
        return tell("DELETE", "orphans", disk);
    }
}
