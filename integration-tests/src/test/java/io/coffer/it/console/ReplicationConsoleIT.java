package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/** An operator adds the store as its own remote, replicates a bucket to it, and adopts buckets from it. */
@OwnStore
@Tag(Suite.CONSOLE)
final class ReplicationConsoleIT {
    private static final String MARKUP = "<img src=x>.txt";
    private static final String REPLICATION = "photos → self/copies";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void bucketsAreReplicatedAndAdopted(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.open(process.admin())) {
            for (String bucket : List.of("photos", "copies", "old", "moved", "abandoned", "empty", "void")) {
                store.s3().createBucket(create -> create.bucket(bucket));
                store.s3()
                        .putBucketVersioning(put ->
                                put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
            }
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/replication");
            addRemote(console, store);
            replicate(console, store);
            assignAndFree(console, store);
            adopt(console, store);
            abort(console);
            checkNothing(console);
            removeRemote(console, store);
        }
    }

    private static void addRemote(Console console, Store store) {
        console.button("Add a remote").click();
        console.field("Name").fill("self");
        console.field("Endpoint").fill(store.endpoint().toString());
        console.field("Access key").fill(store.accessKey());
        console.field("Secret key").fill("a mistyped secret");
        console.button("Save").click();
        assertThat(dialog(console)).containsText("RemoteFailed");
        console.field("Secret key").fill(store.secretKey());
        assertThat(dialog(console)).not().containsText(store.secretKey());
        console.assertAccessible();
        console.button("Save").click();

        console.choose("self", "Edit");
        assertThat(console.field("Secret key")).isEmpty();
        console.field("Bandwidth").fill("50 MiB/s");
        console.button("Save").click();
        assertThat(console.row("us-east-1")).containsText("50 MiB/s");
        console.choose("self", "Test");
        assertThat(console.text("The remote answers and knows its keys.")).isVisible();
    }

    private static void replicate(Console console, Store store) {
        String version = put(store, "photos", MARKUP);
        // These delete markers fill the first page of a comparison.
        List<ObjectIdentifier> earlier = IntStream.range(0, 510)
                .mapToObj(i -> ObjectIdentifier.builder().key("0/" + i).build())
                .toList();
        store.s3().deleteObjects(delete -> delete.bucket("photos").delete(keys -> keys.objects(earlier)));
        console.go("/buckets/photos/settings");
        assertThat(console.find(AriaRole.REGION, "Replication")).containsText("Off");
        console.button("Replicate a bucket").click();
        console.field("Destination").fill("self/copies");
        console.button("Start").click();
        assertThat(replication(console)).containsText("Up to date");
        console.assertAccessible();

        store.s3().deleteObject(delete -> delete.bucket("copies").key(MARKUP).versionId(version));
        console.go("/replication");
        verify(console, "The sides differ.");
        assertThat(dialog(console)).containsText(MARKUP);
        assertThat(dialog(console)).containsText("Equal510");
        console.assertAccessible();
        console.button("Close").click();

        console.choose(REPLICATION, "Resynchronise");
        console.button("Resynchronise").click();
        assertThat(dialog(console)).isHidden();
        console.page().reload();
        assertThat(replication(console)).containsText("Up to date");
        verify(console, "The destination has every version");
        console.button("Close").click();
    }

    private static void assignAndFree(Console console, Store store) {
        Locator owners = console.find(AriaRole.REGION, "Owners of destinations");
        console.choose("self/copies", "Free");
        console.button("Free").click();
        assertThat(dialog(console)).containsText("photos is replicated to self/copies");
        console.button("Cancel").click();

        console.button("Assign a bucket").click();
        console.field("Bucket there").fill("self/spare");
        try (Store customer = store.newAccount()) {
            console.field("Accounts").fill(customer.accountId());
        }
        console.assertAccessible();
        console.button("Save").click();
        assertThat(owners).containsText("self/spare");
        console.choose("self/spare", "Free");
        console.button("Free").click();
        assertThat(dialog(console)).isHidden();
        assertThat(owners).not().containsText("self/spare");
    }

    private static void verify(Console console, String verdict) {
        console.choose(REPLICATION, "Verify");
        console.field("Also read and compare the bytes of both sides").check();
        console.button("Verify").click();
        assertThat(dialog(console)).containsText(verdict);
    }

    private static void adopt(Console console, Store store) {
        put(store, "old", "early");
        startAdoption(console, "moved");
        console.button("Start").click();
        assertThat(adoptions(console)).containsText("Proved");
        console.assertAccessible();

        put(store, "old", "after-the-proof");
        console.choose("moved", "Finish");
        console.field("Type “moved” to confirm").fill("moved");
        console.button("Finish").click();
        assertThat(adoptions(console)).containsText("No bucket is moving in");
        assertThat(store.s3().listObjectsV2(list -> list.bucket("moved")).contents())
                .extracting(object -> object.key())
                .containsExactly("after-the-proof", "early");
    }

    private static void abort(Console console) {
        startAdoption(console, "abandoned");
        console.field("Do not send new writes to the old store").check();
        console.button("Start").click();
        console.choose("abandoned", "Prove");
        assertThat(console.text("A new pass over both buckets is ordered.")).isVisible();
        console.choose("abandoned", "Details");
        assertThat(dialog(console)).containsText("Off");
        console.button("Close").click();
        console.choose("abandoned", "Abort");
        assertThat(console.button("Abort")).isDisabled();
        console.field("Type “abandoned” to confirm").fill("abandoned");
        console.button("Abort").click();
        assertThat(dialog(console)).containsText("The old store may lack writes");
        dialog(console).getByRole(AriaRole.CHECKBOX).check();
        console.button("Abort").click();
        assertThat(adoptions(console)).containsText("No bucket is moving in");
    }

    private static void checkNothing(Console console) {
        console.button("Replicate a bucket").click();
        console.field("Bucket").fill("empty");
        console.field("Destination").fill("void");
        console.page().keyboard().press("Tab");
        console.button("Start").click();
        console.choose("empty → void", "Verify");
        console.button("Verify").click();
        assertThat(dialog(console)).containsText("Nothing was compared");
        console.button("Close").click();
        console.choose("empty → void", "Stop");
        console.field("Type “empty” to confirm").fill("empty");
        console.button("Stop").click();
        assertThat(dialog(console)).isHidden();

        console.button("Adopt a bucket").click();
        console.field("Old bucket").fill("self/empty");
        console.field("Bucket").fill("void");
        console.button("Start").click();
        assertThat(adoptions(console)).containsText("No objects found");
        console.choose("void", "Finish");
        assertThat(dialog(console)).containsText("found no objects in the old bucket");
        console.field("Type “void” to confirm").fill("void");
        console.button("Finish").click();
        assertThat(adoptions(console)).containsText("No bucket is moving in");
    }

    private static void startAdoption(Console console, String bucket) {
        console.button("Adopt a bucket").click();
        console.field("Old bucket").fill("self/old");
        console.field("Bucket").fill(bucket);
    }

    private static void removeRemote(Console console, Store store) {
        console.choose("self", "Remove");
        console.field("Type “self” to confirm").fill("self");
        console.button("Remove").click();
        assertThat(console.text("No remotes")).isVisible();
        put(store, "photos", "unsent");
        assertThat(replication(console)).containsText("Interrupted");
        console.choose(REPLICATION, "Details");
        console.assertAccessible();
        console.button("Close").click();

        console.choose(REPLICATION, "Stop");
        console.field("Type “photos” to confirm").fill("photos");
        console.button("Stop").click();
        assertThat(console.text("No bucket is replicated")).isVisible();

        console.go("/buckets/copies");
        console.link(MARKUP).click();
        assertThat(console.find(AriaRole.COMPLEMENTARY, "Details")).containsText("Replica of another bucket");
    }

    private static Locator dialog(Console console) {
        return console.page().getByRole(AriaRole.DIALOG);
    }

    /** The row of the replication, which precedes that of its destination's owner. */
    private static Locator replication(Console console) {
        return console.row("self/copies").first();
    }

    private static Locator adoptions(Console console) {
        return console.find(AriaRole.REGION, "Moving in");
    }

    /** Returns the version id. */
    private static String put(Store store, String bucket, String key) {
        return store.s3()
                .putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(key))
                .versionId();
    }
}
