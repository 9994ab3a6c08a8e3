package io.coffer.deploy.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ShellsIT} tests the names of a store, and the scripts in their shells. */
final class CompleterTest {
    private static Optional<List<String>> complete(String line) throws InterruptedException {
        TypedLine typed = TypedLine.parse(line, "");
        return new Completer(typed.words(), Duration.ofMillis(50)).complete(typed.current());
    }

    @ParameterizedTest
    @CsvSource({
        "A=b coffer admin --json bucket cr, create",
        "coffer admin bucket delete b --f, --force",
        "'coffer admin token create --role ', dataserver gateway host metaserver",
        "coffer admin domain add --kind=, --kind=delivery --kind=website",
        "coffer admin user operator ann re, read-only",
        "coffer admin rebalance plan --prefer sp, space spread",
        "coffer completion z, zsh"
    })
    void commandsOptionsAndChoicesAreCompleted(String line, String expected) throws InterruptedException {
        assertThat(complete(line)).contains(List.of(expected.split(" ")));
    }

    @Test
    void filesAreLeftToTheShell() throws InterruptedException {
        assertThat(complete("coffer admin apply sta")).isEmpty();
    }

    @Test
    void aSilentStoreGivesNoNames() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(complete("coffer admin --access-key a --secret-key b --admin http://127.0.0.1:"
                            + silent.getLocalPort() + " node drain "))
                    .contains(List.of());
        }
    }

    @Test
    void bashGetsOnlyTheTextThatItReplacesAndNeverCode() {
        assertThat(TypedLine.parse("coffer host:/d", ":").forBash(List.of("host:/d $(x)")))
                .containsExactly("/d\\ \\$\\(x\\)");
        assertThat(TypedLine.parse("coffer \"a", ":").forBash(List.of("a b", "a$(x)", "a\"")))
                .containsExactly("a b");
    }
}
