package io.coffer.gateway.store.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobStatus;
import io.coffer.common.job.JobStatus.State;
import io.coffer.common.job.JobStore;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ChangeDispatcherTest {
    private static final NodeId SELF = new NodeId(new UUID(1, 2));

    private volatile Duration ahead = Duration.ZERO;
    private final InstantSource clock = () -> Instant.now().plus(ahead);
    private final MemoryMetadata groups = new MemoryMetadata(clock::millis).upgraded();
    private final MetadataService metadata = new MetadataService(groups, clock, Random::new, Duration.ofMinutes(1));
    private final BucketCache cache = new BucketCache(metadata, clock);
    private final BucketService buckets = new BucketService(metadata, cache);
    private final Subscriptions subscriptions = new Subscriptions(buckets, new BucketDocuments(metadata, cache));
    private final ChangeLogs logs =
            new ChangeLogs(metadata, new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY), buckets);
    private final Scheduler scheduler = new Scheduler(Ticker.SYSTEM, clock::millis);
    private final List<AutoCloseable> started = new ArrayList<>();
    private final Consumer events = new Consumer(JobKind.EVENT_DELIVERY);
    private final Consumer replication = new Consumer(JobKind.REPLICATION);
    private final Bucket bucket = groups.given().bucket("secret-plans", new AccountId("111122223333"));
    private volatile boolean isOwn = true;
    private long startedNanos;

    @FunctionalInterface
    private interface Work {
        void run(Turn turn) throws Exception;
    }

    /** Its cursor stays due until its work acknowledges the change. */
    private final class Consumer implements ChangeDispatcher.Consumers {
        final JobKind kind;
        final AtomicInteger turns = new AtomicInteger();
        volatile Work work = _ -> {};
        volatile long oldestMillis = Long.MAX_VALUE;

        Consumer(JobKind kind) {
            this.kind = kind;
        }

        Subscription subscription() {
            return new Subscription(kind.label(), ByteBuffer.allocate(0));
        }

        @Override
        public boolean includes(String consumer) {
            return consumer.equals(kind.label());
        }

        @Override
        public void takeTurn(Turn turn) throws Exception {
            turns.incrementAndGet();
            work.run(turn);
        }

        @Override
        public long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis) {
            return oldestMillis;
        }

        JobStatus status() {
            return scheduler.statuses().stream()
                    .filter(job -> job.kind() == kind)
                    .findFirst()
                    .orElseThrow();
        }

        void awaitState(State state) {
            until(() -> status().state() == state);
        }

        void awaitTurns(int more) {
            int wanted = turns.get() + more;
            until(() -> turns.get() >= wanted);
        }

        void failWith(Exception failure) {
            work = _ -> {
                throw failure;
            };
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).until(condition);
    }

    @BeforeEach
    void start() throws RequestException {
        subscriptions.change(bucket, _ -> List.of(events.subscription(), replication.subscription()));
        groups.given().object(bucket, "key", 1);
        started.add(scheduler.connect(groups, SELF));
        startedNanos = System.nanoTime();
        for (Consumer one :
                List.of(events, replication, new Consumer(JobKind.ADOPTION), new Consumer(JobKind.SEARCH_INDEX))) {
            started.add(logs.dispatcher().start(scheduler, one.kind, one, () -> _ -> isOwn, SELF));
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : started) {
            one.close();
        }
        groups.close();
    }

    @Test
    void aLeaseAndAPauseFromAClockThatWasAheadHoldUpNoTurn() {
        GroupId group = bucket.partitions().getFirst().group();
        groups.changeLeader(group);
        ahead = Duration.ofDays(365);
        groups.execute(
                group,
                new ChangeCommand.AdvanceCursor(
                        bucket.id(), events.kind.label(), 99, 0, "the target is away", 3_600_000));
        ahead = Duration.ZERO;
        AtomicInteger delivered = new AtomicInteger();
        events.work = turn ->
                delivered.set(turn.isEarly() ? 0 : (int) turn.advance(1, "").position());
        until(() -> delivered.get() == 1);
    }

    private String measuredStop() throws InterruptedException {
        scheduler.measureLateness();
        return replication.status().stopped();
    }

    @Test
    void workThatFailsAtItsTargetCountsAsStoppedWhileItIsOverdue() throws Exception {
        long overdue = clock.millis() - Duration.ofSeconds(61).toMillis();
        replication.work = turn -> turn.advance(0, "the key secret.txt is refused");
        GroupId group = bucket.partitions().getFirst().group();
        until(() -> logs.consumers(group, bucket.id()).stream()
                .anyMatch(one -> one.cursor().failures() > 0));
        assertThat(measuredStop()).isEmpty();

        events.oldestMillis = overdue;
        replication.oldestMillis = overdue;
        until(() -> measuredStop()
                .equals("The work for the bucket secret-plans waits. It is overdue, and the last attempt has failed."));
        assertThat(events.status().stopped()).as("work that is only slow").isEmpty();

        replication.work = _ -> {};
        long holder = SELF.value().getLeastSignificantBits();
        groups.execute(group, new ChangeCommand.AdvanceCursor(bucket.id(), replication.kind.label(), holder, 1, "", 0));
        until(() -> measuredStop().isEmpty());
    }

    @Test
    void theJobsShareThePollsOfAGroup() {
        events.awaitTurns(8);
        long polls = polls();

        // A slower machine only raises the allowed number.
        long allowed =
                (System.nanoTime() - startedNanos) / Duration.ofMillis(50).toNanos() + 3;
        assertThat(polls).isBetween(1L, allowed);
        replication.awaitTurns(1);
    }

    @Test
    void aBucketThatIsBroughtBackStillHasItsConsumers() throws Exception {
        RecoveryWindows windows = new RecoveryWindows(metadata, buckets);
        Bucket bucket = subscriptions.change(
                groups.given().bucket("kept", new AccountId("111122223333")), _ -> List.of(events.subscription()));
        buckets.delete(windows.change(
                new WindowCommand.SetWindow(bucket.id(), Duration.ofDays(1).toMillis())));
        ahead = Duration.ofMinutes(1);
        until(() -> !groups.calls(ChangeCommand.TrimChangeLog.class).isEmpty());

        Bucket back = windows.change(new WindowCommand.UndeleteBucket(bucket.id()));
        groups.given().object(back, "key", 1);

        assertThat(logs.consumers(back))
                .extracting(ChangeLogsReply.Consumer::waiting)
                .containsExactly(1L);
    }

    private long polls() {
        return groups.calls(ChangeQuery.ListChangeLogs.class).stream()
                .filter(query -> query.dueMillis() != Long.MAX_VALUE)
                .count();
    }

    @Test
    void aPauseStopsOnlyItsOwnJob() throws Exception {
        JobStore<RequestException> store = new JobStore<>(metadata);
        store.setPaused(events.kind, true);
        events.awaitState(State.PAUSED);
        int turns = events.turns.get();

        replication.awaitTurns(5);
        // The last turn before the pause may begin late.
        assertThat(events.turns.get()).isBetween(turns, turns + 1);

        store.setPaused(events.kind, false);
        events.awaitTurns(2);
    }

    @Test
    void aFailedTurnFailsItsJobWithoutNamesUntilTheWorkSucceeds() {
        events.failWith(new RefusedException(Refusal.NO_SPACE, "secret-plans"));
        events.awaitState(State.FAILING);
        assertThat(events.status().lastError())
                .matches("the work on bucket number \\d+ in group \\d+ has failed with NO_SPACE");

        events.failWith(new IllegalStateException("secret-plans"));
        until(() -> events.status().lastError().endsWith("has failed with java.lang.IllegalStateException"));
        assertThat(replication.status().lastError()).isEmpty();

        events.work = _ -> {};
        events.awaitState(State.IDLE);
    }

    @Test
    void aFailedTurnIsRepeatedWithAGrowingDelayAndCountedOnce() {
        List<Long> attempts = new CopyOnWriteArrayList<>();
        events.work = _ -> {
            attempts.add(System.nanoTime());
            throw new RefusedException(Refusal.NO_SPACE);
        };
        events.awaitState(State.FAILING);
        until(() -> {
            assertThat(events.status().state()).isEqualTo(State.FAILING);
            return attempts.size() >= 5;
        });

        // A slower machine only lengthens the delay.
        assertThat(Duration.ofNanos(attempts.get(4) - attempts.get(3))).isGreaterThanOrEqualTo(Duration.ofMillis(400));
        double counted = scheduler.metrics().value("coffer.job.failures", "name", events.kind.label());
        assertThat(counted).isBetween(1.0, (double) attempts.size());
    }

    @Test
    void aLongTurnEndsTheFailureWithItsFirstProgress() {
        events.failWith(new RequestException(RequestError.SERVICE_UNAVAILABLE));
        events.awaitState(State.FAILING);

        events.work = turn -> {
            if (turn.wanted().getAsBoolean()) {
                new CountDownLatch(1).await();
            }
        };
        events.awaitState(State.IDLE);
    }

    @Test
    void aFailureEndsWhenItsWorkIsGoneOrBelongsToAnotherGateway() throws RequestException {
        for (Consumer one : List.of(events, replication)) {
            one.failWith(new RefusedException(Refusal.NO_SPACE));
            one.awaitState(State.FAILING);
        }

        subscriptions.change(groups.bucket("secret-plans"), _ -> List.of(replication.subscription()));
        events.awaitState(State.IDLE);
        assertThat(replication.status().state()).isEqualTo(State.FAILING);

        isOwn = false;
        replication.awaitState(State.IDLE);
    }

    @Test
    void aLostCursorAFullShareAndADeadTargetAreNoFailures() {
        for (Exception ordinary : List.of(
                new RefusedException(Refusal.NO_SUCH_ENTITY),
                new RefusedException(Refusal.STALE_EPOCH),
                new RefusedException(Refusal.WRONG_PARTITION),
                new RequestException(RequestError.SLOW_DOWN))) {
            events.failWith(ordinary);
            events.awaitTurns(3);
        }
        events.work = turn -> turn.advance(0, "the webhook does not answer");
        events.awaitTurns(2);

        assertThat(events.status().lastError()).isEmpty();
    }
}
