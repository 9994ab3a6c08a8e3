package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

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

/** An operator pairs two stores, compares them, and ends the pairing after the loss of the other. */
@OwnStore
@Tag(Suite.CONSOLE)
final class PairConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aPairingIsStartedAndEnded(@TempDir Path here, @TempDir Path there) throws Exception {
        try (StoreProcess east = StoreProcess.start(List.of(here));
                StoreProcess west = StoreProcess.start(List.of(there));
                Store store = new Store(east.s3(), east.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.signedIn(store)) {
            store.s3().createBucket(create -> create.bucket("photos"));
            console.go("/pair").button("Pair with a cluster").click();
            console.field("S3 address of the other cluster").fill(west.s3().toString());
            console.field("Access key of an operator there").fill(StoreProcess.ACCESS_KEY);
            console.field("Secret key").fill("a mistyped secret");
            console.field("Admin address of the other cluster")
                    .fill(west.admin().toString());
            console.field("S3 address of this cluster").fill(east.s3().toString());
            console.button("Pair").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("SignatureDoesNotMatch");
            console.assertAccessible();
            console.field("Secret key").fill(StoreProcess.SECRET_KEY);
            console.button("Pair").click();
            assertThat(console.text("Up to date")).isVisible();
            assertThat(store.admin("POST", "/v1/buckets/photos/replication/stop")
                            .body("{}")
                            .send()
                            .text())
                    .contains("belongs to the pair");
            console.button("Compare now").click();
            assertThat(console.text("Identities and settings are equal")).isVisible();
            assertThat(console.text("No objects were compared")).isVisible();
            console.assertAccessible();

            west.kill();
            assertThat(console.text("Unreachable")).isVisible();
            console.button("End the pairing").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).isVisible();
            console.button("End the pairing").click();
            assertThat(console.text("The other site was not told")).isVisible();
            assertThat(console.text("Not paired")).isVisible();
        }
    }
}
