package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.json.JsonMapper;

final class JsonOutputTest extends AdminCommandFixture {
    /** They follow the store until they are interrupted, or print one document on each line. */
    private static final Set<String> STREAMS = Set.of("verify", "volume lost", "trace");

    /** The server answers every call with an empty success, which lets the commands without a result succeed. */
    @Test
    void everyCommandThatSucceedsPrintsOneDocumentOrNothing() {
        int succeeded = 0;
        for (CommandSpec command : leaves(new AdminCommand().commandLine()).toList()) {
            String name = command.qualifiedName().substring("admin ".length());
            // Other commands read standard input, or write files.
            if (STREAMS.contains(name)
                    || !name.matches(
                            ".*\\b(delete|enable|disable|add|remove|attach|detach|drain|pause|resume|start|stop|set)")
                    || name.startsWith("backup")) {
                continue;
            }
            List<String> words = Stream.of(
                            Stream.of(name.split(" ")),
                            command.positionalParameters().stream()
                                    .filter(ArgSpec::required)
                                    .map(_ -> "x"),
                            Stream.of("--json"))
                    .flatMap(part -> part)
                    .toList();
            out.getBuffer().setLength(0);
            if (run(words.toArray(String[]::new)) == 0) {
                succeeded++;
                assertThat(out.toString().lines())
                        .as(name)
                        .hasSizeLessThan(2)
                        .allSatisfy(JsonMapper.shared()::readTree);
            }
        }
        assertThat(succeeded).isGreaterThan(25);
    }

    @Test
    void waitingForAForcedDeletionEndsWithTheLockedVersions() {
        answers.put("DELETE /v1/buckets/old?force=true", "{\"bucket\":\"old\",\"state\":\"RUNNING\"}");
        answers.put(
                "GET /v1/purges",
                "{\"items\":[{\"bucket\":\"other\",\"state\":\"RUNNING\"},{\"bucket\":\"old\",\"state\":\"LOCKED\"}]}");

        assertThat(run("bucket", "delete", "old", "--force", "--wait", "--json"))
                .isOne();
        assertThat(out.toString()).isEqualTo("{\"bucket\":\"old\",\"state\":\"LOCKED\"}\n");
    }

    @Test
    void theHeadingOfASizeNamesNoUnit() {
        answers.put("GET /v1/metaservers?splits=true", "{\"items\":[{\"sizeBytes\":64614}]}");

        assertThat(run("metaserver", "list")).isZero();
        assertThat(out.toString()).contains("SIZE ", "63.1 KiB").doesNotContain("BYTES");
    }

    private static Stream<CommandSpec> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec())
                : command.getSubcommands().values().stream().flatMap(JsonOutputTest::leaves);
    }
}
