package io.coffer.deploy.cli.tree;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.LiveNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Follows the words of one command line through the commands, and finds the completions of its last word. It runs no command. */
final class Completer {
    /** A description lists the choices of an argument in a sentence of its own, or after a colon: "hour or day." */
    private static final Pattern CHOICES = Pattern.compile("(?:^|: )((?:[\\w-]+, )*[\\w-]+ or [\\w-]+)\\.(?: |$)");

    private static final Pattern FILE_LABEL = Pattern.compile("FILE|DIR|DIRECTORY|PLACE|FROM");

    private final Duration patience;
    private final Map<String, String> options = new HashMap<>();
    private CommandSpec command;
    private @Nullable CommandSpec admin;
    private @Nullable OptionSpec awaitingValue;
    private int position;

    /** @param patience the time that the store has for a list of names */
    Completer(List<String> words, Duration patience) {
        this.patience = patience;
        this.command = CommandTree.runnable(words.toArray(String[]::new)).getCommandSpec();
        words.forEach(this::follow);
    }

    private void follow(String word) {
        CommandLine subcommand = command.subcommands().get(word);
        if (awaitingValue != null) {
            options.put(awaitingValue.longestName(), word);
            awaitingValue = null;
        } else if (word.startsWith("-")) {
            String[] nameAndValue = word.split("=", 2);
            OptionSpec option = command.optionsMap().get(nameAndValue[0]);
            if (option != null && nameAndValue.length == 2) {
                options.put(option.longestName(), nameAndValue[1]);
            } else if (option != null && option.arity().min() > 0) {
                awaitingValue = option;
            }
        } else if (subcommand == null) {
            position++;
        } else if (!subcommand.getCommandSpec().helpCommand()) {
            command = subcommand.getCommandSpec();
            admin = command.userObject() instanceof AdminCommand ? command : admin;
        }
    }

    /** Empty if the word is the name of a file, which the shell completes itself. */
    Optional<List<String>> complete(String word) throws InterruptedException {
        if (awaitingValue != null) {
            return values(awaitingValue, "", word);
        }
        int equals = word.indexOf('=');
        OptionSpec assigned = equals < 0 ? null : command.optionsMap().get(word.substring(0, equals));
        if (assigned != null) {
            return values(assigned, word.substring(0, equals + 1), word.substring(equals + 1));
        }
        if (word.startsWith("-")) {
            return Optional.of(matching(
                    command.options().stream()
                            .filter(option -> !option.hidden())
                            .map(OptionSpec::longestName),
                    word));
        }
        if (!command.subcommands().isEmpty() && position == 0) {
            return Optional.of(matching(
                    command.subcommands().values().stream()
                            .map(CommandLine::getCommandSpec)
                            .map(CommandSpec::name),
                    word));
        }
        for (CommandLine.Model.PositionalParamSpec parameter : command.positionalParameters()) {
            if (parameter.index().contains(position)) {
                return values(parameter, "", word);
            }
        }
        return Optional.of(List.of());
    }

    private Optional<List<String>> values(ArgSpec argument, String before, String prefix) throws InterruptedException {
        if (FILE_LABEL.matcher(argument.paramLabel()).matches()) {
            return Optional.empty();
        }
        List<String> values = choices(argument);
        if (values.isEmpty()) {
            values = liveNames(argument, prefix);
        }
        return Optional.of(matching(values.stream().map(value -> before + value), before + prefix));
    }

    private static List<String> choices(ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            return StreamSupport.stream(argument.completionCandidates().spliterator(), false)
                    .map(choice -> choice.toLowerCase(Locale.ROOT))
                    .toList();
        }
        Matcher listed =
                CHOICES.matcher(String.join(" ", argument.description()).replace(" (the default)", ""));
        return listed.find() ? List.of(listed.group(1).split(", | or ")) : List.of();
    }

    private List<String> liveNames(ArgSpec argument, String prefix) throws InterruptedException {
        Optional<LiveNames> kind = admin == null ? Optional.empty() : LiveNames.of(command, argument);
        if (admin == null || kind.isEmpty()) {
            return List.of();
        }
        // The address and the key on the line apply, as they will to the command.
        for (OptionSpec option : admin.options()) {
            String typed = options.get(option.longestName());
            if (typed != null && option.type() == String.class) {
                option.setValue(typed);
            }
        }
        return kind.get()
                .fetch((AdminCommand) admin.userObject(), options.getOrDefault("--account", ""), prefix, patience);
    }

    private static List<String> matching(Stream<String> words, String prefix) {
        return words.filter(word -> word.startsWith(prefix)).distinct().sorted().toList();
    }
}
