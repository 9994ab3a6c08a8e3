package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConfirmationTest extends AdminCommandFixture {
    @ParameterizedTest
    @ValueSource(strings = {"", "n", "yes please"})
    void onlyYesLetsTheCommandProceed(String answer) {
        type(answer);
        assertThat(run("key", "delete", "K\033")).isOne();
        assertThat(questions).containsExactly("Delete the key K?? [y/N] ");
        assertThat(err.toString()).isEqualTo("nothing was changed");
        assertThat(requests).isEmpty();

        type(" Y");
        assertThat(run("key", "delete", "K")).isZero();
        assertThat(requests).containsExactly("DELETE /v1/keys/K");
    }

    @Test
    void scriptsJsonAndYesGetNoQuestion() {
        assertThat(run("key", "delete", "K")).isZero();
        type("n");
        assertThat(run("key", "delete", "K", "--json")).isZero();
        assertThat(run("key", "delete", "K", "--yes")).isZero();
        assertThat(questions).isEmpty();
        assertThat(requests).hasSize(3);
    }
}
