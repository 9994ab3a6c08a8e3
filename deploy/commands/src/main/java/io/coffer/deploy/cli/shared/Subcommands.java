package io.coffer.deploy.cli.shared;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Adds subcommands lazily. Reading the annotations of all commands would take most of the time of a short one, so only
 * the called command is read.
 */
public final class Subcommands {
    private Subcommands() {}

    /**
     * Gives a command the subcommand that the words call. If they call none, it gets all, for its help and its suggestions.
     * The same goes for the methods of each subcommand that leaves them to this class.
     *
     * @param words the arguments after the command's own name
     */
    public static CommandLine add(
            CommandLine command, List<? extends AnnotatedElement> subcommands, List<String> words) {
        int at = indexOfCalled(command, words);
        String called = at < 0 ? "" : words.get(at);
        if (!command.getSubcommands().containsKey(called)) {
            List<? extends AnnotatedElement> named = subcommands.stream()
                    .filter(one -> nameOf(one).equals(called))
                    .toList();
            (named.isEmpty() ? subcommands : named).forEach(command::addSubcommand);
        }
        for (CommandLine subcommand :
                new LinkedHashSet<>(command.getSubcommands().values())) {
            if (!subcommand.getCommandSpec().isAddMethodSubcommands()) {
                add(
                        subcommand,
                        CommandLine.getCommandMethods(subcommand.getCommand().getClass(), null),
                        subcommand.getCommandName().equals(called) ? words.subList(at + 1, words.size()) : List.of());
            }
        }
        return command;
    }

    private static String nameOf(AnnotatedElement command) {
        String name = command.getAnnotation(Command.class).name();
        return command instanceof Method method && name.equals(CommandSpec.DEFAULT_COMMAND_NAME)
                ? method.getName()
                : name;
    }

    /** The index of the first word that is neither an option of the command nor its value; -1 if there is none, or if help is asked for before it. */
    private static int indexOfCalled(CommandLine command, List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            String name = word.split("=", 2)[0];
            OptionSpec option = command.getCommandSpec().optionsMap().get(name);
            if (option == null) {
                return i;
            }
            if (option.usageHelp()) {
                break;
            }
            i += name.equals(word) ? option.arity().min() : 0;
        }
        return -1;
    }
}
