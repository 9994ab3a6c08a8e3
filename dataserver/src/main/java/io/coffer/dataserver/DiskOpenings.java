package io.coffer.dataserver;

import io.coffer.common.concurrent.Threads;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens disks on threads of their own, and stops waiting for one that hangs. The deadline is for silence and not for the whole opening, because
 * rebuilding an index may take hours. An opening that was given up closes its disk when it ends. Thread-safe.
 */
final class DiskOpenings {
    private static final Logger LOG = LoggerFactory.getLogger(DiskOpenings.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    /** So many disks are opened side by side with any memory budget. */
    private static final int MIN_AT_ONCE = 8;

    /** Opening a disk of 20 TB takes this much heap. All openings together get the size of the index cache, which is a part of the heap's. */
    private static final long BYTES_PER_OPENING = 14L << 20;

    private final Threads threads;

    /** The threads of the openings that were given up, by path. */
    private final Map<String, Thread> overdue = new ConcurrentHashMap<>();

    /** A disk has not answered while it was opened. */
    static final class HangingException extends IOException {
        HangingException(String path) {
            super("disk " + path + " has not answered for " + DataserverLimits.HUNG_DISK_FAILS_SECONDS + " seconds");
        }
    }

    DiskOpenings(Threads threads) {
        this.threads = threads;
    }

    /** Opens a directory, which takes only a few calls. */
    DiskDirectory directory(String path, Callable<DiskDirectory> open) throws DiskRefusedException, IOException {
        Opening<DiskDirectory> opening = new Opening<>(path, open, () -> false);
        await(List.of(opening), 1);
        if (opening.result.isCompletedExceptionally()
                && opening.result.exceptionNow() instanceof DiskRefusedException refused) {
            throw refused;
        }
        return opening.get();
    }

    /** Opens the disks in some directories, and returns when each has ended or was given up. */
    List<Opening<ChunkDisk>> disks(List<DiskDirectory> directories, ChunkDisk.Shared shared) {
        List<Opening<ChunkDisk>> openings = directories.stream()
                .map(directory -> new Opening<>(
                        directory.path(),
                        () -> ChunkDisk.open(directory, shared),
                        directory.hangWatch().calls()::pollAnswered))
                .toList();
        await(openings, Math.max(MIN_AT_ONCE, shared.indexMemory().bytes() / BYTES_PER_OPENING));
        return openings;
    }

    /** Counts ticks and not time, so that a pause of the whole process does not count. */
    private void await(List<? extends Opening<?>> openings, long atOnce) {
        List<Opening<?>> running = new ArrayList<>();
        int next = 0;
        while (next < openings.size() || !running.isEmpty()) {
            while (next < openings.size() && running.size() < atOnce) {
                running.add(openings.get(next++));
                running.getLast().thread.start();
            }
            try {
                if (!running.getFirst().thread.join(TICK)) {
                    running.forEach(Opening::tick);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                running.forEach(opening -> opening.giveUp(new InterruptedIOException("interrupted")));
            }
            running.removeIf(opening -> opening.result.isDone());
        }
    }

    /** Whether an opening that was given up still waits for the disk at a path. */
    boolean hangs(String path) {
        Thread thread = overdue.get(path);
        return thread != null && thread.isAlive();
    }

    boolean anyHangs() {
        return overdue.values().stream().anyMatch(Thread::isAlive);
    }

    /** Waits until no opening that was given up uses the disk at a path. */
    void awaitEnd(String path) throws InterruptedException {
        Thread thread = overdue.get(path);
        if (thread != null) {
            thread.join();
        }
    }

    /** The opening of one directory or disk. */
    final class Opening<T extends AutoCloseable> {
        private final String path;
        private final BooleanSupplier answered;
        private final Thread thread;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private int silentSeconds;

        private Opening(String path, Callable<T> open, BooleanSupplier answered) {
            this.path = path;
            this.answered = answered;
            this.thread = threads.unstarted("open " + path, () -> run(open));
        }

        private void run(Callable<T> open) {
            try {
                T opened = open.call();
                if (!result.complete(opened)) {
                    opened.close();
                }
            } catch (Throwable e) {
                if (!result.completeExceptionally(e)) {
                    LOG.warn("disk {} has answered late, with an error: {}", path, e.getMessage());
                }
            }
        }

        private void tick() {
            silentSeconds = answered.getAsBoolean() ? 0 : silentSeconds + 1;
            if (silentSeconds >= DataserverLimits.HUNG_DISK_FAILS_SECONDS) {
                giveUp(new HangingException(path));
            }
        }

        private void giveUp(IOException why) {
            if (result.completeExceptionally(why)) {
                overdue.put(path, thread);
            }
        }

        String path() {
            return path;
        }

        T get() throws IOException {
            if (!result.isCompletedExceptionally()) {
                return result.resultNow();
            }
            Throwable why = result.exceptionNow();
            throw why instanceof IOException failed ? failed : new IOException(why.getMessage(), why);
        }
    }
}
