package io.coffer.deploy.cli.setup;

import io.coffer.deploy.cli.shared.CommandFamily;
import picocli.CommandLine.Command;

/** {@code coffer disk}. */
@Command(
        name = "disk",
        description = "Add, replace or erase a disk of this host, whereas 'admin disk' manages those of all hosts.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {DiskAddCommand.class, DiskEraseCommand.class})
public final class DiskCommand extends CommandFamily {}
