package io.coffer.gateway.feature.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.TargetConnections;
import io.coffer.gateway.feature.event.sender.TargetDefinition;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.feature.event.sender.TargetSecrets;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.store.change.Turn;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The rights behind the events of a bucket, in a whole gateway. */
class EventRightsTest {
    private static final TargetId TARGET = new TargetId("", "hook");
    private static final String RULES = "<NotificationConfiguration><QueueConfiguration><Queue>" + TARGET.arn()
            + "</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration></NotificationConfiguration>";

    @AutoClose
    final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");

    @BeforeEach
    void createBucket() throws Exception {
        owner.ok("PUT", "/data", "");
        Wiring.find(store.gateway, BucketEvents.class)
                .targets()
                .put(
                        TARGET,
                        new TargetDefinition(
                                new TargetSecrets("http://127.0.0.1:9/", "", "", "", "", "", ""),
                                EventTarget.Format.AMAZON,
                                List.of(EventTarget.EVERYONE),
                                false,
                                EventTarget.DEFAULT_TIMEOUT));
    }

    private void configureAs(String user) {
        owner.newUser(user).ok("PUT", "/data?notification", RULES, "x-amz-skip-destination-validation", "true");
    }

    private String stop() throws RequestException {
        OwnSite site = Wiring.find(store.gateway, Replications.class).site();
        return new EventRights(site.subscriptions(), site.rights())
                .stop(
                        store.metadata.bucket("data").id(),
                        TARGET,
                        owner.account.id().value(),
                        null);
    }

    private FakeExchange configure(String events) {
        String rule = "<Id>a</Id><Event>s3:" + events.replace(" ", "</Event><Event>s3:") + "</Event>";
        return owner.send(
                "PUT",
                "/data?notification",
                RULES.replace("<Event>s3:ObjectCreated:*</Event>", rule),
                "x-amz-skip-destination-validation",
                "true");
    }

    @Test
    void aRuleForAnEventThatIsNeverSentIsRefused() {
        String ofMc = "ObjectCreated:* ObjectRemoved:* ObjectAccessed:*";
        for (String events : List.of("ObjectRestore:*", "ObjectTransition:*", ofMc)) {
            assertThat(configure(events).status()).as(events).isEqualTo(200);
        }
        for (String events : List.of(
                "Replication:OperationFailedReplication",
                "ObjectCreated:* Replication:*",
                "ObjectAccessed:*",
                "ObjectCreated:* ObjectAccessed:Get",
                "ObjectRestore:Delete",
                "ObjectTransition:Failed",
                "IntelligentTiering",
                "ReducedRedundancyLostObject")) {
            assertThat(configure(events).text()).as(events).contains("InvalidArgument", "is never sent");
        }
        assertThat(owner.ok("GET", "/data?notification", "").text()).contains("ObjectAccessed:*", "ObjectRemoved:*");
    }

    @Test
    void aStoredRuleForSuchAnEventCanBeSentBack() throws Exception {
        configure("ObjectCreated:* ObjectRemoved:*");
        Wiring.find(store.gateway, Replications.class)
                .site()
                .subscriptions()
                .change(
                        store.metadata.bucket("data"),
                        all -> all.stream()
                                .map(one -> new Subscription(one.consumer(), renamed(one.definition())))
                                .toList());

        String stored = owner.ok("GET", "/data?notification", "").text();
        assertThat(stored).contains("s3:Replication:*");
        owner.ok("PUT", "/data?notification", stored);
    }

    private static ByteBuffer renamed(ByteBuffer rules) {
        return UTF_8.encode(UTF_8.decode(rules.duplicate()).toString().replace("ObjectRemoved", "Replication"));
    }

    @Test
    void aFrozenConfigurationHidesNoDenialOfItsAuthor() throws Exception {
        configureAs("ann");
        owner.ok(
                "PUT",
                "/data?policy",
                MemoryGateways.policy(
                        "{'Effect':'Deny','Principal':'*','Action':'s3:PutBucketNotification','Resource':'arn:aws:s3:::data'},"
                                + "{'Effect':'Deny','Principal':{'AWS':'arn:aws:iam::" + owner.account.id()
                                + ":user/ann'},'Action':'s3:*','Resource':'arn:aws:s3:::data'}"));
        assertThat(stop()).contains("statement 2 of the policy of the bucket data denies");
    }

    @Test
    void eventsWaitForTheirAuthorButNotForAFrozenConfiguration() throws Exception {
        configureAs("ann");
        owner.ok(
                "PUT",
                "/data?policy",
                MemoryGateways.policy(
                        "{'Effect':'Deny','Principal':'*','Action':'s3:PutBucketNotification','Resource':'arn:aws:s3:::data'}"));
        assertThat(stop()).isEmpty();
        owner.permit("users/ann", "{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}");
        assertThat(stop()).contains("no longer has the permission s3:PutBucketNotification");

        owner.ok("DELETE", "/data?policy", "");
        configureAs("bob");
        assertThat(stop()).isEmpty();
        owner.setEnabled(false);
        assertThat(stop()).contains("suspended");
    }

    @Test
    void aTargetGetsOnlyTheMetadataThatTheAuthorMayRead() throws Exception {
        String sent = deliver(() -> {
            configureAs("ann");
            owner.permit(
                    "users/ann",
                    "{'Effect':'Allow','Action':'s3:PutBucketNotification','Resource':'*'},"
                            + "{'Effect':'Allow','Action':'s3:GetObject','Resource':'arn:aws:s3:::data/open*'},"
                            + "{'Effect':'Deny','Action':'s3:GetObject','Resource':'*',"
                            + "'Condition':{'StringEquals':{'s3:ExistingObjectTag/class':'secret'}}}");
            owner.ok("PUT", "/data/open", "", "x-amz-meta-note", "public", "x-amz-tagging", "class=ordinary");
            owner.ok("PUT", "/data/open-tagged", "", "x-amz-meta-note", "private", "x-amz-tagging", "class=secret");
            owner.ok("PUT", "/data/closed", "", "x-amz-meta-note", "private");
        });

        assertThat(sent).contains("public", "data/closed", "data/open-tagged").doesNotContain("private", "ordinary");
    }

    @Test
    void aKeyWithAPolicyOfItsOwnGetsNoMetadataThroughItsUser() throws Exception {
        String sent = deliver(() -> {
            owner.newUser("ann");
            String policy =
                    "{\"Statement\":[{\"Effect\":\"Allow\",\"Action\":\"s3:PutBucketNotification\",\"Resource\":\"*\"}]}";
            JsonNode key = owner.manage("POST", "keys", Map.of("account", "-", "user", "ann", "policy", policy));
            store.withKey(
                            owner.account,
                            key.path("accessKey").asString(),
                            key.path("secretKey").asString())
                    .ok("PUT", "/data?notification", RULES, "x-amz-skip-destination-validation", "true");
            owner.ok("PUT", "/data/closed", "", "x-amz-meta-note", "private");
        });

        assertThat(sent).contains("data/closed").doesNotContain("private");
    }

    /** Returns the messages that a target in MinIO's form gets for some requests. */
    private String deliver(Runnable requests) throws Exception {
        List<String> messages = new CopyOnWriteArrayList<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hook.createContext("/", exchange -> {
            messages.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        hook.start();
        BucketEvents events = Wiring.find(store.gateway, BucketEvents.class);
        OwnSite site = Wiring.find(store.gateway, Replications.class).site();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                TargetConnections connections =
                        new TargetConnections(events.targets(), store.outbound, InstantSource.system())) {
            events.targets()
                    .put(
                            TARGET,
                            new TargetDefinition(
                                    new TargetSecrets(
                                            "http://127.0.0.1:"
                                                    + hook.getAddress().getPort(),
                                            "",
                                            "",
                                            "",
                                            "",
                                            "",
                                            ""),
                                    EventTarget.Format.MINIO,
                                    List.of(EventTarget.EVERYONE),
                                    false,
                                    EventTarget.DEFAULT_TIMEOUT));
            requests.run();

            new DeliveryTurn(
                            new DeliveryTurn.Dependencies(
                                    site.metadata(),
                                    events.targets(),
                                    new EventRights(site.subscriptions(), site.rights()),
                                    connections,
                                    new EventCounts(),
                                    new ShardMarks(),
                                    threads),
                            new Turn(
                                    site.metadata(),
                                    GroupId.ONLY_BUCKETS,
                                    store.metadata.bucket("data").id(),
                                    TARGET.consumer(),
                                    1,
                                    () -> true),
                            TARGET)
                    .run();
        } finally {
            hook.stop(0);
        }

        return String.join("", messages);
    }

    @Test
    void theLogKeepsNoMetadataThatNeedTheCustomersKey() {
        ObjectAttributes sealed = new ObjectAttributes(
                        Map.of("content-type", "text/plain", "content-disposition", "private"),
                        Map.of("note", "private"))
                .withEncryption(new Encryption(Encryption.Method.CUSTOMER_KEY, "", "", false, ByteBuffer.allocate(4)));

        assertThat(ObjectChange.announced(sealed))
                .isEqualTo(new ObjectAttributes(Map.of("content-type", "text/plain"), Map.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"user", "permission", "account"})
    void aWatchShowsNoKeyAfterItsRightHasEnded(String ended) throws Exception {
        MemoryGateways.Client watcher = owner.newUser("ann");
        FakeExchange watch = watcher.signed("GET", "/data?events=s3%3AObjectCreated%3A%2A", "");
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            try {
                Future<?> answered = thread.submit(() -> store.gateway.s3().handle(watch));
                Awaitility.await().until(() -> watch.text().contains("Records"));
                owner.ok("PUT", "/data/before", "");
                Awaitility.await().until(() -> watch.text().contains("before"));

                switch (ended) {
                    case "user" -> owner.manage("DELETE", "accounts/-/users/ann?force=true", Map.of());
                    case "permission" ->
                        owner.permit("users/ann", "{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}");
                    default -> owner.setEnabled(false);
                }
                store.metadata.given().object(store.metadata.bucket("data"), "secret", 1);
                Awaitility.await().until(() -> answered.isDone() || watch.text().contains("secret"));
                assertThat(watch.text()).doesNotContain("secret");
            } finally {
                store.gateway.endWatches();
            }
        }
    }
}
