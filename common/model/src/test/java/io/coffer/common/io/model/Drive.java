package io.coffer.common.io.model;

import io.coffer.common.hardware.HardDiskModel;
import io.coffer.common.sim.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A drive with one head, and its queue. Waiting requests are served in rising order of address, so neighbours cost no seek. The drive never
 * waits for a request that may come, and gains nothing from a cache of its own. Addresses and lengths are in pages.
 */
final class Drive {
    static final int PAGE = 4096;

    /** Linux's max_sectors_kb. */
    static final int MAX_REQUEST_PAGES = 320;

    // The defaults of the scheduler mq-deadline.
    private static final long READ_EXPIRY_NANOS = 500_000_000L;
    private static final long WRITE_EXPIRY_NANOS = 5_000_000_000L;
    private static final int BATCH = 16;

    /** A flush waits for the requests that a SATA drive has already accepted. */
    private static final int QUEUE_DEPTH = 32;

    private static final long PAGE_NANOS = PAGE * 1_000_000_000L / HardDiskModel.BYTES_PER_SECOND;

    private final Simulation simulation;
    private final List<Request> waiting = new ArrayList<>();
    private final List<Request> beforeFlush = new ArrayList<>();
    private @Nullable CompletableFuture<Void> flush;
    private boolean busy;
    private boolean instant;
    private int batched;
    private long head;
    private long seeks;
    private long flushes;
    private long readPages;
    private long writtenPages;
    private long busyNanos;

    private record Request(long address, int pages, boolean write, long expiry, CompletableFuture<Void> done) {}

    Drive(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Whether the head reaches a place this far ahead sooner by seeking than by letting the gap pass. */
    static boolean needsSeek(long gapPages) {
        return gapPages < 0 || gapPages * PAGE_NANOS >= HardDiskModel.SEEK.toNanos();
    }

    void instant(boolean on) {
        instant = on;
    }

    CompletableFuture<Void> submit(long address, int pages, boolean write) {
        if (instant) {
            return CompletableFuture.completedFuture(null);
        }
        long expiry = simulation.nanos() + (write ? WRITE_EXPIRY_NANOS : READ_EXPIRY_NANOS);
        Request request = new Request(address, pages, write, expiry, new CompletableFuture<>());
        waiting.add(request);
        wake();
        return request.done;
    }

    /** All callers share the flush that has not begun yet. */
    CompletableFuture<Void> flush() {
        if (instant) {
            simulation.sleep(HardDiskModel.SEEK.dividedBy(2));
            return CompletableFuture.completedFuture(null);
        }
        if (flush == null) {
            flush = new CompletableFuture<>();
            waiting.stream().sorted(this::inSweep).limit(QUEUE_DEPTH).forEach(beforeFlush::add);
            wake();
        }
        return flush;
    }

    private void wake() {
        if (!busy) {
            busy = true;
            simulation.schedule(0, this::serve);
        }
    }

    private int inSweep(Request one, Request other) {
        return Long.compareUnsigned(one.address - head, other.address - head);
    }

    private void serve() {
        if (flush != null && beforeFlush.isEmpty()) {
            flushes++;
            occupy(HardDiskModel.FLUSH.toNanos(), flush);
            flush = null;
        } else if (waiting.isEmpty()) {
            busy = false;
        } else {
            transfer(beforeFlush.isEmpty() ? next() : beforeFlush.removeFirst());
        }
    }

    private Request next() {
        if (++batched >= BATCH) {
            batched = 0;
            Request oldest = Collections.min(waiting, Comparator.comparingLong(Request::expiry));
            if (oldest.expiry <= simulation.nanos()) {
                return oldest;
            }
        }
        return Collections.min(waiting, this::inSweep);
    }

    private void transfer(Request request) {
        waiting.remove(request);
        long gap = request.address - head;
        seeks += needsSeek(gap) ? 1 : 0;
        readPages += request.write ? 0 : request.pages;
        writtenPages += request.write ? request.pages : 0;
        head = request.address + request.pages;
        occupy(
                (needsSeek(gap) ? HardDiskModel.SEEK.toNanos() : gap * PAGE_NANOS) + request.pages * PAGE_NANOS,
                request.done);
    }

    private void occupy(long nanos, CompletableFuture<Void> done) {
        simulation.schedule(nanos, () -> {
            busyNanos += nanos;
            serve();
            done.complete(null);
        });
    }

    DiskCounts counts(long commits) {
        return new DiskCounts(
                1, seeks, flushes, commits, readPages * PAGE, writtenPages * PAGE, busyNanos, simulation.nanos());
    }
}
