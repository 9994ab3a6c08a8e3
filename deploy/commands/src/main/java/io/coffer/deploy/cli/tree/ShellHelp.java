package io.coffer.deploy.cli.tree;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.shared.CommandGroup;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the manual page of the packages, which is made from the commands' own descriptions. It runs only in the build. */
final class ShellHelp {
    /** Fits a terminal of 80 columns after the page's indentation. */
    private static final int WIDTH = 70;

    private ShellHelp() {}

    /** Prints the page. The only argument is its date. */
    public static void main(String[] args) {
        System.out.print(head(args[0]) + sections(CommandTree.commands()));
    }

    private static String head(String date) {
        return """
            .TH COFFER 1 %s "%s" "Coffer"
            .SH NAME
            coffer \\- object store with the Amazon S3 API
            .SH SYNOPSIS
            .B coffer
            .I COMMAND
            .RI [ OPTION ]...
            .SH DESCRIPTION
            This command runs the servers of Coffer and administers them.
            The full manual begins at
            .IR /opt/coffer/docs/README.md .
            .SH FILES
            .TP
            .I /etc/coffer
            The configuration of the services.
            .TP
            .I /var/lib/coffer
            Their keys, metadata and data.
            .SH EXIT STATUS
            0 for success, 1 for failure and 2 for wrong usage, unless a command lists its own.
            .SH COMMANDS
            """.formatted(date, new Version().getVersion()[0]);
    }

    private static String sections(CommandLine command) {
        String usage = HelpPages.whole(command.setUsageHelpWidth(WIDTH).getCommandSpec());
        return ".SS " + escaped(command.getCommandSpec().qualifiedName()) + "\n.nf\n"
                + usage.lines().map(line -> "\\&" + escaped(line) + "\n").collect(Collectors.joining())
                + ".fi\n"
                + (command.getCommand() instanceof AdminCommand
                        ? groups(command)
                        : sections(command.getSubcommands().values().stream().distinct()));
    }

    private static String sections(Stream<CommandLine> commands) {
        return commands.map(ShellHelp::sections).collect(Collectors.joining());
    }

    /** The sections for the groups of admin commands. They end the page, because {@code admin} is the last command. */
    private static String groups(CommandLine admin) {
        return CommandGroup.arrange(admin.getCommandSpec(), AdminCommand.GROUPS).entrySet().stream()
                .map(group -> ".SH ADMIN: " + group.getKey().toUpperCase(Locale.ROOT) + "\n"
                        + sections(group.getValue().stream().map(CommandSpec::commandLine)))
                .collect(Collectors.joining());
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .codePoints()
                .mapToObj(letter -> letter < 128 ? Character.toString(letter) : "\\[u%04X]".formatted(letter))
                .collect(Collectors.joining());
    }
}
