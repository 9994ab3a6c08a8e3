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

/** An operator gives a bucket an inventory, sees its report, and orders another one. */
@OwnStore
@Tag(Suite.CONSOLE)
final class InventoriesConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aBucketGetsAnInventory(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.open(process.admin())) {
            store.s3().createBucket(create -> create.bucket("photos"));
            store.s3().createBucket(create -> create.bucket("reports"));
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/buckets/photos/settings");
            console.button("Edit: Inventories").click();
            console.button("Add rule").click();
            console.field("Destination bucket").fill("reports");
            console.field("Name").fill("nightly");
            console.assertAccessible();
            console.button("Save").click();
            assertThat(console.find(AriaRole.REGION, "Inventories")).containsText("nightly: Up to date");

            store.s3().putBucketPolicy(put -> put.bucket("reports").policy("""
                    {"Statement": [{"Effect": "Deny", "Principal": {"Service": "s3.amazonaws.com"}, "Action": "s3:PutObject",
                     "Resource": "arn:aws:s3:::reports/*"}]}"""));
            console.go("/inventories");
            console.choose("photos/nightly", "Make a report now");
            assertThat(console.row("photos")).containsText("denies s3:PutObject");
            console.assertAccessible();
        }
    }
}
