package io.coffer.deploy.node;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.coffer.common.suite.GeneratedPage;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.shared.CommandGroup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/** Generates the reference of the command line from its help texts. */
final class CommandsPageTest {
    private static final String INTRODUCTION = """
            # Commands

            This page lists every command of `coffer`. Each also accepts `--help`. [The admin command](../operate/admin-command.md) explains credentials
            and the use in scripts. `CommandsPageTest` generates this page from the help texts.

            The exit code is 0 for success, 1 for failure and 2 for wrong usage, unless a command lists its own. Servers have
            [two more](../operate/processes.md#exit-codes).
            """;

    @Test
    void thePageListsEveryCommand() throws Exception {
        List<CommandSpec> commands = Surface.commands().stream()
                .filter(command -> command.parent() != null)
                .toList();
        StringBuilder page = new StringBuilder(INTRODUCTION);
        CommandSpec coffer = commands.getFirst().root();
        page.append(index(
                "Command",
                commands.stream()
                        .filter(command -> command.parent().equals(coffer))
                        .toList()));
        List<CommandSpec> sections = new ArrayList<>();
        CommandSpec admin = coffer.subcommands().get("admin").getCommandSpec();
        sections.add(admin);
        CommandGroup.arrange(admin, AdminCommand.GROUPS).forEach((title, subjects) -> {
            page.append(index(title, subjects));
            subjects.forEach(subject -> commands.stream()
                    .filter(command ->
                            command.equals(subject) || command.parent().equals(subject))
                    .filter(CommandsPageTest::hasSection)
                    .forEach(sections::add));
        });
        sections.addAll(commands.stream()
                .filter(command -> hasSection(command) && !sections.contains(command))
                .toList());
        for (CommandSpec section : sections) {
            page.append("\n## " + section.qualifiedName() + "\n\n");
            if (section.subcommands().isEmpty()) {
                page.append(entry(section, List.of()));
            } else {
                page.append(description(section) + "\n\n");
                List<CommandSpec> entries = commands.stream()
                        .filter(command -> command.parent().equals(section) && !hasSection(command))
                        .toList();
                List<String> shared = sharedArguments(entries);
                boolean runsAlone = section.options().stream()
                        .anyMatch(option ->
                                option.scopeType() == ScopeType.LOCAL && !option.usageHelp() && !option.versionHelp());
                String lists = list(
                                runsAlone ? "Options without a subcommand" : "Options of all subcommands",
                                details(section))
                        + list("Arguments of several subcommands", shared);
                page.append(lists.isEmpty() ? "" : lists + "Commands:\n\n");
                entries.forEach(command -> page.append(entry(command, shared)));
            }
        }
        GeneratedPage.assertCurrent("reference/commands.md", page.toString());
    }

    private static String index(String title, List<CommandSpec> commands) {
        return commands.stream()
                .map(command -> "| [`%s`](#%s) | %s |\n"
                        .formatted(
                                command.qualifiedName(),
                                (hasSection(command) ? command : command.parent())
                                        .qualifiedName()
                                        .replace(' ', '-'),
                                description(command).split("(?<=\\.) ", 2)[0]))
                .collect(joining("", "\n| " + title + " | Purpose |\n| --- | --- |\n", ""));
    }

    private static boolean hasSection(CommandSpec command) {
        return command.parent().parent() == null || !command.subcommands().isEmpty();
    }

    /** The explanations that would be repeated in a section, except for arguments that have several meanings there. */
    private static List<String> sharedArguments(List<CommandSpec> entries) {
        return entries.stream()
                .flatMap(command -> details(command).stream())
                .collect(groupingBy(line -> line.split(": ", 2)[0], LinkedHashMap::new, toList()))
                .values()
                .stream()
                .filter(lines -> lines.size() > 1 && Set.copyOf(lines).size() == 1)
                .map(List::getFirst)
                .toList();
    }

    private static String list(String title, List<String> lines) {
        return lines.isEmpty() ? "" : title + ":\n\n- " + String.join("\n- ", lines) + "\n\n";
    }

    private static String entry(CommandSpec command, List<String> shared) {
        String aliases = Arrays.stream(command.aliases())
                .sorted()
                .map(alias -> " Alias: `" + alias + "`.")
                .collect(joining());
        String details = details(command).stream()
                .filter(line -> !shared.contains(line))
                .map(line -> "  - " + line + "\n")
                .collect(joining());
        return "- **`" + synopsis(command) + "`**<br>" + description(command) + aliases + "\n" + details;
    }

    private static String description(CommandSpec command) {
        return sentence(command.usageMessage().description());
    }

    private static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        for (ArgSpec argument : arguments(command)) {
            if (argument.group() == null) {
                boolean required = argument.isOption()
                        ? argument.required()
                        : argument.arity().min() > 0;
                String word = spelling(argument, false);
                words.add((required ? word : "[" + word + "]")
                        + (argument.isMultiValue() && !argument.hideParamSyntax() ? "..." : ""));
            }
        }
        for (ArgGroupSpec group : command.argGroups()) {
            String members = group.args().stream()
                    .map(argument -> spelling(argument, false))
                    .sorted()
                    .collect(joining(group.exclusive() ? " | " : " "));
            words.add(group.multiplicity().min() > 0 ? "(" + members + ")" : "[" + members + "]");
        }
        return String.join(" ", words);
    }

    /** Lists the arguments that have a description, and the command's own exit codes. */
    private static List<String> details(CommandSpec command) {
        List<String> lines = new ArrayList<>();
        for (ArgSpec argument : arguments(command)) {
            if (argument.description().length > 0) {
                lines.add("`" + spelling(argument, true) + "`: " + sentence(argument.description()));
            }
        }
        command.usageMessage()
                .exitCodeList()
                .forEach((code, meaning) -> lines.add("Exit code " + code.strip() + ": " + meaning));
        return lines;
    }

    /** The positional parameters, and then the options by name, without inherited options and those for help. */
    private static List<ArgSpec> arguments(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream()
                                .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp())
                                .sorted(Comparator.comparing(option -> option.names()[0])))
                .toList();
    }

    private static String spelling(ArgSpec argument, boolean allNames) {
        if (argument instanceof OptionSpec option) {
            String name = allNames ? String.join(", ", option.names()) : option.names()[0];
            return option.arity().max() == 0 ? name : name + " " + option.paramLabel();
        }
        return argument.paramLabel();
    }

    private static String sentence(String[] lines) {
        String text = String.join(" ", lines).replace("*", "\\*");
        return text.endsWith(".") ? text : text + ".";
    }
}
