package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.api.admin.language.Translations;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.server.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The limits of the key of a backup target, and the alarms about its bucket. */
final class BackupKeyTest extends RecoveryFixture {
    private static final String GOOD = "a pack of restic";
    private static final String NAME = "/laptop/restic/data/" + sha256(GOOD);
    private static final String UNTIL = "x-amz-object-lock-retain-until-date";

    private static final String CENTURY =
            "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                    + "<Mode>COMPLIANCE</Mode><Years>100</Years></DefaultRetention></Rule></ObjectLockConfiguration>";

    private Client restic;

    @BeforeEach
    void makeTarget() {
        restic = target("laptop", "restic");
    }

    private static String sha256(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString();
    }

    private FakeExchange inParts(String content) {
        String id = restic.ok("POST", NAME + "?uploads", "").text().replaceFirst("(?s).*<UploadId>(.*?)<.*", "$1");
        String etag = restic.ok("PUT", NAME + "?partNumber=1&uploadId=" + id, content)
                .headers()
                .first("ETag");
        return restic.send(
                "POST",
                NAME + "?uploadId=" + id,
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>%s</ETag></Part></CompleteMultipartUpload>"
                        .formatted(etag));
    }

    private List<FakeExchange> writeInEveryWay(String content) {
        restic.ok("PUT", "/laptop/source", content);
        return List.of(
                restic.send("PUT", NAME, content),
                inParts(content),
                restic.send("PUT", NAME, "", "x-amz-copy-source", "laptop/source"),
                lab.send("PUT", NAME + "?renameObject", "", "x-amz-rename-source", "/laptop/source"));
    }

    @Test
    void aNameOfResticTakesOnlyItsBytes() {
        assertThat(writeInEveryWay(GOOD))
                .allSatisfy(answer -> assertThat(answer.text()).doesNotContain("<Error>"));
        for (String bad : List.of("a ransom note", "")) {
            assertThat(writeInEveryWay(bad))
                    .allSatisfy(answer -> assertThat(answer.text()).contains("BadDigest", sha256(bad)));
        }
        assertThat(restic.send("PUT", NAME, "x", "x-amz-write-offset-bytes", Integer.toString(GOOD.length()))
                        .text())
                .contains("cannot be appended to");
        assertThat(lab.send(
                                "PUT",
                                NAME + "?compose",
                                "<ComposeRequest><Component><Name>source</Name></Component></ComposeRequest>")
                        .text())
                .contains("cannot be composed");
        restic.ok("PUT", "/laptop/restic/config", "c");
        for (String path : List.of(NAME, "/laptop/restic/config")) {
            assertThat(restic.send("PUT", "/laptop/locks/1?renameObject", "", "x-amz-rename-source", path)
                            .text())
                    .contains("cannot be renamed");
        }
        assertThat(restic.send("PUT", "/laptop/restic/config", "x", "x-amz-write-offset-bytes", "1")
                        .text())
                .contains("cannot be appended to");
        call(lab, "PUT backup-targets/laptop {'program':'proxmox'}");
        moment();
        assertThat(restic.send("PUT", NAME, "a ransom note").text()).contains("BadDigest");
        assertThat(restic.ok("GET", NAME, "").text()).isEqualTo(GOOD);

        lab.ok("PUT", "/data/" + sha256(GOOD), "an ordinary bucket takes any bytes");
        call(lab, "POST backup-targets {'bucket':'data','program':'restic','existing':true}");
        moment();
        lab.ok("PUT", "/data/" + sha256(GOOD), "and so does a repository that was there before");
    }

    @Test
    void pruningRaisesNoAlarmButAnotherConfigDoes() throws Exception {
        restic.ok("PUT", "/laptop/trial", "x");
        restic.ok("DELETE", "/laptop/trial", "");
        restic.ok("PUT", "/laptop/restic/config", "the configuration");
        for (int backup = 0; backup < 8; backup++) {
            restic.ok("PUT", "/laptop/restic/data/" + backup, "x".repeat(1000));
            restic.ok("PUT", "/laptop/restic/index/" + backup, "index");
            restic.ok("PUT", "/laptop/restic/snapshots/" + backup, "snapshot");
        }
        for (int backup = 0; backup < 7; backup++) {
            restic.ok("DELETE", "/laptop/restic/index/" + backup, "");
            restic.ok("DELETE", "/laptop/restic/snapshots/" + backup, "");
        }
        assertThat(alarms("UNUSUAL_LOSSES")).isEmpty();
        restic.ok("PUT", "/laptop/restic/config", "a ransom note");
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("laptop", "restic/config");
    }

    @Test
    void renamesCountAsLossesUnlessTheirSourcesAreNew() throws Exception {
        IntStream.range(0, 12).forEach(i -> put("x", "temporary-" + i));
        IntStream.range(0, 12)
                .forEach(i -> lab.ok(
                        "PUT", "/data/" + i + "?renameObject", "", "x-amz-rename-source", "/data/temporary-" + i));
        assertThat(alarms("UNUSUAL_LOSSES")).isEmpty();
        gateways.pass(Duration.ofHours(2));
        IntStream.range(0, 12)
                .forEach(i ->
                        lab.ok("PUT", "/data/locks/" + i + "?renameObject", "", "x-amz-rename-source", "/data/" + i));
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("12 objects");
    }

    @Test
    void manyAlarmsOfOneCustomerHideNoneOfAnother() throws Exception {
        Client noisy = gateways.newAccount("noisy");
        for (int i = 0; i < 21; i++) {
            call(noisy, "POST backup-targets {'bucket':'decoy-" + i + "','program':'restic','window':'1h'}");
            noisy.ok("PUT", "/decoy-" + i + "/restic/config", "x".repeat(1000));
            noisy.ok("DELETE", "/decoy-" + i + "/restic/config", "");
        }
        restic.ok("PUT", "/laptop/restic/config", "x");
        restic.ok("DELETE", "/laptop/restic/config", "");
        call(operator, "PUT buckets/laptop/quota {'bytes':1}");
        for (String kind : List.of("UNUSUAL_LOSSES", "BACKUP_TARGET_UNFIT")) {
            assertThat(alarms(kind)).hasSize(21).anyMatch(alarm -> alarm.startsWith("bucket laptop "));
        }
    }

    @Test
    void aRollbackOfTheLastBackupIsAnnounced() throws Exception {
        IntStream.range(0, 20).forEach(i -> restic.ok("PUT", "/laptop/" + i, "old"));
        String then = moment();
        restic.ok("PUT", "/laptop/last", "new");
        complete(lab, "POST buckets/laptop/rollback {'to':'" + then + "'}");
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("laptop", "a rollback");
    }

    /** The problem and the remedy of the only alarm about losses. */
    private String advice() throws Exception {
        assertThat(alarms("UNUSUAL_LOSSES")).hasSize(1);
        JsonNode health = call(operator, "GET health");
        Translations.check(health);
        return health.path("alarms")
                .valueStream()
                .filter(alarm -> alarm.path("kind").asString().equals("UNUSUAL_LOSSES"))
                .map(alarm -> alarm.path("problem").asString() + " "
                        + alarm.path("remedy").asString())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theAlarmAdvisesOnlyTheStepsThatRemain() throws Exception {
        restic.ok("PUT", "/laptop/restic/config", "the configuration");
        moment();
        restic.ok("PUT", "/laptop/restic/config", "a ransom note");
        restic.ok("PUT", "/laptop/note", "pay");
        String key = advice().replaceFirst(".*the access key (\\S+) .*", "$1");
        String order = "{'to':'" + advice().replaceFirst(".* --to ([^']+)'.*", "$1") + "'}";
        assertThat(advice())
                .contains(
                        "key disable " + key + "'",
                        "backup-target laptop --for restic --account "
                                + lab.account.id().value() + " --existing");
        assertThat(call(operator, "POST buckets/laptop/rollback/plan " + order)
                        .path("warning")
                        .asString(""))
                .isEmpty();

        call(operator, "POST keys/" + key + "/disable");
        assertThat(advice()).doesNotContain("key disable").contains("bucket rollback");
        complete(operator, "POST buckets/laptop/rollback " + order.replace("}", ",'key':'note'}"));
        assertThat(advice()).contains("may not have undone", "bucket rollback");
        complete(operator, "POST buckets/laptop/rollback " + order);
        assertThat(advice())
                .contains("has restored the bucket", "alarm acknowledge laptop")
                .doesNotContain("bucket rollback", "no backup can be read");
        assertThat(call(operator, "POST buckets/laptop/rollback/plan " + order)
                        .path("warning")
                        .asString())
                .contains("The bucket was already rolled back at 20");

        call(operator, "POST buckets/laptop/acknowledge");
        assertThat(advice())
                .contains("is acknowledged", key, "The moment before")
                .doesNotContain("--existing");
        lab.ok("DELETE", "/laptop/restic/config", "");
        assertThat(advice())
                .contains("bucket rollback", "no backup can be read")
                .doesNotContain("is acknowledged");
    }

    @Test
    void eachFaultOfATargetHasItsAlarm() throws Exception {
        assertThat(alarms("BACKUP_TARGET_UNFIT")).isEmpty();
        call(operator, "PUT buckets/laptop/quota {'bytes':10}");
        restic.ok("PUT", "/laptop/a", "123456789");
        lab.ok(
                "PUT",
                "/laptop?lifecycle",
                "<LifecycleConfiguration><Rule><ID>r</ID><Filter><Prefix>restic/data/0</Prefix></Filter><Status>Enabled</Status>"
                        + "<Expiration><Days>30</Days></Expiration></Rule></LifecycleConfiguration>");
        call(lab, "POST backup-targets {'bucket':'brief','program':'rclone','window':'2min'}");
        assertThat(alarms("BACKUP_TARGET_UNFIT"))
                .map(alarm -> alarm.replaceFirst(":.*", ""))
                .containsExactly("bucket brief (window)", "bucket laptop (expiry)", "bucket laptop (quota)");
        assertThat(call(operator, "GET hardening").toString()).contains("\"names\":[\"brief\",\"laptop\"]");

        call(lab, "DELETE backup-targets/laptop");
        gateways.pass(Duration.ofDays(9));
        assertThat(alarms("BACKUP_TARGET_UNFIT")).hasSize(2).anyMatch(alarm -> alarm.contains("uploaded for 9 days"));
        Translations.check(call(operator, "GET health"));
        call(lab, "PUT backup-targets/brief {}");
        assertThat(alarms("BACKUP_TARGET_UNFIT")).hasSize(1);
    }

    @Test
    void anOlderStoreGetsItsBoundsOnRequest() {
        Client veeam = target("vault", "veeam");
        veeam.ok("PUT", "/vault/a", "x", "x-amz-object-lock-mode", "COMPLIANCE", UNTIL, inDays(5000));
        call(lab, "DELETE backup-targets/vault");
        assertThat(call(operator, "GET hardening").toString()).contains("lack a quota or a longest lock");

        call(operator, "POST backup-target-bounds");
        target("later", "proxmox");
        assertThat(call(operator, "GET backup-targets").path("items"))
                .hasSize(3)
                .allMatch(one -> one.path("quotaBytes").asLong() > 0
                        && one.path("longestLockSeconds").asLong()
                                == Duration.ofDays(400).toSeconds());
        assertThat(call(operator, "GET hardening").toString()).contains("Every backup target has a quota");
    }

    @Test
    void aTargetOfVeeamGetsAWindowEvenInAStoreWithoutBounds() throws Exception {
        String veeam = "POST backup-targets {'program':'veeam','bucket':'%s'}";
        Client server = target("vault", "veeam");
        assertThat(values(call(lab, "GET buckets/vault/window"), "lengthSeconds"))
                .containsExactly("1209600");
        IntStream.range(0, 12).forEach(i -> server.ok("PUT", "/vault/" + i, "block"));
        gateways.pass(Duration.ofHours(2));
        IntStream.range(0, 12).forEach(i -> server.ok("DELETE", "/vault/" + i, ""));
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("vault");

        Client ann = lab.newUser("ann");
        moment();
        JsonNode limited = call(ann, veeam.formatted("limited"));
        assertThat(values(limited, "windowSeconds")).containsExactly("0");
        assertThat(limited.path("warnings").toString()).contains("has no recovery window");
        assertThat(call(operator, "GET hardening").toString()).contains("\"names\":[\"limited\"]");
    }

    @Test
    void noKindOfLockOutlastsTheLongestOne() {
        call(operator, "POST backup-target-bounds");
        Client veeam = target("vault", "veeam");
        String retention = "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>";
        veeam.ok("PUT", "/vault/a", "x", "x-amz-object-lock-mode", "COMPLIANCE", UNTIL, inDays(400));
        assertThat(List.of(
                        veeam.send("PUT", "/vault/b", "x", "x-amz-object-lock-mode", "GOVERNANCE", UNTIL, inDays(401)),
                        veeam.send("POST", "/vault/b?uploads", "", "x-amz-object-lock-legal-hold", "ON"),
                        veeam.send(
                                "PUT",
                                "/vault/b",
                                "",
                                "x-amz-copy-source",
                                "vault/a",
                                "x-amz-object-lock-legal-hold",
                                "ON"),
                        veeam.send("PUT", "/vault/a?retention", retention.formatted(inDays(401))),
                        veeam.send("PUT", "/vault/a?legal-hold", "<LegalHold><Status>ON</Status></LegalHold>"),
                        lab.send("PUT", "/vault?object-lock", CENTURY)))
                .allSatisfy(answer -> assertThat(answer.text()).contains("InvalidRequest", "within 400 d"));
        refused(veeam, "PUT backup-targets/vault {'longestLock':'off'}", "AccessDenied");
        refused(lab, "PUT backup-targets/laptop {'longestLock':'off'}", "AccessDenied");
        refused(lab, "DELETE backup-targets/laptop", "AccessDenied");
        lab.ok("PUT", "/long", "", "x-amz-bucket-object-lock-enabled", "true");
        lab.ok("PUT", "/long?object-lock", CENTURY);
        refused(lab, "PUT backup-targets/long {'program':'rclone'}", "BucketUnfit");

        call(operator, "PUT backup-targets/vault {'longestLock':'500d'}");
        moment();
        veeam.ok("PUT", "/vault/a?retention", retention.formatted(inDays(401)));
    }

    @Test
    void aBackupKeyHasNoPartInLinks() {
        call(lab, "PUT buckets/laptop/policy/signed");
        gateways.gateway.addresses().servesS3At(new HttpServer.Port(new InetSocketAddress(9000), false));
        moment();
        String links = "buckets/laptop/delivery/links";
        String id = call(lab, "POST " + links + " {'prefix':'/'}").path("id").asString();
        for (String request : List.of(
                "POST " + links + " {'prefix':'/'}",
                "POST " + links + "/" + id + "/reveal",
                "DELETE " + links + "/" + id)) {
            assertThat(refused(restic, request, "AccessDenied")).contains("backup program");
        }
    }

    @Test
    void theLinesHaveTheSharedName() {
        gateways.gateway.addresses().servesS3At(new HttpServer.Port(new InetSocketAddress(9000), false));
        Wiring.find(gateways.gateway, Hosts.class).share("s3.example.com");
        assertThat(call(lab, "GET backup-target-options").at("/lines/restic").toString())
                .contains("s3:http://s3.example.com:9000/");
    }

    @Test
    void anEmptyDeletedBucketKeepsNoAccount() {
        Client brief = gateways.newAccount("brief");
        brief.ok("PUT", "/unused", "");
        call(brief, "PUT buckets/unused/window {'length':'14d'}");
        brief.ok("DELETE", "/unused", "");
        call(operator, "DELETE accounts/brief");

        put("kept", "a");
        purge();
        lab.ok("DELETE", "/laptop", "");
        assertThat(refused(operator, "DELETE accounts/lab", "AccountNotEmpty")).contains("data~");
    }
}
