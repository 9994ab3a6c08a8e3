package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.memory.HeldCalls;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterMapCacheTest {
    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryMetadata client = new MemoryMetadata(time).upgraded();

    private final Random random = new Random(1);
    private final MetadataService metadata =
            new MetadataService(client, () -> time.now(), () -> random, Duration.ofMinutes(1));
    private ClusterMap pushed = ClusterMap.EMPTY;
    private final ClusterMapCache cache = new ClusterMapCache(metadata, () -> time.now(), () -> pushed);

    private static ClusterMap map(long revision) {
        return ClusterMap.of(revision, List.of(), List.of(), List.of());
    }

    @Test
    void withoutAPushedMapItIsAskedForOnceAWhile() throws Exception {
        client.given().mapRevision(3);
        assertThat(cache.get().revision()).isEqualTo(3);
        client.given().mapRevision(4);
        assertThat(cache.get().revision()).isEqualTo(3);
        assertThat(client.calls()).hasSize(1);
        time.advance(Duration.ofMillis(ClusterMapCache.FRESH_MILLIS));
        assertThat(cache.get().revision()).isEqualTo(4);
    }

    @Test
    void aPushedMapIsUsedWithoutAsking() throws Exception {
        pushed = map(5);
        assertThat(cache.get().revision()).isEqualTo(5);
        pushed = map(6);
        assertThat(cache.get().revision()).isEqualTo(6);
        assertThat(client.calls()).isEmpty();
    }

    @Test
    void aCallerThatFoundTheMapWrongGetsANewerOneThanWasPushed() throws Exception {
        pushed = map(5);
        client.given().mapRevision(8);
        assertThat(cache.refresh().revision()).isEqualTo(8);
        assertThat(cache.get().revision()).isEqualTo(8);
        pushed = map(9);
        assertThat(cache.get().revision()).isEqualTo(9);
    }

    @Test
    void callersThatFoundTheMapWrongTogetherShareTheFetchThatBeganAfterThem() throws Exception {
        HeldCalls held = new HeldCalls();
        client.intercept(held.times(1));
        ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
        try (callers) {
            Future<ClusterMap> first = callers.submit(cache::refresh);
            HeldCalls.Held fetch = held.take();
            List<Future<ClusterMap>> later = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                later.add(callers.submit(cache::refresh));
            }
            await().until(() -> cache.waiting() == 20);
            client.given().mapRevision(2);
            fetch.release();

            assertThat(first.get().revision()).isEqualTo(2);
            for (Future<ClusterMap> call : later) {
                assertThat(call.get().revision()).isEqualTo(2);
            }
        }
        assertThat(client.calls()).hasSize(2);
        assertThat(cache.refresh().revision()).isEqualTo(2);
        assertThat(client.calls()).as("who comes later asks again").hasSize(3);
    }
}
