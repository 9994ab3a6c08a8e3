package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A provider and its resellers give the console their own looks. */
@OwnStore
@Tag(Suite.CONSOLE)
final class BrandingIT {
    private static final String LOGO =
            "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 2 2'><circle cx='1' cy='1' r='1'/>%s</svg>";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void visitorsSeeTheProvidersNameAndLogoInAReadableColour(@TempDir Path directory) throws Exception {
        try (StoreProcess store = StoreProcess.start(List.of(directory));
                Console console = CHROMIUM.open(store.admin());
                Console visitor = CHROMIUM.open(store.admin())) {
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/system/branding");
            console.button("Edit").click();
            console.field("Product name").fill("<b>Tresor</b>");
            console.field("Accent colour").fill("#ffff00");
            saveWithLogo(console, LOGO.formatted("<script>1</script>"));
            assertThat(console.text("must not contain the element script")).isVisible();
            console.assertAccessible();
            saveWithLogo(console, LOGO.formatted(""));
            assertThat(console.page().locator("header").first()).containsText("<b>Tresor</b>");
            console.assertAccessible();

            visitor.page()
                    .addInitScript(
                            "new MutationObserver(() => { window.flashed ||= /Coffer/.test(document.title + document.body?.innerText); })"
                                    + ".observe(document, {childList: true, subtree: true})");
            visitor.go("/buckets");
            assertThat(visitor.text("<b>Tresor</b>")).isVisible();
            assertThat(visitor.page().locator("link[rel=icon]"))
                    .hasAttribute("href", Pattern.compile("^data:image/svg\\+xml;base64,"));
            assertThat(visitor.page().evaluate("window.flashed")).isEqualTo(false);
            visitor.assertAccessible();

            console.button("Restore the default").click();
            assertThat(console.page().locator("header").first()).containsText("Coffer");
            console.button("Undo").click();
            assertThat(console.page().locator("header").first()).containsText("Tresor");
        }
    }

    /** Chromium resolves every name below {@code localhost} to the loopback address. */
    @Test
    void aResellersPeopleAndVisitorsSeeItsBranding(@TempDir Path directory) throws Exception {
        try (StoreProcess store = StoreProcess.start(List.of(directory));
                Console operator = CHROMIUM.open(store.admin());
                Console reseller = CHROMIUM.open(store.admin());
                Console visitor = CHROMIUM.open(URI.create(
                        "http://console.mall.localhost:" + store.admin().getPort()))) {
            String url = store.admin().toString();
            CofferCommand.admin(url, "branding", "set", "--name", "Provider");
            CofferCommand.admin(url, "tenant", "create", "mall");
            CofferCommand.admin(url, "account", "create", "shop", "--tenant", "mall");
            JsonNode key = CofferCommand.admin(url, "key", "create", "--account", "shop");

            operator.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/tenants/tenant?name=mall");
            operator.button("Edit the branding").click();
            operator.field("Product name").fill("Mall Vault");
            operator.field("Accent colour").fill("#0b7285");
            saveWithLogo(operator, LOGO.formatted(""));
            assertThat(operator.button("Restore the default")).isVisible();
            operator.button("Edit the host names").click();
            operator.field("Host names").fill("console.mall.localhost files.mall.localhost");
            operator.button("Save").click();
            assertThat(operator.text("console.mall.localhost, files.mall.localhost"))
                    .isVisible();
            assertThat(operator.page().locator("header").first()).containsText("Provider");
            operator.assertAccessible();

            assertThat(visitor.go("/buckets").text("Sign in to Mall Vault")).isVisible();
            assertThat(reseller.go("/buckets").text("Sign in to Provider")).isVisible();
            reseller.signIn(
                    key.path("accessKey").asString(), key.path("secretKey").asString());
            reseller.page().reload();
            assertThat(reseller.page().locator("header").first()).containsText("Mall Vault");

            CofferCommand.admin(url, "branding", "set", "--tenant", "mall", "--name", "Mall Safe");
            reseller.page().reload();
            assertThat(reseller.page().locator("header").first()).containsText("Mall Safe");
            CofferCommand.admin(url, "branding", "set-hosts", "--tenant", "mall", "");
            visitor.page().reload();
            assertThat(visitor.text("Sign in to Provider")).isVisible();
        }
    }

    private static void saveWithLogo(Console console, String svg) {
        console.page()
                .waitForFileChooser(() -> console.button("Choose a file").click())
                .setFiles(new FilePayload("logo.svg", "image/svg+xml", svg.getBytes(StandardCharsets.UTF_8)));
        assertThat(console.find(AriaRole.IMG, "Logo"))
                .hasAttribute(
                        "src",
                        "data:image/svg+xml;base64,"
                                + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8)));
        console.button("Save").click();
    }
}
