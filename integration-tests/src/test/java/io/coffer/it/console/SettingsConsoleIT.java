package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The form for the settings of the cluster. */
@OwnStore
@Tag(Suite.CONSOLE)
final class SettingsConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void anOperatorTestsSavesAndRemovesAWebhook(@TempDir Path directory) throws Exception {
        HttpServer hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        hook.createContext("/right", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        hook.start();
        String url = "http://127.0.0.1:" + hook.getAddress().getPort();
        try (StoreProcess store = StoreProcess.start(List.of(directory), Map.of("COFFER_AUDIT_SYSLOG_ADDRESS", ""));
                Console console = CHROMIUM.open(store.admin())) {
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/system/settings");
            assertThat(console.button("Edit: audit.webhook")).isDisabled();
            console.assertAccessible();
            console.go("/system/monitoring").button("Alarms by webhook").click();
            assertThat(console.field("url")).isFocused();
            console.field("url").fill(url + "/wrong");
            console.button("Test and save").click();
            assertThat(console.text("answers with status 404")).isVisible();
            console.assertAccessible();
            console.field("url").fill(url + "/right");
            console.button("Test and save").click();
            assertThat(console.row("webhook: 127.0.0.1")).isVisible();
            console.go("/system/settings");
            assertThat(console.row("Alarms by webhook")).containsText("Set");
            assertThat(console.text(url + "/[hidden]")).isVisible();

            console.button("Edit: alarms.webhook").click();
            console.field("Remove all stored values of this section").check();
            console.button("Remove").click();
            assertThat(console.text(url + "/[hidden]")).isHidden();
        } finally {
            hook.stop(0);
        }
    }
}
