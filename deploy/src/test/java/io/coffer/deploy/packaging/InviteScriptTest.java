package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script that makes the join tokens of the Compose file, with shell functions in place of the programs that it calls. */
final class InviteScriptTest {
    private static final String PROGRAMS = """
            ready() { echo "asked $1:$2"; }
            coffer() { echo "new $5"; }
            """;

    @TempDir
    private Path tokens;

    @Test
    void anExistingClusterStartsWithoutWaitingForItsFirstMetaserver() throws Exception {
        Files.writeString(tokens.resolve("m2"), "old");
        Files.writeString(tokens.resolve("g1"), "old");

        assertThat(invite()).isEmpty();
    }

    @Test
    void aMissingTokenIsMadeOnceTheMetaserverIsReady() throws Exception {
        Files.writeString(tokens.resolve("m2"), "old");

        assertThat(invite()).contains("asked m1:9102");

        assertThat(tokens.resolve("m2")).hasContent("old");
        assertThat(tokens.resolve("g1")).hasContent("new gateway");
    }

    private String invite() throws Exception {
        String script = PROGRAMS + Files.readString(Path.of("docker/invite")).replace("/tokens/", "./");
        Process process = new ProcessBuilder(
                        "bash", "-c", script, "invite", "m1", "9102", "metaserver", "m2", "gateway", "g1")
                .directory(tokens.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
