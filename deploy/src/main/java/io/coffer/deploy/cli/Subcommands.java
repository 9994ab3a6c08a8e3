package io.coffer.deploy.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;

/** Reading the annotations of all commands would take most of the time of a short one, so only the one that is called is read. */
public final class Subcommands {
    private Subcommands() {}

    /**
     * Gives a command the subcommand that the words call. If they call none, it gets all, for its help and its suggestions.
     *
     * @param words the arguments after the command's own name
     */
    public static CommandLine add(CommandLine command, List<Class<?>> subcommands, List<String> words) {
        String called = called(command, words);
        if (!command.getSubcommands().containsKey(called)) {
            List<Class<?>> named = subcommands.stream()
                    .filter(type -> type.getAnnotation(Command.class).name().equals(called))
                    .toList();
            (named.isEmpty() ? subcommands : named).forEach(command::addSubcommand);
        }
        return command;
    }

    /** The first word that is neither an option of the command nor its value; empty if there is none, or if help is asked for before it. */
    private static String called(CommandLine command, List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            String name = word.split("=", 2)[0];
            OptionSpec option = command.getCommandSpec().optionsMap().get(name);
            if (option == null) {
                return word;
            }
            if (option.usageHelp()) {
                break;
            }
            i += name.equals(word) ? option.arity().min() : 0;
        }
        return "";
    }
}
