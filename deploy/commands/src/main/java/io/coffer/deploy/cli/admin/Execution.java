package io.coffer.deploy.cli.admin;

import io.coffer.deploy.cli.admin.shared.BareMinutes;
import java.util.Optional;
import picocli.CommandLine;

/** The steps around every command. */
public final class Execution {
    private Execution() {}

    /** Runs a command line. After an admin command it erases the progress. */
    public static int of(CommandLine.ParseResult parsed) {
        Optional<AdminCommand> admin = parsed.asCommandLineList().stream()
                .map(command -> command.getCommandSpec().userObject())
                .filter(AdminCommand.class::isInstance)
                .map(AdminCommand.class::cast)
                .findFirst();
        try {
            admin.ifPresent(one -> BareMinutes.check(one, parsed));
            return new CommandLine.RunLast().execute(parsed);
        } finally {
            admin.ifPresent(one -> one.progress(""));
        }
    }
}
