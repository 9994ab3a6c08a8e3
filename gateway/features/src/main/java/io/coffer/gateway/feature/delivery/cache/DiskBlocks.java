package io.coffer.gateway.feature.delivery.cache;

import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.io.CountedBytes;
import io.coffer.common.io.FileSystem;
import io.coffer.common.time.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uses a {@link BlockDirectory} from threads of its own, so that a disk that is slow, full or broken holds up no visitor: reads give up
 * after a moment, writes are dropped when too many wait, and after a failure the disk is left alone for a while. Thread-safe.
 */
final class DiskBlocks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskBlocks.class);

    /** The number of the last purge that was applied to the files. */
    private static final String PURGED = "purged";

    private static final int MAX_PURGED_BYTES = 32;
    private static final int READERS = 4;
    private static final int MAX_WAITING = 256;
    private static final Duration READ_PATIENCE = Duration.ofSeconds(1);
    private static final Duration PURGE_PATIENCE = Duration.ofSeconds(10);
    private static final Duration REST = Duration.ofSeconds(10);

    private final FileSystem files;
    private final BlockDirectory directory;
    private final Ticker ticker;
    private final ExecutorService readers = pool("delivery-cache-read", READERS);

    /** Does all that changes the directory, in order. The first thing is to load it. */
    private final ExecutorService writer = pool("delivery-cache-write", 1);

    private final LongAdder failures = new LongAdder();
    private volatile long restUntilNanos;

    /** Used by the writer's thread. */
    private boolean loaded;

    private long purged;

    @FunctionalInterface
    private interface DiskWork {
        void run() throws IOException;
    }

    DiskBlocks(FileSystem files, long capacity, Ticker ticker) {
        this.files = files;
        this.directory = new BlockDirectory(files, capacity);
        this.ticker = ticker;
        this.restUntilNanos = ticker.nanos();
        writer.execute(() -> change(() -> {}));
    }

    private static ExecutorService pool(String name, int threads) {
        return new ElasticPool(new NamedThreads(name), threads, MAX_WAITING, Duration.ofSeconds(10));
    }

    long bytes() {
        return directory.bytes();
    }

    long failures() {
        return failures.sum();
    }

    boolean has(BlockFile block) {
        return !isResting() && directory.touch(block.name());
    }

    /** Whether the target was filled with the block. If not, the disk may still write into it, and the caller must only release it. */
    boolean read(BlockFile block, CountedBytes target) {
        CompletableFuture<Boolean> done = holding(target, readers, () -> {
            try {
                directory.read(block, target.slice(0, target.length()));
                return true;
            } catch (IOException e) {
                failures.increment();
                LOG.debug("a block of the delivery cache cannot be read, and is fetched again", e);
                return false;
            }
        });
        return await(done, READ_PATIENCE);
    }

    /** Writes the block some time soon, or not at all. */
    void offer(BlockFile block, CountedBytes bytes) {
        if (!isResting()) {
            var _ = holding(
                    bytes,
                    writer,
                    () -> !isResting() && change(() -> directory.write(block, bytes.slice(0, bytes.length()))));
        }
    }

    /** Applies the purges that the files have not seen, after all writes that were offered before. Returns whether that is done. */
    boolean purge(Purges purges) {
        return await(
                start(
                        writer,
                        () -> change(() -> {
                            if (purges.last() != purged) {
                                for (Purges.Purge purge : purges.since(purged)) {
                                    directory.remove(purge.bucket(), purge.prefix());
                                }
                                files.replace(
                                        PURGED, Long.toString(purges.last()).getBytes(StandardCharsets.US_ASCII));
                                purged = purges.last();
                            }
                        })),
                PURGE_PATIENCE);
    }

    private boolean change(DiskWork work) {
        try {
            if (!loaded) {
                directory.load();
                purged = readPurged();
                loaded = true;
            }
            work.run();
            return true;
        } catch (IOException e) {
            loaded = false;
            rest(String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** Zero if that is not known, which applies all purges again. */
    private long readPurged() {
        try {
            return Long.parseLong(new String(files.readSmall(PURGED, MAX_PURGED_BYTES), StandardCharsets.US_ASCII));
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    private static CompletableFuture<Boolean> holding(
            CountedBytes bytes, ExecutorService pool, Supplier<Boolean> work) {
        if (!bytes.retain()) {
            throw new IllegalStateException("the caller holds no block");
        }
        return start(pool, work).whenComplete((_, _) -> bytes.release());
    }

    private static CompletableFuture<Boolean> start(ExecutorService pool, Supplier<Boolean> work) {
        try {
            return CompletableFuture.supplyAsync(work, pool);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private boolean await(CompletableFuture<Boolean> done, Duration patience) {
        try {
            return done.get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            rest("the disk has not answered for " + patience.toSeconds() + " s");
        } catch (ExecutionException e) {
            LOG.error("the delivery cache failed on its disk", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private boolean isResting() {
        return ticker.nanos() - restUntilNanos < 0;
    }

    private void rest(String why) {
        failures.increment();
        if (!isResting()) {
            LOG.warn("the delivery cache does not use its directory {} for {} s: {}", files, REST.toSeconds(), why);
            restUntilNanos = ticker.nanos() + REST.toNanos();
        }
    }

    /** Lets the work end that has been accepted, without waiting for it. */
    @Override
    public void close() {
        readers.shutdown();
        writer.shutdown();
    }
}
