package io.coffer.deploy.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.shared.CommonCommands;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class HelpPagesTest {
    private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z-]+(?: [a-z-]+)?)  +[A-Z]");

    @ParameterizedTest
    @ValueSource(strings = {"", "admin"})
    void theHelpFitsOneScreenHoweverItIsAskedFor(String command) {
        Printed help = Printed.by(command + " --help");

        assertThat(help.exitCode()).isZero();
        assertThat(help.out().lines()).hasSizeBetween(10, 25).allMatch(line -> line.length() <= 80);
        assertThat(List.of(command + " -h", command + " help", "help " + command, command + " -hV"))
                .allSatisfy(line -> assertThat(Printed.by(line)).isEqualTo(help));
        assertThat(Printed.by(command)).isEqualTo(new Printed(2, "", help.out()));
    }

    @Test
    void everyCommandOfTheScreensExistsAndHasExamplesThatParse() {
        List<String> listed = Stream.of("", "admin ")
                .flatMap(parent -> LISTED.matcher(Printed.by(parent + "--help").out())
                        .results()
                        .map(found -> parent + found.group(1)))
                .filter(command -> !command.equals("admin"))
                .distinct()
                .toList();

        assertThat(listed).hasSizeBetween(18, 26);
        for (String command : listed) {
            String examples = CommonCommands.examples("coffer " + command).orElseThrow();
            assertThat(Printed.by(command + " --help").out())
                    .startsWith("Usage: coffer " + command)
                    .contains(examples);
            assertThat(examples).contains("  coffer " + command);
            examples.lines().filter(line -> line.startsWith("  ")).forEach(line -> {
                String[] words = Printed.words(line.replaceFirst("  coffer ", ""));
                CommandLine called = CommandTree.runnable(words)
                        .parseArgs(words)
                        .asCommandLineList()
                        .getLast();
                assertThat(called.getSubcommands()).as(line).isEmpty();
            });
        }
    }

    @Test
    void helpAllListsEveryCommandInGroups() {
        assertThat(Printed.by("--help-all").out()).contains("  setup ", "  gateway ", "  admin ", "--version");
        assertThat(Printed.by("admin --help-all").out())
                .containsSubsequence(
                        "Watch and troubleshoot:",
                        "  status ",
                        "Grant access:",
                        "  user ",
                        "Manage buckets:",
                        "--ca FILE")
                .doesNotContain("Commands:");
    }

    @Test
    void theOptionsOfTheConnectionDoNotBuryThoseOfACommand() {
        assertThat(Printed.by("admin bucket rollback --help").out())
                .startsWith("Usage: coffer admin bucket rollback BUCKET --to ")
                .containsSubsequence("  coffer admin bucket rollback backups", "Options:", "  --to ", "  --dry-run ")
                .contains("'coffer admin --help-all'")
                .doesNotContain("--session-token");
    }

    @Test
    void everyPageFitsTheWidthOfATerminal() {
        assertThat(tree(CommandTree.runnable().getCommandSpec())
                        .flatMap(command -> HelpPages.whole(command).lines()))
                .hasSizeGreaterThan(1000)
                .allMatch(line -> line.length() <= 80);
    }

    private static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().distinct().flatMap(child -> tree(child.getCommandSpec())));
    }
}
