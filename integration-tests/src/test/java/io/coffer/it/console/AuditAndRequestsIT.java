package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

    @Test
    void everyDisplayedValueFindsItsRecord(Store store) {
        String bucket = store.newBucket();
        String user = store.freshName();
        store.admin("POST", "/v1/accounts/-/users")
                .body("{\"name\": \"%s\"}".formatted(user))
                .send();
        JsonNode key = JsonMapper.shared()
                .readTree(store.admin("POST", "/v1/keys")
                        .body("{\"account\": \"-\", \"user\": \"%s\"}".formatted(user))
                        .send()
                        .text());
        try (Store ann = new Store(
                        store.endpoint(),
                        store.adminEndpoint(),
                        key.get("accessKey").asString(),
                        key.get("secretKey").asString());
                Console console = CHROMIUM.signedIn(store)) {
            String id = ann.request("GET", "/" + bucket + "/plan").send().header("x-amz-request-id");
            Awaitility.await()
                    .until(() -> store.admin("GET", "/v1/audit?request=" + id)
                            .send()
                            .text()
                            .contains(id));

            Locator refusal = console.go("/audit?request=" + id).row("/plan");
            List<String> cells = cells(refusal);
            assertThat(cells.get(2)).isEqualTo(user + "@root");
            List<String> facts =
                    facts(console, "Response|Time|Target|Account|Principal|Access key|Address|Interface|Request id");
            paste(console, "Search", cells.subList(0, 4), refusal);
            paste(console, "Search", facts, refusal);
            Map.of("From", 0, "Until", 0, "Operation", 1, "Principal", 2, "Target", 3)
                    .forEach((filter, column) -> paste(console, filter, List.of(cells.get(column)), refusal));

            Locator creation = console.go("/audit?operation=CreateUser").row(user);
            List<String> target = cells(creation).subList(3, 4);
            paste(console, "Search", target, creation);
            paste(console, "Target", target, creation);

            Locator request = console.go("/requests/refused?text=" + id).row("/plan");
            List<String> shown = cells(request).subList(0, 5);
            List<String> details = facts(console, "Response|Time|Principal|Access key|Address|Request id");
            paste(console, "Filter", shown, request.filter(new Locator.FilterOptions().setHasText(user)));
            paste(console, "Filter", details, request.filter(new Locator.FilterOptions().setHasText(user)));

            console.button("GetObject").click();
            console.link("Check access").click();
            assertThat(console.page()).hasURL(Pattern.compile("/people/check.*name=" + user + "&action=GetObject"));
        }
    }

    private static List<String> cells(Locator row) {
        assertThat(row).isVisible();
        return row.getByRole(AriaRole.CELL).allTextContents();
    }

    /** The values in the dialog of the one listed request. */
    private static List<String> facts(Console console, String labels) {
        console.button("GetObject").click();
        Locator values = console.page().locator("[role=dialog] dt:text-matches('^(" + labels + ")$') + dd");
        assertThat(values).hasCount(labels.split("\\|", -1).length);
        List<String> facts = values.allTextContents();
        console.button("Close").click();
        return facts;
    }

    /** The row must vanish before each value, so that an earlier result cannot pass for the new one. */
    private static void paste(Console console, String filter, List<String> values, Locator row) {
        String absent = Map.of("From", "2999-01-01", "Until", "2001-01-01").getOrDefault(filter, "nothing-has-this");
        for (String value : values) {
            console.field(filter).fill(absent);
            assertThat(console.page().getByText(Pattern.compile("No (record|request) matches")))
                    .isVisible();
            console.field(filter).fill(" " + value + " ");
            assertThat(row).isVisible();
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
