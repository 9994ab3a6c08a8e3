package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The frame of the console: its size and its languages. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class FirstPageIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final String LOADED = "performance.getEntries().filter(entry => 'transferSize' in entry)";

    @Test
    void theListOfBucketsTakesUnder300KilobytesFromItsOwnAddress(Store root) {
        try (Store store = root.newAccount();
                Console console = CHROMIUM.signedIn(store)) {
            String bucket = store.newBucket();
            assertThat(console.go("/buckets").link(bucket)).isVisible();
            console.page().evaluate("document.fonts.ready.then(() => 0)");

            Number bytes =
                    (Number) console.page().evaluate(LOADED + ".reduce((sum, entry) => sum + entry.transferSize, 0)");
            assertThat(bytes.intValue()).isBetween(100_000, 300_000);
            assertThat((List<?>) console.page().evaluate(LOADED + ".map(entry => entry.name)"))
                    .allMatch(url ->
                            url.toString().startsWith(store.adminEndpoint().toString()));
        }
    }

    @ParameterizedTest
    @CsvSource({"de-CH, Sicherheit", "ko-KR, 보안", "fr-FR, Security"})
    void theLanguageFollowsTheBrowser(String locale, String title, Store store) {
        try (Console console = CHROMIUM.open(store.adminEndpoint(), options -> options.setLocale(locale))) {
            console.signIn(store.accessKey(), store.secretKey()).go("/security");
            assertThat(console.find(AriaRole.HEADING, title)).isVisible();
        }
    }
}
