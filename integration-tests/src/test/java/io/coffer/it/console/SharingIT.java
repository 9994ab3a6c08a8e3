package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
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
                Console friend = CHROMIUM.open(store.endpoint(), as -> as.setHttpCredentials("anybody", PASSWORD))) {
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
            assertThat(friend.text("the content")).isVisible();

            // The open page notices the sign-in. At the start address, its redirect would race with the reload.
            owner.go("/buckets/" + bucket + "/links")
                    .signIn(store.accessKey(), store.secretKey())
                    .page()
                    .reload();
            assertThat(owner.row(NAME)).containsText("Password");
            owner.assertAccessible();
            owner.choose(NAME, "Revoke");
            owner.button("Revoke").click();
            assertThat(owner.text("No links")).isVisible();
            assertThat(friend.page().reload().status()).isEqualTo(403);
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
            friend.link("про/").click();
            friend.link("page.html").click();
            page.waitForURL("**/page.html");
            assertThat(page.locator("body")).containsText("as stored");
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
