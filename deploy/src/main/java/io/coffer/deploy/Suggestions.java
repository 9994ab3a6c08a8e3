package io.coffer.deploy;

import static java.util.stream.Collectors.toSet;

import io.coffer.deploy.cli.CommonCommands;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds the lines that a wrong one may have meant. It compares the first words with the names of all commands, in any order and with or without
 * {@code admin}. A command that destroys or stops something is offered only if its word or a synonym was typed, and never for a near spelling.
 */
final class Suggestions {
    private static final int MOST_LINES = 3;
    private static final int LONGEST_NAME = 4;

    // The distances between a typed word and a word of a command. Those of synonyms lie between the first two.
    private static final int PLURAL = 1;
    private static final int MISTYPED = 6;
    private static final int WITHOUT_NOUN = 10;
    private static final int UNRELATED = 1000;

    /** Words before a command that do not tell which one is meant. */
    private static final Set<String> PREAMBLE = Set.of("admin", "coffer", "help", "iam", "s3", "s3api");

    /** A pattern for a typed word, and the words that commands use for it, the best first. */
    private static final Map<String, List<String>> SYNONYMS = Map.ofEntries(
            Map.entry("add|create|make|mk|new|generate", List.of("create", "add", "set", "start")),
            Map.entry("delete|remove|rm|del|destroy", List.of("delete", "remove")),
            Map.entry("describe|get|info|stat|status|show", List.of("show", "status", "list")),
            Map.entry("list|ls", List.of("list", "show", "status")),
            Map.entry("set|update|edit|change|modify|put", List.of("set", "update")),
            Map.entry("revoke|block|suspend|lock|deactivate", List.of("disable")),
            Map.entry("restore|recover|revert|undo", List.of("rollback")),
            Map.entry("clear|dismiss|silence", List.of("acknowledge")),
            Map.entry("deny|reject", List.of("veto")),
            Map.entry("svcacct|service-accounts?|credentials?", List.of("key")),
            Map.entry("alerts?", List.of("alarm")),
            Map.entry("drives?", List.of("disk")),
            Map.entry("servers?", List.of("host")),
            Map.entry("mfa|2fa|totp", List.of("second-factor")));

    /** A pattern for the first words, and the commands that do that job under another name. */
    private static final Map<String, List<String>> ELSEWHERE = Map.ofEntries(
            Map.entry("info|(alarm|alert)s? (list|ls|show|status)|alarms|alerts?", List.of("admin status")),
            Map.entry("cluster (health|info|status)", List.of("admin status")),
            Map.entry("ls|list", List.of("admin bucket list")),
            Map.entry("mb", List.of("admin bucket create")),
            Map.entry("rb", List.of("admin bucket delete")),
            Map.entry("du", List.of("admin usage")),
            Map.entry("heal", List.of("admin repair status")),
            Map.entry("init|install|(cluster )?(create|init) cluster|cluster (create|init)", List.of("setup")),
            Map.entry("restore|backup restore", List.of("admin bucket rollback", "recover")),
            Map.entry("revert|undo", List.of("admin bucket rollback")),
            Map.entry("service restart", List.of("restart")),
            Map.entry("update|upgrade (start|run)", List.of("admin upgrade check")),
            Map.entry("disk replace|replace disk", List.of("disk add --replace")),
            Map.entry("(host|node)s? (add|join)|add (host|node)", List.of("admin token create --role host --bare")),
            Map.entry("backup-targets? (add|create|new)|(add|create) backup-target", List.of("admin backup-target")),
            Map.entry("version", List.of("--version")));

    private record Candidate(int words, int distance, int misfits, boolean isCommon, String line) {}

    private static final Comparator<Candidate> BEST_FIRST = Comparator.comparingInt((Candidate one) -> -one.words)
            .thenComparingInt(Candidate::distance)
            .thenComparingInt(Candidate::misfits);

    /** Built only for a search, which a mistyped option does not need. */
    private static final class Tree {
        static final CommandSpec COFFER = Coffer.runnable().getCommandSpec();
        static final List<CommandSpec> COMMANDS = below(COFFER).toList();
    }

    private final List<String> arguments = new ArrayList<>();

    /** The places of the arguments that are neither options nor their values. */
    private final List<Integer> free = new ArrayList<>();

    private Suggestions(List<String> typed) {
        Set<String> withValue = Tree.COMMANDS.stream()
                .flatMap(command -> command.options().stream())
                .filter(option -> option.arity().min() > 0)
                .flatMap(option -> Stream.of(option.names()))
                .collect(toSet());
        for (String word : typed) {
            boolean isFree = !word.startsWith("-") && (arguments.isEmpty() || !withValue.contains(arguments.getLast()));
            if (isFree && free.isEmpty() && PREAMBLE.contains(word.toLowerCase(Locale.ROOT))) {
                continue;
            }
            if (isFree) {
                free.add(arguments.size());
            }
            arguments.add(word);
        }
        if (typed.contains("help") && !arguments.contains("help")) {
            arguments.add("--help");
        }
    }

    /** @param reached the command at which the arguments stopped making sense */
    static List<String> of(CommandSpec reached, List<String> typed) {
        List<String> rest = new ArrayList<>(typed);
        List.of(reached.qualifiedName().split(" ", -1)).stream().skip(1).forEach(rest::remove);
        CorrectedLine own = new CorrectedLine(reached, rest);
        if (runs(reached) && own.misfits() == 0) {
            return List.of(own.text());
        }
        return new Suggestions(typed).beyond(reached);
    }

    private List<String> beyond(CommandSpec reached) {
        List<String> understood = name(reached);
        List<Candidate> candidates = new ArrayList<>();
        for (int count = Math.max(1, understood.size()); count <= Math.min(LONGEST_NAME, free.size()); count++) {
            addCandidates(count, reached, candidates);
        }
        // A command that runs was probably meant, so another one must fit all that was typed.
        candidates.removeIf(one -> reached.subcommands().isEmpty() && one.misfits > 0);
        candidates.sort(BEST_FIRST);
        List<Candidate> best = candidates.stream()
                .filter(one -> BEST_FIRST.compare(one, candidates.getFirst()) == 0)
                .toList();
        List<String> lines = best.stream()
                .filter(one -> best.size() <= MOST_LINES || one.isCommon)
                .map(Candidate::line)
                .distinct()
                .toList();
        return lines.size() <= MOST_LINES ? lines : List.of();
    }

    /** Adds the commands that this number of words may name. */
    private void addCandidates(int count, CommandSpec reached, List<Candidate> candidates) {
        List<String> words = free.stream()
                .limit(count)
                .map(place -> arguments.get(place).toLowerCase(Locale.ROOT).replaceFirst("access-?key", "key"))
                .toList();
        List<String> rest = new ArrayList<>(arguments);
        free.subList(0, count).reversed().forEach(place -> rest.remove((int) place));
        ELSEWHERE.forEach((pattern, lines) -> {
            if (String.join(" ", words).matches(pattern)) {
                lines.forEach(line -> candidates.add(elsewhere(count, line, rest)));
            }
        });
        for (CommandSpec command : Tree.COMMANDS) {
            List<String> name = name(command);
            boolean mayGuess = !Confirmation.isAskedBy(command);
            int distance = Math.min(distance(words, name, mayGuess), distance(parts(words), parts(name), mayGuess));
            if (count == 1 && name.size() > 1) {
                distance = Math.min(distance, WITHOUT_NOUN + distance(words, List.of(command.name()), false));
            }
            boolean isProgress = count > name(reached).size()
                    || (runs(command) && !command.qualifiedName().equals(reached.qualifiedName()) && distance == 0);
            if (distance < UNRELATED && isProgress) {
                candidates.add(candidate(count, distance, command, rest));
            }
        }
    }

    private Candidate elsewhere(int count, String line, List<String> rest) {
        CommandSpec command = Tree.COFFER;
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        while (!words.isEmpty() && command.subcommands().containsKey(words.getFirst())) {
            command = Objects.requireNonNull(command.subcommands().get(words.removeFirst()))
                    .getCommandSpec();
        }
        words.addAll(rest);
        return candidate(count, -1, command, words);
    }

    private Candidate candidate(int count, int distance, CommandSpec command, List<String> rest) {
        if (!runs(command) && command.parent() != null) {
            CommandLine list = command.subcommands().get("list");
            return list != null && count == free.size() && !rest.contains("--help")
                    ? candidate(count, distance, list.getCommandSpec(), rest)
                    : new Candidate(count, distance, 1, false, command.qualifiedName() + " --help");
        }
        CorrectedLine line = new CorrectedLine(command, rest);
        boolean isCommon = CommonCommands.examples(command.qualifiedName()).isPresent();
        String text = rest.contains("--help") ? command.qualifiedName() + " --help" : line.text();
        return new Candidate(count, distance, line.misfits(), isCommon, text);
    }

    /** The least sum of distances with which each typed word stands for one word of the name. */
    private static int distance(List<String> words, List<String> name, boolean mayGuess) {
        if (words.size() != name.size()) {
            return UNRELATED;
        }
        int least = words.isEmpty() ? 0 : UNRELATED;
        for (String known : name) {
            int first = distance(words.getFirst(), known, mayGuess);
            if (first < least) {
                List<String> others = new ArrayList<>(name);
                others.remove(known);
                least = Math.min(least, first + distance(words.subList(1, words.size()), others, mayGuess));
            }
        }
        return least;
    }

    private static int distance(String word, String known, boolean mayGuess) {
        if (word.equals(known)) {
            return 0;
        }
        if (word.replaceFirst("ies$", "y").replaceFirst("s$", "").equals(known) || word.equals(known + "es")) {
            return PLURAL;
        }
        return SYNONYMS.entrySet().stream()
                .filter(synonyms -> synonyms.getValue().contains(known) && word.matches(synonyms.getKey()))
                .mapToInt(synonyms -> PLURAL + 1 + synonyms.getValue().indexOf(known))
                .min()
                .orElseGet(() -> mayGuess && Spelling.mayMean(word, known) ? MISTYPED : UNRELATED);
    }

    private static List<String> parts(List<String> words) {
        return List.of(String.join("-", words).split("-", -1));
    }

    /** The words of its name, without {@code coffer} and {@code admin}. */
    private static List<String> name(CommandSpec command) {
        return Stream.of(command.qualifiedName().split(" ", -1))
                .dropWhile(PREAMBLE::contains)
                .toList();
    }

    /** Whether it does something without a subcommand. */
    private static boolean runs(CommandSpec command) {
        return command.subcommands().isEmpty()
                || !command.usageMessage().synopsisSubcommandLabel().equals("COMMAND");
    }

    private static Stream<CommandSpec> below(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.helpCommand())
                .flatMap(child -> Stream.concat(Stream.of(child), below(child)));
    }
}
