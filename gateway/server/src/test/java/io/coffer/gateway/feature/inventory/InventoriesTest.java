package io.coffer.gateway.feature.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.SnapshotQuery;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.xml.InventoryConfiguration;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.adopt.TestAdoptions;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.metaserver.memory.Interceptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag(Suite.FEATURES)
class InventoriesTest {
    private static final String ALL_FIELDS = Stream.of(InventoryConfiguration.Field.values())
            .map(field -> "<Field>" + field.label() + "</Field>")
            .sorted()
            .collect(Collectors.joining("", "<OptionalFields>", "</OptionalFields>"));
    private static final String ENABLED = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";

    @AutoClose
    final MemoryGateways store = new MemoryGateways();

    private final Client owner = store.newAccount("owner");
    private Reports reports = gateway("first");

    /** Ends a step as a kill would, without any cleaning up. */
    private static final class Killed extends Error {}

    @BeforeEach
    void createBuckets() {
        owner.ok("PUT", "/data", "");
        owner.ok("PUT", "/reports", "");
    }

    /** Each page of the listing becomes a data file. */
    private Reports gateway(String name) {
        return Wiring.find(store.gateway, Inventories.class).reports(name, () -> _ -> true, 1);
    }

    private static String document(String versions, String more) {
        return "<InventoryConfiguration><Id>daily</Id><IsEnabled>true</IsEnabled><Destination><S3BucketDestination><Format>CSV</Format>"
                + "<Bucket>arn:aws:s3:::reports</Bucket><Prefix>inv</Prefix></S3BucketDestination></Destination>"
                + "<Schedule><Frequency>Daily</Frequency></Schedule><IncludedObjectVersions>" + versions
                + "</IncludedObjectVersions>" + more + "</InventoryConfiguration>";
    }

    private void configure(String document) {
        owner.ok("PUT", "/data?inventory&id=daily", document);
    }

    private static String attempt(Client client, String more, String document, String... headers) {
        FakeExchange answer = client.send("PUT", "/data?inventory&id=daily" + more, document, headers);
        return answer.status() == 204
                ? "accepted"
                : texts("Code", answer.text()).getFirst();
    }

    @Test
    void reportsWaitForTheirAuthorOrForAnotherOne() throws Exception {
        owner.newUser("ann").ok("PUT", "/data?inventory&id=daily", document("Current", ""));
        owner.permit("users/ann", "{'Effect':'Allow','Action':'s3:Put*','Resource':'*'}");
        work();
        assertThat(stored().failure().message()).contains("no longer has the permission s3:ListBucket");
        owner.manage("DELETE", "accounts/-/users/ann?force=true", Map.of());
        store.pass(Duration.ofHours(1));
        work();
        assertThat(stored().failure().message()).contains("the author no longer exists");
        assertThat(keys("")).isEmpty();

        configure(document("Current", ""));
        work();
        assertThat(keys("manifest.json")).hasSize(1);
    }

    @Test
    void anAdoptingBucketGetsNoReportOrSearchUntilItKnowsAllItsObjects() throws Exception {
        Subscriptions subscriptions =
                Wiring.find(store.gateway, Replications.class).site().subscriptions();
        subscriptions.change(store.metadata.bucket("data"), _ -> List.of(TestAdoptions.running("west", "old")));
        configure(document("Current", ""));
        work();
        assertThat(stored().failure().message()).contains("does not know all its objects yet");
        assertThat(keys("")).isEmpty();
        assertThat(owner.send("GET", "/data?coffer-search", "").text())
                .contains("InvalidBucketState", "does not know all its objects yet");

        subscriptions.change(store.metadata.bucket("data"), _ -> List.of());
        owner.ok("GET", "/data?coffer-search", "");
        order();
        work();
        assertThat(keys("manifest.json")).hasSize(1);
    }

    private static List<String> texts(String element, String xml) {
        return Pattern.compile("<" + element + ">(.*?)</")
                .matcher(xml)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private void work() throws RequestException {
        reports.wake();
        while (reports.step() == Step.Progress.MORE) {
            // Until nothing is due.
        }
    }

    private List<String> keys(String ending) {
        return texts("Key", owner.ok("GET", "/reports?versions", "").text()).stream()
                .filter(key -> key.endsWith(ending))
                .toList();
    }

    private byte[] content(String key) {
        return owner.ok("GET", "/reports/" + key, "").bytes();
    }

    private static String md5(byte[] bytes) {
        return HexFormat.of().formatHex(ChecksumAlgorithm.MD5.digest(bytes));
    }

    private List<String> lines(String manifest) throws IOException {
        List<String> lines = new ArrayList<>();
        for (JsonNode file : JsonMapper.shared().readTree(content(manifest)).path("files")) {
            byte[] bytes = content(file.path("key").asString());
            assertThat(md5(bytes)).isEqualTo(file.path("MD5checksum").asString());
            assertThat(bytes).hasSize(file.path("size").asInt());
            lines.addAll(new String(
                            new GZIPInputStream(new ByteArrayInputStream(bytes)).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        }
        return lines;
    }

    private List<String> lastReport() throws IOException {
        return lines(keys("manifest.json").getLast());
    }

    private Inventory stored() throws RequestException {
        return Wiring.find(store.gateway, Inventories.class).require(store.metadata.bucket("data"), "daily");
    }

    private void order() throws RequestException {
        store.pass(Duration.ofMillis(1));
        Wiring.find(store.gateway, Inventories.class).order(store.metadata.bucket("data"), "daily");
    }

    private List<String> fill(int count) {
        List<String> keys =
                IntStream.range(0, count).mapToObj("%04d"::formatted).toList();
        keys.forEach(key -> owner.ok("PUT", "/data/" + key, ""));
        return keys.stream().map(key -> "\"data\",\"" + key + "\"").toList();
    }

    @Test
    @Tag(Suite.CI)
    void aReportHasAmazonsLayout() throws Exception {
        owner.ok("PUT", "/data/in/a%20b%2B%22%C3%BC", "hello");
        owner.ok("PUT", "/data/out", "");
        configure(document("Current", "<Filter><Prefix>in/</Prefix></Filter>"));
        work();
        String data = keys(".csv.gz").getFirst();
        String folder = "inv/data/daily/2027-03-09T23-50Z/";
        String symlink = "inv/data/daily/hive/dt=2027-03-09-23-50/symlink.txt";
        assertThat(data).matches("inv/data/daily/data/[0-9a-f-]{36}\\.csv\\.gz");
        assertThat(keys("")).containsExactly(folder + "manifest.checksum", folder + "manifest.json", data, symlink);
        assertThat(content(symlink)).asString().isEqualTo("s3://reports/" + data + "\n");
        assertThat(content(folder + "manifest.checksum"))
                .asString()
                .isEqualTo(md5(content(folder + "manifest.json")) + "\n");
        assertThat(content(folder + "manifest.json")).asString().isEqualToIgnoringWhitespace("""
                {"sourceBucket": "data", "destinationBucket": "arn:aws:s3:::reports", "version": "2016-11-30", "creationTimestamp": "%d",
                 "fileFormat": "CSV", "fileSchema": "Bucket, Key", "files": [{"key": "%s", "size": %d, "MD5checksum": "%s"}]}""".formatted(
                        store.now(), data, content(data).length, md5(content(data))));
        assertThat(lastReport()).containsExactly("\"data\",\"in/a%20b%2B%22%C3%BC\"");
    }

    @Test
    void theColumnsDescribeEachVersion() throws Exception {
        owner.ok("PUT", "/data/a", "old");
        owner.ok("PUT", "/data?versioning", ENABLED);
        owner.ok(
                "PUT",
                "/data?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>");
        owner.ok(
                "PUT",
                "/data?lifecycle",
                "<LifecycleConfiguration><Rule><Filter/><Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>");
        String marker = owner.ok("DELETE", "/data/a", "").headers().first("x-amz-version-id");
        String locked = owner.ok(
                        "PUT",
                        "/data/b",
                        "hello",
                        "x-amz-server-side-encryption",
                        "aws:kms",
                        "x-amz-object-lock-legal-hold",
                        "ON",
                        "x-amz-object-lock-mode",
                        "GOVERNANCE",
                        "x-amz-object-lock-retain-until-date",
                        "2030-01-01T00:00:00Z",
                        "x-amz-object-lock-event-hold",
                        "ON",
                        "x-amz-object-lock-event-hold-duration-years",
                        "2")
                .headers()
                .first("x-amz-version-id");
        String etag = owner.ok("HEAD", "/data/b", "").headers().first("etag").replace("\"", "");
        configure(document("All", ALL_FIELDS));
        work();
        String id = owner.account.canonicalId();
        String acl = Base64.getEncoder()
                .encodeToString(("{\"version\":\"2022-11-10\",\"status\":\"AVAILABLE\",\"grants\":[{\"canonicalId\":\""
                                + id + "\",\"permission\":\"FULL_CONTROL\",\"type\":\"CanonicalUser\"}]}")
                        .getBytes(StandardCharsets.UTF_8));
        String now = "2027-03-09T23:50:00.000Z";
        assertThat(lastReport())
                .map(line -> line.replace("\"", ""))
                .containsExactly(
                        "data,a," + marker + ",true,true,," + now + ",,,,,,,,,,,,,,," + id + ",",
                        "data,a,,false,false,3," + now + "," + md5("old".getBytes(StandardCharsets.UTF_8))
                                + ",STANDARD,false,,SSE-S3,,,,,,,DISABLED,CRC64NVME," + acl + "," + id + ",",
                        "data,b," + locked + ",true,false,5," + now + "," + etag
                                + ",STANDARD,false,,SSE-KMS,2030-01-01T00:00:00.000Z,GOVERNANCE,ON,ON,730,,DISABLED,CRC64NVME,"
                                + acl + "," + id + ",2027-03-11T00:00:00.000Z");
        configure(document("Current", ""));
        order();
        work();
        assertThat(lastReport()).containsExactly("\"data\",\"b\"");
        assertThat(keys("manifest.json")).as("two reports of one minute").hasSize(2);
    }

    @Test
    void aVersionThatWaitsForReplicationIsPending() throws Exception {
        owner.ok("PUT", "/copies", "");
        owner.ok("PUT", "/copies?versioning", ENABLED);
        owner.ok("PUT", "/data?versioning", ENABLED);
        owner.ok(
                "PUT",
                "/data?replication",
                "<ReplicationConfiguration><Role/><Rule><Prefix>a</Prefix><Status>Enabled</Status>"
                        + "<Destination><Bucket>arn:aws:s3:::copies</Bucket></Destination></Rule></ReplicationConfiguration>");
        store.pass(Duration.ofSeconds(1));
        owner.ok("PUT", "/data/a", "");
        owner.ok("PUT", "/data/b", "");
        configure(document("Current", "<OptionalFields><Field>ReplicationStatus</Field></OptionalFields>"));
        work();
        assertThat(lastReport()).map(line -> line.replace("\"", "")).containsExactly("data,a,PENDING", "data,b,");
    }

    @Test
    void aReportShowsOneMomentAndAnOrderMeanwhileGetsAnother() throws Exception {
        List<String> before = fill(1010);
        configure(document("Current", ""));
        assertThat(reports.step()).isEqualTo(Step.Progress.MORE);
        owner.ok("DELETE", "/data/1005", "");
        owner.ok("PUT", "/data/new", "");
        order();
        work();
        assertThat(lastReport()).isEqualTo(before);
        work();
        assertThat(lastReport()).contains("\"data\",\"new\"").doesNotContain("\"data\",\"1005\"");
        assertThat(store.metadata.calls(SnapshotQuery.ReleaseSnapshot.class)).hasSize(2);
    }

    @Test
    void aReportOfABucketThatIsSplitMeanwhileHasEachKeyOnce() throws Exception {
        List<String> all = fill(1010);
        store.metadata.splits().cut("data", "1005");
        configure(document("Current", ""));
        Iterator<Runnable> splits = List.<Runnable>of(
                        () -> store.metadata.splits().cut("data", "1002"),
                        () -> store.metadata.splits().move("data", "1008"),
                        () -> store.metadata.splits().cut("data", "1008"))
                .iterator();
        store.metadata.intercept(Interceptor.before(_ -> splits.next().run())
                .times(3)
                .when(call -> call.message() instanceof SnapshotQuery.TakeSnapshot));
        while (store.metadata.calls(SnapshotQuery.TakeSnapshot.class).size() < 2) {
            assertThat(reports.step()).isEqualTo(Step.Progress.MORE);
        }
        // The snapshot of the first partition has a second page.
        store.metadata.splits().cut("data", "1001");
        store.metadata.splits().dropLeftovers();
        work();
        assertThat(lastReport()).isEqualTo(all);
    }

    @Test
    void aPageMayEndBetweenTheVersionsOfAKey() throws Exception {
        owner.ok("PUT", "/data?versioning", ENABLED);
        for (int i = 0; i < 1003; i++) {
            owner.ok("PUT", "/data/a", "");
        }
        configure(document("All", ""));
        work();
        assertThat(lastReport())
                .hasSize(1003)
                .doesNotHaveDuplicates()
                .filteredOn(line -> line.endsWith("\"true\",\"false\""))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"Daily, 09 10 11 12 13 14 15", "Weekly, 09 14"})
    void reportsFollowTheSchedule(String frequency, String days) throws Exception {
        configure(document("Current", "").replace("Daily", frequency));
        for (int turn = 0; turn < 22; turn++) {
            work();
            store.pass(Duration.ofHours(6));
            configure(document("Current", "").replace("Daily", frequency));
        }
        assertThat(keys("manifest.json"))
                .map(key -> key.replaceFirst(".*-(\\d\\d)T.*", "$1"))
                .containsExactly(days.split(" "));
        configure(document("Current", "").replace(">true<", ">false<"));
        store.pass(Duration.ofDays(8));
        work();
        assertThat(keys("manifest.json")).hasSize(days.split(" ").length);
        assertThatThrownBy(this::order).hasMessage("The inventory is disabled.");
    }

    @Test
    void aKillOrFailureAtAnyCallNeitherLosesAReportNorPublishesAnIncompleteOne() throws Exception {
        List<String> all = fill(1001);
        configure(document("Current", ""));
        work();
        Set<String> checked = new HashSet<>(keys("manifest.json"));
        boolean struck = true;
        for (int round = 0; struck; round++) {
            order();
            long ordered = store.now();
            AtomicInteger left = new AtomicInteger(round / 2);
            boolean kills = round % 2 == 0;
            store.metadata.intercept((_, call) -> {
                if (left.getAndDecrement() != 0) {
                    return call.get();
                }
                if (kills) {
                    throw new Killed();
                }
                return CompletableFuture.failedFuture(
                        new RefusedException(Refusal.STALE_EPOCH, "the metaserver has restarted"));
            });
            try {
                work();
            } catch (Killed | RequestException e) {
                reports = gateway("gateway-" + round / 4);
            }
            struck = left.get() < 0;
            store.metadata.intercept(Interceptor.NONE);
            store.pass(Report.LEASE);
            work();
            assertThat(stored().last().begunMillis()).isGreaterThanOrEqualTo(ordered);
            assertThat(stored().failure()).isNull();
            for (String manifest : keys("manifest.json")) {
                if (checked.add(manifest)) {
                    assertThat(lines(manifest)).isEqualTo(all);
                }
            }
        }
        assertThat(checked).hasSizeGreaterThan(30);
    }

    @Test
    void aGatewayThatHasLostItsLeasePublishesNothingAndItsFilesAreDeleted() throws Exception {
        List<String> all = fill(1001);
        configure(document("Current", ""));
        Reports frozen = reports;
        frozen.step();
        reports = gateway("second");
        work();
        assertThat(keys("")).hasSize(1);
        store.pass(Report.LEASE);
        work();
        assertThat(keys(".csv.gz")).hasSize(2);
        reports = frozen;
        work();
        assertThat(keys("")).hasSize(5);
        assertThat(lastReport()).isEqualTo(all);
    }

    @Test
    void aDeletedInventoryWritesNothingMore() throws Exception {
        fill(1001);
        configure(document("Current", ""));
        reports.step();
        owner.ok("DELETE", "/data?inventory&id=daily", "");
        work();
        assertThat(keys("")).isEmpty();
    }

    private static String allowing(String action, String resource, String condition) {
        return "{\"Effect\": \"Allow\", \"Action\": \"" + action + "\", \"Resource\": \"arn:aws:s3:::" + resource + "\""
                + (condition.isEmpty() ? "" : ", \"Condition\": " + condition.replace('\'', '"')) + "}";
    }

    private Client allowed(String... statements) throws RequestException {
        return owner.limitedTo("{\"Version\": \"2012-10-17\", \"Statement\": [" + String.join(",", statements) + "]}");
    }

    private void answerService(String effect) {
        owner.ok("PUT", "/reports?policy", """
                {"Version": "2012-10-17", "Statement": [{"Effect": "%s", "Principal": {"Service": "s3.amazonaws.com"}, "Action": "s3:PutObject",
                 "Resource": "arn:aws:s3:::reports/*", "Condition": {"ArnLike": {"aws:SourceArn": "arn:aws:s3:::data"}}}]}""".formatted(effect));
    }

    @Test
    void theSenderMustBeAllowedToListWhatTheReportShows() throws Exception {
        String configuring = allowing(
                "s3:PutInventoryConfiguration",
                "data",
                "{'ForAllValues:StringEquals': {'s3:InventoryAccessibleOptionalFields': 'Size'}}");
        String writing = allowing("s3:PutObject", "reports/*", "");
        String mine = "<Filter><Prefix>mine/</Prefix></Filter>";
        Client confined = allowed(
                configuring, writing, allowing("s3:ListBucket", "data", "{'StringLike': {'s3:prefix': 'mine/*'}}"));
        assertThat(attempt(confined, "", document("Current", mine))).isEqualTo("accepted");
        assertThat(attempt(
                        confined,
                        "",
                        document("Current", mine + "<OptionalFields><Field>Size</Field></OptionalFields>")))
                .isEqualTo("accepted");
        assertThat(attempt(confined, "", document("Current", mine + ALL_FIELDS)))
                .isEqualTo("AccessDenied");
        assertThat(attempt(confined, "", document("All", mine))).isEqualTo("AccessDenied");
        assertThat(attempt(confined, "&prefix=mine/", document("Current", ""))).isEqualTo("AccessDenied");
        Client ofFolders = allowed(
                configuring, writing, allowing("s3:ListBucket", "data", "{'StringEquals': {'s3:delimiter': '/'}}"));
        assertThat(attempt(ofFolders, "&delimiter=/", document("Current", ""))).isEqualTo("AccessDenied");
    }

    @Test
    void theSenderMustBeAllowedToWriteUnlessTheDestinationInvitesReports() throws Exception {
        String source = allowing("s3:*", "data", "");
        String refused = "InvalidS3DestinationBucket";
        assertThat(attempt(allowed(source, allowing("s3:PutObject", "reports/*.gz", "")), "", document("Current", "")))
                .isEqualTo(refused);
        Client conditional = allowed(
                source,
                allowing("s3:PutObject", "reports/*", "{'StringEquals': {'s3:x-amz-storage-class': 'STANDARD_IA'}}"));
        assertThat(attempt(conditional, "", document("Current", ""), "x-amz-storage-class", "STANDARD_IA"))
                .isEqualTo(refused);
        answerService("Deny");
        assertThat(attempt(owner, "", document("Current", ""))).isEqualTo(refused);
        answerService("Allow");
        assertThat(attempt(allowed(source), "", document("Current", ""))).isEqualTo("accepted");
        owner.ok("DELETE", "/reports?policy", "");
        work();
        assertThat(keys("")).isEmpty();
        assertThat(stored().failure().message())
                .isEqualTo("Not permitted: the bucket reports no longer invites the service s3.amazonaws.com.");
        answerService("Allow");
        work();
        assertThat(keys("")).as("during the pause after a failure").isEmpty();
        store.pass(Duration.ofSeconds(10));
        work();
        assertThat(lastReport()).isEmpty();
        assertThat(stored().failure()).isNull();
    }

    @Test
    void aBucketThatTakesTheNameOfTheDestinationGetsNoReport() throws Exception {
        configure(document("Current", ""));
        owner.ok("DELETE", "/reports", "");
        Client stranger = store.newAccount("stranger");
        stranger.ok("PUT", "/reports", "");
        work();
        assertThat(stored().failure().message()).contains("another account");
        stranger.ok("DELETE", "/reports", "");
        owner.ok("PUT", "/reports", "");
        store.pass(Duration.ofMinutes(1));
        order();
        work();
        assertThat(stored().failure().message()).contains("made again");
        configure(document("Current", ""));
        work();
        assertThat(keys("manifest.checksum")).hasSize(1);
    }

    @Test
    void reportsAreEncryptedAsTheConfigurationOrElseTheDestinationSays() throws Exception {
        owner.ok(
                "PUT",
                "/reports?encryption",
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>aws:kms</SSEAlgorithm>"
                        + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>");
        String key = owner.ok("PUT", "/data/a", "a", EncryptionHeaders.METHOD, "aws:kms")
                .headers()
                .first(EncryptionHeaders.METHOD + "-aws-kms-key-id");
        for (String encryption : List.of("", "<SSE-S3/>", "<SSE-KMS><KeyId>" + key + "</KeyId></SSE-KMS>")) {
            configure(document("Current", "")
                    .replace("</Format>", "</Format><Encryption>" + encryption + "</Encryption>"));
            order();
            work();
        }
        assertThat(keys("manifest.json"))
                .map(manifest ->
                        owner.ok("HEAD", "/reports/" + manifest, "").headers().first(EncryptionHeaders.METHOD))
                .containsExactly("aws:kms", "AES256", "aws:kms");
        assertThat(attempt(
                        owner,
                        "",
                        document("Current", "")
                                .replace(
                                        "</Format>",
                                        "</Format><Encryption><SSE-KMS><KeyId>none</KeyId></SSE-KMS></Encryption>")))
                .isEqualTo("KMS.NotFoundException");
    }
}
