package io.coffer.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ShellHelpTest {
    @Test
    void theCompletionFallsBackToFileNames() {
        assertThat(ShellHelp.completion(Coffer.commands()).lines().filter(line -> line.matches("[^#]*o default.*")))
                .singleElement()
                .asString()
                .startsWith("complete -F _complete_coffer -o default coffer");
    }
}
