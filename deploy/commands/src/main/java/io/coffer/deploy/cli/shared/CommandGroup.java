package io.coffer.deploy.cli.shared;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The subcommands for one task, which the help, the manual page and the reference list under one title. */
public record CommandGroup(String title, List<Class<?>> commands) {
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

    /** The current subcommands of a command by their titles, without {@code help}. Those that are its own methods lead the first group. */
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

    /** The first sentence of a command's description. */
    public static String summary(CommandSpec command) {
        return String.join(" ", command.usageMessage().description()).split("(?<=\\.) ", 2)[0];
    }
}
