package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.inspect.LogLevelOperations.LogLevel;
import io.coffer.gateway.api.admin.inspect.LogLevelOperations.LogLevelList;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin log-level}. Its commands print what they got, and then fail if a node has not answered. */
@Command(name = "log-level", description = "The log levels of running processes.", synopsisSubcommandLabel = "COMMAND")
public final class LogLevelCommand extends Noun {
    private static final String PATH = "log-levels";
    private static final String NODE = "The name or id of one node. Default: all nodes";

    private static final Columns<LogLevel> LOGGERS =
            Columns.of(LogLevel.class).add("node", LogLevel::node).add("logger", LogLevel::logger);
    private static final Columns<LogLevel> LEVELS =
            LOGGERS.add("level", LogLevel::level).add("until", LogLevel::until);

    @Command(name = "list", description = "List the changed levels of all nodes.")
    int list() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return print(client.get(PATH));
        }
    }

    @Command(name = "set", description = "Change the level of a logger for a limited time.")
    int set(
            @Parameters(paramLabel = "LEVEL", description = "error, warn, info or debug.") String level,
            @Option(
                            names = "--logger",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "A class or a package, in full or as the log shortens it. Default: io.coffer")
                    String logger,
            @Option(names = "--node", paramLabel = "NODE", defaultValue = "", description = NODE) String node,
            @Option(
                            names = "--for",
                            paramLabel = "DURATION",
                            defaultValue = "",
                            description = "The time until the configured level returns, up to 1d. Default: 15min")
                    String duration)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return print(
                    client.post(given("level", level, "logger", logger, "node", node, "duration", duration), PATH));
        }
    }

    @Command(name = "reset", description = "Return to the configured levels now, and list the changes that end.")
    int reset(
            @Option(
                            names = "--logger",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "One logger. Default: all loggers")
                    String logger,
            @Option(names = "--node", paramLabel = "NODE", defaultValue = "", description = NODE) String node)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode answer =
                    Objects.requireNonNull(client.ask("DELETE", Map.of("logger", logger, "node", node), PATH));
            if (admin.printsJson()) {
                return print(answer);
            }
            LogLevelList ended = Answers.read(LogLevelList.class, answer);
            if (ended.items().isEmpty()) {
                admin.print("No level had been changed.");
            } else {
                admin.print("These loggers are back at their configured levels:");
                admin.write(LOGGERS.format(ended.items()));
            }
            return InspectionCommands.requireComplete(ended.omissions());
        }
    }

    private int print(JsonNode list) throws AdminFailure {
        admin.print(Answers.items(list), LEVELS);
        return InspectionCommands.requireComplete(
                Answers.read(LogLevelList.class, list).omissions());
    }
}
