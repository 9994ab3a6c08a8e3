package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An operator learns who has deleted a file, and why a request was refused. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class AuditAndRequestsIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final String DELETE_TWO = """
            async ([bucket, body, sum]) => (await fetch(`s3/${bucket}?delete`, {
              method: 'POST', body, headers: {'X-Coffer-Session': 'cookie', 'x-amz-checksum-crc32': sum}})).status""";

    @Test
    void whoDeletedIt(Store store) {
        String bucket = store.newBucket();
        store.request("PUT", "/" + bucket + "/lisbon.jpg").body("x").send();
        try (Console console = CHROMIUM.signedIn(store).go("/audit")) {
            String keys = "<Delete><Object><Key>a</Key></Object><Object><Key>lisbon.jpg</Key></Object></Delete>";
            assertThat(console.page().evaluate(DELETE_TWO, List.of(bucket, keys, crc32(keys))))
                    .isEqualTo(200);
            assertThat(store.request("HEAD", "/" + bucket + "/lisbon.jpg")
                            .send()
                            .status())
                    .isEqualTo(404);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> store.admin("GET", "/v1/audit?operation=DeleteObjects&target=" + bucket)
                            .send()
                            .text()
                            .contains("lisbon.jpg"));

            console.field("Search").fill(bucket + "/lisbon");
            assertThat(console.page()).hasURL(Pattern.compile("text=.*lisbon"));
            console.page().reload();
            assertThat(console.row("/lisbon.jpg")).containsText("root");
            console.assertAccessible();
            console.button("DeleteObjects").click();
            assertThat(console.find(AriaRole.FIGURE, "Deleted files")).containsText("lisbon.jpg");
            console.assertAccessible();
            console.link("All records of this request").click();
            assertThat(console.row("DeleteObjects")).hasCount(1);
            console.field("Outcome").selectOption("refused");
            assertThat(console.text("No record matches")).isVisible();
        }
    }

    @Test
    void aRefusalAppearsWithItsReason(Store store) {
        String bucket = store.newBucket();
        try (Console console = CHROMIUM.signedIn(store).go("/requests?text=" + bucket)) {
            console.link("Refused").click();
            assertThat(console.text("No request matches")).isVisible();
            console.button("Pause").click();
            String id = store.request("GET", "/" + bucket + "/secret")
                    .anonymous()
                    .send()
                    .header("x-amz-request-id");
            console.button("Resume").click();
            assertThat(console.row("/secret")).containsText("403");
            console.assertAccessible();
            console.button("GetObject").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("Reason");
            console.link("Find in the audit log").click();
            assertThat(console.field("Request id")).hasValue(id);
            assertThat(console.row("/secret")).containsText("Anonymous");
        }
    }

    @Test
    void aWrongSecretShowsTheClaimedKeyAndTheOperation(Store store) {
        String bucket = store.newBucket();
        try (Store wrong = new Store(store.endpoint(), store.adminEndpoint(), store.accessKey(), "wrong-secret");
                Console console = CHROMIUM.signedIn(store)) {
            wrong.request("GET", "/" + bucket + "/report").send();
            assertThat(console.go("/requests/refused?text=" + bucket).row("/report"))
                    .containsText("Unverified: " + store.accessKey());
            Awaitility.await()
                    .until(() -> store.admin("GET", "/v1/audit?operation=GetObject&target=" + bucket)
                            .send()
                            .text()
                            .contains("/report"));
            assertThat(console.go("/audit?text=" + bucket).row("GetObject")).containsText("File " + bucket + "/report");
        }
    }

    private static String crc32(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) sum.getValue())
                        .array());
    }
}
