package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator of a single node tests a webhook, changes a log level and downloads the support bundle. */
@OwnStore
@Tag(Suite.CONSOLE)
final class MonitoringConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void theTabShowsAFailingWebhookAChangedLevelAndTheBundle(@TempDir Path directory) throws Exception {
        // Without a context it answers 404.
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.start();
        String url = "http://127.0.0.1:" + webhook.getAddress().getPort() + "/hook";
        try (StoreProcess store = StoreProcess.start(List.of(directory), Map.of("COFFER_ALARMS_WEBHOOK_URL", url));
                Console console = CHROMIUM.open(store.admin())) {
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/system/monitoring");
            console.button("Change a level").click();
            console.field("Logger").fill("io.cofer");
            console.button("Change").click();
            assertThat(console.text("no logger 'io.cofer'")).isVisible();
            console.assertAccessible();
            console.field("Logger").fill("io.coffer.gateway");
            console.button("Change").click();
            assertThat(console.row("io.coffer.gateway")).containsText("DEBUG");

            Download bundle = console.page()
                    .waitForDownload(() -> console.button("Download").click());
            try (ZipFile zip = new ZipFile(bundle.path().toFile())) {
                assertThat(zip.getInputStream(zip.getEntry("README.txt")))
                        .asString(StandardCharsets.UTF_8)
                        .contains("Nothing is missing.");
                assertThat(zip.getInputStream(zip.getEntry("nodes/server/log.txt")))
                        .asString(StandardCharsets.UTF_8)
                        .contains("the level of io.coffer.gateway is DEBUG")
                        .doesNotContain(StoreProcess.SECRET_KEY);
            }

            console.button("Send a test message").click();
            assertThat(console.row("webhook: 127.0.0.1")).containsText("127.0.0.1 answers with status 404");
            console.assertAccessible();
        } finally {
            webhook.stop(0);
        }
    }
}
