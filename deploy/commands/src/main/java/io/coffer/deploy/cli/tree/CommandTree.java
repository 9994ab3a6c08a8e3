package io.coffer.deploy.cli.tree;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.Execution;
import io.coffer.deploy.cli.bench.BenchCommand;
import io.coffer.deploy.cli.cluster.ClusterCommand;
import io.coffer.deploy.cli.pod.PodCommand;
import io.coffer.deploy.cli.server.HardwareAgentCommand;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.deploy.cli.server.RoleCommands;
import io.coffer.deploy.cli.server.ServerCommand;
import io.coffer.deploy.cli.setup.BackupDirectory;
import io.coffer.deploy.cli.setup.DiskCommand;
import io.coffer.deploy.cli.setup.JoinCommand;
import io.coffer.deploy.cli.setup.MigrateCommand;
import io.coffer.deploy.cli.setup.RecoverCommand;
import io.coffer.deploy.cli.setup.RestartCommand;
import io.coffer.deploy.cli.setup.SetupCommand;
import io.coffer.deploy.cli.setup.ShareCommand;
import io.coffer.deploy.cli.shared.Subcommands;
import io.coffer.deploy.observe.Journal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The root of all commands: one command line for every process and tool. Exit codes: 0 done, 1 failed, 2 wrong usage.
 * All subcommands inherit its help options.
 */
@Command(
        name = "coffer",
        description = "An on-premise object store with the Amazon S3 API.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT)
public final class CommandTree implements Callable<Integer> {
    /** All subcommands except {@code admin}, which chooses its own subcommands. */
    private static final List<Class<?>> SUBCOMMANDS = List.of(
            SetupCommand.class,
            JoinCommand.class,
            RecoverCommand.class,
            DiskCommand.class,
            RestartCommand.class,
            ServerCommand.class,
            RoleCommands.Combined.class,
            RoleCommands.Gateway.class,
            RoleCommands.Metaserver.class,
            RoleCommands.Dataserver.class,
            HardwareAgentCommand.class,
            ShareCommand.class,
            ClusterCommand.class,
            PodCommand.class,
            RestoreCommand.class,
            MigrateCommand.class,
            BenchCommand.class,
            CompletionCommand.class);

    @Spec
    private CommandSpec spec;

    private CommandTree() {}

    /** Runs one command line and returns its exit code. */
    public static int run(String... args) {
        OptionalInt shown = HelpPages.showScreen(List.of(args));
        if (shown.isPresent()) {
            return shown.getAsInt();
        }
        return runnable(args)
                .setExecutionStrategy(CommandTree::execute)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(Mistakes::explain)
                .setExecutionExceptionHandler((failure, _, parsed) -> {
                    Journal.printError(Mistakes.reason(failure, parsed));
                    return CommandLine.ExitCode.SOFTWARE;
                })
                .execute(args);
    }

    private static int execute(CommandLine.ParseResult parsed) {
        // The version provider is set last: picocli calls it for each subcommand that inherits it, which is slow.
        parsed.asCommandLineList().forEach(command -> command.getCommandSpec().versionProvider(new Version()));
        return HelpPages.showAll(parsed) ? CommandLine.ExitCode.OK : Execution.of(parsed);
    }

    /** The {@link #commands} with their help commands and short names. */
    static CommandLine runnable(String... args) {
        return HelpPages.install(withHelp(commands(args)));
    }

    static CommandLine commands(String... args) {
        CommandLine coffer = withSubcommands(new CommandLine(new CommandTree()), args);
        // The label is set here because all subcommands would inherit it from the annotation, even those that need no
        // further command.
        coffer.getCommandSpec().usageMessage().synopsisSubcommandLabel("COMMAND");
        return coffer;
    }

    private static CommandLine withSubcommands(CommandLine coffer, String... args) {
        if (List.of(args).equals(List.of("--version"))) {
            return coffer;
        }
        if (args.length > 0 && args[0].equals("admin")) {
            return coffer.addSubcommand(new AdminCommand()
                    .on((directory, writer) -> BackupDirectory.local().prepare(directory, writer))
                    .commandLine(Arrays.copyOfRange(args, 1, args.length)));
        }
        Subcommands.add(coffer, SUBCOMMANDS, List.of(args));
        if (args.length == 0 || !coffer.getSubcommands().containsKey(args[0])) {
            coffer.addSubcommand(new AdminCommand().commandLine());
        }
        return coffer;
    }

    /** Gives the command {@code help} to each command that has commands, and the alias {@code ls} to each {@code list}. */
    private static CommandLine withHelp(CommandLine command) {
        if (command.getCommandName().equals("list")) {
            command.getCommandSpec().aliases("ls");
        }
        Collection<CommandLine> commands = List.copyOf(command.getSubcommands().values());
        if (!commands.isEmpty()) {
            commands.forEach(CommandTree::withHelp);
            command.addSubcommand(new CommandLine.HelpCommand());
        }
        return command;
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), Mistakes.MISSING_COMMAND);
    }
}
