package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class BucketWatchTest {
    private static final AccountId OWNER = new AccountId("000000000001");

    private final AtomicLong now = new AtomicLong(1_000_000);
    private final AtomicInteger calls = new AtomicInteger();
    private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(now::get).upgraded();

    private final MetadataService service = new MetadataService(
            metadata.through(Interceptor.before(_ -> calls.incrementAndGet())),
            clock,
            () -> new SplittableRandom(1),
            Duration.ofSeconds(30));

    private final BucketCache buckets = new BucketCache(service, clock);

    private final List<String> names =
            IntStream.range(0, 50).mapToObj(i -> "bucket-" + i).toList();

    private void begin() throws Exception {
        names.forEach(name -> metadata.given().bucket(name, OWNER));
        serveFor(2000);
        calls.set(0);
    }

    private void serveFor(long millis) throws Exception {
        for (long end = now.get() + millis; now.get() < end; now.addAndGet(400)) {
            buckets.watch.follow();
            for (String name : names) {
                buckets.getCached(name);
            }
        }
    }

    private void change(String name) {
        metadata.execute(
                new BucketCommand.BeginBucketDeletion(metadata.bucket(name).id()));
        metadata.execute(
                new BucketCommand.FinishBucketDeletion(metadata.bucket(name).id()));
        metadata.given().bucket(name, OWNER);
    }

    private void assertCurrent(String name) throws RequestException {
        assertThat(buckets.getCached(name)).isEqualTo(metadata.bucket(name));
    }

    @Test
    void oneQueryConfirmsAllBuckets() throws Exception {
        begin();
        serveFor(4000);
        assertThat(calls.get()).isBetween(5, 10);
    }

    @Test
    void aChangedBucketIsLookedUpAgainAndNoOther() throws Exception {
        begin();
        serveFor(2000);
        change("bucket-1");
        calls.set(0);
        serveFor(400);
        assertThat(calls.get()).isEqualTo(2);
        assertCurrent("bucket-1");
    }

    @Test
    void theAnswerThatConfirmsTheKeysConfirmsTheBucketsAsOfItsTime() throws Exception {
        begin();
        serveFor(2000);
        long revision = service.identityLog().ask(-1).changes().revision();
        service.identityLog().ask(revision);
        change("bucket-1");
        calls.set(0);

        now.addAndGet(IdentityLog.SHARED_MILLIS - 1);
        buckets.watch.follow();
        now.addAndGet(BucketCache.MAX_AGE_MILLIS - IdentityLog.SHARED_MILLIS);
        buckets.getCached("bucket-2");
        assertThat(calls.get()).isZero();

        now.addAndGet(1);
        assertCurrent("bucket-1");
    }

    @Test
    void aNewLayoutArrives() throws Exception {
        begin();
        metadata.splits().cut("bucket-1", "m");
        serveFor(1200);
        assertThat(buckets.getCached("bucket-1").partitions()).hasSize(2);
    }

    @Test
    void withoutAnswersOfTheWatchNoBucketIsOlderThanASecond() throws Exception {
        begin();
        buckets.watch.follow();
        change("bucket-1");
        now.addAndGet(1000);
        assertCurrent("bucket-1");
    }

    @Test
    void aChangeBeforeAGapInTheLogIsNotMissed() throws Exception {
        begin();
        change("bucket-1");
        for (int i = 0; i < 2600; i++) {
            change("bucket-2");
        }
        serveFor(1200);
        assertCurrent("bucket-1");
    }

    @Test
    void anIdleGatewayStopsAsking() throws Exception {
        begin();
        for (int i = 0; i < 10; i++) {
            buckets.watch.follow();
        }
        assertThat(calls.get()).isLessThanOrEqualTo(1);
    }
}
