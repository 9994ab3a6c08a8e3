package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup on the data disks and its key, on the page of metadata backups. */
@OwnCluster
@Tag(Suite.CONSOLE)
final class RecoveryKeyConsoleIT {
    @AutoClose
    private static final Chromium CHROMIUM = new Chromium();

    @Test
    void theKeyIsShownConfirmedAndReplaced(@TempDir Path temp) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.startNodes(temp, 1, "replica-1");
                Store store = cluster.client()) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(cluster.adminStatus(0)
                                    .at("/diskBackup/lastVerified")
                                    .asString())
                            .isNotEmpty());
            try (Console console = CHROMIUM.signedIn(store)) {
                console.go("/backups");
                Locator section = console.find(AriaRole.REGION, "Backup on the data disks");
                assertThat(section).containsText("Nobody has it yet");
                assertThat(section).containsText("node-1");
                console.assertAccessible();

                console.go("/overview").link("Set up the recovery key").click();
                assertThat(console.find(AriaRole.HEADING, "Create the recovery key"))
                        .isVisible();
                console.button("Cancel").click();

                String first = show(console, "Create the recovery key");
                assertThat(section).containsText("Not confirmed");
                confirm(console, first);
                assertThat(section).containsText("Confirmed as stored elsewhere");

                String second = show(console, "Replace the recovery key");
                assertThat(second).isNotEqualTo(first);
                assertThat(section).containsText("A new key waits");
                confirm(console, first);
                assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("is the earlier recovery key");
                console.button("Cancel").click();
                assertThat(section).containsText("A new key waits");
                confirm(console, second);
                assertThat(section).containsText("Confirmed as stored elsewhere");
                assertThat(console.page().locator("main:focus-within")).isVisible();
            }
        }
    }

    private static String show(Console console, String button) {
        console.button(button).click();
        console.button("Cancel").waitFor();
        console.button(button).click();
        String key = console.find(AriaRole.FIGURE, "Recovery key").innerText().strip();
        console.assertAccessible();
        console.button("Close").click();
        return key;
    }

    private static void confirm(Console console, String key) {
        console.button("Confirm the recovery key").click();
        console.field("Recovery key").fill(key);
        console.assertAccessible();
        console.button("Confirm the recovery key").click();
    }
}
