package io.coffer.common.checksum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class Md5PipelinedStreamTest {
    private static final int RING_BYTES = 100_000;

    /** Tasks of hash threads, which run when the test says so. */
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private final HashThreads oneThread = new HashThreads(1, RING_BYTES, tasks::add);

    private static Md5Stream stream(HashThreads threads) {
        return new Md5PipelinedStream(threads, () -> true, () -> {});
    }

    private static byte[] random(long seed, int length) {
        byte[] data = new byte[length];
        new SplittableRandom(seed).nextBytes(data);
        return data;
    }

    private static byte[] jdk(byte[] data) throws Exception {
        return MessageDigest.getInstance("MD5").digest(data);
    }

    @Test
    void streamsThatShareFewThreadsGetTheirOwnDigests() throws Exception {
        try (ExecutorService executor = Executors.newCachedThreadPool()) {
            HashThreads threads = new HashThreads(2, RING_BYTES, executor);
            List<Future<?>> owners = new ArrayList<>();
            for (int owner = 0; owner < 3; owner++) {
                SplittableRandom random = new SplittableRandom(owner);
                owners.add(executor.submit(() -> hashMany(threads, random)));
            }
            for (Future<?> owner : owners) {
                owner.get();
            }
        }
    }

    private static Void hashMany(HashThreads threads, SplittableRandom random) throws Exception {
        for (int round = 0; round < 40; round++) {
            byte[] data = random(random.nextLong(), random.nextInt(1_000_000));
            try (Md5Stream stream = stream(threads)) {
                for (int at = 0; at < data.length; ) {
                    int length = Math.min(data.length - at, random.nextInt(random.nextBoolean() ? 9_000 : 250_000));
                    byte[] lent = Arrays.copyOfRange(data, at, at + length);
                    stream.update(ByteBuffer.wrap(lent));
                    Arrays.fill(lent, (byte) 0); // the owner may use its buffer again at once
                    at += length;
                }
                if (round % 5 != 0) { // the others break off
                    assertThat(stream.digest()).isEqualTo(jdk(data));
                }
            }
        }
        return null;
    }

    @Test
    void aStreamThatFindsNoThreadHashesItselfAndOneThatPausesGivesItsThreadBack() throws Exception {
        byte[] data = random(1, 50_000);
        Md5Stream first = stream(oneThread);
        Md5Stream second = stream(oneThread);
        first.update(data);
        second.update(data);
        assertThat(second.digest()).isEqualTo(jdk(data));

        tasks.remove().run();
        assertThat(tasks).isEmpty();
        second.update(data);
        tasks.remove().run();
        assertThat(first.digest()).isEqualTo(jdk(data));
        assertThat(second.digest()).isEqualTo(jdk(data));
    }

    @Test
    void nothingIsHandedOverWhenItIsLittleOrAllProcessorsAreBusy() {
        stream(oneThread).update(new byte[1000]);
        new Md5PipelinedStream(oneThread, () -> false, () -> {}).update(new byte[50_000]);
        assertThat(tasks).isEmpty();
    }

    @Test
    void aThreadThatCannotBeStartedIsNotLost() {
        HashThreads threads = new HashThreads(1, RING_BYTES, task -> {
            throw new RejectedExecutionException();
        });
        assertThatThrownBy(() -> stream(threads).update(new byte[50_000]))
                .isInstanceOf(RejectedExecutionException.class);
        assertThat(threads.tryReserve()).isNotNull();
    }
}
