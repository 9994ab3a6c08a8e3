package io.coffer.deploy.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Every command that the product or its manual recommends is one that {@code coffer} accepts. {@code RemediesTest} runs those of a new store. */
final class AdviceTest {
    private static final Pattern PRODUCT = Pattern.compile(
            "gateway/console/src/.*\\.tsx?|.*/src/main/.*\\.(java|txt|html|ya?ml|json|service)|deploy/(ansible|docker|helm)/.*\\.(ya?ml|txt)");
    private static final Pattern MANUAL = Pattern.compile("(README|SECURITY|(docs|deploy)/.*)\\.md");

    /** These files tell of the past, or give the syntax of commands. */
    private static final Pattern NO_ADVICE =
            Pattern.compile("docs/internals/decisions/.*|docs/reference/commands\\.md");

    /** Labels of stored keys, and the title of the man page. */
    private static final Pattern NO_COMMAND = Pattern.compile("key check|key of converted data|root key|\\\\- .*");

    /** A value that the reader or the program fills in. */
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z][A-Z_=:/-]*|.*" + Advice.UNKNOWN + ".*");

    private static final CommandLine COFFER = CommandTree.runnable().setCaseInsensitiveEnumValuesAllowed(true);

    /** By the names of their files. */
    private static final Map<String, String> TEXTS = new TreeMap<>();

    @BeforeAll
    static void readTheTexts() throws IOException {
        Checkout checkout = Checkout.here();
        List<Path> sources = new ArrayList<>();
        for (Path file : checkout.files(name -> !NO_ADVICE.matcher(name).matches()
                && (PRODUCT.matcher(name).matches() || MANUAL.matcher(name).matches()))) {
            String text = Files.readString(file);
            if (!file.toString().endsWith(".java")) {
                TEXTS.put(checkout.name(file), Advice.withShellCalls(text));
            } else if (text.contains("coffer ") || text.contains("'admin ")) {
                sources.add(file);
            }
        }
        Advice.textsOfJava(sources).forEach((file, text) -> TEXTS.put(checkout.name(file), text));
    }

    @Test
    void everyRecommendedCommandIsAccepted() {
        Map<List<String>, List<String>> checked = new HashMap<>();
        Set<String> refused = new TreeSet<>();
        TEXTS.forEach((file, text) -> {
            for (List<String> words : Advice.inText(text)) {
                String line = String.join(" ", words);
                if (!NO_COMMAND.matcher(line).matches()) {
                    checked.computeIfAbsent(words, AdviceTest::faults)
                            .forEach(fault -> refused.add("%s: coffer %s: %s%n".formatted(file, line, fault)));
                }
            }
        });
        assertThat(refused).isEmpty();
        assertThat(checked).hasSizeGreaterThan(500);
    }

    /** A host with the package has no {@code ./coffer}, and no host has a program {@code admin}. */
    @Test
    void theProductCallsTheProgramCoffer() {
        Pattern otherName = Pattern.compile("(?<!\\{@code )\\./coffer |'admin [a-z-]+ [a-z]");
        assertThat(TEXTS.keySet())
                .filteredOn(file -> PRODUCT.matcher(file).matches()
                        && otherName.matcher(TEXTS.get(file)).find())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Run 'coffer admin bucket rewind'.",
                "Run `coffer admin key disable ID --at-once`.",
                "    sudo coffer admin bucket rollback photos \\\n --yes # without a moment",
                "<code>coffer admin backup create --take-over --unencrypted</code>",
                "{@code coffer admin backup schedule PLACE --every 1h --last 24}",
                "x=$(./coffer admin backup expire %s --last many --key-file FILE)",
                "shell(\"coffer admin key create --account\", name(it), own && \"--mine\")"
            })
    void findsFaultyAdvice(String text) {
        assertThat(Advice.inText(Advice.withShellCalls(text)))
                .flatMap(AdviceTest::faults)
                .hasSize(1);
    }

    /** The command that the first words name. */
    private static CommandLine named(List<String> words) {
        CommandLine command = COFFER;
        for (String word : words) {
            if (!command.getSubcommands().containsKey(word)) {
                break;
            }
            command = command.getSubcommands().get(word);
        }
        return command;
    }

    private static List<String> faults(List<String> words) {
        CommandLine command = named(words);
        int named = command.getCommandSpec().qualifiedName().split(" ").length - 1;
        // Prose may name a command without its arguments.
        if (named == words.size() || (!command.getSubcommands().isEmpty() && isPlaceholder(words.get(named)))) {
            return List.of();
        }
        for (CommandLine level = command; level != null; level = level.getParent()) {
            level.getCommandSpec().parser().collectErrors(true).expandAtFiles(false);
        }
        boolean isOpen = words.getLast().equals(Advice.MORE);
        List<String> faults = new ArrayList<>();
        for (ParseResult level = COFFER.parseArgs(words.toArray(String[]::new));
                level != null;
                level = level.subcommand()) {
            level.errors().stream()
                    .filter(error -> !isExcused(error, isOpen))
                    .forEach(error -> faults.add(error.getMessage()));
            if (!isOpen && lacksPassphrase(level)) {
                faults.add("Give --key-file, or --unencrypted");
            }
        }
        return faults.stream().distinct().toList();
    }

    private static boolean isExcused(Exception error, boolean isOpen) {
        return switch (error) {
            case MissingParameterException _ -> isOpen;
            case UnmatchedArgumentException surplus ->
                surplus.getUnmatched().stream().allMatch(word -> word.matches(Advice.UNKNOWN + "+"));
            case ParameterException refusal -> refusal.getValue() != null && isPlaceholder(refusal.getValue());
            default -> false;
        };
    }

    /** The commands for a backup location check this only when they run. */
    private static boolean lacksPassphrase(ParseResult parsed) {
        return parsed.commandSpec().findOption("--unencrypted") != null
                && parsed.hasMatchedPositional(0)
                && !parsed.hasMatchedOption("--unencrypted")
                && !parsed.hasMatchedOption("--key-file");
    }

    private static boolean isPlaceholder(String word) {
        return PLACEHOLDER.matcher(word).matches();
    }
}
