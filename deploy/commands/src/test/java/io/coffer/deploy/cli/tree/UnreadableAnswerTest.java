package io.coffer.deploy.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnreadableAnswerTest extends AdminCommandFixture {
    /** The first command is a class and the second a method, whose exceptions picocli wraps differently. */
    @ParameterizedTest
    @CsvSource({"status, status", "upgrade next, upgrade"})
    void theCommandFailsWithOneLine(String command, String route) {
        answers.put("GET /v1/" + route, "{\"version\":[]}");

        Printed printed = Printed.by("admin %s --admin %s --access-key ROOT --secret-key the-secret"
                .formatted(command, environment.get("COFFER_ADMIN")));

        assertThat(printed.exitCode()).isEqualTo(1);
        assertThat(printed.out()).isEmpty();
        assertThat(printed.err().lines())
                .containsExactly(
                        "coffer: this command cannot read the answer of the store: use the command of the store's release");
    }
}
