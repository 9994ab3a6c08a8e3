package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.client;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.configure;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.rule;
import static io.coffer.it.replication.ReplicationSetup.texts;
import static io.coffer.it.replication.ReplicationSetup.user;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Work stops and continues with its rights, which change at another gateway or at the other site of a pair. */
@OwnCluster
@Tag(Suite.CLUSTER)
class WithdrawnRightsIT {
    private static final String EVERYTHING = "{'Effect':'Allow','Action':'s3:*','Resource':'*'}";
    private static final String ALL_KEYS = "<Prefix></Prefix>";

    /** The time after which every gateway knows of a change. */
    private static final Duration CACHES = Duration.ofSeconds(2);

    @Test
    void workInAClusterWaitsWithAnAlarmUntilItIsTakenOver(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory.resolve("cluster"), 1, 1, 2);
                Store first = cluster.client();
                Store second = new Store(
                        cluster.gateways().getLast(), cluster.admin(1), first.accessKey(), first.secretKey());
                Store author = user(first, EVERYTHING);
                Webhook hook = new Webhook()) {
            String source = versioned(first);
            String copy = versioned(first);
            String adopted = first.newBucket();
            String target = admin(first, "PUT", "event-targets/hook", Map.of("url", hook.url(), "format", "minio"))
                    .path("arn")
                    .asString();
            subscribe(author, source, copy, target);
            admin(second, "DELETE", "accounts/-/users/" + onlyUser(first) + "?force=true", Map.of());
            first.s3()
                    .putBucketPolicy(put -> put.bucket(adopted)
                            .policy(
                                    "{'Statement':[{'Effect':'Deny','Principal':'*','Action':'s3:ReplicateObject','Resource':'arn:aws:s3:::%s/*'}]}"
                                            .formatted(adopted)
                                            .replace('\'', '"')));
            admin(
                    first,
                    "PUT",
                    "buckets/" + adopted + "/adoption",
                    Map.of("source", remote(first, first) + "/" + first.newBucket(), "oneWay", true));
            Thread.sleep(CACHES);
            put(first, source, "key", "text");

            eventually(() -> assertThat(get(second, "health")
                            .path("alarms")
                            .valueStream()
                            .filter(alarm -> alarm.path("kind").asString().equals("WORK_STOPPED"))
                            .map(JsonNode::toString))
                    .anySatisfy(alarm -> assertThat(alarm).contains("replication on", source, "no longer exists"))
                    .anySatisfy(alarm -> assertThat(alarm).contains("event-delivery on", source, "no longer exists"))
                    .anySatisfy(alarm -> assertThat(alarm).contains("adoption on", adopted, "s3:ReplicateObject")));
            assertThat(command(second, 0, "event backlog")).contains("no longer exists");
            assertThat(texts(first, copy)).isEmpty();
            assertThat(hook.records()).isEmpty();

            subscribe(second, source, copy, target);
            first.s3().deleteBucketPolicy(delete -> delete.bucket(adopted));
            eventually(() -> assertThat(texts(first, copy)).containsExactly("key text"));
            eventually(() -> assertThat(hook.records()).hasSize(1));
            eventually(() -> assertThat(get(first, "health").toString()).doesNotContain("WORK_STOPPED"));
            eventually(() -> assertThat(get(first, "buckets/" + adopted + "/adoption")
                            .path("state")
                            .asString())
                    .isEqualTo("proved"));
        }
    }

    @Test
    void aRuleFollowsTheRightsAtTheOtherSiteAndThePairGoesOn(@TempDir Path directory) throws Exception {
        try (StoreProcess first = StoreProcess.start(List.of(directory.resolve("east")));
                StoreProcess second = StoreProcess.start(List.of(directory.resolve("west")));
                Store east = client(first);
                Store west = client(second);
                Store customer = west.newAccount();
                Store moved =
                        new Store(east.endpoint(), east.adminEndpoint(), customer.accessKey(), customer.secretKey());
                Store author = user(customer, EVERYTHING)) {
            String source = versioned(customer);
            String copy = versioned(customer);
            ok(configure(author, source, rule(copy, ALL_KEYS)));
            admin(customer, "PUT", "buckets/" + source + "/search-index", Map.of());
            admin(
                    east,
                    "PUT",
                    "pair",
                    Map.of(
                            "endpoint",
                            west.endpoint().toString(),
                            "admin",
                            west.adminEndpoint().toString(),
                            "accessKey",
                            west.accessKey(),
                            "secretKey",
                            west.secretKey(),
                            "address",
                            east.endpoint().toString()));
            eventually(() -> assertThat(get(east, "pair").toString()).contains("\"CURRENT\""));

            String user = "accounts/-/users/" + onlyUser(customer);
            admin(moved, "POST", user + "/disable", Map.of());
            awaitStop(west, source, copy, "the author is disabled");
            put(customer, source, "key", "text");
            eventually(() -> assertThat(texts(moved, source)).containsExactly("key text"));

            String account = "accounts/" + customer.accountId();
            admin(east, "POST", account + "/disable", Map.of());
            admin(east, "POST", account + "/users/" + user.substring(user.lastIndexOf('/') + 1) + "/enable", Map.of());
            awaitStop(west, source, copy, "suspended");
            assertThat(get(west, "buckets/" + source + "/search-index")
                            .path("failure")
                            .asString())
                    .contains("suspended");
            assertThat(statusOf(west, source, copy).path("waiting").asLong()).isPositive();

            admin(east, "POST", account + "/enable", Map.of());
            eventually(
                    () -> assertThat(statusOf(west, source, copy).path("state").asString())
                            .isEqualTo("current"));
            assertThat(texts(customer, copy)).containsExactly("key text");
        }
    }

    private static void subscribe(Store author, String source, String copy, String target) {
        ok(configure(author, source, rule(copy, ALL_KEYS)));
        ok(author.request("PUT", "/" + source + "?notification")
                .document("<NotificationConfiguration><QueueConfiguration><Queue>" + target
                        + "</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>")
                .send());
    }

    private static String onlyUser(Store account) {
        return get(account, "accounts/-/users").at("/items/0/name").asString();
    }

    private static JsonNode get(Store store, String route) {
        return JsonMapper.shared()
                .readTree(ok(store.admin("GET", "/v1/" + route).send()).text());
    }

    private static JsonNode statusOf(Store site, String source, String copy) {
        return get(site, "buckets/" + source + "/replication")
                .path("items")
                .valueStream()
                .filter(one -> one.path("destination").asString().equals(copy))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitStop(Store site, String source, String copy, String reason) {
        eventually(() -> assertThat(statusOf(site, source, copy).toString()).contains("interrupted", reason));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).untilAsserted(assertion);
    }
}
