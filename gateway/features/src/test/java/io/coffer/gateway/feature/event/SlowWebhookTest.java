package io.coffer.gateway.feature.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.xml.NotificationConfiguration;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.EventTargets;
import io.coffer.gateway.feature.event.sender.TargetConnections;
import io.coffer.gateway.feature.event.sender.TargetDefinition;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.feature.event.sender.TargetSecrets;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A webhook that takes its time or asks for a pause, and two gateways. An event is known by its key and its size. */
@Tag(Suite.FEATURES)
class SlowWebhookTest {
    private static final TargetId TARGET = new TargetId("", "hook");
    private static final NotificationConfiguration.Rule RULE =
            new NotificationConfiguration.Rule("Queue", "all", TARGET.arn(), List.of("s3:ObjectCreated:*"), "", "");

    private final ManualTime time = new ManualTime(1_800_000_000_000L);
    private final InstantSource clock = () -> Instant.ofEpochMilli(time.millis());
    private final SecureRandom random = new SecureRandom();
    private final Outbound loopback =
            Outbound.of(List.of(), List.of(IpRange.parse("127.0.0.1/32").orElseThrow()));

    @AutoClose
    private final MemoryMetadata groups = new MemoryMetadata(time::millis).upgraded();

    private final MetadataService metadata = new MetadataService(groups, clock, () -> random, Duration.ofSeconds(10));
    private final BucketCache cache = new BucketCache(metadata, clock);
    private final BucketService buckets = new BucketService(metadata, cache);
    private final BucketDocuments documents = new BucketDocuments(metadata, cache);
    private final EventTargets targets = new EventTargets(metadata, new Sealer(new byte[32], random), random);

    @AutoClose
    private final TargetConnections connections = new TargetConnections(targets, loopback, clock);

    @AutoClose("shutdownNow")
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final List<EventConsumers> gateways = List.of(gateway(), gateway());
    private final List<String> asked = new CopyOnWriteArrayList<>();

    /** The answers to the events of the keys that begin with "slow" wait for it. */
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    /** The status line and further headers of the answer to the event {@code a1}. */
    private volatile String answer = "204 OK";

    @AutoClose
    private final ServerSocket hook = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    SlowWebhookTest() throws IOException {}

    private EventConsumers gateway() {
        EventRights rights = new EventRights(new Subscriptions(buckets, documents), (_, _, _) -> {});
        return new EventConsumers(
                new DeliveryTurn.Dependencies(
                        metadata, targets, rights, connections, new EventCounts(), new ShardMarks(), threads),
                TestShares.standard());
    }

    @BeforeEach
    void subscribe() throws Exception {
        var _ = threads.submit(() -> {
            while (true) {
                Socket socket = hook.accept();
                var _ = threads.submit(() -> serve(socket));
            }
        });
        for (String name : List.of("bucket", "other")) {
            groups.given().bucket(name, new AccountId("000000000001"));
            ByteBuffer rules = EventRules.of(groups.bucket(name), List.of(new EventRules.Placed(0, RULE)))
                    .encode();
            new Subscriptions(buckets, documents)
                    .change(groups.bucket(name), _ -> List.of(new Subscription(TARGET.consumer(), rules)));
        }
        setTarget(EventTarget.LONGEST_TIMEOUT);
    }

    /** The JDK's server would replace the header {@code Date}. */
    private boolean serve(Socket socket) throws IOException {
        try (socket) {
            Scanner request = new Scanner(socket.getInputStream(), StandardCharsets.UTF_8);
            request.findWithinHorizon("\"key\":\"(\\w+)\",\"size\":(\\d+).*?]}", 0);
            String event = request.match().group(1) + request.match().group(2);
            asked.add(event);
            if (event.startsWith("slow")) {
                released.join();
            }
            socket.getOutputStream()
                    .write(("HTTP/1.1 " + (event.equals("a1") ? answer : "204 OK") + "\r\nContent-Length: 0\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return true;
        }
    }

    @AfterEach
    void release() {
        released.complete(true);
    }

    private void setTarget(Duration timeout) throws Exception {
        TargetSecrets secrets =
                new TargetSecrets("http://127.0.0.1:" + hook.getLocalPort() + "/", "", "", "", "", "", "");
        targets.put(
                TARGET,
                new TargetDefinition(
                        secrets, EventTarget.Format.AMAZON, List.of(EventTarget.EVERYONE), false, timeout));
    }

    private void put(String bucket, String key, int size) {
        groups.given().object(groups.bucket(bucket), key, size);
    }

    private ChangeCursor cursor(String bucket) {
        return groups.ask(
                        GroupId.ONLY_BUCKETS,
                        new ChangeQuery.GetChangeLog(groups.bucket(bucket).id()))
                .logs()
                .getFirst()
                .consumers()
                .getFirst()
                .cursor();
    }

    private ChangeCursor takeTurn(int gateway, String bucket) throws Exception {
        gateways.get(gateway)
                .takeTurn(new Turn(
                        metadata,
                        GroupId.ONLY_BUCKETS,
                        groups.bucket(bucket).id(),
                        TARGET.consumer(),
                        gateway + 1,
                        () -> true));
        return cursor(bucket);
    }

    @Test
    void aSlowWebhookKeepsItsLeaseGetsEachEventOnceAndHoldsUpNoOtherBucket() throws Exception {
        put("bucket", "slow", 1);
        put("bucket", "slow", 2);
        put("bucket", "b", 1);
        put("other", "c", 1);
        Future<ChangeCursor> turn = threads.submit(() -> takeTurn(0, "bucket"));
        await().until(() -> asked.containsAll(List.of("slow1", "b1")));
        // Three renewals also take longer than a turn begins new messages.
        for (int i = 0; i < 3; i++) {
            time.advance(Duration.ofSeconds(20));
            await().until(() -> cursor("bucket").leaseMillis() >= time.millis() + ChangeCursor.LEASE.toMillis());
        }
        assertThatThrownBy(() -> takeTurn(1, "bucket")).isInstanceOf(RefusedException.class);
        assertThat(takeTurn(0, "other").position()).isOne();

        released.complete(true);
        assertThat(turn.get().position()).isOne();
        assertThat(takeTurn(0, "bucket").position()).isEqualTo(3);
        assertThat(asked).containsExactlyInAnyOrder("slow1", "slow2", "b1", "c1");
    }

    @Test
    void theTimeoutIsThatOfTheTarget() throws Exception {
        setTarget(Duration.ofSeconds(1));
        put("bucket", "slow", 1);
        assertThat(takeTurn(0, "bucket").failure()).contains("has not answered within 1 s");
        assertThatThrownBy(() -> setTarget(Duration.ofMinutes(3))).hasMessage("the timeout must be from 1 s to 2 min");
    }

    /** The clock of the test shows 08:00:00 on 15 January 2027. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            429 | 120                           |                               | 120
            503 | Fri, 15 Jan 2027 08:01:30 GMT |                               | 90
            503 | Mon, 01 Jan 2001 00:02:00 GMT | Mon, 01 Jan 2001 00:00:00 GMT | 120
            500 | 99999999999999999999999       |                               | 600
            """)
    void everyGatewayObeysRetryAfter(int status, String retryAfter, @Nullable String date, int seconds)
            throws Exception {
        answer = status + " No\r\nRetry-After: " + retryAfter + (date == null ? "" : "\r\nDate: " + date);
        put("bucket", "a", 1);
        assertThat(takeTurn(0, "bucket").failure()).contains("status " + status + ", and gets a pause of");

        time.advance(Duration.ofSeconds(seconds - 1));
        takeTurn(1, "bucket");
        takeTurn(0, "bucket");
        assertThat(asked).containsExactly("a1");

        answer = "204 OK";
        time.advance(Duration.ofSeconds(2));
        assertThat(takeTurn(1, "bucket").position()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-5", "0", "Mon, 01 Jan 2001 00:00:00 GMT"})
    void withoutAUsablePauseTheUsualOneAppliesAndAcceptedEventsAreNotRepeated(String retryAfter) throws Exception {
        answer = "429 No\r\nRetry-After: " + retryAfter;
        put("bucket", "a", 1);
        put("bucket", "b", 1);
        assertThat(takeTurn(0, "bucket").failure()).endsWith("status 429");
        answer = "204 OK";
        time.advance(Duration.ofSeconds(1));
        assertThat(takeTurn(0, "bucket").position()).isEqualTo(2);
        assertThat(asked).containsExactlyInAnyOrder("a1", "a1", "b1");
    }
}
