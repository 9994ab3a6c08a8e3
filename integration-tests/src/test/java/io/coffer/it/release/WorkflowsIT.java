package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.coffer.common.suite.Suite;
import io.coffer.rules.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The workflows in {@code .github}, as far as they can be checked without GitHub. */
@Tag(Suite.RELEASE)
class WorkflowsIT {
    private static final Path ROOT = Checkout.directory();

    @Test
    void actionlintFindsNothing() throws Exception {
        String installed = Release.run(ROOT, Map.of(), "bash", "-c", "type -p actionlint micromamba || true");
        assumeFalse(installed.isEmpty(), "neither actionlint nor micromamba is installed");
        assertThat(Release.run(ROOT, Map.of(), ".ci/tool", "actionlint", "-verbose"))
                .contains("Found 0 errors");
    }

    @Test
    void aReleaseWaitsForTheFastTiersAndTheSlowGroups() throws Exception {
        assertThat(Files.readString(ROOT.resolve(".github/workflows/release.yml")))
                .contains(
                        "  slow:\n    uses: ./.github/workflows/slow.yml\n",
                        "  draft:\n    needs: [tests, slow, build]\n");
    }

    @Test
    void theyOnlyReadByDefaultAndRunOnlyTheScriptsOfTheProject() throws Exception {
        try (Stream<Path> workflows = Files.list(ROOT.resolve(".github/workflows"))) {
            assertThat(workflows).isNotEmpty().allSatisfy(workflow -> {
                String text = Files.readString(workflow);
                assertThat(text).contains("\npermissions:\n  contents: read\n\n");
                assertThat(text.lines().filter(line -> line.matches("[ -]*run:.*")))
                        .isNotEmpty()
                        .allMatch(line -> line.matches("[ -]*run: (sudo \\S+ )?\\.ci/[^;&|]+"));
            });
        }
    }
}
