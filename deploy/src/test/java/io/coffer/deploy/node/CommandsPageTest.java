package io.coffer.deploy.node;

import static java.util.stream.Collectors.joining;

import io.coffer.common.suite.GeneratedPage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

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
        page.append("\n| Command | Purpose |\n| --- | --- |\n");
        List<CommandSpec> sections =
                commands.stream().filter(CommandsPageTest::hasSection).toList();
        for (CommandSpec section : sections) {
            String name = section.qualifiedName();
            page.append("| [`%s`](#%s) | %s |\n"
                    .formatted(
                            name, name.replace(' ', '-'), description(section).split("(?<=\\.) ", 2)[0]));
        }
        for (CommandSpec section : sections) {
            page.append("\n## " + section.qualifiedName() + "\n\n");
            if (section.subcommands().isEmpty()) {
                page.append(entry(section));
            } else {
                page.append(description(section) + "\n\n");
                String options = details(section, "");
                page.append(options.isEmpty() ? "" : "Options of all subcommands:\n\n" + options + "\nCommands:\n\n");
                commands.stream()
                        .filter(command -> command.parent().equals(section) && !hasSection(command))
                        .forEach(command -> page.append(entry(command)));
            }
        }
        GeneratedPage.assertCurrent("reference/commands.md", page.toString());
    }

    private static boolean hasSection(CommandSpec command) {
        return command.parent().parent() == null || !command.subcommands().isEmpty();
    }

    private static String entry(CommandSpec command) {
        String aliases = Arrays.stream(command.aliases())
                .sorted()
                .map(alias -> " Alias: `" + alias + "`.")
                .collect(joining());
        return "- **`" + synopsis(command) + "`**<br>" + description(command) + aliases + "\n" + details(command, "  ");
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
                words.add((required ? word : "[" + word + "]") + (argument.isMultiValue() ? "..." : ""));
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
    private static String details(CommandSpec command, String indent) {
        StringBuilder list = new StringBuilder();
        for (ArgSpec argument : arguments(command)) {
            if (argument.description().length > 0) {
                list.append(
                        indent + "- `" + spelling(argument, true) + "`: " + sentence(argument.description()) + "\n");
            }
        }
        command.usageMessage()
                .exitCodeList()
                .forEach(
                        (code, meaning) -> list.append(indent + "- Exit code " + code.strip() + ": " + meaning + "\n"));
        return list.toString();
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
