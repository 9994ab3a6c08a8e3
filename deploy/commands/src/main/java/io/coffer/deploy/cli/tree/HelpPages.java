package io.coffer.deploy.cli.tree;

import static java.util.stream.Collectors.joining;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.shared.CommandGroup;
import io.coffer.deploy.cli.shared.CommonCommands;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The texts of {@code --help} and {@code --help-all}. A command's page has its usage, its purpose, its examples and its own options. The
 * options that all admin commands inherit are explained once, in the whole page of {@code coffer admin}.
 */
final class HelpPages {
    private static final String HELP_ALL = "--help-all";
    private static final Set<String> HELP = Set.of("--help", "-h", "help");

    /** A longer name of a command or an option stands on a line of its own. */
    private static final int LONGEST_NAME = 24;

    private HelpPages() {}

    /** Prints a short screen if the arguments ask for nothing else, without building a command, and returns the exit code. */
    static OptionalInt showScreen(List<String> arguments) {
        boolean asked = !arguments.isEmpty() && HELP.contains(arguments.getLast());
        List<String> name = new ArrayList<>(arguments.subList(0, arguments.size() - (asked ? 1 : 0)));
        name.addFirst("coffer");
        Optional<String> screen = CommonCommands.screen(String.join(" ", name));
        if (screen.isEmpty()) {
            return OptionalInt.empty();
        }
        (asked ? System.out : System.err).print(screen.get());
        return OptionalInt.of(asked ? CommandLine.ExitCode.OK : CommandLine.ExitCode.USAGE);
    }

    /** Gives these pages to a finished tree of commands. */
    static CommandLine install(CommandLine coffer) {
        addHelpAll(coffer);
        Optional.ofNullable(coffer.getSubcommands().get("admin")).ifPresent(HelpPages::addHelpAll);
        return coffer.setHelpSectionKeys(List.of("page")).setHelpSectionMap(Map.of("page", help -> {
            CommandSpec command = help.commandSpec();
            return CommonCommands.screen(command.qualifiedName()).orElseGet(() -> whole(command));
        }));
    }

    private static void addHelpAll(CommandLine command) {
        command.getCommandSpec()
                .addOption(OptionSpec.builder(HELP_ALL)
                        .description("List all commands.")
                        .build());
    }

    /** Prints the whole page if the line has {@code --help-all}, and returns whether it has. */
    static boolean showAll(ParseResult parsed) {
        for (ParseResult part = parsed; part != null; part = part.subcommand()) {
            if (part.hasMatchedOption(HELP_ALL)) {
                System.out.print(whole(part.commandSpec()));
                return true;
            }
        }
        return false;
    }

    static String whole(CommandSpec command) {
        int width = command.usageMessage().width();
        StringBuilder page = new StringBuilder(wrapped("Usage: ", synopsis(command), width));
        page.append(wrapped("", String.join(" ", command.usageMessage().description()), width));
        CommonCommands.examples(command.qualifiedName())
                .ifPresent(examples -> page.append('\n').append(examples));
        Map<String, List<CommandSpec>> groups = command.userObject() instanceof AdminCommand
                ? CommandGroup.arrange(command, AdminCommand.GROUPS)
                : CommandGroup.arrange(command, List.of(CommandGroup.of("Commands")));
        groups.forEach((title, members) -> {
            Map<String, String> rows = new LinkedHashMap<>();
            members.forEach(member -> rows.put(member.name(), CommandGroup.summary(member)));
            page.append(table(title, rows, width));
        });
        page.append(table("Options", arguments(command), width));
        page.append(table("Exit codes", command.usageMessage().exitCodeList(), width));
        if (command.options().stream()
                .anyMatch(option -> option.inherited() && option.longestName().equals("--admin"))) {
            page.append('\n')
                    .append(wrapped(
                            "",
                            "'coffer admin --help-all' explains the options of all admin commands: --json, --code, --admin, --ca and those for a key.",
                            width));
        }
        return page.toString();
    }

    /** The command with its parameters and the options that it requires. */
    static String synopsis(CommandSpec command) {
        List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
        if (!command.subcommands().isEmpty()) {
            words.add(command.usageMessage().synopsisSubcommandLabel());
        }
        for (ArgSpec parameter : command.positionalParameters()) {
            String label = parameter.paramLabel();
            words.add((parameter.arity().min() > 0 ? label : "[" + label + "]")
                    + (parameter.isMultiValue() && !parameter.hideParamSyntax() ? "..." : ""));
        }
        List<OptionSpec> options = options(command);
        options.stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> words.add(spelling(option)));
        for (ArgGroupSpec group : command.argGroups()) {
            if (group.multiplicity().min() > 0) {
                words.add(group.args().stream()
                        .map(HelpPages::spelling)
                        .sorted()
                        .collect(joining(group.exclusive() ? " | " : " ", "(", ")")));
            }
        }
        if (command.subcommands().isEmpty() && options.stream().anyMatch(option -> !option.required())) {
            words.add("[OPTION]...");
        }
        return String.join(" ", words);
    }

    private static Map<String, String> arguments(CommandSpec command) {
        Map<String, String> rows = new LinkedHashMap<>();
        List<ArgSpec> arguments = new ArrayList<>(command.positionalParameters());
        arguments.addAll(options(command));
        for (ArgSpec argument : arguments) {
            if (argument.isOption() || argument.description().length > 0) {
                rows.put(spelling(argument), String.join(" ", argument.description()));
            }
        }
        return rows;
    }

    /** The options that a command's page lists, with the required ones first. */
    private static List<OptionSpec> options(CommandSpec command) {
        boolean top = command.parent() == null;
        return command.options().stream()
                .filter(option -> !option.hidden() && (top || !(option.usageHelp() || option.versionHelp())))
                .filter(option ->
                        !option.inherited() || !command.qualifiedName().startsWith("coffer admin "))
                .sorted(Comparator.comparing((OptionSpec option) -> !option.required())
                        .thenComparing(OptionSpec::longestName))
                .toList();
    }

    static String spelling(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel())
                : argument.paramLabel();
    }

    private static String table(String title, Map<String, String> rows, int width) {
        int names = rows.keySet().stream()
                .mapToInt(String::length)
                .filter(length -> length <= LONGEST_NAME)
                .max()
                .orElse(LONGEST_NAME);
        StringBuilder table = new StringBuilder(rows.isEmpty() ? "" : "\n" + title + ":\n");
        rows.forEach((name, text) -> {
            boolean fits = name.length() <= names;
            table.append(fits ? "" : "  " + name + "\n")
                    .append(wrapped(("  %-" + names + "s  ").formatted(fits ? name : ""), text, width));
        });
        return table.toString();
    }

    /** Further lines are indented by the length of the lead. */
    private static String wrapped(String lead, String text, int width) {
        StringBuilder lines = new StringBuilder();
        String line = lead;
        for (String word : text.split(" ", -1)) {
            if (line.length() > lead.length() && line.length() + word.length() > width) {
                lines.append(line.stripTrailing()).append('\n');
                line = " ".repeat(lead.length());
            }
            line += word + " ";
        }
        return lines.append(line.stripTrailing()).append('\n').toString();
    }
}
