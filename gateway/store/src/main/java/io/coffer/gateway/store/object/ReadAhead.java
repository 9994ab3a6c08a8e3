package io.coffer.gateway.store.object;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentRange;
import io.coffer.gateway.store.extent.ExtentReader;
import io.coffer.gateway.store.extent.ExtentRuns;
import io.coffer.gateway.store.payload.DataKeys;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the ranges of one transfer, and asks for the next few early as long as they come from other processes. Local ranges are read
 * on the caller's thread, and so are those that members send as {@linkplain ExtentRuns runs}.
 *
 * <p>Nothing depends on a range that was asked for early. If its read fails, if it was dropped, or if the caller wants another one, the caller
 * reads for itself and meets any error there. One thread reads; any thread may call {@link #drop}.
 */
final class ReadAhead {
    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);

    /** Ranges that are asked for beyond the current one. The cells of a row that is read as a whole may exceed it. */
    static final int DEPTH = 4;

    /** From distant nodes, one range is asked for in each such part of the round trip, up to {@link #MAX_DEPTH}. That carries 500 MB/s. */
    private static final Duration TIME_PER_RANGE = Duration.ofNanos(500_000);

    static final int MAX_DEPTH = 32;

    /** Runs lose their lanes when they are not read for so long. */
    static final Duration PAUSE = ChunkClientOptions.DEFAULT.readTimeout();

    /** After a pause, so many ranges are read before runs are asked for again. The client's socket may take nearly as many without the client. */
    static final int RANGES_AFTER_PAUSE = 16;

    /** A read that takes longer has probably waited for a disk that seeks. */
    private static final Duration SEEK = Duration.ofMillis(5);

    /** Missing runs are asked for again after so many ranges, by when their lanes are probably open. */
    static final int RANGES_PER_ATTEMPT = 16;

    private final ExtentReader extents;
    private final ReadAheadBudget share;
    private final @Nullable DataKeys keys;

    /** In the order of the plan. Each has one place of the share. Guarded by this. */
    private final Deque<Early> queue = new ArrayDeque<>(0);

    private volatile long lastReadNanos;

    private boolean waited;
    private @Nullable ExtentRuns runs;

    /** The runs that were asked for ahead of their stretch. */
    private @Nullable ExtentRuns following;

    private int rangesUntilRuns;
    private int rangesSinceAttempt;

    /** The depth for the slice that was last measured. */
    private int depth = DEPTH;

    private @Nullable ExtentSlice measured;

    /** Tags that were asked for ahead of their slice. They are copied to the heap, so they hold no buffer. */
    private @Nullable EarlyTags tags;

    private record EarlyTags(ExtentRange range, CompletableFuture<@Nullable ByteBuffer> bytes) {}

    /**
     * A range that was asked for early.
     *
     * @param bytes completes with null if they could not be read
     * @param travels whether another process was asked
     */
    private record Early(ExtentRange range, CompletableFuture<@Nullable PooledBuffer> bytes, boolean travels) {}

    /** Gives about so many ranges in the order in which they will be read, beginning with the current one. */
    @FunctionalInterface
    interface Plan {
        List<ExtentRange> next(int count) throws RequestException;
    }

    /** @param keys null unless the caller decrypts the bytes */
    ReadAhead(ExtentReader extents, ReadAheadBudget share, @Nullable DataKeys keys) {
        this.keys = keys;
        this.extents = extents;
        this.share = share;
    }

    /**
     * A buffer with the range.
     *
     * @param underWay false for the first piece of a transfer, which is read alone: it may show that the others are at hand
     */
    PooledBuffer read(ExtentRange range, Plan plan, boolean underWay) throws ChunkException, RequestException {
        long begun = share.nanos();
        if (underWay && begun - lastReadNanos > PAUSE.toNanos()) {
            close();
            rangesUntilRuns = RANGES_AFTER_PAUSE;
        } else if (rangesUntilRuns > 0) {
            rangesUntilRuns--;
        }
        if (following != null && following.spans(range)) {
            turnTo(following);
            following = null;
        }
        if (runs != null && runs.spans(range) && ++rangesSinceAttempt >= RANGES_PER_ATTEMPT && !isStalled()) {
            rangesSinceAttempt = 0;
            runs.openMissing(range);
        }
        PooledBuffer buffer = isBrought(range) || isQueued(range) ? null : extents.readNearby(range);
        if (buffer != null) {
            drop();
        } else {
            if (!(underWay && isStalled())) {
                openRuns(range);
            }
            if (isBrought(range) && isQueued(range)) {
                // It was read ahead before its run was open.
                drop();
            }
            buffer = isBrought(range) ? extents.read(range, runs) : fetch(range, take(range), plan, underWay);
        }
        lastReadNanos = share.nanos();
        waited = lastReadNanos - begun > SEEK.toNanos();
        share.yieldIfShort();
        return buffer;
    }

    /** Asks for the runs of a new stretch. */
    private void openRuns(ExtentRange range) throws RequestException {
        if (!range.isBehindSlice() && rangesUntilRuns == 0 && (runs == null || !runs.spans(range))) {
            closeRuns();
            turnTo(extents.openRuns(range, keys));
        }
    }

    private void turnTo(@Nullable ExtentRuns opened) {
        closeRuns();
        runs = opened;
        rangesSinceAttempt = 0;
        if (opened != null && !opened.isEmpty()) {
            drop();
        }
    }

    /** Whether a range's slice is so far away that round trips should overlap. */
    boolean isFar(ExtentRange range) throws RequestException {
        return depthFor(range) > DEPTH;
    }

    private int depthFor(ExtentRange range) throws RequestException {
        if (!range.of().equals(measured)) {
            depth = Math.clamp(extents.distance(range).dividedBy(TIME_PER_RANGE), DEPTH, MAX_DEPTH);
            measured = range.of();
        }
        return depth;
    }

    /** Asks for the runs that begin with a range, which will be read soon. Returns false if none are to be expected. */
    boolean prepareRuns(ExtentRange first) throws RequestException {
        if (rangesUntilRuns > 0 || runs != null && runs.spans(first)) {
            return false;
        }
        if (following == null || !following.spans(first)) {
            closeFollowing();
            following = extents.openRuns(first, keys);
        }
        return following != null && !following.isEmpty();
    }

    /** Asks for the tags that {@link #preparedTags} will give. */
    void prepareTags(ExtentRange range) {
        EarlyTags early = new EarlyTags(range, new CompletableFuture<>());
        tags = early;
        inBackground(() -> {
            try (PooledBuffer read = extents.read(range)) {
                early.bytes()
                        .complete(ByteBuffer.allocate(range.length())
                                .put(read.buffer())
                                .flip());
            } catch (ChunkException | RequestException e) {
                LOG.debug("{} could not be read ahead: {}", range, e.getMessage());
            } finally {
                early.bytes().complete(null);
            }
        });
    }

    /** Waits for tags that were asked for early. Returns null if the caller has to read them. */
    @Nullable
    ByteBuffer preparedTags(ExtentRange range) {
        EarlyTags early = tags;
        tags = null;
        return early != null && early.range().equals(range) ? early.bytes().join() : null;
    }

    private boolean isBrought(ExtentRange range) {
        return runs != null && runs.bring(range);
    }

    /** Leaves out the ranges that runs bring, and those of the next stretch, which will have its own runs. */
    private List<ExtentRange> withoutRuns(List<ExtentRange> ranges) {
        return runs == null || runs.isEmpty()
                ? ranges
                : ranges.stream()
                        .takeWhile(runs::spans)
                        .filter(range -> !isBrought(range))
                        .toList();
    }

    private void closeRuns() {
        if (runs != null) {
            runs.close();
            runs = null;
        }
    }

    private void closeFollowing() {
        if (following != null) {
            following.close();
            following = null;
        }
    }

    /** Gives back all that the transfer holds, on its own thread. */
    void close() {
        closeRuns();
        closeFollowing();
        drop();
    }

    /** Whether the last read was so slow that the disks should be told of the next ones. */
    boolean hasWaited() {
        return waited;
    }

    void announce(ExtentSlice slice) throws RequestException {
        extents.announce(slice);
    }

    ExtentRange withNeighbouringTags(ExtentRange tags) throws RequestException {
        return extents.withNeighbouringTags(tags);
    }

    private PooledBuffer fetch(ExtentRange range, @Nullable Early asked, Plan plan, boolean underWay)
            throws ChunkException, RequestException {
        Early early = asked;
        boolean planned = false;
        try {
            int wanted = underWay ? depthFor(range) : DEPTH;
            // The plan shows a whole row of the widest code behind the wanted ranges.
            List<ExtentRange> ranges = withoutRuns(plan.next(wanted + 1 + ProtectionScheme.MAX_DATA));
            // A reader that is short of buffers asks for less than was planned, and a slow one would only hold them.
            if (ranges.size() > 1 && ranges.getFirst().equals(range) && !(underWay && isStalled())) {
                lastReadNanos = share.nanos();
                if (early == null && startRow(ranges) > 0) {
                    early = take(range);
                }
                if (underWay && (early == null || early.travels() || anyTravels())) {
                    fill(ranges.subList(1, ranges.size()), wanted);
                } else if (range.isBehindSlice() && !range.isOneOfMany()) {
                    // A short range and its tags take the time of one call.
                    fill(ranges.subList(1, 2), 1);
                }
            }
            planned = true;
        } finally {
            if (!planned && early != null) {
                discard(early);
            }
        }
        PooledBuffer buffer = early == null ? null : await(early);
        return buffer != null ? buffer : extents.read(range);
    }

    /** Asks for those of the following ranges that are not in the queue yet, as far as the share allows. */
    private void fill(List<ExtentRange> ranges, int most) throws RequestException {
        int next = queued();
        while (next < Math.min(most, ranges.size())) {
            int cells = startRow(ranges.subList(next, ranges.size()));
            if (cells == 0 && !startOne(ranges.get(next))) {
                return;
            }
            next += Math.max(1, cells);
        }
    }

    /** If the ranges begin with a row that is best read as a whole, starts that and returns the number of its cells; otherwise 0. */
    private int startRow(List<ExtentRange> ranges) throws RequestException {
        int cells = extents.together(ranges);
        if (cells == 1 || !share.tryTake(cells)) {
            return 0;
        }
        start(ranges.subList(0, cells), () -> extents.readRow(ranges.getFirst()));
        return cells;
    }

    private boolean startOne(ExtentRange range) throws RequestException {
        if (!share.tryTake(1)) {
            return false;
        }
        PooledBuffer cached;
        try {
            cached = extents.readCached(range);
        } catch (RequestException | RuntimeException e) {
            share.giveBack();
            throw e;
        }
        if (cached != null) {
            add(new Early(range, CompletableFuture.completedFuture(cached), false));
        } else {
            start(List.of(range), () -> List.of(extents.read(range)));
        }
        return true;
    }

    /** Gives a buffer for each of some ranges. */
    @FunctionalInterface
    private interface Read {
        List<PooledBuffer> run() throws ChunkException, RequestException, InterruptedException;
    }

    private void start(List<ExtentRange> ranges, Read read) {
        List<Early> started = new ArrayList<>(ranges.size());
        for (ExtentRange range : ranges) {
            started.add(new Early(range, new CompletableFuture<>(), true));
        }
        started.forEach(this::add);
        inBackground(() -> {
            List<PooledBuffer> buffers = List.of();
            try {
                buffers = read.run();
            } catch (ChunkException | RequestException | InterruptedException e) {
                LOG.debug("{} could not be read ahead: {}", ranges.getFirst(), e.getMessage());
            } finally {
                for (int i = 0; i < started.size(); i++) {
                    started.get(i).bytes().complete(buffers.isEmpty() ? null : buffers.get(i));
                }
            }
        });
    }

    private static void inBackground(Runnable read) {
        Work work = Work.current();
        Thread.ofVirtual().name("read ahead").start(() -> {
            try (Work.Scope _ = work.enter()) {
                read.run();
            }
        });
    }

    /** Needs no deadline, because the read has its own. */
    private @Nullable PooledBuffer await(Early early) throws RequestException {
        try {
            PooledBuffer buffer = early.bytes().get();
            share.giveBack();
            return buffer;
        } catch (InterruptedException e) {
            discard(early);
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a failed read completes with null", e);
        }
    }

    private synchronized void add(Early early) {
        if (queue.isEmpty()) {
            share.enter(this);
        }
        queue.add(early);
    }

    /** Takes the range off the head of the queue. If the queue begins with another one, the plan was wrong and is dropped. */
    private synchronized @Nullable Early take(ExtentRange range) {
        if (!isQueued(range)) {
            drop();
            return null;
        }
        if (queue.size() == 1) {
            share.leave(this);
        }
        return queue.remove();
    }

    private synchronized boolean isQueued(ExtentRange range) {
        return !queue.isEmpty() && queue.getFirst().range().equals(range);
    }

    private synchronized int queued() {
        return queue.size();
    }

    private synchronized boolean anyTravels() {
        return queue.stream().anyMatch(Early::travels);
    }

    /** Whether the transfer has not read anything for so long that reading ahead does not help it. */
    boolean isStalled() {
        return share.nanos() - lastReadNanos > ReadAheadBudget.STALL.toNanos();
    }

    /** Gives back all buffers that were read ahead; those of reads under way follow when these end. */
    synchronized void drop() {
        if (!queue.isEmpty()) {
            queue.forEach(this::discard);
            queue.clear();
            share.leave(this);
        }
    }

    private void discard(Early early) {
        var _ = early.bytes().thenAccept(buffer -> {
            if (buffer != null) {
                buffer.close();
            }
            share.giveBack();
        });
    }
}
