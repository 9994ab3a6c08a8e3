package io.coffer.it.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.coffer.it.store.Store;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The browser of one test class: {@code @AutoClose static final Chromium CHROMIUM = new Chromium()}. Its tests are skipped without Debian's package. */
public final class Chromium implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/bin/chromium");

    /** A shorter one, such as {@code -Dcoffer.patience=10000}, lets a test that is being written fail sooner. */
    private static final int PATIENCE_MILLIS = Integer.getInteger("coffer.patience", 60_000);

    private @Nullable Playwright playwright;
    private @Nullable Browser browser;

    /** Opens the store's console in a new profile, signed in with the store's key pair. */
    public Console signedIn(Store store) {
        return open(store.adminEndpoint()).signIn(store.accessKey(), store.secretKey());
    }

    /** Opens a new profile without a session, in dark mode. No page is loaded yet. */
    public Console open(URI console) {
        return open(console, UnaryOperator.identity());
    }

    public Console open(URI console, UnaryOperator<Browser.NewContextOptions> changes) {
        var options = new Browser.NewContextOptions()
                .setViewportSize(1280, 800)
                .setLocale("en-US")
                .setColorScheme(ColorScheme.DARK)
                .setReducedMotion(ReducedMotion.REDUCE);
        var context = browser().newContext(changes.apply(options));
        context.setDefaultTimeout(PATIENCE_MILLIS);
        return new Console(context, console);
    }

    private Browser browser() {
        assumeTrue(Files.isExecutable(PROGRAM), "chromium is not installed");
        if (browser == null) {
            PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
            playwright = Playwright.create(
                    new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
            browser = playwright
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(PROGRAM)
                            .setArgs(
                                    List.of("--disable-gpu", "--disable-quic", "--disable-sync", "--no-proxy-server")));
        }
        return browser;
    }

    @Override
    public void close() {
        if (playwright != null) {
            playwright.close();
        }
    }
}
