package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.LifecycleRule;

/** The shared parts of the console's forms: they send exactly what they show, and only once. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class FormsIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;

    FormsIT(Store store) {
        this.store = store;
    }

    @Test
    void numbersAndSizesLoseNoCharacter() {
        String bucket = store.newBucket();
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket + "/settings")) {
            console.button("Edit: Lifecycle").click();
            Locator dialog = console.page().getByRole(AriaRole.DIALOG);
            console.button("Add rule").click();
            String warning = "can delete them as soon as you save";
            assertThat(dialog).not().containsText(warning);
            console.field("Delete older versions after (days)").fill("30");
            assertThat(dialog).containsText(warning);
            console.field("Larger than").pressSequentially("10 MB");
            console.field("Delete current versions").selectOption("days");
            console.field("Days").pressSequentially("1.5");
            assertThat(console.field("Document")).not().containsText(Pattern.compile("\"Days\": 1\\b"));
            console.button("Add rule").click();
            console.button("Save").click();
            assertThat(console.field("Days")).hasValue("1.5");
            assertThat(dialog).containsText("Enter a whole number.");
            assertThat(store.request("GET", "/" + bucket + "?lifecycle").send().status())
                    .isEqualTo(404);

            console.field("Days").fill("2");
            console.button("Save").click();
            assertThat(dialog).hasCount(0);
        }
        LifecycleRule rule = store.s3()
                .getBucketLifecycleConfiguration(get -> get.bucket(bucket))
                .rules()
                .getFirst();
        assertThat(rule.expiration().days()).isEqualTo(2);
        assertThat(rule.filter().objectSizeGreaterThan()).isEqualTo(10_000_000);
    }

    @Test
    void aDoubleClickDeletesOnce() {
        String bucket = store.newBucket();
        store.s3().putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(set -> set.status("Enabled")));
        store.s3().putObject(put -> put.bucket(bucket).key("plan"), RequestBody.fromString("plan"));
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            console.row("plan").getByRole(AriaRole.CHECKBOX).check();
            console.button("Delete").evaluate("button => { button.click(); button.click(); }");
            console.button("Undo").waitFor();
        }
        assertThat(store.s3().listObjectVersions(list -> list.bucket(bucket)).deleteMarkers())
                .hasSize(1);
    }

    @Test
    void aSlowDoubleClickDoesNotPressTheOppositeButton() {
        try (Console console = CHROMIUM.signedIn(store).go("/system/jobs")) {
            Page page = console.page();
            List<String> changes = new ArrayList<>();
            page.onRequest(request -> {
                if (request.method().equals("POST") && request.url().contains("/v1/jobs/")) {
                    changes.add(request.url().replaceAll(".*/", ""));
                }
            });
            console.button("Pause lifecycle").click();
            // The second half of the double click waits until the first change has ended, and follows the row to its
            // new place.
            console.button("Resume lifecycle").hover();
            page.mouse().down(new Mouse.DownOptions().setClickCount(2));
            page.mouse().up(new Mouse.UpOptions().setClickCount(2));
            console.link("lifecycle").click();
            assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Paused");
            assertThat(changes).containsExactly("pause");
        } finally {
            store.admin("POST", "/v1/jobs/lifecycle/resume").send();
        }
    }

    @Test
    void aFormIsSentOnceAndTakesBackWhatItNoLongerShows() {
        String user = store.freshName();
        try (Console console = CHROMIUM.signedIn(store).go("/people")) {
            Page page = console.page();
            List<String> changes = new ArrayList<>();
            page.onRequest(request -> {
                if (!request.method().equals("GET") && request.url().contains("/users")) {
                    changes.add(request.method() + " " + request.url().replaceAll(".*/", ""));
                }
            });
            List<Route> held = new ArrayList<>();
            page.route("**/users/*/policies/AmazonS3ReadOnlyAccess", held::add);
            console.button("Create user").click();
            console.field("Name").fill(user);
            for (String policy : List.of("AmazonS3FullAccess", "AmazonS3ReadOnlyAccess")) {
                console.field("Policies").click();
                page.getByRole(AriaRole.OPTION, new Page.GetByRoleOptions().setName(policy))
                        .click();
            }
            console.button("Create").evaluate("button => { button.click(); button.click(); }");
            page.waitForCondition(() -> !held.isEmpty());
            assertThat(console.button("Cancel")).isDisabled();
            console.button("Close").click();
            held.getFirst().abort();

            assertThat(console.button("Cancel")).isEnabled();
            console.field("Policies").press("Backspace");
            console.field("Policies").press("Backspace");
            console.button("Create").click();
            assertThat(console.find(AriaRole.HEADING, user)).isVisible();
            assertThat(changes)
                    .containsExactly(
                            "POST users",
                            "PUT AmazonS3FullAccess",
                            "PUT AmazonS3ReadOnlyAccess",
                            "DELETE AmazonS3FullAccess");
        }
    }
}
