package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.HeldCalls;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class BucketCacheTest {
    private static final int ASKERS = 20;

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> 0).upgraded();

    private final HeldCalls questions = new HeldCalls();
    private final BucketCache buckets = new BucketCache(
            new MetadataService(
                    group.through(questions),
                    () -> Instant.ofEpochMilli(0),
                    () -> new SplittableRandom(1),
                    Duration.ofSeconds(30)),
            () -> Instant.ofEpochMilli(0));

    private Bucket createBucket() {
        return group.given().bucket("bucket", new AccountId("000000000001"));
    }

    /** Has many ask while a question is under way, and waits until all of them do. */
    private List<Future<Bucket>> askAtOnce(ExecutorService threads, Callable<Bucket> question) {
        List<Thread> asking = new ArrayList<>();
        List<Future<Bucket>> answers = new ArrayList<>();
        for (int i = 0; i < ASKERS; i++) {
            CompletableFuture<Thread> started = new CompletableFuture<>();
            answers.add(threads.submit(() -> {
                started.complete(Thread.currentThread());
                return question.call();
            }));
            asking.add(started.join());
        }
        Awaitility.await().until(() -> asking.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));
        return answers;
    }

    private static void assertMissing(Future<Bucket> asked) {
        assertThatThrownBy(asked::get)
                .cause()
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.NO_SUCH_BUCKET));
    }

    @Test
    void aTenantsHostPublishesOnlyTheBucketsOfItsAccounts() throws RequestException {
        AtomicLong now = new AtomicLong();
        InstantSource clock = () -> Instant.ofEpochMilli(now.get());
        BucketCache direct = new BucketCache(
                new MetadataService(group, clock, () -> new SplittableRandom(1), Duration.ofSeconds(30)), clock);
        Bucket bucket = createBucket();
        group.execute(new IdentityCommand.PutTenant(new Tenant("campus", "", true, 0), true));
        assertThat(direct.getPublished("bucket", null).id()).isEqualTo(bucket.id());
        assertThatThrownBy(() -> direct.getPublished("bucket", "campus"))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.NO_SUCH_BUCKET));

        group.execute(new IdentityCommand.SetAccountTenant(bucket.owner(), "campus"));
        now.addAndGet(BucketCache.MAX_AGE_MILLIS);
        assertThat(direct.getPublished("bucket", "campus").id()).isEqualTo(bucket.id());
    }

    @Test
    void manyWhoMissABucketAtTheSameTimeAskOnce() throws Exception {
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            Future<Bucket> first = threads.submit(() -> buckets.getCached("bucket"));
            Awaitility.await().until(() -> questions.size() == 1);
            List<Future<Bucket>> others = askAtOnce(threads, () -> buckets.getCached("bucket"));
            assertThat(questions.size()).isOne();
            questions.take().release();
            assertMissing(first);
            // The bucket may have been made while the first question was under way: the others have one of their own.
            Bucket bucket = createBucket();
            questions.take().release();
            for (Future<Bucket> other : others) {
                assertThat(other.get()).isEqualTo(bucket);
            }
            assertThat(questions.size()).isZero();
        }
    }

    @Test
    void whoWaitedForAQuestionThatFoundNoMetadataDoesNotWaitAgain() throws Exception {
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            Future<Bucket> first = threads.submit(() -> buckets.getCached("bucket"));
            HeldCalls.Held question = questions.take();
            List<Future<Bucket>> others = askAtOnce(threads, () -> buckets.getCached("bucket"));
            first.cancel(true);
            for (Future<Bucket> other : others) {
                assertThatThrownBy(other::get)
                        .cause()
                        .isInstanceOfSatisfying(
                                RequestException.class,
                                e -> assertThat(e.error()).isEqualTo(RequestError.SERVICE_UNAVAILABLE));
            }
            assertThat(questions.size()).isZero();
            question.release();
        }
    }

    @Test
    void thatABucketIsMissingIsNeverRemembered() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 3; i++) {
                Future<Bucket> asked = threads.submit(() -> buckets.getCached("bucket"));
                questions.take().release();
                assertMissing(asked);
            }
            Future<Bucket> asked = threads.submit(() -> buckets.getCached("bucket"));
            Bucket bucket = createBucket();
            questions.take().release();
            assertThat(asked.get()).isEqualTo(bucket);
            assertThat(buckets.getCached("bucket")).isEqualTo(bucket);
            assertThat(questions.size()).isZero();
        }
    }
}
