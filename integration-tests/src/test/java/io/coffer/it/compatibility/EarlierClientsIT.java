package io.coffer.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.upgrade.EarlierRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jobs of stock clients, and the commands of the README and the manual, as earlier releases have them. */
@OwnStore
@Tag(Suite.COMPATIBILITY)
class EarlierClientsIT {
    /** The script prints a line for each job, and below it the indented output of a failed one. */
    private static final Pattern JOB = Pattern.compile("(?m)^(ok|FAILED|skipped) +(\\w+)(.*\\n(?: {4}.*\\n)*+)");

    @TempDir
    private Path directory;

    @AutoClose
    private EarlierCheckout checkout;

    @ParameterizedTest
    @CsvSource({"0.3.0, " + EarlierRelease.THIRD, "0.4.0, " + EarlierRelease.FOURTH})
    void theyWorkWithThisProgram(String release, String commit) throws Exception {
        checkout = EarlierCheckout.of(commit, directory);

        String output = checkout.run(
                        List.of(checkout.tests().resolve("clients/run").toString()), Map.of("CLIENTS_MIB", "16"))
                .output();

        System.out.print(output);
        assertThat(output).containsPattern("clients: [1-9]\\d* passed");
        List<MatchResult> jobs = JOB.matcher(output).results().toList();
        Differences.requireExactly(
                release,
                jobs.stream().map(job -> "clients." + job.group(2)).toList(),
                jobs.stream()
                        .filter(job -> !job.group(1).equals("ok"))
                        .map(job -> new Differences.Failure("clients." + job.group(2), job.group(3)))
                        .toList());
    }
}
