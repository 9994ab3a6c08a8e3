package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;

/** Sharing from a store that has no delivery host. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class SharingIT {
    private static final String NAME = "50% a+b #1.txt";
    private static final String PASSWORD = "open sesame";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aLinkWithAPasswordOutlivesTheSessionUntilItIsRevoked(Store store) {
        String bucket = store.newBucket();
        put(store, bucket, NAME, "text/plain", "the content");
        try (Console owner = CHROMIUM.signedIn(store).go("/buckets/" + bucket);
                Console stranger = CHROMIUM.open(store.endpoint());
                Console friend = CHROMIUM.open(store.endpoint())) {
            owner.choose(NAME, "Share");
            owner.field("Valid for").selectOption("1 year");
            owner.field("Password").fill(PASSWORD);
            assertThat(owner.field("Turn on links for this bucket")).isChecked();
            owner.assertAccessible();
            String url = createLink(owner);
            assertThat(owner.text("This link opens only on this computer")).isVisible();
            owner.assertAccessible();
            owner.button("Done").click();
            owner.button("Signed in as root").click();
            owner.find(AriaRole.MENUITEM, "Sign out").click();
            assertThat(owner.button("Sign in")).isVisible();

            assertThat(stranger.page().request().get(url).status()).isEqualTo(401);
            friend.page().navigate(url);
            friend.field("Password").fill(PASSWORD);
            friend.button("Open").click();
            assertThat(friend.text("the content")).isVisible();
            assertThat(stranger.page().navigate(friend.page().url()).status()).isEqualTo(401);

            // The open page notices the sign-in. At the start address, its redirect would race with the reload.
            owner.go("/buckets/" + bucket + "/links")
                    .signIn(store.accessKey(), store.secretKey())
                    .page()
                    .reload();
            assertThat(owner.row(NAME)).containsText("Password");
            owner.assertAccessible();
            owner.choose(NAME, "Show link");
            assertThat(owner.find(AriaRole.FIGURE, "Link")).containsText(url);
            owner.button("Done").click();
            owner.choose(NAME, "Revoke");
            owner.button("Revoke").click();
            assertThat(owner.text("No links")).isVisible();
            assertThat(friend.page().reload().status()).isEqualTo(403);
            assertThat(friend.text("This link has expired or was revoked")).isVisible();
        }
    }

    @Test
    void aFoldersRecipientBrowsesItAndItsPagesRunNoScript(Store store) {
        String bucket = store.newBucket();
        put(
                store,
                bucket,
                "trip/про/page.html",
                "text/html",
                "<p>as stored</p><script>document.body.textContent = 'ran'</script>");
        try (Console owner = CHROMIUM.signedIn(store).go("/buckets/" + bucket);
                Console friend = CHROMIUM.open(store.endpoint())) {
            owner.choose("trip/", "Share");
            Page page = friend.page();
            page.navigate(createLink(owner));
            assertThat(page.waitForDownload(friend.link("Download all")::click).path())
                    .content(StandardCharsets.ISO_8859_1)
                    .contains("as stored");
            friend.link("про").click();
            friend.link("page.html").click();
            page.waitForURL("**/page.html");
            assertThat(page.locator("body")).containsText("as stored");
        }
    }

    @Test
    void aLinkNeverOpensALaterNamesakeWithoutAWord(Store store) {
        String bucket = store.newBucket();
        store.s3().putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(to -> to.status("Enabled")));
        // The sample that tells the character set ends within a letter.
        put(store, bucket, "a.txt", "text/plain", "Grüße: " + "ü".repeat(100_000));
        try (Console owner = CHROMIUM.signedIn(store).go("/buckets/" + bucket);
                Console friend = CHROMIUM.open(store.endpoint())) {
            owner.choose("a.txt", "Share");
            owner.field("Valid for").selectOption("Until a date");
            owner.field("Expires").fill("in 2 days");
            String url = createLink(owner);
            owner.button("Done").click();
            assertThat(friend.page().navigate(url).headerValue("Content-Type")).isEqualTo("text/plain; charset=utf-8");
            assertThat(friend.text("Grüße")).isVisible();

            owner.choose("a.txt", "Delete");
            owner.field("Also revoke 1 link").uncheck();
            owner.button("Delete").click();
            assertThat(owner.text("This bucket is empty")).isVisible();
            owner.page()
                    .locator("input[type=file]:not([webkitdirectory])")
                    .first()
                    .setInputFiles(
                            new FilePayload("a.txt", "text/plain", "Grüße!".getBytes(StandardCharsets.ISO_8859_1)));
            assertThat(owner.text("“a.txt” is shared")).isVisible();
            owner.link("a.txt").waitFor();
            owner.assertAccessible();
            assertThat(friend.page().reload().headerValue("Content-Type")).isEqualTo("text/plain");

            owner.choose("a.txt", "Rename or move");
            owner.field("New path").fill("b.txt");
            assertThat(owner.field("Also revoke 1 link")).isChecked();
            owner.button("Rename").click();
            assertThat(owner.text("Revoked 1 link.")).isVisible();
            put(store, bucket, "a.txt", "text/plain", "private");
            friend.page()
                    .waitForCondition(() -> friend.page().request().get(url).status() == 403);
        }
    }

    @Test
    void anOwnerManagesSigningKeysAndDomains(Store store) {
        String bucket = store.newBucket();
        String domain = bucket + ".example.org";
        try (Console owner = CHROMIUM.signedIn(store).go("/buckets/" + bucket + "/links")) {
            owner.button("Create signing key").click();
            owner.button("Create").click();
            assertThat(owner.find(AriaRole.FIGURE, "Secret")).containsText(Pattern.compile("[0-9a-f]{64}"));
            owner.button("Done").click();
            owner.choose(
                    owner.row("root")
                            .getByRole(AriaRole.CELL)
                            .first()
                            .innerText()
                            .strip(),
                    "Delete");
            owner.button("Delete").click();
            assertThat(owner.row("root")).hasCount(0);

            owner.go("/domains").button("Add domain").click();
            owner.field("Bucket").fill(bucket);
            owner.field("Domain").fill(domain);
            owner.button("Add domain").click();
            assertThat(owner.row(domain)).containsText("Not set");
            owner.assertAccessible();
            owner.choose(domain, "Remove domain");
            owner.button("Remove").click();
            assertThat(owner.row(domain)).hasCount(0);
        }
    }

    private static String createLink(Console console) {
        console.button("Create link").click();
        return console.find(AriaRole.FIGURE, "Link").innerText().strip();
    }

    private static void put(Store store, String bucket, String key, String type, String content) {
        store.s3().putObject(put -> put.bucket(bucket).key(key).contentType(type), RequestBody.fromString(content));
    }
}
