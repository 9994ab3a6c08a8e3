package io.coffer.gateway.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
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
import io.coffer.metaserver.memory.MemoryMetadata;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A webhook that refuses some or all events. An event is known by its key and its size. */
class SetAsideEventsTest {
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
    private volatile boolean suspended;
    private final WorkRights rights = (_, _, _) -> {
        if (suspended) {
            throw WorkStop.because("the account is suspended");
        }
    };
    private final BucketEvents events = new BucketEvents(new BucketEvents.Dependencies(
            metadata,
            new ChangeLogs(metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), buckets),
            buckets,
            documents,
            rights,
            new Sealer(new byte[32], random),
            loopback,
            TestShares.standard(),
            clock,
            random));

    private final List<String> arrived = new CopyOnWriteArrayList<>();
    private final EventCounts counts = new EventCounts();
    private volatile Predicate<String> refuses = _ -> false;
    private volatile int refusal = 500;
    private HttpServer hook;

    @BeforeEach
    void subscribe() throws Exception {
        hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                JsonNode object = JsonMapper.shared()
                        .readTree(exchange.getRequestBody().readAllBytes())
                        .at("/Records/0/s3/object");
                String event = object.path("key").asString("notice")
                        + object.path("size").asInt(0);
                boolean refused = refuses.test(event);
                if (!refused && !arrived.contains(event)) {
                    arrived.add(event);
                }
                exchange.sendResponseHeaders(refused ? refusal : 204, -1);
            }
        });
        hook.start();
        groups.given().bucket("bucket", new AccountId("000000000001"));
        ByteBuffer rules =
                EventRules.of(bucket(), List.of(new EventRules.Placed(0, RULE))).encode();
        new Subscriptions(buckets, documents)
                .change(bucket(), _ -> List.of(new Subscription(TARGET.consumer(), rules)));
        setTarget(true, EventTarget.EVERYONE);
    }

    @AfterEach
    void stop() {
        hook.stop(0);
    }

    private void setTarget(boolean setsAside, String account) throws Exception {
        TargetSecrets secrets =
                new TargetSecrets("http://127.0.0.1:" + hook.getAddress().getPort() + "/", "", "", "", "", "", "");
        events.targets()
                .put(
                        TARGET,
                        new TargetDefinition(
                                secrets,
                                EventTarget.Format.AMAZON,
                                List.of(account),
                                setsAside,
                                EventTarget.DEFAULT_TIMEOUT));
    }

    private Bucket bucket() {
        return groups.bucket("bucket");
    }

    private void put(int size, String... keys) {
        Stream.of(keys).forEach(key -> groups.given().object(bucket(), key, size));
    }

    private void takeTurns(int count) throws Exception {
        try (TargetConnections connections = new TargetConnections(events.targets(), loopback, clock);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            DeliveryTurn.Dependencies dependencies = new DeliveryTurn.Dependencies(
                    metadata,
                    events.targets(),
                    new EventRights(new Subscriptions(buckets, documents), rights),
                    connections,
                    counts,
                    new ShardMarks(),
                    threads);
            for (int i = 0; i < count; i++) {
                Turn turn = new Turn(metadata, GroupId.ONLY_BUCKETS, bucket().id(), TARGET.consumer(), 1, () -> true);
                new DeliveryTurn(dependencies, turn, TARGET).run();
            }
        }
    }

    @Test
    void eventsWithoutTheirRightWaitAndAreNotSetAside() throws Exception {
        put(1, "a", "b");
        suspended = true;
        takeTurns(5);
        assertThat(arrived).isEmpty();
        assertBacklog(2, 0);
        assertThat(events.logs().consumers(bucket()).getFirst().cursor().failure())
                .isEqualTo("Not permitted: the account is suspended.");

        suspended = false;
        takeTurns(1);
        assertThat(arrived).containsExactlyInAnyOrder("a1", "b1");
    }

    private void assertBacklog(long waiting, long setAside) throws Exception {
        assertThat(events.logs().consumers(bucket()))
                .singleElement()
                .returns(waiting, ChangeLogsReply.Consumer::waiting)
                .returns(setAside, ChangeLogsReply.Consumer::setAside);
    }

    private SetAsideEvents.Resent resend() throws Exception {
        return events.setAside().resend(events.targets().find(TARGET).orElseThrow(), "");
    }

    @Test
    void anEventThatIsAlwaysRefusedIsSetAsideAndCanBeResent() throws Exception {
        refuses = "a1"::equals;
        put(1, "a", "b");
        put(2, "a");
        takeTurns(3);
        assertBacklog(3, 0);
        takeTurns(1);
        assertBacklog(0, 1);
        assertThat(arrived).containsExactly("b1", "a2");
        assertThat(counts.setAside.sum()).isOne();
        assertThat(resend()).isEqualTo(new SetAsideEvents.Resent(0, 1, "127.0.0.1 answers with status 500", ""));

        refuses = _ -> false;
        setTarget(true, "000000000002");
        assertThat(resend().failure()).contains("may no longer use the target");
        setTarget(true, EventTarget.EVERYONE);
        assertThat(resend()).isEqualTo(new SetAsideEvents.Resent(1, 0, "", ""));
        assertThat(arrived).containsExactly("b1", "a2", "a1");
        assertBacklog(0, 0);
    }

    @Test
    void withoutTheOptionLaterEventsWait() throws Exception {
        setTarget(false, EventTarget.EVERYONE);
        refuses = "a1"::equals;
        put(1, "a", "b");
        takeTurns(6);
        assertBacklog(2, 0);
    }

    @Test
    void ifAllEventsAreRefusedTheyWaitAndKeepTheirOrder() throws Exception {
        refuses = _ -> true;
        put(1, "a", "b");
        put(2, "a", "b");
        takeTurns(6);
        assertBacklog(4, 0);
        refuses = _ -> false;
        takeTurns(1);
        assertBacklog(0, 0);
        assertThat(arrived).containsSubsequence("a1", "a2").containsSubsequence("b1", "b2");
    }

    @Test
    void aTargetThatIsBusyOrUnreachableHasRefusedNothing() throws Exception {
        refusal = 503;
        refuses = "a1"::equals;
        put(1, "a", "b");
        takeTurns(5);
        hook.stop(0);
        takeTurns(2);
        assertBacklog(2, 0);
    }

    @Test
    void aTargetThatRecoversDuringTheCheckGetsTheEvent() throws Exception {
        refuses = _ -> true;
        put(1, "a", "b");
        takeTurns(3);
        refuses = event -> event.equals("a1") && arrived.isEmpty();
        takeTurns(1);
        assertBacklog(0, 0);
        assertThat(arrived).containsExactly("b1", "a1");
    }

    @Test
    void aLaterEventOfTheSameKeyIsProofToo() throws Exception {
        refuses = event -> !event.equals("a3");
        put(1, "a");
        put(2, "a");
        put(3, "a");
        takeTurns(8);
        assertBacklog(0, 2);
        assertThat(events.setAside().discard(TARGET)).isEqualTo(2);
        assertThat(events.metrics().value("coffer.events.lost")).isEqualTo(2);
        assertBacklog(0, 0);
    }

    @Test
    void aRefusedNoticeOfALossIsSetAsideAndCounted() throws Exception {
        refuses = "notice0"::equals;
        put(1, "a");
        time.advance(Duration.ofDays(8));
        put(1, "b");
        takeTurns(4);
        assertBacklog(0, 1);
        assertThat(arrived).containsExactly("b1");
        assertThat(counts.lost.sum()).isOne();
    }

    @Test
    void afterACutEachEventIsInTheGroupOfItsKey() throws Exception {
        refuses = event -> event.endsWith("1");
        put(1, "a", "b", "z");
        put(2, "n");
        takeTurns(12);
        groups.splits().cut("bucket", "m");
        assertBacklog(0, 3);

        List<String> keys = new ArrayList<>();
        List<SetAsideEvents.Found> page = events.setAside().list(TARGET, "", 1);
        while (!page.isEmpty()) {
            keys.add(page.getFirst().key());
            page = events.setAside().list(TARGET, page.getFirst().position(), 1);
        }
        assertThat(keys).containsExactly("a", "b", "z");
        refuses = _ -> false;
        assertThat(resend().delivered()).isEqualTo(3);
        assertBacklog(0, 0);
    }
}
