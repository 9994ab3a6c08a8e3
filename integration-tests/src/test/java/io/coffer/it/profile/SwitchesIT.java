package io.coffer.it.profile;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The switches that refuse requests, each in both positions, for an account of its own in the shared store. */
@ExtendWith(StoreExtension.class)
class SwitchesIT {
    private static final String VERSIONING =
            "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
    private static final String LOCK =
            "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>";
    private static final String SYSTEM_FILE = "/.system-d26a9498-cb7c-4a87-a44a-8ae204f5ba6c/system.xml";

    private final Store operator;

    @AutoClose
    private final Store store;

    private final String bucket;

    SwitchesIT(Store operator) {
        this.operator = operator;
        this.store = operator.newAccount();
        this.bucket = store.newBucket();
        assertDone(on("PUT", "/k").body("text").send());
    }

    private RawRequest on(String method, String rest) {
        return store.request(method, "/" + bucket + rest);
    }

    private static void assertDone(RawResponse response) {
        assertThat(response.status()).as(response.toString()).isBetween(200, 204);
    }

    private void set(String name, String value) {
        set("accounts/" + store.accountId(), name, value);
    }

    private void set(String level, String name, String value) {
        assertDone(operator.admin("PATCH", "/v1/" + level + "/profile")
                .body("{\"switches\":{\"%s\":\"%s\"}}".formatted(name, value))
                .send());
    }

    private void assertSwitches(String name, Supplier<RawResponse> request) {
        set(name, "off");
        assertThat(assertRefused(501, "NotImplemented", request.get()).element("Message"))
                .contains(name + " is ", "set by the account");
        set(name, "on");
        assertDone(request.get());
    }

    private RawResponse putRule(String action) {
        return on("PUT", "?lifecycle")
                .document("<LifecycleConfiguration><Rule><Filter/><Status>Enabled</Status>" + action
                        + "</Rule></LifecycleConfiguration>")
                .send();
    }

    @Test
    void aFeatureThatIsOffIsNotImplemented() {
        assertSwitches(
                "s3.post-object", () -> store.form(bucket, "form").file("x").send());
        assertSwitches(
                "features.tagging",
                () -> on("PUT", "/k?tagging")
                        .document("<Tagging><TagSet/></Tagging>")
                        .send());
        assertSwitches(
                "features.tagging",
                () -> on("PUT", "/t").header("x-amz-tagging", "a=b").body("x").send());
        assertSwitches(
                "features.append",
                () -> on("PUT", "/k")
                        .header("x-amz-write-offset-bytes", "4")
                        .body("x")
                        .send());
        assertSwitches("features.append", () -> on("PUT", "/k?append").body("x").send());
        assertSwitches(
                "features.compose",
                () -> on("PUT", "/c?compose")
                        .body("<ComposeRequest><Component><Name>t</Name></Component></ComposeRequest>")
                        .send());
        assertSwitches(
                "features.rename",
                () -> on("PUT", "/r?renameObject")
                        .header("x-amz-rename-source", "/" + bucket + "/t")
                        .send());
        assertSwitches("features.lifecycle", () -> putRule("<Expiration><Days>9</Days></Expiration>"));
        assertSwitches(
                "features.versioning",
                () -> on("PUT", "?versioning").document(VERSIONING).send());
        assertSwitches(
                "features.object-lock",
                () -> on("PUT", "?object-lock").document(LOCK).send());
        assertSwitches(
                "features.object-lock",
                () -> store.request("PUT", "/" + store.freshName())
                        .header("x-amz-bucket-object-lock-enabled", "true")
                        .send());
        String doomed = store.newBucket();
        assertSwitches(
                "features.force-delete",
                () -> store.request("DELETE", "/" + doomed + "?force_delete=true")
                        .send());
    }

    @Test
    void aFeatureThatIsOffReadsAsUnsetAndStrangersLearnNothing() {
        set("features.lifecycle", "off");
        assertRefused(
                404, "NoSuchLifecycleConfiguration", on("GET", "?lifecycle").send());
        assertDone(on("DELETE", "?lifecycle").send());
        assertRefused(
                403,
                "AccessDenied",
                on("PUT", "?lifecycle").anonymous().document("<a/>").send());
    }

    @Test
    void rulesCanBeLimitedToNoncurrentVersions() {
        set("features.lifecycle", "noncurrent-only");
        assertRefused(501, "NotImplemented", putRule("<Expiration><Days>9</Days></Expiration>"));
        assertDone(putRule("<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>"
                + "<NoncurrentVersionExpiration><NoncurrentDays>9</NoncurrentDays></NoncurrentVersionExpiration>"));
    }

    @Test
    void objectLockBringsVersioningWhereNothingElseCan() {
        assertRefused(
                409,
                "InvalidBucketState",
                on("PUT", "?object-lock").document(LOCK).send());
        set("features.versioning", "off");
        assertDone(on("PUT", "?object-lock").document(LOCK).send());
        assertThat(on("GET", "?versioning").send().element("Status")).isEqualTo("Enabled");
    }

    @Test
    void newBucketsCanBeLockedUnlessTheirCreatorDeclines() {
        assertThat(on("GET", "?object-lock").send().status()).isEqualTo(404);
        set("s3.lock-new-buckets", "true");
        assertDone(
                store.request("GET", "/" + store.newBucket() + "?object-lock").send());
        String plain = "/" + store.freshName();
        assertDone(store.request("PUT", plain)
                .header("x-amz-bucket-object-lock-enabled", "false")
                .send());
        assertThat(store.request("GET", plain + "?object-lock").send().status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({"cdn-origin", "write-only"})
    void whereReadingIsOffNoCopyGetsTheBytesOut(String mode) {
        String open = "/" + store.newBucket() + "/copy";
        String source = "/" + bucket + "/k";
        String upload = store.request("POST", open + "?uploads").send().element("UploadId");
        set("buckets/" + bucket, "s3.access-mode", mode);

        assertThat(assertRefused(403, "GetObjectDisabled", on("GET", "/k").send())
                        .element("Message"))
                .contains(mode);
        assertRefused(
                403,
                "GetObjectDisabled",
                on("GET", "/k?partNumber=1").header("Range", "bytes=0-0").send());
        assertRefused(
                403,
                "GetObjectDisabled",
                store.request("PUT", open).header("x-amz-copy-source", source).send());
        assertRefused(
                403,
                "GetObjectDisabled",
                store.request("PUT", open + "?partNumber=1&uploadId=" + upload)
                        .header("x-amz-copy-source", source)
                        .send());
        assertDone(on("HEAD", "/k").send());
        assertDone(on("GET", "?list-type=2").send());
        assertDone(on("PUT", "/within").header("x-amz-copy-source", source).send());
        assertRefused(403, "GetObjectDisabled", on("GET", SYSTEM_FILE).send());
        set("s3.sosapi", "true");
        assertDone(on("GET", SYSTEM_FILE).send());

        set("buckets/" + bucket, "s3.access-mode", "normal");
        assertThat(on("GET", "/within").send().text()).isEqualTo("text");
    }

    @Test
    void plainHttpIsRefusedForTheBucketOrForAllOfTheAccount() {
        set("buckets/" + bucket, "s3.transport", "https-only");
        assertThat(assertRefused(
                                403, "AccessDenied", on("PUT", "/new").body("x").send())
                        .element("Message"))
                .contains("HTTPS");
        assertDone(store.request("GET", "/").send());
        set("buckets/" + bucket, "s3.transport", "both");
        assertRefused(404, "NoSuchKey", on("GET", "/new").send());
        set("s3.transport", "https-only");
        assertRefused(403, "AccessDenied", store.request("GET", "/").send());
    }

    private static String signV2(Store signer, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(signer.secretKey().getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
        return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    }

    private int statusByV2Header(Store signer) throws GeneralSecurityException {
        String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC));
        String signature = signV2(signer, "GET\n\n\n" + date + "\n/" + bucket + "/k");
        return on("GET", "/k")
                .anonymous()
                .header("Date", date)
                .header("Authorization", "AWS " + signer.accessKey() + ":" + signature)
                .send()
                .status();
    }

    private int statusByV2Link(Store signer) throws GeneralSecurityException {
        long expires = Instant.now().getEpochSecond() + 600;
        String signature = URLEncoder.encode(
                signV2(signer, "GET\n\n\n" + expires + "\n/" + bucket + "/k"), StandardCharsets.UTF_8);
        return on("GET", "/k?AWSAccessKeyId=" + signer.accessKey() + "&Expires=" + expires + "&Signature=" + signature)
                .anonymous()
                .send()
                .status();
    }

    @ParameterizedTest
    @CsvSource({"true, 200, 200", "links, 400, 200", "false, 400, 400"})
    void version2IsDecidedForEachAccount(String value, int header, int link) throws Exception {
        set("s3.sigv2", value);
        assertThat(statusByV2Header(store)).isEqualTo(header);
        assertThat(statusByV2Link(store)).isEqualTo(link);
    }

    @Test
    void version2CanEndForNewKeysAndForGuestsOfABucket() throws Exception {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        set("s3.sigv2-keys-before", today.plusDays(2).toString());
        assertThat(statusByV2Link(store)).isEqualTo(200);
        set("s3.sigv2-keys-before", today.minusDays(2).toString());
        assertThat(statusByV2Link(store)).isEqualTo(400);

        assertThat(statusByV2Link(operator)).isEqualTo(403);
        set("s3.sigv2", "false");
        assertThat(statusByV2Link(operator)).isEqualTo(400);
    }

    @Test
    void inFlatModeAUserNeedsNoPolicyButALimitedKeyStaysLimited() {
        assertDone(store.admin("POST", "/v1/accounts/-/users")
                .body("{\"name\":\"ann\"}")
                .send());
        String listOnly = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:ListBucket\",\"Resource\":\"*\"}}";
        try (Store ann = keyOfAnn("");
                Store limited = keyOfAnn(",\"policy\":" + listOnly)) {
            assertRefused(
                    403, "AccessDenied", ann.request("GET", "/" + bucket + "/k").send());
            set("iam.mode", "flat");
            assertDone(ann.request("GET", "/" + bucket + "/k").send());
            assertRefused(
                    403,
                    "AccessDenied",
                    limited.request("GET", "/" + bucket + "/k").send());
            assertRefused(
                    403,
                    "AccessDenied",
                    ann.request("GET", "/" + operator.newBucket()).send());
        }
    }

    private Store keyOfAnn(String members) {
        JsonNode key = JsonMapper.shared()
                .readTree(store.admin("POST", "/v1/keys")
                        .body("{\"account\":\"-\",\"user\":\"ann\"" + members + "}")
                        .send()
                        .text());
        return new Store(
                store.endpoint(),
                store.adminEndpoint(),
                key.get("accessKey").asString(),
                key.get("secretKey").asString());
    }

    @Test
    void theCommandDefinesSetsShowsAndUnsets() {
        String ours = store.freshName();
        String level = " --account " + store.accountId();
        assertThat(command("define " + ours + " hyperstore access-mode=write-only"))
                .contains(ours + "@1", "s3.access-mode=write-only", "s3.sigv2=true");
        assertThat(command("set" + level + " " + ours + " features.rename=off"))
                .containsPattern("features.rename +false +the account");
        assertRefused(403, "GetObjectDisabled", on("GET", "/k").send());
        assertThat(command("show --bucket " + bucket))
                .containsPattern("write-only +the account's profile " + ours + "@1");
        assertThat(command("unset profile" + level)).contains("features.rename").doesNotContain("write-only");
        assertThat(command("unset --all" + level)).doesNotContain("the account");
        assertDone(on("GET", "/k").send());
    }

    private String command(String words) {
        StringWriter out = new StringWriter();
        List<String> all = new ArrayList<>(List.of(("profile " + words).split(" ")));
        all.addAll(List.of(
                "--admin",
                operator.adminEndpoint().toString(),
                "--access-key",
                operator.accessKey(),
                "--secret-key",
                operator.secretKey()));
        int code = new AdminCommand()
                .commandLine(all.toArray(String[]::new))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(all.toArray(String[]::new));
        assertThat(code).as(out.toString()).isZero();
        return out.toString();
    }
}
