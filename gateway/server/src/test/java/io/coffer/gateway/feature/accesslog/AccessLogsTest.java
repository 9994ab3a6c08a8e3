package io.coffer.gateway.feature.accesslog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Suite.FEATURES)
class AccessLogsTest {
    /** The expression that Amazon documents for reading access logs with Athena, without its allowance for further fields. */
    private static final Pattern ATHENA = Pattern.compile(
            "([^ ]*) ([^ ]*) \\[(.*?)\\] ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) (\"[^\"]*\"|-) (-|[0-9]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*)"
                    + " ([^ ]*) ([^ ]*) (\"[^\"]*\"|-) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*) ([^ ]*)");

    private static final Duration INTERVAL = Duration.ofSeconds(60);

    @AutoClose
    final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");
    private final CrashableFileSystem disk = new CrashableFileSystem();

    @BeforeEach
    void switchOn() {
        owner.ok("PUT", "/data", "");
        owner.ok("PUT", "/logs", "");
        owner.ok("PUT", "/data?logging", status("logs", ""));
        logs().open(disk);
    }

    private static String status(String target, String more) {
        return "<BucketLoggingStatus><LoggingEnabled><TargetBucket>" + target
                + "</TargetBucket><TargetPrefix>log/</TargetPrefix>" + more + "</LoggingEnabled></BucketLoggingStatus>";
    }

    private static String policy(String effect, String source) {
        return """
                {"Version": "2012-10-17", "Statement": [{"Effect": "%s", "Principal": {"Service": "logging.s3.amazonaws.com"},
                 "Action": "s3:PutObject", "Resource": "arn:aws:s3:::logs/log/*",
                 "Condition": {"ArnLike": {"aws:SourceArn": "arn:aws:s3:::%s"}}}]}""".formatted(effect, source);
    }

    private AccessLogs logs() {
        return Wiring.find(store.gateway, AccessLogs.class);
    }

    private void tick() {
        logs().tick(Runnable::run, false);
    }

    private void deliver() {
        tick();
        store.pass(INTERVAL);
        tick();
    }

    private List<String> keys() {
        return Pattern.compile("<Key>(.*?)</Key>")
                .matcher(owner.ok("GET", "/logs?versions", "").text())
                .results()
                .map(key -> key.group(1))
                .toList();
    }

    private List<String> lines() {
        return keys().stream()
                .flatMap(key -> owner.ok("GET", "/logs/" + key, "").text().lines())
                .toList();
    }

    /** Some fields of each line, by their numbers from 1. */
    private List<String> fields(int... numbers) {
        return lines().stream()
                .map(line -> {
                    Matcher fields = ATHENA.matcher(line);
                    assertThat(fields.matches()).as(line).isTrue();
                    return IntStream.of(numbers).mapToObj(fields::group).collect(Collectors.joining(" "));
                })
                .toList();
    }

    @Test
    @Tag(Suite.CI)
    void eachRequestIsALineOfOneObjectThatAppearsByTheClock() {
        String id = owner.ok("PUT", "/data/a%20b", "hello").headers().first("x-amz-request-id");
        tick();
        owner.ok("GET", "/data/a%20b", "", "Range", "bytes=0-1");
        owner.ok("PUT", "/data/c", "", "x-amz-copy-source", "data/a%20b");
        tick();
        owner.ok("POST", "/data?delete", "<Delete><Quiet>true</Quiet><Object><Key>c</Key></Object></Delete>");
        owner.send("GET", "/data?publicAccessBlock", "");
        store.visit("localhost", "GET", "/data/c");
        store.visit("localhost", "GET", "/data/c", "Authorization", "AWS NOBODY:c2lnbmF0dXJl");
        store.visit("data.site.test", "GET", "/");
        tick();
        assertThat(keys()).isEmpty();
        deliver();
        assertThat(keys()).singleElement().asString().matches("log/2027-03-09-23-51-00-[0-9A-F]{16}");
        assertThat(fields(7, 8, 10, 11, 13, 20, 22))
                .containsExactly(
                        "REST.PUT.OBJECT a%20b 200 - 5 SigV4 AuthHeader",
                        "REST.GET.OBJECT a%20b 206 - 5 SigV4 AuthHeader",
                        "REST.COPY.OBJECT_GET a%20b 200 - 5 SigV4 AuthHeader",
                        "REST.COPY.OBJECT c 200 - 5 SigV4 AuthHeader",
                        "REST.POST.MULTI_OBJECT_DELETE - 200 - - SigV4 AuthHeader",
                        "BATCH.DELETE.OBJECT c 204 - - SigV4 AuthHeader",
                        "REST.GET.PUBLIC_ACCESS_BLOCK - 404 NoSuchPublicAccessBlockConfiguration - SigV4 AuthHeader",
                        "REST.GET.OBJECT c 403 AccessDenied - - -",
                        "REST.GET.OBJECT c 400 InvalidRequest - SigV2 AuthHeader",
                        "WEBSITE.GET.OBJECT - 404 NoSuchWebsiteConfiguration - - -");
        String canonical = owner.account.canonicalId();
        assertThat(fields(1, 2, 3, 4, 5, 6, 9, 23).getFirst())
                .isEqualTo(canonical + " data 09/Mar/2027:23:50:00 +0000 127.0.0.1 " + canonical + " " + id
                        + " \"PUT /data/a%20b HTTP/1.1\" localhost");
    }

    @Test
    void aClientForgesNoFieldAndLeavesNoSecret() {
        store.visit(
                "local host",
                "GET",
                "/data/a%0Ab%22?X-Amz-%53ignature=SECRET&password=SECRET&x-note=\"kept&versionId=1%202",
                "User-Agent",
                "x\" - \"y\tü",
                "Referer",
                "https://a.test/~link/l0123456789abcdef-feedfeedfeedfeed/?token=SECRET");
        deliver();
        assertThat(lines())
                .singleElement()
                .asString()
                .doesNotContain("SECRET", "feedfeed")
                .contains("x-note=%22kept");
        assertThat(fields(8, 17, 18, 23)).containsExactly("a%0Ab%22 \"x%22 - %22y%09%FC\" 1%202 local%20host");
    }

    @Test
    void keysByEventTimeKeepTheDaysApart() {
        owner.ok(
                "PUT",
                "/data?logging",
                status("logs", "<TargetObjectKeyFormat><PartitionedPrefix/></TargetObjectKeyFormat>"));
        owner.ok("HEAD", "/data", "");
        store.pass(Duration.ofMinutes(10));
        owner.ok("HEAD", "/data", "");
        deliver();
        String folder = "log/" + owner.account.id().value() + "/us-east-1/data/2027/03/";
        assertThat(keys())
                .anyMatch(key -> key.startsWith(folder + "09/2027-03-09-00-00-00-"))
                .anyMatch(key -> key.startsWith(folder + "10/2027-03-10-00-00-00-"));
    }

    @Test
    void theTargetsEncryptionAndLockHoldForOneVersion() {
        owner.ok("DELETE", "/logs", "");
        owner.ok("PUT", "/logs", "", "x-amz-bucket-object-lock-enabled", "true");
        owner.ok(
                "PUT",
                "/logs?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                        + "<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>");
        owner.ok(
                "PUT",
                "/logs?encryption",
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"
                        + "<SSEAlgorithm>aws:kms</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>");
        owner.ok("PUT", "/data?logging", status("logs", ""));
        for (int i = 0; i < 3; i++) {
            owner.ok("HEAD", "/data", "");
            tick();
        }
        deliver();
        assertThat(keys()).hasSize(1);
        assertThat(lines()).hasSize(3);
        Headers head = owner.ok("HEAD", "/logs/" + keys().getFirst(), "").headers();
        assertThat(head.first("x-amz-server-side-encryption")).isEqualTo("aws:kms");
        assertThat(head.first("x-amz-object-lock-mode")).isEqualTo("COMPLIANCE");
    }

    @Test
    void anotherGatewayDeliversWhatADeadOneHasBegun() throws Exception {
        owner.ok("HEAD", "/data", "");
        tick();
        store.gateway = store.newGateway();
        logs().sweeper().round(_ -> true);
        assertThat(keys()).isEmpty();
        store.pass(INTERVAL.plus(LogSweeper.GRACE).plusSeconds(1));
        logs().sweeper().round(_ -> true);
        assertThat(fields(7)).containsExactly("REST.HEAD.BUCKET");
    }

    @Test
    void linesWaitOnTheDiskWhileTheTargetIsUnreachable() throws Exception {
        owner.ok("GET", "/data?acl", "");
        store.metadata.intercept(Interceptor.unavailable().when(call -> call.isCommand()));
        tick();
        tick();
        assertThat(logs().metrics().value("coffer.access.log.memory.bytes")).isZero();
        owner.ok("GET", "/data?location", "");
        logs().leave();
        assertThat(disk.list("access-logs")).hasSize(2);
        for (String file : disk.list("access-logs")) {
            assertThat(new String(disk.readSmall("access-logs/" + file, 1 << 20), StandardCharsets.ISO_8859_1))
                    .doesNotContain("REST.GET");
        }
        store.metadata.intercept(Interceptor.NONE);
        store.gateway = store.newGateway();
        logs().open(disk);
        deliver();
        assertThat(fields(7)).containsExactly("REST.GET.ACL", "REST.GET.LOCATION");
        assertThat(disk.list("access-logs")).isEmpty();
        assertThat(logs().metrics().value("coffer.access.log.disk.bytes")).isZero();
    }

    @Test
    void aLostAnswerRepeatsNoLine() {
        owner.ok("HEAD", "/data", "");
        store.metadata.intercept(
                Interceptor.losingAnswers().when(call -> call.message() instanceof UploadCommand.PutPart));
        tick();
        store.metadata.intercept(Interceptor.NONE);
        store.pass(Duration.ofSeconds(2));
        deliver();
        assertThat(lines()).hasSize(1);
    }

    @Test
    void aLostAnswerRepeatsNoLineOfAnObjectThatAnotherGatewayHasCompleted() throws Exception {
        owner.ok("GET", "/data?acl", "");
        store.metadata.intercept(
                Interceptor.losingAnswers().when(call -> call.message() instanceof UploadCommand.PutPart));
        tick();
        store.metadata.intercept(Interceptor.NONE);
        owner.ok("GET", "/data?location", "");
        store.pass(INTERVAL.multipliedBy(2));
        logs().sweeper().round(_ -> true);
        deliver();
        assertThat(fields(7)).containsExactly("REST.GET.ACL", "REST.GET.LOCATION");
    }

    /** Leaves the lines of some requests in a file each, as a gateway does that stops while the target is unreachable. */
    private void leaveOnDisk(int requests) {
        for (int i = 0; i < requests; i++) {
            owner.ok("HEAD", "/data", "");
            logs().leave();
        }
        store.gateway = store.newGateway();
    }

    @Test
    void linesThatHavePiledUpShareAPart() {
        leaveOnDisk(5);
        logs().open(disk);
        store.metadata.forgetCalls();
        deliver();
        assertThat(store.metadata.calls())
                .filteredOn(call -> call.message() instanceof UploadCommand.PutPart)
                .hasSize(1);
        assertThat(lines()).hasSize(5);
    }

    @Test
    void anErrorOfTheDiskThatPassesLosesNoLine() {
        leaveOnDisk(3);
        FaultyFileSystem faulty = new FaultyFileSystem(disk);
        faulty.inject(Attempt.Operation.READ, new Fault.InputOutputError());
        logs().open(faulty);
        faulty.clear();
        store.gateway = store.newGateway();
        logs().open(faulty);
        faulty.inject(Attempt.Operation.READ, new Fault.InputOutputError());
        deliver();
        faulty.clear();
        deliver();
        assertThat(lines()).hasSize(3);
    }

    @Test
    void filesThatStayUnreadableDoNotHoldUpLaterLinesForEver() throws Exception {
        leaveOnDisk(3);
        logs().open(disk);
        disk.deleteRecursively("access-logs");
        for (int i = 0; i < LogStream.READ_ATTEMPTS; i++) {
            store.pass(Duration.ofSeconds(1));
            tick();
        }
        owner.ok("GET", "/data?acl", "");
        deliver();
        assertThat(fields(7)).containsExactly("REST.GET.ACL");
        assertThat(logs().metrics().value("coffer.access.log.dropped", "reason", "unreadable"))
                .isEqualTo(3);
    }

    @Test
    void aKeyThatIsTooLongIsCutOff() {
        store.visit("localhost", "GET", "/data/" + "k".repeat(5000));
        owner.send("POST", "/data?delete", "<Delete><Object><Key>" + "k".repeat(5000) + "</Key></Object></Delete>");
        deliver();
        assertThat(fields(8)).anyMatch(key -> key.length() == 4096).allMatch(key -> key.length() <= 4096);
    }

    @Test
    void linesBeyondTheirRoomAreDroppedAndCounted() {
        LogLedger ledger = new LogLedger(new LogLedger.Room(10, 1 << 20, 8192));
        Backlog backlog = new Backlog(
                SpoolFormatTest.ROUTE, new Spool(disk, "few", SpoolFormatTest.SEALER, () -> true, 0), ledger);
        backlog.add(new byte[11], 0);
        for (int i = 0; i < 3; i++) {
            backlog.add(new byte[10], 0);
            backlog.cut();
            backlog.spill();
        }
        assertThat(ledger.metrics().value("coffer.access.log.dropped", "reason", "full"))
                .isEqualTo(2);
        assertThat(ledger.diskBytes()).isEqualTo(8192);
    }

    @Test
    void longPartsWaitForMemoryAndShortOnesDoNot() throws Exception {
        LogLedger ledger = new LogLedger(new LogLedger.Room(1 << 20, 0, 0));
        FutureTask<MemoryLease> second = new FutureTask<>(() -> ledger.awaitSending(100_000));
        try (MemoryLease _ = ledger.awaitSending(4 << 20)) {
            Thread shipper = Thread.ofVirtual().start(second);
            await().pollDelay(Duration.ZERO).until(() -> shipper.getState() == Thread.State.WAITING);
            assertThat(ledger.awaitSending(1000)).isSameAs(MemoryLease.NONE);
        }
        second.get().close();
    }

    @Test
    void aLogThatIsStuckLeavesMemoryForOthersWhenTheDiskIsFull() {
        LogLedger ledger = new LogLedger(new LogLedger.Room(100, 0, 8192));
        Spool spool = new Spool(disk, "full", SpoolFormatTest.SEALER, () -> true, 0);
        Backlog stuck = new Backlog(SpoolFormatTest.ROUTE, spool, ledger);
        for (int i = 0; i < 20; i++) {
            stuck.add(new byte[10], 0);
            stuck.cut();
            stuck.spill();
        }
        Backlog other = new Backlog(SpoolFormatTest.ROUTE, spool, ledger);
        other.add(new byte[50], 0);
        assertThat(other.isEmpty()).isFalse();
    }

    @Test
    void aBucketThatLogsIntoItselfComesToRest() {
        owner.ok("PUT", "/logs?logging", status("logs", ""));
        owner.ok("HEAD", "/logs", "");
        deliver();
        store.metadata.forgetCalls();
        deliver();
        assertThat(store.metadata.calls()).isEmpty();
        assertThat(keys()).hasSize(1);
    }

    @Test
    void aTargetThatSomebodyElseMadeAgainGetsNothingEvenIfItInvitesLogs() {
        MemoryGateways.Client other = store.newAccount("other");
        owner.ok("DELETE", "/logs", "");
        other.ok("PUT", "/logs", "");
        other.ok("PUT", "/logs?policy", policy("Allow", "*"));
        owner.ok("HEAD", "/data", "");
        deliver();
        assertThat(other.ok("GET", "/logs", "").text()).doesNotContain("<Key>");
        assertThat(logs().metrics().value("coffer.access.log.dropped", "reason", "refused"))
                .isEqualTo(1);
    }

    @Test
    void linesThatDoNotFitTheQuotaOfTheTargetAreDropped() throws Exception {
        MetadataService metadata = new MetadataService(store.metadata, InstantSource.system(), Random::new, INTERVAL);
        new Quotas(metadata, new BucketService(metadata, new BucketCache(metadata, InstantSource.system())))
                .set(
                        new QuotaHolder.OfBucket(store.metadata.bucket("logs").id()),
                        new QuotaLimits(new Quantity(0, 9), 9, 0, QuotaLimits.Authority.ACCOUNT));
        owner.ok("HEAD", "/data", "");
        deliver();

        assertThat(keys()).isEmpty();
        assertThat(logs().metrics().value("coffer.access.log.dropped", "reason", "refused"))
                .isEqualTo(1);
        assertThat(failure()).contains("a quota of the target bucket is full");
    }

    private String failure() {
        return owner.manage("GET", "buckets/data/access-log", Map.of())
                .path("failure")
                .asString();
    }

    @Test
    void aTargetThatItsOwnerMadeAgainGetsTheLogsThatItInvites() {
        owner.ok("DELETE", "/logs", "");
        owner.ok("PUT", "/logs", "");
        for (String source : List.of("elsewhere", "data")) {
            owner.ok("PUT", "/logs?policy", policy("Allow", source));
            owner.ok("HEAD", "/data", "");
            deliver();
        }
        owner.ok(
                "PUT",
                "/logs?ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule></OwnershipControls>");
        owner.ok("DELETE", "/logs?policy", "");
        owner.ok("PUT", "/logs?acl", "", "x-amz-acl", "log-delivery-write");
        owner.ok("HEAD", "/data", "");
        deliver();
        assertThat(lines()).hasSize(2);
    }

    @Test
    void linesWaitForTheirRightsAndFollowATakeover() {
        owner.newUser("ann").ok("PUT", "/data?logging", status("logs", ""));
        deliver();
        int before = lines().size();
        owner.ok("PUT", "/data/first", "");
        tick();
        owner.ok("PUT", "/logs?policy", policy("Deny", "data"));
        store.pass(Duration.ofSeconds(2));
        owner.ok("PUT", "/data/second", "");
        deliver();
        assertThat(logs().stopped()).contains("bucket data", "denies s3:PutObject to the service");

        owner.ok("DELETE", "/logs?policy", "");
        owner.manage("DELETE", "accounts/-/users/ann?force=true", Map.of());
        deliver();
        assertThat(failure()).contains("the author no longer exists");
        assertThat(String.join("", lines())).doesNotContain("second");

        owner.ok("PUT", "/data?logging", status("logs", ""));
        store.pass(Duration.ofSeconds(2));
        deliver();
        assertThat(fields(8).subList(before, lines().size())).contains("first", "second");
        assertThat(logs().stopped()).isEmpty();
    }

    @Test
    void theWaitingLinesOfADepartedAuthorAreDroppedWithItsLog() {
        owner.newUser("ann").ok("PUT", "/data?logging", status("logs", ""));
        owner.manage("DELETE", "accounts/-/users/ann?force=true", Map.of());
        owner.ok("PUT", "/data/secret", "");
        deliver();
        owner.ok("PUT", "/data?logging", "<BucketLoggingStatus/>");
        deliver();
        assertThat(String.join("", lines())).doesNotContain("secret");
        assertThat(logs().stopped()).isEmpty();
    }

    @Test
    void nobodySendsLogsWhereHeCouldNotWrite() {
        MemoryGateways.Client other = store.newAccount("other");
        owner.ok("PUT", "/data?policy", """
                {"Statement": [{"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": "s3:PutBucketLogging", "Resource": "arn:aws:s3:::data"}]}""".formatted(other.account.id().value()));
        FakeExchange refused = other.send("PUT", "/data?logging", status("logs", ""));
        assertThat(refused.text()).contains("InvalidTargetBucketForLogging", "You may not write");
        owner.ok("PUT", "/logs?policy", policy("Deny", "data"));
        assertThat(owner.send("PUT", "/data?logging", status("logs", "")).text())
                .contains("denies s3:PutObject");
    }

    @Test
    void theSwitchesSetTheIntervalAndStopTheWriter() throws RequestException {
        store.set("data", Switch.LOGGING_INTERVAL, 1);
        owner.ok("HEAD", "/data", "");
        tick();
        store.pass(Duration.ofSeconds(1));
        tick();
        assertThat(lines()).hasSize(1);
        store.set("data", Switch.LOGGING, false);
        owner.ok("HEAD", "/data", "");
        deliver();
        assertThat(lines()).hasSize(1);
        assertThat(failure()).contains("features.logging");
    }

    @Test
    void aPrefixThatSourcesShareIsSweptOnce() throws Exception {
        owner.ok("PUT", "/more", "");
        owner.ok("PUT", "/more?logging", status("logs", ""));
        store.metadata.forgetCalls();
        logs().sweeper().round(_ -> true);
        assertThat(store.metadata.calls(UploadQuery.ListUploads.class)).hasSize(1);
    }
}
