package io.coffer.deploy.cli.tree;

import io.coffer.common.config.Nearest;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Finds the commands or options that an unknown word may have meant. One that destroys or stops something is never offered for a near spelling.
 * Picocli's own suggestions are not used, because two letters in common are enough for them.
 */
final class Suggestions {
    private static final Pattern HARMFUL = Pattern.compile(
            "(abort|accept|cancel|deactivate|delete|detach|disable|discard|drain|force|format|free|ignore|kill|lost|off|pause|purge|recall"
                    + "|remove|replace|reset|restore|revoke|stop|take-over|unset|yes)(-.*)?");

    /** A word of up to this length may have one typo, and a longer one two. */
    private static final int SHORT_WORD = 5;

    private static final int MIN_PREFIX = 3;
    private static final int MAX_SUGGESTIONS = 3;

    private Suggestions() {}

    /** @param reached the command that does not know the word */
    static List<String> of(CommandSpec reached, String unknown) {
        String word = bare(unknown.split("=", 2)[0]).toLowerCase(Locale.ROOT);
        Stream<String> meant = unknown.startsWith("-") ? options(reached, word) : commands(reached, word);
        return meant.sorted(Comparator.comparingInt(name -> Nearest.typos(word, bare(name))))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    private static Stream<String> options(CommandSpec reached, String word) {
        return reached.options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .filter(name -> mayMean(word, bare(name)));
    }

    /** Includes the commands that differ from the typed one by the word {@code admin}. */
    private static Stream<String> commands(CommandSpec reached, String word) {
        return below(CommandTree.runnable().getCommandSpec())
                .filter(command -> withoutAdmin(command.parent()).equals(withoutAdmin(reached)))
                .filter(command -> word.equals(command.name())
                        || (!Confirmation.isAskedBy(command) && mayMean(word, command.name())))
                .map(CommandSpec::qualifiedName);
    }

    private static boolean mayMean(String word, String name) {
        return !HARMFUL.matcher(name).matches()
                && ((word.length() >= MIN_PREFIX && name.startsWith(word))
                        || Nearest.typos(word, name) <= (word.length() <= SHORT_WORD ? 1 : 2));
    }

    /** The last word, without the hyphens of an option. */
    private static String bare(String name) {
        return name.replaceFirst("^(-+|.* )", "");
    }

    private static String withoutAdmin(CommandSpec command) {
        return command.qualifiedName().replaceFirst("^coffer admin", "coffer");
    }

    private static Stream<CommandSpec> below(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(child -> child.getCommandSpec())
                .filter(child -> !child.helpCommand())
                .flatMap(child -> Stream.concat(Stream.of(child), below(child)));
    }
}
