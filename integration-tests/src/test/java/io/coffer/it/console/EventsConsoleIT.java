package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator adds a webhook, gives a bucket a rule, and finds the events that wait for it. */
@OwnStore
@Tag(Suite.CONSOLE)
final class EventsConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aWebhookGetsTheEventsOfABucket(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Webhook hook = new Webhook();
                Console console = CHROMIUM.open(process.admin())) {
            store.s3().createBucket(create -> create.bucket("photos"));
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/events");
            console.button("Add a target").click();
            console.field("Name").fill("thumbnails");
            console.field("Address").fill(hook.url());
            console.field("Timeout").fill("0.75 minutes");
            console.assertAccessible();
            console.button("Save").click();
            assertThat(console.text("whsec_")).isVisible();
            console.page().keyboard().press("Escape");
            Assertions.assertThat(store.admin("GET", "/v1/event-targets").send().text())
                    .contains("\"timeout\":\"45 s\"");
            assertThat(console.row("thumbnails")).containsText("Idle");
            console.choose("thumbnails", "Send a test event");
            assertThat(console.text("The target has acknowledged the test event."))
                    .isVisible();

            console.go("/buckets/photos/settings");
            console.button("Edit: Notifications").click();
            console.button("Add rule").click();
            console.field("Suffix").fill(".jpg");
            console.assertAccessible();
            console.button("Save").click();
            assertThat(console.find(AriaRole.REGION, "Notifications")).containsText("thumbnails: s3:ObjectCreated:*");

            hook.answer(503);
            store.request("PUT", "/photos/cat.jpg").body("cat").send();
            store.request("PUT", "/photos/cat.txt").body("cat").send();
            console.go("/events");
            assertThat(console.row("photos")).containsText("answers with status 503");
            assertThat(console.row("Failing")).containsText("thumbnails");
            console.assertAccessible();
            hook.answer(200);
            Assertions.assertThat(hook.awaitEvents(1)).containsExactly("ObjectCreated:Put cat.jpg");
        }
    }
}
