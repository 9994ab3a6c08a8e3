package io.coffer.deploy;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** A whole line for one command, from the arguments that were typed: it corrects options, and has a placeholder for each missing value. */
final class CorrectedLine {
    /** Their values are not repeated, because error output ends up in logs. */
    private static final Set<String> SECRETS = Set.of("--secret-key", "--session-token", "--code", "--remote-code");

    /** The labels of the parameters that are secrets: the line for joining, a code, and the address of a webhook. */
    private static final Set<String> SECRET_PARAMETERS = Set.of("LINE", "CODE", "URL");

    /** The assignment of a setting that may be a secret. */
    private static final Pattern SECRET_SETTING = Pattern.compile("(?is)^([\\w.-]*(?:password|secret|token|url))=.+");

    private static final Pattern ADDRESS_WITH_PASSWORD = Pattern.compile("(?s)\\w+://[^/]*@.*");

    /** The options of other programs, with the ones that do their job here. */
    private static final Map<String, List<String>> HABITS = Map.of(
            "--endpoint-url", List.of("--endpoint", "--admin"),
            "--endpoint", List.of("--admin"),
            "--url", List.of("--admin"),
            "--ca-bundle", List.of("--ca"),
            "--cacert", List.of("--ca"),
            "--user-name", List.of("--user"),
            "--with-lock", List.of("--object-lock"),
            "--with-versioning", List.of("--versioning"),
            "--at", List.of("--to"),
            "-y", List.of("--yes"));

    private final CommandSpec command;
    private final List<String> parameters = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private final Set<OptionSpec> given = new HashSet<>();
    private int misfits;

    /** @param arguments the typed words without the name of the command */
    CorrectedLine(CommandSpec command, List<String> arguments) {
        this.command = command;
        List<String> rest = new ArrayList<>(arguments);
        while (!rest.isEmpty()) {
            String word = rest.removeFirst();
            if (word.matches("(?s)-.+")) {
                readOption(word, rest);
            } else {
                parameters.add(quoted(SECRET_SETTING.matcher(word).replaceFirst("$1=VALUE")));
            }
        }
        fitParameters();
        hideSecretParameters();
        if (misfits > 0) {
            // The omitted words may have limited the command, so the user must see its question.
            options.remove("--yes");
        }
        command.options().stream()
                .filter(option -> option.required() && option.group() == null && !given.contains(option))
                .forEach(option -> options.add(HelpPages.spelling(option)));
    }

    private void readOption(String word, List<String> rest) {
        String[] nameAndValue = word.split("=", 2);
        Optional<OptionSpec> meant = option(nameAndValue[0]);
        if (nameAndValue.length == 2) {
            rest.addFirst(nameAndValue[1]);
        }
        boolean isFollowed =
                nameAndValue.length == 2 || (!rest.isEmpty() && !rest.getFirst().matches("(?s)-.+"));
        if (meant.isPresent()) {
            OptionSpec option = meant.get();
            given.add(option);
            if (option.arity().max() == 0 || option.typeInfo().isBoolean()) {
                options.add(option.longestName() + (nameAndValue.length == 2 ? "=" + quoted(rest.removeFirst()) : ""));
            } else {
                String value = isFollowed ? rest.removeFirst() : "";
                boolean isSecret = SECRETS.contains(option.longestName())
                        || ADDRESS_WITH_PASSWORD.matcher(value).matches();
                options.add(
                        option.longestName() + " " + (isFollowed && !isSecret ? quoted(value) : option.paramLabel()));
            }
        } else if (!namesParameter(nameAndValue[0])) {
            misfits++;
            if (isFollowed) {
                rest.removeFirst();
            }
        }
    }

    private Optional<OptionSpec> option(String typed) {
        Map<String, OptionSpec> known = command.optionsMap();
        String doubled = typed.toLowerCase(Locale.ROOT).replaceFirst("^-(?=[^-].)", "--");
        List<String> names = new ArrayList<>(List.of(typed, doubled));
        names.addAll(HABITS.getOrDefault(doubled, List.of()));
        if (doubled.startsWith("--") && !namesParameter(typed)) {
            known.keySet().stream()
                    .filter(name -> name.startsWith("--") && Spelling.mayMean(doubled, name))
                    .sorted(Comparator.comparing(name -> !Spelling.differsByAtMost(1, doubled, name)))
                    .forEach(names::add);
        }
        return names.stream().filter(known::containsKey).findFirst().map(known::get);
    }

    /** Other programs have an option for it, as in {@code aws iam create-user --user-name ann}. */
    private boolean namesParameter(String option) {
        String name =
                option.replaceFirst("^-+", "").replaceFirst("-(name|id)$", "").replace("access-", "");
        return command.positionalParameters().stream()
                .anyMatch(parameter -> parameter.paramLabel().equalsIgnoreCase(name)
                        || name.equals("name")
                        || (command.parent() != null && command.parent().name().equals(name)));
    }

    /** If there are too many, such as an alias of {@code mc} before a name, the right ones are unknown. */
    private void fitParameters() {
        List<? extends ArgSpec> declared = command.positionalParameters();
        OptionSpec bucket = command.optionsMap().get("--bucket");
        if (declared.isEmpty() && parameters.size() == 1 && bucket != null && given.add(bucket)) {
            options.addFirst("--bucket " + parameters.removeFirst());
        }
        if (parameters.size() > declared.size() && declared.stream().noneMatch(ArgSpec::isMultiValue)) {
            misfits++;
            parameters.clear();
        }
        declared.stream()
                .skip(parameters.size())
                .filter(parameter -> parameter.arity().min() > 0)
                .forEach(parameter -> parameters.add(parameter.paramLabel()));
    }

    private void hideSecretParameters() {
        List<? extends ArgSpec> declared = command.positionalParameters();
        for (int i = 0; i < Math.min(declared.size(), parameters.size()); i++) {
            if (SECRET_PARAMETERS.contains(declared.get(i).paramLabel())) {
                parameters.set(i, declared.get(i).paramLabel());
            }
        }
    }

    private static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The number of typed options and lists of parameters that the line leaves out. */
    int misfits() {
        return misfits;
    }

    String text() {
        return List.of(List.of(command.qualifiedName()), parameters, options).stream()
                .flatMap(List::stream)
                .collect(joining(" "));
    }
}
