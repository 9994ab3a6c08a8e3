package io.coffer.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.config.ProgramVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CofferTest {
    @ParameterizedTest
    @ValueSource(strings = {"--version", "server -V", "cluster status --version", "admin kms key create -V"})
    void everyCommandPrintsTheVersion(String line) {
        PrintStream before = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(Coffer.run(line.split(" ", -1))).isZero();
        } finally {
            System.setOut(before);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .containsOnlyOnce("coffer " + ProgramVersion.text());
    }

    @Test
    void noCommandIsWrongUsage() {
        assertThat(Coffer.run()).isEqualTo(2);
    }

    @Test
    void helpIsACommand() {
        assertThat(Coffer.run("help")).isZero();
        assertThat(Coffer.run("help", "cluster")).isZero();
        assertThat(Coffer.run("admin", "help")).isZero();
        assertThat(Coffer.run("admin", "help", "bucket")).isZero();
        assertThat(Coffer.run("admin", "bucket", "help")).isZero();
        assertThat(Coffer.run("admin", "kms", "key", "help", "create")).isZero();
        assertThat(Coffer.run("cluster", "help")).isZero();
    }

    @Test
    void whatIsWrongStandsInTheLastLines() {
        PrintStream before = System.err;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            assertThat(Coffer.run("cluster", "status", "--jsn")).isEqualTo(2);
            assertThat(Coffer.run("admin", "accounts", "list")).isEqualTo(2);
            assertThat(Coffer.run("cluster")).isEqualTo(2);
        } finally {
            System.setErr(before);
        }
        List<String> lines = said.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(lines.getFirst()).startsWith("coffer: ").contains("--jsn");
        assertThat(lines).contains("coffer: There is no command 'accounts'");
        assertThat(lines.get(lines.size() - 2)).isEqualTo("coffer: Missing required command");
        assertThat(lines.getLast()).isEqualTo("See 'coffer cluster --help'");
    }

    @ParameterizedTest
    @CsvSource({
        "status, coffer admin status",
        "version, coffer --version",
        "setpu, coffer setup",
        "admin accounts, coffer admin account",
        "admin bucket craete, coffer admin bucket create",
        "admin bucket list --jsn, --json",
        "admin bucket delte,",
        "admin bucket delete b --forc,",
        "admin node udrain, coffer admin node undrain",
        "admin disk add, coffer disk add",
        "admin config get, coffer admin config show",
        "admin bucket make,"
    })
    void onlyNearAndHarmlessWordsAreSuggested(String line, @Nullable String meant) {
        PrintStream before = System.err;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            assertThat(Coffer.run(line.split(" "))).isEqualTo(2);
        } finally {
            System.setErr(before);
        }
        assertThat(said.toString(StandardCharsets.UTF_8).lines().filter(text -> text.startsWith("Did you")))
                .containsExactlyElementsOf(meant == null ? List.of() : List.of("Did you mean '" + meant + "'?"));
    }

    @Test
    void lsMeansList() {
        String[] words = {"admin", "node", "ls"};
        assertThat(Coffer.runnable(words)
                        .parseArgs(words)
                        .asCommandLineList()
                        .getLast()
                        .getCommandName())
                .isEqualTo("list");
    }

    @Test
    void anUnknownCommandIsWrongUsage() {
        assertThat(Coffer.run("make-coffee")).isEqualTo(2);
    }

    @Test
    void anAdminCommandWithoutAServerFails() {
        assertThat(Coffer.run(
                        "admin", "status", "--admin", "http://127.0.0.1:1", "--access-key", "a", "--secret-key", "b"))
                .isEqualTo(1);
        assertThat(Coffer.run("admin")).isEqualTo(2);
    }
}
