package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The commands of the hosts before and after their cluster is hardened. */
@Tag(Suite.CLUSTER)
final class HardenedHostsTest {
    @Test
    void setupOffersTheReviewAndARestartTakesOneCode(@TempDir Path directory) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/oathtool")), "needs oathtool");
        try (FakeHost first = new FakeHost(directory, "store-1");
                FakeHost second = new FakeHost(directory, "store-2");
                FakeHost third = new FakeHost(directory, "store-3")) {
            for (FakeHost host : List.of(first, second, third)) {
                host.mounted("A", "disks/1");
            }
            // Only a file of answers binds to loopback, and it asks nothing. So a person completes an interrupted run.
            first.failing = command -> command.startsWith("systemctl enable");
            assertThat(first.setup("--yes").exitCode()).isOne();
            first.failing = _ -> false;
            first.replies.add("y");
            String founded = succeed(first.setupByHand()).out();
            assertThat(founded).containsPattern("met +TLS").containsPattern("missing +A second factor");

            String seed = first.admin("second-factor", "enrol", "--json")
                    .json()
                    .path("seed")
                    .asString();
            String code = new String(
                    new ProcessBuilder("oathtool", "--totp", "--base32", seed)
                            .start()
                            .getInputStream()
                            .readAllBytes(),
                    StandardCharsets.UTF_8);
            JsonNode codes = succeed(first.admin("second-factor", "enrol", "--json", "--confirm", code))
                    .json()
                    .path("recoveryCodes");
            succeed(first.admin(
                    "safeguards",
                    "set",
                    "--second-factor=on",
                    "--approvals=on",
                    "--code",
                    codes.get(0).asString()));

            String line = founded.lines().toList().getLast();
            succeed(second.join("--yes", line));
            succeed(third.join("--yes", line));
            await().atMost(Duration.ofMinutes(2))
                    .until(() ->
                            second.admin("upgrade", "next", "store-2-gateway").exitCode() == 0);

            second.commands.clear();
            assertThat(second.restart().err()).contains("was not restarted", "COFFER_CODE");
            assertThat(second.commands).noneMatch(command -> command.startsWith("systemctl restart"));
            succeed(second.restart("--code", codes.get(1).asString()));
            assertThat(first.admin("host", "show", "store-2", "--json")
                            .json()
                            .at("/host/maintenanceUntil")
                            .asString())
                    .isEmpty();
            succeed(third.restart("--force"));
        }
    }

    private static FakeHost.Run succeed(FakeHost.Run run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }
}
