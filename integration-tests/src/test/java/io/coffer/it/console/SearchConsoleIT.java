package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** An operator switches the index of a bucket on, finds a file by its tag, and opens it. */
@OwnStore
@Tag(Suite.CONSOLE)
final class SearchConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aFileIsFoundByItsTag(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.open(process.admin())) {
            store.s3().createBucket(create -> create.bucket("photos"));
            Map.of(
                            "2026/Red cat.jpg",
                            "colour=dark%20red",
                            "2026/cat.jpg",
                            "colour=blue",
                            "dog.jpg",
                            "colour=dark%20red")
                    .forEach((key, tags) -> store.s3()
                            .putObject(
                                    put -> put.bucket("photos").key(key).tagging(tags), RequestBody.fromString(key)));
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/buckets/photos/search");
            console.link("Switch the index on").click();
            console.find(AriaRole.BUTTON, "Cancel").click();
            console.button("Switch on").click();
            console.assertAccessible();
            console.button("Switch on").click();
            assertThat(console.find(AriaRole.REGION, "Search index")).containsText("Ready: 3 files");

            console.link("Search").click();
            console.field("File name").fill("CAT");
            console.field("Tags").fill("colour=dark red, colour");
            console.button("Search").click();
            assertThat(console.row("Red cat.jpg")).containsText("colour=dark red");
            assertThat(console.row(".jpg")).hasCount(1);
            console.assertAccessible();

            console.field("Minimum size").fill("much");
            console.button("Search").click();
            assertThat(console.text("Enter a size with its unit")).isVisible();
            console.field("Minimum size").fill("1.5\u00a0KiB");
            console.button("Search").click();
            assertThat(console.text("No file meets all conditions")).isVisible();
            assertThat(console.button("Search")).isFocused();
            console.page().goBack();
            assertThat(console.field("Minimum size")).hasValue("");
            console.link("2026/Red cat.jpg").click();
            assertThat(console.field("Search by prefix")).isVisible();

            String ofMacOs = "Bu\u0308cher/Cafe\u0301.txt";
            store.s3().putObject(put -> put.bucket("photos").key(ofMacOs), RequestBody.fromString("menu"));
            console.go("/buckets/photos").link("dog.jpg").waitFor();
            console.field("Search by prefix").fill(" Bü ");
            assertThat(console.page().locator("tbody a")).hasText(new String[] {"Bu\u0308cher/"});
            console.link("Search").click();
            console.field("File name").fill(" Bücher/café ");
            console.field("Modified since").fill("2 hours ago");
            console.field("Modified before").fill("Jan 31, 2040");
            assertThat(console.text("Jan 31, 2040, 00:00:00")).isVisible();
            console.button("Search").click();
            assertThat(console.link(ofMacOs)).isVisible();

            // Only a suspension stops an index, and that would also end this session.
            console.page()
                    .route(
                            "**/v1/buckets/photos/search-index",
                            route -> route.fulfill(
                                    new Route.FulfillOptions()
                                            .setContentType("application/json")
                                            .setBody(
                                                    "{\"state\":\"ready\",\"indexedObjects\":3,\"waitingChanges\":1,\"failure\":\"It waits.\"}")));
            console.go("/buckets/photos/settings").page().reload();
            assertThat(console.find(AriaRole.REGION, "Search index")).containsText("It waits.");
        }
    }
}
