package io.coffer.deploy.cli.setup;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code coffer disk}. */
@Command(
        name = "disk",
        description = "Add or replace a disk of this host, whereas 'admin disk' manages those of all hosts.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = DiskAddCommand.class)
public final class DiskCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Missing required command");
    }
}
