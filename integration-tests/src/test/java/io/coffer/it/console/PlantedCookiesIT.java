package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A stored page at the S3 port of the console's host gives its visitor the cookie of another session. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class PlantedCookiesIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final String PICTURE = "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'/>";
    private static final String PUBLIC_PAGE = """
            {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::%s/page"}}""";

    /** Browsers send the cookies with the longest paths first. */
    private static final String PLANTING_PAGE = """
            <script>
              for (const path of ['/', '/v1', '/s3']) document.cookie = `${location.hash.slice(1)}; Path=${path}`;
              document.title = 'planted';
            </script>""";

    @Test
    void theConsoleUsesOnlyTheSessionThatItHasBegun(Store store) {
        String bucket = store.newBucket();
        store.request("PUT", "/" + bucket + "?publicAccessBlock")
                .body("<PublicAccessBlockConfiguration/>")
                .send();
        store.s3().putBucketPolicy(put -> put.bucket(bucket).policy(PUBLIC_PAGE.formatted(bucket)));
        put(store, bucket + "/page", "text/html", PLANTING_PAGE);
        put(store, bucket + "/logo.svg", "image/svg+xml", PICTURE);
        String planted;
        try (Store other = store.newAccount();
                Console ofOther = CHROMIUM.signedIn(other)) {
            planted = cookie(ofOther);
        }
        try (Console console = CHROMIUM.signedIn(store);
                Page stored = console.page().context().newPage()) {
            stored.navigate(store.endpoint() + "/" + bucket + "/page#" + planted);
            assertThat(stored).hasTitle("planted");

            console.go("/buckets/" + bucket).link("logo.svg").click();
            assertThat(console.find(AriaRole.IMG, "Preview")).hasJSProperty("naturalWidth", 9);
            assertThat(console.page()
                            .waitForDownload(console.button("Download")::click)
                            .path())
                    .hasContent(PICTURE);
            String unnamed = store.adminEndpoint() + "/v1/buckets/" + bucket + "/object?key=logo.svg";
            assertThat(stored.navigate(unnamed).status()).isEqualTo(403);

            // The person's own session ends, and only the planted one is left.
            assertThat(call(console, store, "DELETE", cookie(console))).isBetween(200, 204);
            console.link("Buckets").click();
            assertThat(console.text("Your session has ended")).isVisible();
            console.field("Secret key").fill(store.secretKey());
            console.button("Sign in").click();
            assertThat(console.text("Your session has ended")).isHidden();

            String own = cookie(console);
            console.page().getByLabel("Signed in as").click();
            console.find(AriaRole.MENUITEM, "Sign out").click();
            assertThat(console.button("Sign in")).isVisible();
            assertThat(call(console, store, "GET", own)).isEqualTo(401);
            assertThat(console.page().context().cookies()).anyMatch(one -> planted.endsWith("=" + one.value));
            assertThat(call(console, store, "GET", planted)).isEqualTo(200);
        }
    }

    private static void put(Store store, String path, String type, String body) {
        assertThat(store.request("PUT", "/" + path)
                        .header("Content-Type", type)
                        .body(body)
                        .send()
                        .status())
                .isEqualTo(200);
    }

    /** The cookie that the server has set. */
    private static String cookie(Console console) {
        return console.page().context().cookies().stream()
                .filter(one -> one.httpOnly)
                .map(one -> one.name + '=' + one.value)
                .findFirst()
                .orElseThrow();
    }

    private static int call(Console console, Store store, String method, String cookie) {
        RequestOptions options = RequestOptions.create()
                .setMethod(method)
                .setHeader("X-Coffer-Session", "cookie")
                .setHeader("Cookie", cookie);
        return console.page()
                .request()
                .fetch(store.adminEndpoint() + "/v1/session", options)
                .status();
    }
}
