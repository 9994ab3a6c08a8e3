package io.coffer.deploy.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommand;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class SubcommandsTest {
    private static Set<String> readFor(String line, String... path) {
        CommandLine command = new AdminCommand().commandLine(line.split(" "));
        for (String name : path) {
            command = command.getSubcommands().get(name);
        }
        return command.getSubcommands().keySet();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node list", "--json node list", "--access-key user node list", "--ca=key node --help"})
    void onlyTheCommandThatIsCalledIsRead(String line) {
        assertThat(readFor(line)).contains("node").doesNotContain("user", "key");
    }

    @Test
    void aSubjectReadsOnlyTheCommandThatIsCalledUnlessItIsAskedForHelp() {
        assertThat(readFor("key list", "key")).containsExactly("list");
        assertThat(readFor("--json bucket view list b", "bucket"))
                .contains("view")
                .doesNotContain("list");
        assertThat(readFor("key --help", "key")).contains("list", "create");
        assertThat(readFor("key lsit", "key")).contains("list", "create");
        assertThat(readFor("", "bucket", "view")).contains("list", "create");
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
