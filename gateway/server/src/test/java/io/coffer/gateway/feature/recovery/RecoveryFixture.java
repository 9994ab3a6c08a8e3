package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.health.fitness.TargetSurvey;
import io.coffer.gateway.feature.health.window.WindowWatch;
import io.coffer.gateway.feature.usage.StorageSampler;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The bucket {@code data} of the account {@code lab} with a window of 14 days, and a full operator. The test takes the steps of the job. */
abstract class RecoveryFixture {
    @AutoClose
    final MemoryGateways gateways = new MemoryGateways();

    final Client lab = gateways.newAccount("lab");
    private final Account root = new Account(new AccountId("000000000001"), "f".repeat(64), "root", "", true, true, 0);
    final Client operator = gateways.withKey(root, "ROOT", "root-secret");

    @BeforeEach
    void makeBucket() throws Exception {
        gateways.metadata.given().account(root);
        gateways.gateway.accounts().ensureRootKey(root.id(), "ROOT", "root-secret");
        createData();
    }

    void createData() {
        lab.ok("PUT", "/data", "");
        call(lab, "PUT buckets/data/window {'length':'14d'}");
    }

    /** A moment between the changes so far and the next ones. Caches expire meanwhile. */
    String moment() {
        gateways.pass(Duration.ofSeconds(2));
        String now = Instant.ofEpochMilli(gateways.now()).toString();
        gateways.pass(Duration.ofSeconds(2));
        return now;
    }

    void put(String content, String... keys) {
        Stream.of(keys).forEach(key -> lab.ok("PUT", "/data/" + key, content));
    }

    /** The objects of a bucket as KEY=CONTENT. */
    List<String> contents(String bucket) {
        moment();
        return Pattern.compile("<Key>(.*?)</Key>")
                .matcher(lab.ok("GET", "/" + bucket, "").text())
                .results()
                .map(key -> key.group(1) + "="
                        + lab.ok("GET", "/" + bucket + "/" + key.group(1), "").text())
                .toList();
    }

    /** @param request a method, a path behind /v1, and a body in which apostrophes stand for quotes */
    private FakeExchange send(Client who, String request) {
        String[] parts = request.split(" ", 3);
        FakeExchange exchange =
                who.signed(parts[0], "/v1/" + parts[1], parts.length > 2 ? parts[2].replace('\'', '"') : "");
        gateways.gateway.admin().handle(exchange);
        return exchange;
    }

    JsonNode call(Client who, String request) {
        FakeExchange exchange = send(who, request);
        assertThat(exchange.status()).as(exchange.text()).isIn(200, 204);
        return JsonMapper.shared().readTree(exchange.text());
    }

    /** Returns the message. */
    String refused(Client who, String request, String code) {
        FakeExchange exchange = send(who, request);
        JsonNode error = JsonMapper.shared().readTree(exchange.text()).path("error");
        assertThat(error.path("code").asString(""))
                .as("%s: %s", request, exchange.text())
                .isEqualTo(code);
        return error.path("message").asString();
    }

    static String rollback(String to, String members) {
        return "POST buckets/data/rollback {'to':'" + to + "'" + (members.isEmpty() ? "" : ",") + members + "}";
    }

    static String plan(String to, String members) {
        return rollback(to, members).replace("rollback", "rollback/plan");
    }

    static String view(String name, String at) {
        return "POST buckets/data/views {'name':'" + name + "','at':'" + at + "'}";
    }

    /** Returns the job of a gateway that has just started. */
    RollbackJob newJob() {
        Gateway gateway = gateways.newGateway();
        return new RollbackJob(
                Wiring.find(gateway, Rollbacks.class),
                new RecoveryWindows(
                        Wiring.find(gateway, MetadataService.class), Wiring.find(gateway, BucketService.class)),
                () -> _ -> true);
    }

    /** Runs a round of the job, and returns the new status of a rollback. */
    JsonNode work(JsonNode started) throws Exception {
        RollbackJob job = newJob();
        while (job.run() == Step.Progress.MORE) {
            gateways.pass(Duration.ofMillis(1));
        }
        return call(operator, "GET buckets/" + started.path("exactName").asString() + "/rollback");
    }

    JsonNode complete(Client who, String request) throws Exception {
        JsonNode status = work(call(who, request));
        assertThat(status.path("state").asString()).as(status.toString()).isEqualTo("done");
        return status;
    }

    /** Deletes the bucket by force, and returns its name as a deleted bucket. */
    String purge() {
        Bucket bucket = gateways.metadata.bucket("data");
        gateways.metadata.execute(new BucketCommand.BeginPurge(bucket.id()));
        bucket.partitions().forEach(partition -> purge(bucket, partition));
        gateways.metadata.execute(new BucketCommand.FinishBucketDeletion(bucket.id()));
        moment();
        return bucket.asDeleted().name();
    }

    void purge(Bucket bucket, Partition partition) {
        gateways.metadata.execute(
                partition.group(),
                new ObjectCommand.PurgePartition(bucket.id(), partition.id(), ByteBuffer.allocate(0), 100, 0));
    }

    /** Lets days pass on the lock clock, and ends all that is due. */
    void passDays(int days) {
        gateways.pass(Duration.ofDays(days));
        gateways.metadata.execute(
                new WindowCommand.AdvanceWindow(gateways.metadata.bucket("data").id()));
    }

    Client target(String bucket, String program) {
        JsonNode made = call(lab, "POST backup-targets {'bucket':'%s','program':'%s'}".formatted(bucket, program));
        moment();
        return gateways.withKey(
                lab.account,
                made.path("accessKey").asString(),
                made.path("secretKey").asString());
    }

    String inDays(long days) {
        return Instant.ofEpochMilli(gateways.now()).plus(Duration.ofDays(days)).toString();
    }

    /** The subjects and problems of the alarms of a kind, after a round of the jobs. */
    List<String> alarms(String kind) throws Exception {
        moment();
        Wiring.find(gateways.gateway, TargetSurvey.class).pass();
        MetadataService metadata = Wiring.find(gateways.gateway, MetadataService.class);
        WindowWatch watch = Wiring.find(gateways.gateway, WindowWatch.class);
        new StorageSampler(
                        metadata,
                        Wiring.find(gateways.gateway, BucketService.class),
                        Wiring.find(gateways.gateway, ClusterMapCache.class),
                        "replica-1",
                        () -> Instant.ofEpochMilli(gateways.now()),
                        watch::offer)
                .sample(() -> _ -> true);
        watch.run();
        return call(operator, "GET health")
                .path("alarms")
                .valueStream()
                .filter(alarm -> alarm.path("kind").asString().equals(kind))
                .map(alarm -> alarm.path("subject").asString() + ": "
                        + alarm.path("problem").asString())
                .toList();
    }

    void setPolicy(String statement) {
        lab.ok("PUT", "/data?policy", MemoryGateways.policy(statement));
        moment();
    }

    static List<String> values(JsonNode document, String... names) {
        return Stream.of(names)
                .map(document::get)
                .map(value -> value.isArray()
                        ? value.valueStream().map(JsonNode::asString).collect(Collectors.joining(","))
                        : value.asString())
                .toList();
    }
}
