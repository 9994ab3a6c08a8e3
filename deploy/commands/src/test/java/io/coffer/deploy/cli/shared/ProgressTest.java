package io.coffer.deploy.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class ProgressTest {
    private final StringWriter err = new StringWriter();

    @Test
    void aTerminalGetsOneHarmlessLineThatIsErasedAtTheEnd() {
        try (Progress progress = new Progress(new PrintWriter(err), true)) {
            progress.show("at a\033[2J");
            progress.show("x".repeat(100));
        }

        assertThat(err.toString().split("\r\033\\[K", -1)).containsExactly("", "at a?[2J", "x".repeat(79), "");
    }

    @Test
    void aPipeGetsNothing() {
        try (Progress progress = new Progress(new PrintWriter(err), false)) {
            progress.show("half");
        }

        assertThat(err.toString()).isEmpty();
    }
}
