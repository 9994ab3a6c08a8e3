package io.coffer.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.it.conformance.SuiteResults.Case;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every recorded release has its conformance report, and the newest one agrees with the recorded run and the list of expected failures. */
final class ConformancePageTest {
    private static final SuiteResults SAMPLE = new SuiteResults(
            "2.0.0",
            "abc",
            "boto3 1",
            List.of("An adaptation."),
            List.of(
                    new Case("S3", "test_a", SuiteResults.PASSED, ""),
                    new Case("S3", "test_b", SuiteResults.FAILED, ""),
                    new Case("S3", "test_c", SuiteResults.FAILED, ""),
                    new Case("STS", "test_d", SuiteResults.FAILED, ""),
                    new Case("STS", "test_e", SuiteResults.NOT_RUN, "Too slow")));

    private static final String LIST = """
            | `test_b` | suite | Ceph's own |
            | `test_c` | suite | Ceph's own |
            | `test_d` | Coffer | Missing |
            """;

    @Test
    void everyRecordedReleaseHasAReport() throws IOException {
        String page = ConformanceReport.page();
        try (Stream<Path> lists = Files.list(Checkout.directory().resolve("deploy/surface"))) {
            assertThat(lists.map(list -> list.getFileName().toString().replace(".txt", "")))
                    .filteredOn(name -> name.matches("\\d.*"))
                    .isNotEmpty()
                    .filteredOn(release -> !page.contains("\n" + ConformanceReport.HEADING + release + "\n"))
                    .as("releases without a report: see docs/internals/testing.md#record-a-release")
                    .isEmpty();
        }
    }

    @Test
    void theNewestReportIsThatOfTheRecordedRun() throws IOException {
        ConformanceReport.assertCurrent();
    }

    @Test
    void aReportCountsEveryCaseAndReplacesOnlyThatOfItsRelease() {
        String page = new ConformanceReport(SAMPLE, LIST)
                .placedIn("# Title\n\n## Release 2.0.0\n\nStale.\n\n## Release 1.0.0\n\nEarlier.\n");

        assertThat(page)
                .startsWith("# Title\n\n## Release 2.0.0\n")
                .doesNotContain("Stale")
                .contains(
                        "| S3 | 3 | 1 | 2 | 0 | 0 |",
                        "| **All** | 5 | 1 | 2 | 1 | 1 |",
                        "| S3 | Failed: the suite differs | 2 | Ceph's own |",
                        "| STS | Failed: Coffer differs | 1 | Missing |",
                        "| STS | Not run | 1 | Too slow |",
                        "- An adaptation.")
                .endsWith("|\n\n## Release 1.0.0\n\nEarlier.\n");
    }

    @Test
    void aListThatDisagreesWithTheRunGivesNoReport() {
        assertThatThrownBy(() -> new ConformanceReport(SAMPLE, LIST + "| `test_a` | suite | Passes |\n"))
                .hasMessageContaining("test_a");
        assertThatThrownBy(() -> new ConformanceReport(SAMPLE, LIST.replace("`test_d`", "gone")))
                .hasMessageContaining("test_d");
    }
}
