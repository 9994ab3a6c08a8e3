package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A provider gives the console its own look. */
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
