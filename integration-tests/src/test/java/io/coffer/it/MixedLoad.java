package io.coffer.it;

import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/**
 * A client that goes round and round through every kind of write, and reads in between. Most of its objects are long enough to be erasure-coded. The first
 * request that fails ends it and fails the test.
 */
public final class MixedLoad implements AutoCloseable {
    /**
     * Limits the load, because replaced data stays on the disks for a quarter of an hour and is repaired with the rest.
     */
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The objects of so many rounds exist side by side. */
    private static final int KEPT_ROUNDS = 6;

    private static final String FIRST_PART = "first-part";
    private static final int FIRST_PART_BYTES = 5 << 20;

    private final KnownObjects objects;
    private final Duration pause;
    private final AtomicInteger rounds = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean stopped;

    /** @param bucket exists and is empty */
    public MixedLoad(Store store, String bucket) {
        this(store, bucket, PAUSE);
    }

    /** @param pause the time between two writes */
    MixedLoad(Store store, String bucket, Duration pause) {
        this.pause = pause;
        this.objects = new KnownObjects(store, bucket);
        objects.put(FIRST_PART, FIRST_PART_BYTES);
        this.running = CompletableFuture.runAsync(this::run, Thread.ofPlatform().name("load-" + bucket)::start);
    }

    /** Writes the encryption key that a cluster needs for this load into a directory, and returns the environment that names it. */
    public static Map<String, String> rootKey(Path directory) throws IOException {
        Path file = Files.createFile(
                directory.resolve("root.key"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        byte[] key = new byte[32];
        new Random(1).nextBytes(key);
        Files.writeString(file, Base64.getEncoder().encodeToString(key));
        return Map.of("COFFER_ENCRYPTION_ROOT_KEY_FILE", file.toString());
    }

    private void run() {
        while (!stopped) {
            for (Runnable write : writes(rounds.get())) {
                write.run();
                objects.checkAny();
                LockSupport.parkNanos(pause.toNanos());
            }
            rounds.incrementAndGet();
        }
    }

    private List<Runnable> writes(int round) {
        String at = round % KEPT_ROUNDS + "/";
        String doomed = "deleted-" + round;
        return List.of(
                () -> objects.put(at + "large", 1_200_000 + round),
                () -> objects.put(at + "small", 20_000),
                () -> objects.put(doomed, 300_000),
                () -> objects.copy(at + "copy", doomed),
                () -> objects.append(at + "large", 300_001),
                () -> objects.append(at + "large", 7),
                () -> objects.compose(at + "composed", at + "large", doomed),
                () -> objects.putInParts(at + "parts", FIRST_PART, 300_002),
                () -> objects.putEncrypted(at + "encrypted", 300_003),
                () -> objects.delete(doomed));
    }

    /** Returns when every kind of write was begun and answered after this call. */
    public void awaitRound() {
        int wanted = rounds.get() + 2;
        Awaitility.await("a round of requests")
                .atMost(Duration.ofMinutes(2))
                .until(() -> running.isDone() || rounds.get() >= wanted);
        if (running.isDone()) {
            running.join();
        }
    }

    /** Ends the requests, and throws if one of them has failed. Afterwards the objects are the caller's to check. */
    public KnownObjects stop() {
        stopped = true;
        running.join();
        return objects;
    }

    @Override
    public void close() {
        stop();
    }
}
