package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A person manages buckets and keys. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
class BucketsConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aNewAccountIsGreetedCreatesABucketAndDeletesItWithItsContents(Store store) {
        String bucket = store.freshName();
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account).go("/buckets")) {
            assertThat(console.text("Get started in three steps")).isVisible();
            console.assertAccessible();
            console.button("Create bucket").click();
            assertThat(console.field("Versioning")).isVisible();
            console.field("Name").fill("Not_valid");
            assertThat(console.text("The name does not follow these rules.")).isVisible();
            console.field("Name").fill(bucket);
            console.field("Versioning").check();
            console.assertAccessible();
            console.button("Create").click();
            assertThat(console.find(AriaRole.HEADING, bucket)).isVisible();
            assertThat(account.s3()
                            .getBucketVersioning(get -> get.bucket(bucket))
                            .status())
                    .isEqualTo(BucketVersioningStatus.ENABLED);

            account.s3().putObject(put -> put.bucket(bucket).key("k"), RequestBody.fromString("12345"));
            console.go("/buckets");
            assertThat(console.row(bucket)).containsText("5\u00a0B");
            console.choose(bucket, "Delete");
            console.field("Type “" + bucket + "” to confirm").fill(bucket);
            assertThat(console.button("Delete bucket")).isDisabled();
            console.field("Also delete all files and versions").check();
            console.assertAccessible();
            console.button("Delete bucket").click();
            await().until(() -> account.s3().listBuckets().buckets().isEmpty());
        }
    }

    @Test
    void aNewBucketGetsItsWindowAndAFailureOfThatStepIsReported(Store store) {
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account)) {
            assertThat(createWithWindow(console, account, "Off", "")).isZero();
            assertThat(createWithWindow(console, account, "Off", "7d"))
                    .isEqualTo(Duration.ofDays(7).toSeconds());

            console.page().route("**/window", route -> route.fulfill(new Route.FulfillOptions().setStatus(503)));
            assertThat(createWithWindow(console, account, "Off", "7d")).isZero();
            assertThat(console.text("was created, but setting its recovery window failed"))
                    .isVisible();
        }
    }

    @Test
    void theWindowOfTheProfileIsTheShortestChoice(Store store) {
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account)) {
            admin(
                    store,
                    "PUT",
                    "accounts/" + account.accountId() + "/profile",
                    "{'switches':{'s3.recovery-window-days':'30'}}");
            assertThat(console.go("/buckets?do=create").field("Recovery window").locator("option"))
                    .hasText(new String[] {"30 days (default)", "60 days", "90 days"});
            console.button("Cancel").click();
            assertThat(createWithWindow(console, account, "30 days (default)", ""))
                    .isEqualTo(Duration.ofDays(30).toSeconds());
        }
    }

    /** Returns the seconds of the window that the new bucket has. */
    private static long createWithWindow(Console console, Store account, String preset, String choice) {
        String bucket = account.freshName();
        console.go("/buckets?do=create").field("Name").fill(bucket);
        assertThat(console.field("Recovery window").locator("option:checked")).hasText(preset);
        console.field("Recovery window").selectOption(choice);
        console.assertAccessible();
        console.button("Create").click();
        assertThat(console.find(AriaRole.HEADING, bucket)).isVisible();
        return JsonMapper.shared()
                .readTree(account.admin("GET", "/v1/buckets/" + bucket + "/window")
                        .send()
                        .text())
                .get("lengthSeconds")
                .asLong();
    }

    @Test
    void aNewKeyWorksUntilItIsDeactivated(Store store) {
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account).go("/keys")) {
            console.button("Create key").click();
            assertThat(console.field("Expires")).isVisible();
            console.field("Name").fill("laptop");
            console.field("Expires").selectOption("30d");
            assertThat(console.button("Create")).isDisabled();
            console.field("Permissions").selectOption("full");
            assertThat(console.text("Whoever has this key")).isVisible();
            console.button("Create").click();
            try (Store laptop = shownKey(console, store)) {
                assertThat(laptop.s3().listBuckets().buckets()).isEmpty();
                console.assertAccessible();
                console.button("Done").click();
                assertThat(console.page().locator("body")).not().containsText(laptop.secretKey());

                console.choose("laptop", "Deactivate");
                assertThat(console.row("laptop")).containsText("Deactivated");
                await().until(() -> laptop.request("GET", "/").send().status() == 403);
                console.button("Undo").click();
                await().until(() -> laptop.request("GET", "/").send().status() == 200);

                console.choose("laptop", "Rotate");
                console.button("Rotate").click();
                try (Store rotated = shownKey(console, store)) {
                    await().until(() -> rotated.request("GET", "/").send().status() == 200);
                    await().until(() -> laptop.request("GET", "/").send().status() == 403);
                    console.button("Done").click();
                    console.choose("laptop", "Delete");
                    console.button("Delete").click();
                    await().until(() -> rotated.request("GET", "/").send().status() == 403);
                }
            }
            console.assertAccessible();
        }
    }

    @Test
    void anOperatorFindsTheNamesThatBreakTheCurrentRules(Store store) {
        String good = store.freshName();
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(store)) {
            List.of(good, good + ".x").forEach(name -> account.s3().createBucket(create -> create.bucket(name)));
            admin(
                    store,
                    "PUT",
                    "accounts/" + account.accountId() + "/profile",
                    "{'switches':{'naming.bucket':'b2style'}}");
            console.go("/buckets?view=all&filter=" + good)
                    .field("Only names that break the current rules")
                    .click();
            assertThat(console.row(good + ".x")).containsText("6 to 63");
            assertThat(console.row(good)).hasCount(1);
            console.assertAccessible();
        }
    }

    @Test
    void anAccountsPageNamesTheKeysToReview(Store store) {
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(store)) {
            admin(account, "POST", "accounts/-/users", "{'name':'ann'}");
            admin(account, "PUT", "accounts/-/users/ann/policies/AmazonS3FullAccess", "");
            admin(account, "POST", "keys", "{'account':'-','user':'ann','name':'uploader'}");
            console.go("/people/account?account=" + account.accountId());
            assertThat(console.row("uploader")).containsText("Writes to all buckets");
            assertThat(console.find(AriaRole.REGION, "Keys to review")).containsText("All rights of the account");
            console.assertAccessible();
        }
    }

    @Test
    void aUserWhoIsLimitedToAPrefixFindsItAndNoOtherBucket(Store store) {
        try (Store account = store.newAccount()) {
            String homes = account.newBucket();
            String hidden = account.newBucket();
            account.s3().putObject(put -> put.bucket(homes).key("home/ann/notes.txt"), RequestBody.fromString("x"));
            admin(account, "POST", "accounts/-/users", "{'name':'ann'}");
            admin(account, "POST", "accounts/-/policies", """
                    {'name':'home','document':{'Version':'2012-10-17','Statement':{
                      'Effect':'Allow','Action':'s3:ListBucket','Resource':'arn:aws:s3:::%s',
                      'Condition':{'StringLike':{'s3:prefix':'home/${aws:username}/*'}}}}}""".formatted(homes));
            admin(account, "PUT", "accounts/-/users/ann/policies/home", "");
            JsonNode key = admin(account, "POST", "keys", "{'account':'-','user':'ann'}");
            try (Console console = CHROMIUM.open(store.adminEndpoint())
                    .signIn(
                            key.get("accessKey").asString(),
                            key.get("secretKey").asString())
                    .go("/buckets")) {
                assertThat(console.row(homes)).containsText("home/ann/");
                assertThat(console.row(hidden)).hasCount(0);
                console.row(homes).getByRole(AriaRole.LINK).click();
                assertThat(console.row("notes.txt")).isVisible();

                assertThat(console.link("Connect")).isVisible();
                assertThat(console.link("Settings")).isHidden();
            }
        }
    }

    private static Store shownKey(Console console, Store store) {
        return new Store(
                store.endpoint(),
                store.adminEndpoint(),
                console.find(AriaRole.FIGURE, "Access key").innerText().strip(),
                console.find(AriaRole.FIGURE, "Secret key").innerText().strip());
    }

    @Test
    void anOwnerSeesThatABucketIsNearlyFullAndRemovesTheUploadsThatFillIt(Store store) {
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account)) {
            String bucket = account.newBucket();
            account.s3()
                    .putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(it -> it.status("Enabled")));
            admin(account, "PUT", "buckets/" + bucket + "/quota", "{'bytes':100}");
            for (String key : List.of("a b.iso", "c.iso", "d.iso")) {
                String id = account.s3()
                        .createMultipartUpload(create -> create.bucket(bucket).key(key))
                        .uploadId();
                account.s3()
                        .uploadPart(
                                put -> put.bucket(bucket).key(key).uploadId(id).partNumber(1),
                                RequestBody.fromBytes(new byte[30]));
            }
            assertThat(console.go("/buckets/" + bucket + "-x").text("This bucket does not exist"))
                    .isVisible();
            assertThat(console.button("Upload")).isHidden();
            assertThat(console.go("/buckets").row(bucket)).containsText("Versioned");
            assertThat(console.row(bucket)).containsText("90%");

            // The browser's clock must not decide which uploads are idle.
            console.page().addInitScript("const now = Date.now; Date.now = () => now() + 2 * 86400000");
            console.go("/buckets/" + bucket + "/size").choose("a b.iso", "Remove");
            assertThat(console.text("A program may still be uploading.")).isVisible();
            console.button("Remove").click();
            assertThat(console.find(AriaRole.GROUP, "Unfinished uploads")).containsText("60\u00a0B");
            console.button("Remove all").click();
            console.button("Remove").click();
            assertThat(console.text("Kept 2 that may be running.")).isVisible();
            console.assertAccessible();
            console.button("Remove all").click();
            console.field("Also remove those that may be running").check();
            console.button("Remove").click();
            assertThat(console.text("There are no unfinished uploads.")).isVisible();
            assertThat(account.s3()
                            .listMultipartUploads(list -> list.bucket(bucket))
                            .uploads())
                    .isEmpty();
        }
    }

    @Test
    void aReaderSeesTheSettingsButCanChangeNone(Store store) {
        try (Store account = store.newAccount()) {
            String bucket = account.newBucket();
            admin(account, "POST", "accounts/-/users", "{'name':'ann'}");
            admin(account, "PUT", "accounts/-/users/ann/policies/AmazonS3ReadOnlyAccess", "");
            JsonNode key = admin(account, "POST", "keys", "{'account':'-','user':'ann'}");
            try (Console console = CHROMIUM.open(store.adminEndpoint())
                    .signIn(
                            key.get("accessKey").asString(),
                            key.get("secretKey").asString())
                    .go("/buckets/" + bucket + "/settings")) {
                for (String card : List.of("Versioning", "Compression", "Search index", "Tags")) {
                    assertThat(console.find(AriaRole.REGION, card)).containsText("Off");
                }
                assertThat(console.page().locator("main section button")).hasCount(0);
            }
        }
    }

    @Test
    void anOperatorSharesABucketByAnAccountsNameAndChoosesTheOwnership(Store store) {
        String bucket = store.newBucket();
        try (Store other = store.newAccount();
                Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket + "/settings?do=policy")) {
            console.field("Account or user")
                    .fill(admin(other, "GET", "whoami", "").get("account").asString());
            console.button("Add to the policy").click();
            console.button("Save").click();
            await().until(() -> other.request("GET", "/" + bucket).send().status() == 200);
            assertThat(console.button("Save")).isHidden();

            console.button("Edit: Object ownership").click();
            console.field("The uploader owns a file, unless it hands the file over. ACLs apply.")
                    .check();
            console.button("Save").click();
            await().until(() -> store.request("GET", "/" + bucket + "?ownershipControls")
                    .send()
                    .text()
                    .contains("BucketOwnerPreferred"));
        }
    }

    private static JsonNode admin(Store caller, String method, String path, String body) {
        RawResponse response = caller.admin(method, "/v1/" + path)
                .body(body.replace('\'', '"'))
                .send();
        assertThat(response.status()).as(response.text()).isIn(200, 204);
        return JsonMapper.shared().readTree(response.text());
    }
}
