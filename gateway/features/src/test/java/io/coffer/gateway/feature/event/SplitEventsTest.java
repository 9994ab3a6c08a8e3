package io.coffer.gateway.feature.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.NotificationConfiguration;
import io.coffer.gateway.feature.event.sender.EventTarget;
import io.coffer.gateway.feature.event.sender.TargetConnections;
import io.coffer.gateway.feature.event.sender.TargetDefinition;
import io.coffer.gateway.feature.event.sender.TargetId;
import io.coffer.gateway.feature.event.sender.TargetSecrets;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The events of a bucket whose group is split. The clock stands still, so the groups give out the same ticks. */
class SplitEventsTest {
    private static final GroupId PARENT = GroupId.ONLY_BUCKETS;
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
    private final BucketEvents events = new BucketEvents(new BucketEvents.Dependencies(
            metadata,
            new ChangeLogs(metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), buckets),
            buckets,
            documents,
            (_, _, _) -> {},
            new Sealer(new byte[32], random),
            loopback,
            TestShares.standard(),
            clock,
            random));

    /** The key and the size of each event that has arrived. */
    private final List<String> arrived = new CopyOnWriteArrayList<>();

    @BeforeEach
    void createBucket() {
        groups.given().bucket("bucket", new AccountId("000000000001"));
    }

    private Bucket bucket() {
        return groups.bucket("bucket");
    }

    private void put(int size, String... keys) {
        Stream.of(keys).forEach(key -> groups.given().object(bucket(), key, size));
    }

    private void receive(String message) {
        for (JsonNode record : JsonMapper.shared().readTree(message).path("Records")) {
            arrived.add(record.at("/s3/object/key").asString()
                    + record.at("/s3/object/size").asInt());
        }
    }

    private void deliver(GroupId group) throws Exception {
        try (TargetConnections connections = new TargetConnections(events.targets(), loopback, clock);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            new DeliveryTurn(
                            new DeliveryTurn.Dependencies(
                                    metadata,
                                    events.targets(),
                                    new EventRights(new Subscriptions(buckets, documents), (_, _, _) -> {}),
                                    connections,
                                    new EventCounts(),
                                    new ShardMarks(),
                                    threads),
                            new Turn(metadata, group, bucket().id(), TARGET.consumer(), 1, () -> true),
                            TARGET)
                    .run();
        }
    }

    @Test
    void aTargetThatDropsRepeatedIdsGetsEachEventOnceAndInTheOrderOfItsKey() throws Exception {
        Set<String> ids = ConcurrentHashMap.newKeySet();
        HttpServer hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                if (ids.add(exchange.getRequestHeaders().getFirst("Webhook-Id"))) {
                    receive(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                }
                exchange.sendResponseHeaders(204, -1);
            }
        });
        hook.start();
        try {
            events.targets()
                    .put(
                            TARGET,
                            new TargetDefinition(
                                    new TargetSecrets(
                                            "http://127.0.0.1:"
                                                    + hook.getAddress().getPort() + "/",
                                            "",
                                            "",
                                            "",
                                            "",
                                            "",
                                            ""),
                                    EventTarget.Format.AMAZON,
                                    List.of(EventTarget.EVERYONE),
                                    false,
                                    EventTarget.DEFAULT_TIMEOUT));
            ByteBuffer rules = EventRules.of(bucket(), List.of(new EventRules.Placed(0, RULE)))
                    .encode();
            new Subscriptions(buckets, documents)
                    .change(bucket(), _ -> List.of(new Subscription(TARGET.consumer(), rules)));
            put(1, "a", "z");
            // The parent has sent its first page, and has not acknowledged it yet.
            groups.intercept(Interceptor.before(_ -> {
                        put(2, "a", "z");
                        groups.splits().cut("bucket", "m");
                        time.advance(Duration.ofSeconds(1));
                        put(3, "a", "z");
                    })
                    .onceAfter(1)
                    .when(call -> call.message() instanceof ChangeCommand.AdvanceCursor));
            deliver(PARENT);
            GroupId child = bucket().partitions().getLast().group();
            assertThat(arrived).containsExactlyInAnyOrder("a1", "a2", "a3", "z1");
            assertThat(events.logs().consumers(bucket())).singleElement().matches(ChangeLogsReply.Consumer::isBehind);
            assertThatThrownBy(() -> deliver(child)).as("during the hand-over").isInstanceOf(RefusedException.class);
            time.advance(Duration.ofSeconds(5));
            deliver(child);
            assertThat(arrived).hasSize(6).containsSubsequence("a1", "a2", "a3").containsSubsequence("z1", "z2", "z3");
        } finally {
            hook.stop(0);
        }
    }

    @Test
    void aWatchFollowsCutsAndMoves() throws Exception {
        S3Response.Body body = events.watches().open(bucket(), RULE, false, _ -> List.of());

        ResponseSink sink = new ResponseSink() {
            @Override
            public void write(PooledBuffer buffer) {
                throw new AssertionError("a watch writes no pooled buffers");
            }

            @Override
            public void write(ByteBuffer bytes) {
                StandardCharsets.UTF_8.decode(bytes).toString().lines().forEach(SplitEventsTest.this::receive);
                if (arrived.size() >= 4) {
                    events.watches().end();
                }
            }

            @Override
            public void flush() {}

            @Override
            public void finish() {}

            @Override
            public void close() {}
        };
        put(1, "a", "z");
        groups.splits().cut("bucket", "m");
        groups.splits().move("bucket", "a");
        put(2, "a", "z");
        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> body.writeTo(sink));
        assertThat(arrived).containsExactly("a1", "a2", "z1", "z2");
    }

    @Test
    void theLimitReachesAGroupThatForksMeanwhile() throws Exception {
        groups.intercept(Interceptor.before(_ -> groups.splits().cut("bucket", "m"))
                .times(1)
                .when(call -> call.message() instanceof ChangeCommand.LimitChangeLogs));
        events.logs().limit(70_000);
        assertThat(groups.map().bucketGroups())
                .map(group -> groups.ask(group, new ChangeQuery.GetChangeLog(bucket().id()))
                        .totals()
                        .maxBytes())
                .containsExactly(70_000L, 70_000L);
    }
}
