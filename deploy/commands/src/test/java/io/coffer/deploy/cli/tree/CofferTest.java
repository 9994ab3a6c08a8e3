package io.coffer.deploy.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.config.ProgramVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CofferTest {
    @ParameterizedTest
    @ValueSource(strings = {"--version", "server -V", "cluster status --version", "admin kms key create -V"})
    void everyCommandPrintsTheVersion(String line) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(CommandTree.run(line.split(" ", -1))).isZero();
        } finally {
            System.setOut(before);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .containsOnlyOnce("coffer " + ProgramVersion.text());
    }

    @Test
    void noCommandIsWrongUsage() {
        assertThat(CommandTree.run()).isEqualTo(2);
    }

    @Test
    void helpIsACommand() {
        assertThat(CommandTree.run("help")).isZero();
        assertThat(CommandTree.run("help", "cluster")).isZero();
        assertThat(CommandTree.run("admin", "help")).isZero();
        assertThat(CommandTree.run("admin", "help", "bucket")).isZero();
        assertThat(CommandTree.run("admin", "bucket", "help")).isZero();
        assertThat(CommandTree.run("admin", "kms", "key", "help", "create")).isZero();
        assertThat(CommandTree.run("cluster", "help")).isZero();
    }

    @Test
    void whatIsWrongStandsInTheLastLines() {
        PrintStream before = System.err;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            assertThat(CommandTree.run("cluster", "status", "--jsn")).isEqualTo(2);
            assertThat(CommandTree.run("admin", "accounts", "list")).isEqualTo(2);
            assertThat(CommandTree.run("cluster")).isEqualTo(2);
        } finally {
            System.setErr(before);
        }
        List<String> lines = said.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(lines.getFirst()).startsWith("coffer: ").contains("--jsn");
        assertThat(lines).contains("coffer: There is no command 'accounts'");
        assertThat(lines.get(lines.size() - 2)).isEqualTo("coffer: Missing required command");
        assertThat(lines.getLast()).isEqualTo("See 'coffer cluster --help'");
    }

    @Test
    void lsMeansList() {
        String[] words = {"admin", "node", "ls"};
        assertThat(CommandTree.runnable(words)
                        .parseArgs(words)
                        .asCommandLineList()
                        .getLast()
                        .getCommandName())
                .isEqualTo("list");
    }

    @Test
    void anUnknownCommandIsWrongUsage() {
        assertThat(CommandTree.run("make-coffee")).isEqualTo(2);
    }

    @Test
    void anAdminCommandWithoutAServerFails() {
        assertThat(CommandTree.run(
                        "admin", "status", "--admin", "http://127.0.0.1:1", "--access-key", "a", "--secret-key", "b"))
                .isEqualTo(1);
        assertThat(CommandTree.run("admin")).isEqualTo(2);
    }
}
