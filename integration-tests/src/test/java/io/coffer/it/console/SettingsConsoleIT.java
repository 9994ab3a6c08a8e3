package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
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

    /** A node without TLS has none. */
    private static final String CERTIFICATES = """
            {"items": [{"kind": "TLS", "name": "s3.example", "node": "server", "expires": "2040-01-31T00:00:00Z",
                        "nextRenewal": "", "state": "VALID", "lastError": ""}]}""";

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
            assertThat(console.row("webhook: 127.0.0.1").locator("time")).isVisible();
            console.button("Send a test message").press("Enter");
            assertThat(console.text("The test message was sent.")).isVisible();
            assertThat(console.button("Send a test message")).isFocused();

            console.page().setViewportSize(390, 800);
            assertReadable(console.row("webhook: 127.0.0.1"), "server");
            assertReadable(console.go("/system/upgrade").find(AriaRole.TABLE, "Restarts"), "Cannot be spared");
            assertThat(console.page().locator("td[data-below=Reasons]")).isVisible();
            console.page()
                    .route(
                            "**/v1/certificates",
                            route -> route.fulfill(new Route.FulfillOptions().setBody(CERTIFICATES)));
            assertThat(console.go("/system/certificates").row("s3.example").locator("time"))
                    .isVisible();
            assertReadable(console.row("s3.example"), "Valid");
            console.go("/system/settings?do=audit-log");
            assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("Fixed by the configuration of");
            console.button("Close").click();
            console.button("Edit: alarms").click();
            console.field("warning-after").fill("1,5 hours");
            console.button("Test and save").click();
            assertReadable(console.row("alarms.warning-after"), "90");
            assertReadable(console.find(AriaRole.TABLE, "Settings in effect"), url + "/[hidden]");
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

    /** It shows the text, and none of its cells is hidden, cut or beyond the edge. */
    private static void assertReadable(Locator part, String text) {
        assertThat(part).containsText(text);
        assertThat((List<?>) part.evaluate("""
                        part => [...part.querySelectorAll('td, td div, td .name *')]
                          .filter(each => !each.checkVisibility() || each.scrollWidth > each.clientWidth + 1 || each.getBoundingClientRect().right > innerWidth)
                          .map(each => each.textContent).filter(Boolean)""")).isEmpty();
    }
}
