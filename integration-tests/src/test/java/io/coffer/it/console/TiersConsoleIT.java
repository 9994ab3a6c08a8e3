package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator defines a remote tier in the store itself, recalls it and removes it. */
@OwnStore
@Tag(Suite.CONSOLE)
final class TiersConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aClassIsAddedRecalledAndRemoved(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.signedIn(store)) {
            store.s3().createBucket(create -> create.bucket("cold"));
            store.admin("PUT", "/v1/remotes/self")
                    .body("{\"endpoint\": \"%s\", \"accessKey\": \"%s\", \"secretKey\": \"%s\"}"
                            .formatted(store.endpoint(), store.accessKey(), store.secretKey()))
                    .send();
            console.go("/tiers").button("Add a class").click();
            console.field("Name").fill("warm");
            console.field("Place").fill("mistyped/cold/warm");
            console.button("Save").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("'mistyped'");
            console.assertAccessible();
            console.field("Place").fill("self/cold/warm");
            console.button("Save").click();
            assertThat(console.row("WARM")).containsText("Active");
            console.assertAccessible();

            confirm(console, "Recall");
            assertThat(console.row("WARM")).containsText("Recalled");
            confirm(console, "Remove");
            assertThat(console.text("Being removed").or(console.text("No storage classes")))
                    .isVisible();
        }
    }

    private static void confirm(Console console, String action) {
        console.choose("WARM", action);
        console.field("Type “WARM” to confirm").fill("WARM");
        console.button(action).click();
        assertThat(console.page().getByRole(AriaRole.DIALOG)).isHidden();
    }
}
