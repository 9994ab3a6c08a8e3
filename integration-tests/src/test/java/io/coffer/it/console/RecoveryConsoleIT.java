package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The recovery window in the console, as an account, an operator and users with few rights see it. */
@OwnStore
@Tag(Suite.CONSOLE)
final class RecoveryConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final String PLAN = "reports/<b>plan.txt";
    private static final String BEFORE = "Just before these losses";

    @AutoClose
    private static StoreProcess process;

    @AutoClose
    private static Store store;

    @AutoClose
    private final Store account = store.newAccount();

    private final String bucket = account.newBucket();

    /** The alarms of these walks would disturb the tests of a shared store. */
    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        process = StoreProcess.start(List.of(directory));
        store = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    @Test
    void aWindowIsSetAndItsEndWaits() {
        put("notes.txt", "good");
        try (Console console = CHROMIUM.signedIn(account).go("/buckets/" + bucket)) {
            assertDeletionSays(console, "cannot be undone");
            console.link("Recovery").click();
            console.button("Switch on").click();
            console.field("Length").fill("91 days");
            assertThat(console.text("The longest window is 90 days.")).isVisible();
            console.field("Length").fill("2 weeks");
            console.assertAccessible();
            submit(console, "Save");

            console.button("Switch off").click();
            assertThat(console.text("This change waits for about 14 days")).isVisible();
            submit(console, "Switch off");
            assertThat(console.text("will be switched off around")).isVisible();
            console.field("Moment").fill("2001-01-01T08:00");
            assertThat(console.text("Choose a moment between")).isVisible();
            assertThat(console.button("Show the files")).isDisabled();
            String earliest =
                    console.text("Choose a moment between").innerText().replaceAll(".*between | and now.", "");
            assertThat(console.find(AriaRole.REGION, "Recovery window")).containsText(earliest);
            console.field("Moment").fill(earliest);
            console.button("Restore").click();
            assertThat(console.text("There is nothing to restore for this moment."))
                    .isVisible();
            submit(console, "Cancel");
            console.field("Moment").fill("2001-02-30");
            console.button("Restore").click();
            assertThat(console.field("Moment")).isFocused();
            console.find(AriaRole.SLIDER, "Position in the timeline").press("End");
            console.button("Create a view").click();
            console.field("Name").fill(bucket + "-then");
            submit(console, "Create");
            assertThat(console.row(bucket + "-then")).isVisible();
            console.assertAccessible();
            console.choose(bucket + "-then", "Delete");
            submit(console, "Delete");
            assertThat(views()).isEmpty();
            console.button("Keep 14 days").click();
            assertThat(console.text("will be switched off around")).isHidden();

            console.link("Files").click();
            assertDeletionSays(console, "keeps the data for about 14 days");
        }
    }

    @Test
    void aFullWindowOffersAMomentThatLastsUntilItIsUsed() {
        ObjectNode window = (ObjectNode) admin(account, "PUT", "buckets/" + bucket + "/window", "{'length':'14d'}");
        window.put("earliest", "2027-01-01T08:00:00.5Z").put("latest", "2027-01-15T08:00:00.5Z");
        try (Console console = CHROMIUM.open(store.adminEndpoint(), options -> options.setTimezoneId("UTC"))) {
            console.page()
                    .route("**/window", route -> route.fulfill(new Route.FulfillOptions().setBody(window.toString())));
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/buckets/" + bucket + "/recovery");
            assertThat(console.find(AriaRole.REGION, "Recovery window")).containsText("8:10:01");
        }
    }

    @Test
    void theButtonsOfRemediesSetAWindowAndWithdrawItsEnd() {
        String window = "buckets/" + bucket + "/window";
        try (Console console = CHROMIUM.signedIn(store).go("/security")) {
            console.link("Change the safeguards").click();
            assertThat(console.button("Save")).isDisabled();
            console.button("Cancel").click();
            assertThat(console.text("coffer admin bucket window BUCKET")).isHidden();
            assertThat(console.text("tls.enabled")).isVisible();
            console.assertAccessible();
            console.link(bucket).click();
            submit(console, "Save");
            assertThat(console.find(AriaRole.REGION, "Recovery window")).containsText("14 days");

            admin(account, "PUT", window, "{'length':'off'}");
            Locator keep = console.go("/overview")
                    .page()
                    .getByRole(AriaRole.LISTITEM)
                    .filter(new Locator.FilterOptions().setHasText(bucket))
                    .getByText("Keep 14 days");
            keep.click(
                    new Locator.ClickOptions().setTimeout(Duration.ofMinutes(3).toMillis()));
            assertThat(keep).isHidden();
            assertThat(admin(account, "GET", window, "")
                            .get("nextLengthSeconds")
                            .asLong())
                    .isEqualTo(Duration.ofDays(14).toSeconds());
        }
    }

    @Test
    void thePastIsReadAndRestoredAndARestoreIsUndone() throws IOException {
        suffersAnAttack();
        admin(account, "PUT", "buckets/" + bucket + "/quota", "{'bytes':1000}");
        try (Console console = CHROMIUM.signedIn(account).go("/buckets")) {
            assertThat(console.row(bucket)).containsText("88 B");
            console.choose(bucket, "Settings");
            assertThat(console.find(AriaRole.REGION, "Quota")).containsText("Kept for recovery: 88 B");
            console.link("Recovery").click();
            console.button(BEFORE).click();
            console.link("reports/").click();
            console.link("<b>plan.txt").click();
            assertThat(console.find(AriaRole.REGION, "Preview")).hasText("good");
            assertThat(console.text("You are looking at the past")).isVisible();
            assertThat(console.find(AriaRole.COMPLEMENTARY, "Details").getByRole(AriaRole.BUTTON))
                    .hasText(new String[] {"", "Download", "Restore", ""});
            assertThat(console.button("New folder")).isHidden();
            console.assertAccessible();
            assertThat(download(console, "Download")).hasContent("good");

            console.choose("<b>plan.txt", "Restore");
            restore(console, "Restore", "1 file gets its earlier content.");
            assertThat(read(PLAN)).isEqualTo("good");
            assertThat(keys()).containsExactly("notes.txt", PLAN, PLAN + ".ransom");
            console.button("Undo").click();
            restore(console, "Undo the restore", "1 file gets its earlier content.");
            assertThat(read(PLAN)).isEqualTo("ruined");
            console.button("Close").click();

            console.button("Restore this folder").click();
            restore(console, "Restore", "1 newer file is deleted.");
            assertThat(keys()).hasSize(22).doesNotContain(PLAN + ".ransom");
            assertThat(read("notes.txt")).isEqualTo("ruined");
            console.button("Close").click();
            assertThat(views()).hasSize(1);
            console.page().waitForResponse("**/v1/views/*", console.link("Back to the present")::click);
            assertThat(views()).isEmpty();
        }
    }

    @Test
    void aDeletedBucketIsReadAndBroughtBack() throws IOException {
        suffersAnAttack();
        admin(account, "PATCH", "buckets/" + bucket + "/profile", "{'switches':{'delivery.policy':'signed'}}");
        String link = admin(account, "POST", "buckets/" + bucket + "/delivery/links", "{'key':'notes.txt'}")
                .get("url")
                .asString();
        admin(store, "DELETE", "buckets/" + bucket + "?force=true", "");
        try (Console console = CHROMIUM.signedIn(account)) {
            console.page()
                    .waitForCondition(() -> !admin(account, "GET", "deleted-buckets", "")
                            .get("items")
                            .isEmpty());
            assertThat(console.go("/buckets").find(AriaRole.REGION, "Deleted buckets"))
                    .containsText(bucket);
            console.assertAccessible();
            console.go("/buckets?do=undelete")
                    .find(AriaRole.HEADING, "Choose the deleted bucket")
                    .waitFor();
            String chosen = console.link(bucket).getAttribute("href");
            console.button("Close").click();
            assertThat(console.link(bucket)).hasAttribute("href", chosen);
            console.link(bucket).click();
            console.button(BEFORE).click();
            try (ZipFile zip = new ZipFile(download(console, "Download as ZIP").toFile())) {
                assertThat(zip.size()).isEqualTo(22);
                assertThat(zip.getInputStream(zip.getEntry("notes.txt"))).hasContent("good");
            }
            console.link("Choose another moment").click();
            assertThat(console.button(BEFORE)).isVisible();
            console.assertAccessible();
            console.button("Bring the bucket back").click();
            assertThat(console.text("come back with those changes")).containsText("will work again");
            submit(console, "Bring the bucket back");
            assertThat(console.find(AriaRole.REGION, "Last restore")).containsText("Restored");
            console.link("Files").click();
            assertThat(console.row("notes.txt")).isVisible();
            console.page()
                    .waitForCondition(() -> console.page().request().get(link).ok());
            assertThat(views()).as("the view that a download may still need").hasSize(1);
        }
    }

    @Test
    void anOperatorFollowsTheAlarmAndRestoresTheBucketOfAnotherAccount() {
        suffersAnAttack();
        try (Console console = CHROMIUM.signedIn(store).go("/overview")) {
            console.page()
                    .getByRole(AriaRole.LISTITEM)
                    .filter(new Locator.FilterOptions().setHasText(bucket))
                    .getByText("Open the timeline")
                    .click(new Locator.ClickOptions()
                            .setTimeout(Duration.ofMinutes(3).toMillis()));
            assertThat(console.text("Far more than usual")).isVisible();
            assertThat(console.button("Show the files")).isHidden();
            console.assertAccessible();
            console.button("Restore").click();
            restore(console, "Restore", "20 deleted files come back.");
            assertThat(keys())
                    .hasSize(22)
                    .allSatisfy(key -> assertThat(read(key)).isEqualTo("good"));
            console.button("Close").click();
            console.button("Acknowledge the alarm").click();
            submit(console, "Acknowledge the alarm");
            assertThat(console.text("The alarm ends")).isVisible();
        }
    }

    @Test
    void anAttackOnABackupTargetIsTheHeadlineAndHasItsButtons() {
        JsonNode target = admin(store, "POST", "backup-targets", "{'bucket':'laptop','program':'restic'}");
        String key = target.path("accessKey").asString();
        try (Store thief = new Store(
                store.endpoint(),
                store.adminEndpoint(),
                key,
                target.path("secretKey").asString())) {
            for (String content : List.of("good", "bad")) {
                thief.s3().putObject(put -> put.bucket("laptop").key("restic/config"), RequestBody.fromString(content));
            }
        }
        try (Console console = CHROMIUM.signedIn(store).go("/overview")) {
            console.button("Deactivate the key " + key)
                    .click(new Locator.ClickOptions()
                            .setTimeout(Duration.ofMinutes(3).toMillis()));
            submit(console, "Deactivate");
            assertThat(console.text("The key is deactivated")).isVisible();
            assertThat(console.find(AriaRole.REGION, "State of the store")).containsText("Possible attack");
            console.assertAccessible();
            console.page()
                    .getByRole(AriaRole.LISTITEM)
                    .filter(new Locator.FilterOptions().setHasText("laptop"))
                    .getByText("Restore that moment")
                    .click();
            restore(console, "Restore", "1 file gets its earlier content.");
            assertThat(store.s3()
                            .getObjectAsBytes(get -> get.bucket("laptop").key("restic/config"))
                            .asUtf8String())
                    .isEqualTo("good");
            assertThat(console.go("/buckets").row("laptop")).containsText("Unusual losses");
            assertThat(console.go("/security").row("laptop")).containsText("Fit");
            console.assertAccessible();
        }
    }

    @Test
    void aUserIsOfferedOnlyTheActionsThatItsPoliciesAllow() {
        suffersAnAttack();
        try (Console console = userWith("ann", "'s3:*'")) {
            assertThat(console.text("You may not see the window of this bucket."))
                    .isVisible();
            console.assertAccessible();
            assertThat(console.link("Recovery")).isVisible();
            assertThat(console.text("admin:GetRecoveryWindow")).isVisible();
            console.link("Files").click();
            List<String> asked = new ArrayList<>();
            console.page().onRequest(request -> asked.add(request.url()));
            assertDeletionSays(console, "This may be final.");
            assertThat(asked).noneMatch(url -> url.endsWith("/window"));
        }
        try (Console console = userWith("bob", "'s3:*','admin:GetRecoveryWindow','admin:CreateBucketView'")) {
            console.link("Settings").click();
            assertThat(console.find(AriaRole.REGION, "Recovery window")).containsText("14 days");
            console.link("Files").click();
            console.button("Actions for this folder").click();
            console.find(AriaRole.MENUITEM, "Recover from an earlier moment").click();
            assertThat(console.button("Show the files")).isVisible();
            assertThat(console.button("Restore").or(console.button("Switch off")))
                    .hasCount(0);
            console.button(BEFORE).click();
            console.button("Actions for notes.txt").click();
            assertThat(console.page().getByRole(AriaRole.MENUITEM)).hasText(new String[] {"Download"});
            console.page().reload();
            assertThat(console.row("notes.txt")).isVisible();
            assertThat(views()).hasSize(1);
        }
    }

    private void suffersAnAttack() {
        admin(account, "PUT", "buckets/" + bucket + "/window", "{'length':'14d'}");
        List<String> weeks = IntStream.rangeClosed(1, 20)
                .mapToObj("reports/week-%02d.txt"::formatted)
                .toList();
        weeks.forEach(key -> put(key, "good"));
        List.of(PLAN, "notes.txt").forEach(key -> put(key, "good"));
        weeks.forEach(
                key -> account.s3().deleteObject(delete -> delete.bucket(bucket).key(key)));
        List.of(PLAN, "notes.txt", PLAN + ".ransom").forEach(key -> put(key, "ruined"));
    }

    private Console userWith(String name, String actions) {
        admin(account, "POST", "accounts/-/users", "{'name':'%s'}".formatted(name));
        admin(
                account,
                "POST",
                "accounts/-/policies",
                "{'name':'%s','document':{'Version':'2012-10-17','Statement':{'Effect':'Allow','Action':[%s],'Resource':'arn:aws:s3:::%s*'}}}"
                        .formatted(name, actions, bucket));
        admin(account, "PUT", "accounts/-/users/%s/policies/%s".formatted(name, name), "");
        JsonNode key = admin(account, "POST", "keys", "{'account':'-','user':'%s'}".formatted(name));
        return CHROMIUM.open(store.adminEndpoint())
                .signIn(key.get("accessKey").asString(), key.get("secretKey").asString())
                .go("/buckets/" + bucket + "/recovery");
    }

    private static void restore(Console console, String button, String planned) {
        assertThat(console.find(AriaRole.STATUS, "Plan")).containsText(planned);
        console.assertAccessible();
        console.button(button).click();
        assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("Restored");
        console.assertAccessible();
    }

    private static void assertDeletionSays(Console console, String words) {
        console.choose("notes.txt", "Delete");
        assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText(words);
        submit(console, "Cancel");
    }

    private static void submit(Console console, String button) {
        console.button(button).click();
        assertThat(console.page().getByRole(AriaRole.DIALOG)).hasCount(0);
    }

    private static Path download(Console console, String button) {
        return console.page().waitForDownload(console.button(button)::click).path();
    }

    private void put(String key, String text) {
        account.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(text));
    }

    private String read(String key) {
        return account.s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
    }

    private List<String> keys() {
        return account.s3().listObjectsV2(list -> list.bucket(bucket)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private JsonNode views() {
        return admin(account, "GET", "buckets/" + bucket + "/views", "").get("items");
    }

    private static JsonNode admin(Store caller, String method, String path, String body) {
        RawResponse response = caller.admin(method, "/v1/" + path)
                .body(body.replace('\'', '"'))
                .send();
        assertThat(response.status()).as(response.text()).isIn(200, 202, 204);
        return JsonMapper.shared().readTree(response.text());
    }
}
