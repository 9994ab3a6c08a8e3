package io.coffer.deploy.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The subcommands for one task, which the help, the manual page and the reference list under one title. */
public record CommandGroup(String title, List<Class<?>> commands) {
    private static final int INDENT = 2;

    public static CommandGroup of(String title, Class<?>... commands) {
        return new CommandGroup(title, List.of(commands));
    }

    public static List<Class<?>> commandsOf(List<CommandGroup> groups) {
        List<Class<?>> all = new ArrayList<>();
        for (CommandGroup group : groups) {
            all.addAll(group.commands);
        }
        return all;
    }

    /** The subcommands of a command by their titles, without {@code help}. Those that are its own methods lead the first group. */
    public static Map<String, List<CommandSpec>> arrange(CommandSpec command, List<CommandGroup> groups) {
        Map<String, List<CommandSpec>> arranged = new LinkedHashMap<>();
        groups.forEach(group -> arranged.put(group.title, new ArrayList<>()));
        command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(subcommand -> !subcommand.helpCommand())
                .forEach(subcommand -> {
                    CommandGroup home = groups.stream()
                            .filter(group -> group.commands.contains(
                                    subcommand.userObject().getClass()))
                            .findFirst()
                            .orElse(groups.getFirst());
                    arranged.computeIfAbsent(home.title, _ -> new ArrayList<>()).add(subcommand);
                });
        return arranged;
    }

    /** Makes the help of a command list its subcommands in groups. */
    public static CommandLine showInHelp(CommandLine command, List<CommandGroup> groups) {
        command.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> list(help, groups));
        return command;
    }

    private static String list(Help help, List<CommandGroup> groups) {
        CommandSpec command = help.commandSpec();
        int longest = command.subcommands().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        int names = longest + INDENT;
        StringBuilder text = new StringBuilder();
        arrange(command, groups).forEach((title, members) -> {
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(names, INDENT, Column.Overflow.SPAN),
                    new Column(command.usageMessage().width() - names, INDENT, Column.Overflow.WRAP));
            for (CommandSpec member : members) {
                table.addRowValues(
                        help.colorScheme().commandText(member.name()),
                        help.colorScheme().text(summary(member)));
            }
            text.append('\n').append(title).append(":\n").append(table);
        });
        return text + "\n'" + command.qualifiedName() + " help COMMAND' explains a command.\n";
    }

    /** The first sentence of a command's description. */
    public static String summary(CommandSpec command) {
        return String.join(" ", command.usageMessage().description()).split("(?<=\\.) ", 2)[0];
    }
}
