package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class ShingledDrivesTest {
    @Test
    void aShingledDriveIsTakenOnlyByNameAndWithAWarning(@TempDir Path directory) throws IOException {
        FakeHost host = new FakeHost(directory, "store-1");
        host.device("CMR").put("zoned", "none");
        assertThat(host.setup("--dry-run", "--json", "--format=all").out()).doesNotContain("shingled");
        host.device("SMR").put("zoned", "host-managed");

        JsonNode all = host.setup("--dry-run", "--json", "--format=all").json();
        JsonNode named = host.setup("--dry-run", "--json", "--format=CMR,SMR").json();

        assertThat(all.findValuesAsString("action")).containsOnlyOnce("format");
        assertThat(named.findValuesAsString("action")).containsSubsequence("format", "format");
        assertThat(List.of(all, named)).allMatch(plan -> plan.toString().contains("is shingled"));
    }
}
