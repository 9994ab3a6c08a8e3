package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An owner edits every setting of a bucket in its form. */
@OwnStore
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
@Tag(Suite.CONSOLE)
class BucketSettingsConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private StoreProcess process;
    private Store store;
    private S3Client s3;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        process = StoreProcess.start(
                List.of(directory),
                Map.of(
                        "COFFER_S3_REGIONS",
                        "us-east-1,eu-west-1",
                        "COFFER_WEBSITE_HOSTS",
                        "{bucket}.site.localhost",
                        "COFFER_ENCRYPTION_ROOT_KEY",
                        Base64.getEncoder().encodeToString(new byte[32])));
        store = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        s3 = store.s3();
    }

    @AfterAll
    void stop() {
        store.close();
        process.close();
    }

    @Test
    void aNewBucketGetsTheChosenRegionProtectionAndLock() {
        String bucket = store.freshName();
        store.admin("POST", "/v1/protection/policies")
                .body("{\"name\":\"scratch\",\"large\":\"replica-1\"}")
                .send();
        try (Console console = CHROMIUM.signedIn(store).go("/buckets")) {
            console.button("Create bucket").click();
            console.field("Name").fill(bucket);
            console.field("Region").selectOption("eu-west-1");
            console.field("Protection").selectOption("scratch");
            console.field("Object Lock").check();
            console.button("Create").click();
            assertThat(console.find(AriaRole.HEADING, bucket)).isVisible();
        }
        RawResponse head = store.request("HEAD", "/" + bucket).send();
        assertThat(head.header("x-amz-bucket-region")).isEqualTo("eu-west-1");
        assertThat(head.header("x-coffer-protection")).isEqualTo("scratch");
        assertThat(store.request("GET", "/" + bucket + "?object-lock").send().element("ObjectLockEnabled"))
                .isEqualTo("Enabled");
    }

    @Test
    void aDefaultEventHoldIsSetAndTheHoldOfAFileIsReleased() {
        String bucket = store.freshName();
        s3.createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        try (Console console = settingsOf(bucket)) {
            edit(console, "Object Lock", () -> {
                console.field("Governance").check();
                console.field("Event hold").check();
                console.field("Time after the release").fill("7");
            });
            assertThat(store.request("GET", "/" + bucket + "?object-lock")
                            .send()
                            .text())
                    .contains("</Mode><DefaultEventHold><Days>7</Days>");
            s3.putObject(put -> put.bucket(bucket).key("contract.txt"), RequestBody.fromString("x"));

            console.go("/buckets/" + bucket);
            console.text("contract.txt").click();
            assertThat(console.text("7 days after the release of its event hold"))
                    .isVisible();
            console.button("Edit retention").click();
            console.field("Event hold").uncheck();
            console.assertAccessible();
            console.button("Save").click();
            assertThat(console.text("7 days after the release of its event hold"))
                    .hasCount(0);
        }
        assertThat(s3.headObject(head -> head.bucket(bucket).key("contract.txt"))
                        .objectLockEventHoldAsString())
                .isEqualTo("OFF");
    }

    @Test
    void eachFormChangesItsSetting() {
        String bucket = store.newBucket();
        try (Console console = settingsOf(bucket)) {
            edit(console, "Versioning", () -> console.field("On").check());
            assertThat(s3.getBucketVersioning(get -> get.bucket(bucket)).statusAsString())
                    .isEqualTo("Enabled");

            edit(console, "Object Lock", () -> {
                console.field("Enable Object Lock").check();
                console.field("Governance").check();
                console.field("Period").fill("7");
            });
            var retention = s3.getObjectLockConfiguration(get -> get.bucket(bucket))
                    .objectLockConfiguration()
                    .rule()
                    .defaultRetention();
            assertThat(retention.modeAsString() + retention.days()).isEqualTo("GOVERNANCE7");

            edit(
                    console,
                    "Encryption",
                    () -> console.field("With a managed key (SSE-KMS)").check());
            var encryption = s3.getBucketEncryption(get -> get.bucket(bucket))
                    .serverSideEncryptionConfiguration()
                    .rules()
                    .getFirst();
            assertThat(encryption.applyServerSideEncryptionByDefault().sseAlgorithmAsString())
                    .isEqualTo("aws:kms");

            edit(console, "CORS", () -> {
                console.button("Add rule").click();
                console.field("Origins").fill("https://app.example.com");
                console.field("Origins").press("Enter");
                console.field("PUT").check();
                console.field("Browsers remember the permission for").fill("1.5 hours");
            });
            var cors = s3.getBucketCors(get -> get.bucket(bucket)).corsRules().getFirst();
            assertThat(cors.allowedOrigins()).containsExactly("https://app.example.com");
            assertThat(cors.allowedMethods()).containsExactly("GET", "HEAD", "PUT");
            assertThat(cors.maxAgeSeconds()).isEqualTo(5400);

            edit(
                    console,
                    "Public-access block",
                    () -> console.field("Block all public access").check());
            assertThat(s3.getPublicAccessBlock(get -> get.bucket(bucket))
                            .publicAccessBlockConfiguration()
                            .blockPublicPolicy())
                    .isTrue();

            edit(console, "Tags", () -> {
                console.button("Add tag").click();
                console.field("Key 1").fill("team");
                console.field("Value 1").fill("a b");
            });
            assertThat(s3.getBucketTagging(get -> get.bucket(bucket)).tagSet())
                    .extracting(tag -> tag.key() + "=" + tag.value())
                    .containsExactly("team=a b");

            edit(console, "Compression", () -> console.field("Zstandard").check());
            edit(console, "Delivery", () -> console.field("Anyone with a link").check());
            assertThat(store.admin("GET", "/v1/buckets/" + bucket + "/profile")
                            .send()
                            .text())
                    .containsIgnoringWhitespaces("\"s3.compression\":\"zstd\"", "\"delivery.policy\":\"signed\"");
            console.assertAccessible();
        }
    }

    @Test
    void anEditKeepsWhatOtherToolsHaveStored() {
        String bucket = store.newBucket();
        String foreign = """
                <Rule><ID>mc &amp; co</ID><Filter><And><Prefix> a/</Prefix><Tag><Key>k</Key><Value>007</Value></Tag>\
                <ObjectSizeGreaterThan>0</ObjectSizeGreaterThan></And></Filter><Status>Disabled</Status>\
                <Expiration><Days>90</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions></Expiration></Rule>""";
        put(bucket, "lifecycle", "<LifecycleConfiguration>" + foreign + "</LifecycleConfiguration>");
        String grants = """
                <TargetGrants><Grant><Grantee xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:type="Group">\
                <URI>http://acs.amazonaws.com/groups/global/AuthenticatedUsers</URI></Grantee>\
                <Permission>READ</Permission></Grant></TargetGrants>""";
        String target = store.freshName();
        s3.createBucket(create -> create.bucket(target).objectOwnership("ObjectWriter"));
        put(bucket, "logging", """
                <BucketLoggingStatus><LoggingEnabled><TargetBucket>%s</TargetBucket><TargetPrefix/>%s\
                <TargetObjectKeyFormat><SimplePrefix/></TargetObjectKeyFormat></LoggingEnabled></BucketLoggingStatus>""".formatted(target, grants));
        try (Console console = settingsOf(bucket)) {
            edit(console, "Lifecycle", () -> {
                console.button("Add rule").click();
                console.field("Prefix").fill("s3://" + bucket + "/tmp/");
                console.field("Delete current versions").selectOption("date");
                console.field("Date (UTC)").fill("Jan 31, 2040");
                assertThat(console.text("tmp/: delete from 2040-01-31")).isVisible();
                console.field("Delete current versions").selectOption("days");
                console.field("Days").fill("3");
            });
            assertThat(store.request("GET", "/" + bucket + "?lifecycle").send().text())
                    .contains(foreign);
            var added = s3.getBucketLifecycleConfiguration(get -> get.bucket(bucket))
                    .rules()
                    .getLast();
            assertThat(added.filter().prefix() + added.expiration().days()).isEqualTo("tmp/3");

            edit(console, "Access logs", () -> console.field("Prefix").fill("logs/"));
            var logging = s3.getBucketLogging(get -> get.bucket(bucket)).loggingEnabled();
            assertThat(logging.targetPrefix()).isEqualTo("logs/");
            assertThat(logging.targetGrants().getFirst().grantee().uri()).endsWith("AuthenticatedUsers");
            assertThat(logging.targetObjectKeyFormat().simplePrefix()).isNotNull();

            console.button("Edit: Tags").click();
            console.button("Add tag").click();
            console.field("Key 1").fill("mine");
            put(bucket, "tagging", "<Tagging><TagSet><Tag><Key>theirs</Key><Value/></Tag></TagSet></Tagging>");
            console.button("Save").click();
            assertThat(console.text("Somebody else has changed this")).isVisible();
            assertThat(s3.getBucketTagging(get -> get.bucket(bucket))
                            .tagSet()
                            .getFirst()
                            .key())
                    .isEqualTo("theirs");
        }
    }

    @Test
    void aSiteWithFoldersIsPublishedAndAnswersAMissingPageWithItsOwn() {
        String bucket = store.newBucket();
        for (String key : List.of("index.html", "docs/index.html", "404.html", "site.css")) {
            s3.putObject(
                    put -> put.bucket(bucket).key(key).contentType("text/html"),
                    RequestBody.fromString("This is " + key));
        }
        try (Console console = settingsOf(bucket)) {
            edit(console, "Website", () -> {
                console.field("Serve the files").check();
                console.field("Error page").fill("404.html");
            });
            assertThat(console.text("The start page 'index.html' is not public"))
                    .isVisible();
            edit(console, "Bucket policy", () -> {
                console.field("Template").selectOption("publicRead");
                console.button("Add to the policy").click();
                assertThat(console.text("This policy makes data public")).isVisible();
            });
            assertThat(console.text("Published")).isVisible();
            console.button("Check file types").click();
            assertThat(console.text("site.css: text/html → text/css")).isVisible();
            console.button("Correct the types").click();
            assertThat(console.text("Corrected 1 of 1 file.")).isVisible();
            assertThat(s3.headObject(head -> head.bucket(bucket).key("site.css"))
                            .contentType())
                    .startsWith("text/css");

            String site = console.link(bucket + ".site.localhost").getAttribute("href");
            console.page().navigate(site + "docs");
            assertThat(console.text("This is docs/index.html")).isVisible();
            assertThat(console.page().navigate(site + "docs/missing").status()).isEqualTo(404);
            assertThat(console.text("This is 404.html")).isVisible();
        }
    }

    @Test
    void aPolicyTemplateTakesTheNamesThatTheConsoleShows() {
        String bucket = store.newBucket();
        String arn = JsonMapper.shared()
                .readTree(admin("POST", "accounts/-/users", "{'name':'eve@example.org'}"))
                .get("arn")
                .asString();
        String account = arn.replaceAll("arn:aws:iam::|:user/.*", "");
        try (Console console = settingsOf(bucket)) {
            edit(console, "Bucket policy", () -> {
                console.field("Account or user").fill("nobody@root");
                console.button("Add to the policy").click();
                assertThat(console.page().getByRole(AriaRole.ALERT)).containsText("nobody");

                console.field("Account or user").fill(arn);
                console.field("Folder").fill("s3://elsewhere/reports");
                console.button("Add to the policy").click();
                assertThat(console.field("Folder")).isFocused();

                Map.of(
                                "a",
                                "eve@example.org@root",
                                "b",
                                "eve@example.org@" + account,
                                "c",
                                arn,
                                "d",
                                "root",
                                "e",
                                account)
                        .forEach((folder, name) -> {
                            console.field("Account or user").fill(name);
                            console.field("Folder").fill("s3://" + bucket + "/" + folder);
                            console.button("Add to the policy").dblclick();
                            String principal = name.contains("eve") ? arn : account;
                            // One statement allows the listing, and one the files.
                            assertThat(console.page().getByText("to %s: %s/%s/*".formatted(principal, bucket, folder)))
                                    .hasCount(2);
                        });
            });
        }
        String policy = s3.getBucketPolicy(get -> get.bucket(bucket)).policy();
        assertThat(JsonMapper.shared().readTree(policy).get("Statement")).hasSize(10);
    }

    @Test
    void theWorkOfADeletedUserIsTakenOverBySavingItsForms() {
        String bucket = store.newBucket();
        String target = store.newBucket();
        admin("POST", "accounts/-/users", "{'name':'ann'}");
        admin("PUT", "accounts/-/users/ann/policies/AmazonS3FullAccess", "");
        JsonNode key = JsonMapper.shared().readTree(admin("POST", "keys", "{'account':'-','user':'ann'}"));
        try (Store ann = new Store(
                process.s3(),
                process.admin(),
                key.get("accessKey").asString(),
                key.get("secretKey").asString())) {
            ann.s3()
                    .putBucketLogging(put -> put.bucket(bucket)
                            .bucketLoggingStatus(status -> status.loggingEnabled(
                                    on -> on.targetBucket(target).targetPrefix(""))));
            RawResponse stored = ann.request("PUT", "/" + bucket + "?inventory&id=daily")
                    .document("""
                    <InventoryConfiguration><Id>daily</Id><IsEnabled>true</IsEnabled><IncludedObjectVersions>All</IncludedObjectVersions>
                    <Schedule><Frequency>Daily</Frequency></Schedule><Destination><S3BucketDestination><Format>CSV</Format>
                    <Bucket>arn:aws:s3:::%s</Bucket></S3BucketDestination></Destination></InventoryConfiguration>""".formatted(target))
                    .send();
            assertThat(stored.status()).as(stored.text()).isIn(200, 204);
        }
        admin("DELETE", "accounts/-/users/ann?force=true", "");
        try (Console console = settingsOf(bucket)) {
            Locator logs = console.find(AriaRole.REGION, "Access logs");
            Locator inventories = console.find(AriaRole.REGION, "Inventories");
            assertThat(logs).containsText("user/ann");
            console.button("Make a report now: daily").click();
            assertThat(inventories).containsText("user/ann");
            console.assertAccessible();

            console.go("/overview").link("Go to Inventories").click();
            assertThat(console.row(bucket)).containsText("Not permitted");

            console.go("/buckets/" + bucket + "/settings");
            edit(
                    console,
                    "Access logs",
                    () -> assertThat(console.text("takes this setting over")).isVisible());
            edit(console, "Inventories", () -> {});
            assertThat(inventories).containsText("daily: Up to date");
            assertThat(logs).not().containsText("Not permitted");
        }
    }

    private String admin(String method, String path, String body) {
        RawResponse answer =
                store.admin(method, "/v1/" + path).body(body.replace('\'', '"')).send();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer.text();
    }

    private Console settingsOf(String bucket) {
        return CHROMIUM.signedIn(store).go("/buckets/" + bucket + "/settings");
    }

    private static void edit(Console console, String setting, Runnable changes) {
        console.button("Edit: " + setting).click();
        Locator dialog = console.page().getByRole(AriaRole.DIALOG);
        assertThat(dialog).isVisible();
        changes.run();
        console.assertAccessible();
        console.button("Save").click();
        assertThat(dialog).hasCount(0);
    }

    private void put(String bucket, String subresource, String document) {
        RawResponse response = store.request("PUT", "/" + bucket + "?" + subresource)
                .document(document)
                .send();
        assertThat(response.status()).as(response.text()).isIn(200, 204);
    }
}
