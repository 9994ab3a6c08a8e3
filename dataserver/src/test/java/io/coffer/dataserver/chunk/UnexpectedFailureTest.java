package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.fault.Attempt.Operation;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A thread of the engine ends by an exception that nobody foresaw: whoever waits for it is told. */
final class UnexpectedFailureTest {
    private static final int LENGTH = 10_000;

    private final FaultyFileSystem files = new FaultyFileSystem(new CrashableFileSystem());
    private OpenStore store;

    @BeforeEach
    void open() throws Exception {
        store = OpenStore.on(files);
        store.put(store.address(0), OpenStore.bytes(0, LENGTH));
    }

    @AfterEach
    void close() throws Exception {
        files.clear();
        store.close();
    }

    private static void assertFails(Future<?> waiting) {
        assertThatThrownBy(() -> waiting.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(ChunkException.class);
    }

    @Test
    void everyCommitIsAnsweredWhenTheCommitterEnds() throws Exception {
        CountDownLatch goOn = new CountDownLatch(1);
        files.inject(
                attempt -> attempt.is(Operation.SYNC) && attempt.path().startsWith("segments/"),
                new Fault.Before(() -> {
                    awaitQuietly(goOn);
                    throw new IllegalStateException("injected");
                }));
        List<CompletableFuture<Void>> commits = new ArrayList<>();
        for (int number = 1; number <= 4; number++) {
            commits.add(store.begin(store.address(number), OpenStore.bytes(number, LENGTH), new Random(number)));
        }
        goOn.countDown();
        commits.forEach(UnexpectedFailureTest::assertFails);
        assertThat(store.get(store.address(0), LENGTH)).isEqualTo(OpenStore.bytes(0, LENGTH));
    }

    @Test
    void whoeverWaitsForTheIndexIsAnsweredWhenItsWriterEnds() throws Exception {
        int longer = 600_000; // more than half a segment
        store.put(store.address(1), OpenStore.bytes(1, longer));
        store.put(store.address(2), OpenStore.bytes(2, longer));
        store.store.delete(store.address(0));
        store.store.delete(store.address(1));
        store.store.list(store.id(), null, Long.MAX_VALUE, 10); // knows of the deletes
        files.inject(
                attempt -> attempt.is(Operation.SYNC) && attempt.path().startsWith("index/"), new Fault.Before(() -> {
                    throw new IllegalStateException("injected");
                }));
        try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
            try {
                assertFails(threads.submit(() -> store.disk.reclaim().freeSegments()));
            } finally {
                threads.shutdownNow();
            }
        }
        assertThatThrownBy(() -> store.store.list(store.id(), null, Long.MAX_VALUE, 10))
                .isInstanceOf(ChunkException.class);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
