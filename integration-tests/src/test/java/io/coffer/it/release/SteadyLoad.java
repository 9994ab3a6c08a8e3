package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Writes, reads and lists objects in one bucket, until it is stopped or a request fails. */
final class SteadyLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final S3Client s3;
    private final String bucket;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final FutureTask<Integer> loop = new FutureTask<>(this::run);

    /** Starts the load, which closes the client at its end. */
    SteadyLoad(S3Client s3, String bucket) {
        this.s3 = s3;
        this.bucket = bucket;
        Thread.ofVirtual().start(loop);
    }

    private int run() throws InterruptedException {
        int written = 0;
        try (s3) {
            do {
                String key = Integer.toString(written);
                s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(content(written)));
                verify(s3, bucket, written);
                verify(s3, bucket, written / 2);
                assertThat(s3.listObjectsV2(list -> list.bucket(bucket).prefix(key))
                                .contents())
                        .isNotEmpty();
                written++;
            } while (!stopped.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        }
        return written;
    }

    /** Returns the number of objects. Fails if any request has failed. */
    int stop() throws InterruptedException, ExecutionException {
        stopped.countDown();
        return loop.get();
    }

    static void verify(S3Client s3, String bucket, int number) {
        assertThat(s3.getObjectAsBytes(get -> get.bucket(bucket).key(Integer.toString(number)))
                        .asByteArray())
                .as("the object %d", number)
                .isEqualTo(content(number));
    }

    /** Every other object is small enough to be stored in the metadata. */
    private static byte[] content(int number) {
        byte[] bytes = new byte[number % 2 == 0 ? 300_000 : 300];
        new SplittableRandom(number).nextBytes(bytes);
        return bytes;
    }

    @Override
    public void close() {
        stopped.countDown();
    }
}
