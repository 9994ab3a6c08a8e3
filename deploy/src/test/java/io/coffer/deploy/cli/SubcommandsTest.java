package io.coffer.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommand;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SubcommandsTest {
    private static Set<String> readFor(String line) {
        return new AdminCommand().commandLine(line.split(" ")).getSubcommands().keySet();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node list", "--json node list", "--access-key user node list", "--ca=key node --help"})
    void onlyTheCommandThatIsCalledIsRead(String line) {
        assertThat(readFor(line)).contains("node").doesNotContain("user", "key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "--json",
                "--help node",
                "-h",
                "help node",
                "nodes list",
                "--unknown node",
                "@file",
                "--admin"
            })
    void allAreReadForHelpAndForMistakes(String line) {
        assertThat(readFor(line)).contains("node", "user", "key");
    }
}
