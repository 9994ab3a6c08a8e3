package io.coffer.common.checksum;

import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the streams of one process side by side. It has no threads of its own. Each stream copies its input into
 * chunks. A caller runs a batch when sixteen streams have a chunk ready, when its stream has no room left, or when it
 * needs its digest. A batch compresses the oldest chunks of up to sixteen streams, which need not include the caller's.
 * So the busier the process is, the fuller the lanes.
 *
 * <p>{@code lock} guards which streams are ready and which chunks they have. A stream that is {@code running} is in
 * exactly one thread's batch; that thread alone touches its MD5 state, and the lock hands the state on.
 */
final class Md5Lanes {
    /**
     * The size of a chunk, which is a multiple of {@link Md5Kernel#STEP_BYTES}. A batch of sixteen chunks takes 110
     * microseconds.
     */
    static final int CHUNK_BYTES = 32 * 1024;

    /**
     * A stream with more pending chunks than this starts a batch, unless a batch is running or too few streams are
     * ready. With twice as many, it blocks. A higher limit lets more streams join a batch, especially when callers pass
     * a lot of data at a time.
     */
    private static final int MANY_PENDING = 16;

    /**
     * The pending chunks of all streams together. Many streams fill the lanes sooner, so {@link #MANY_PENDING} is
     * lowered to a stream's share of this number, but not below the chunks that it receives in one call.
     */
    private static final int MANY_PENDING_OF_ALL = 256;

    /**
     * The most streams that use lanes; further streams are hashed separately. This bounds the memory to 80 MiB, even if
     * every stream receives a lot of data at a time.
     */
    private static final int MAX_STREAMS = 128;

    /** A batch of so many lanes is worth starting beside another one; smaller ones only take lanes from each other. */
    private static final int HALF_FULL = Md5Kernel.LANES / 2;

    /** With fewer concurrent streams, the JDK's MD5 is the better choice, however fast the kernel is. */
    private static final int FEWEST_STREAMS = 3;

    /** With this many streams, every kernel that the probe accepts is faster than the JDK's MD5. */
    static final int ENOUGH_STREAMS = 6;

    /** The shortest object that uses a lane. A shorter object would end before the lane is filled. */
    static final long MIN_OBJECT_BYTES = 8L * CHUNK_BYTES;

    /** Spare chunks kept: those of 64 streams. */
    private static final int MAX_SPARE_CHUNKS = 256;

    private static final int PROBE_BYTES = 16 * Md5Kernel.STEP_BYTES;

    private static final byte[][] PROBE_DATA = probeData();

    static final KernelProbe PROBE = new KernelProbe("md5", Md5Lanes::probePlain, new VectorProbe()::run);

    private final LongToIntFunction fewestStreams;
    private final HashThreads threads;
    private final AtomicInteger open = new AtomicInteger();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition batchDone = lock.newCondition();
    private final Deque<Md5LaneStream> ready = new ArrayDeque<>();
    private final Deque<byte[]> spareChunks = new ArrayDeque<>();
    private final Deque<Md5Kernel> spareKernels = new ArrayDeque<>();
    private int running;
    private long batches;
    private long lanesUsed;

    /**
     * @param fewestStreams returns, for the length of a new stream, the fewest streams for which lanes are faster
     * @param threads for streams that are too few to fill lanes
     */
    Md5Lanes(LongToIntFunction fewestStreams, HashThreads threads) {
        this.threads = threads;
        this.fewestStreams = fewestStreams;
    }

    /** A vector takes the same time however many of its lanes are in use, and one of the streams is usually busy with other work. */
    static int fewestStreams(long expectedBytes) {
        double gain = PROBE.gainFor(Math.min(expectedBytes, KernelProbe.BYTES_BEFORE_PROBE / Md5Kernel.LANES));
        return gain == 0
                ? Integer.MAX_VALUE
                : Math.clamp(
                        (long) Math.ceil(KernelProbe.REQUIRED_GAIN * Md5Kernel.lanesAtOnce() / gain) + 1,
                        FEWEST_STREAMS,
                        ENOUGH_STREAMS);
    }

    Md5Stream newStream(long expectedBytes) {
        if (expectedBytes < MIN_OBJECT_BYTES) {
            return new Md5.Alone();
        }
        int streams = open.incrementAndGet();
        int fewest = streams >= FEWEST_STREAMS ? fewestStreams.applyAsInt(expectedBytes) : Integer.MAX_VALUE;
        return streams >= fewest && streams <= MAX_STREAMS
                ? new Md5LaneStream(this, fewest - 1)
                : new Md5PipelinedStream(threads, () -> open.get() <= 2 * threads.count(), this::closed);
    }

    /** How many lanes a batch had on average. */
    double averageLanes() {
        lock.lock();
        try {
            return batches == 0 ? 0 : (double) lanesUsed / batches;
        } finally {
            lock.unlock();
        }
    }

    byte[] takeChunk() {
        lock.lock();
        try {
            byte[] spare = spareChunks.pollLast();
            return spare == null ? new byte[CHUNK_BYTES] : spare;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Queues a full chunk of a stream. If the stream has too many pending chunks, this runs batches or waits for them.
     *
     * @param chunksAtATime the number of chunks that the stream's owner passes in one call
     */
    void submit(Md5LaneStream stream, byte[] chunk, int chunksAtATime) {
        lock.lock();
        try {
            stream.pending.addLast(chunk);
            if (!stream.queued && !stream.running) {
                enqueue(stream);
            }
            int share = Math.max(chunksAtATime, MANY_PENDING_OF_ALL / Math.max(1, open.get()));
            int many = Math.clamp(share, 1, MANY_PENDING);
            boolean company = running == 0 && ready.size() >= stream.usefulLanes;
            if (ready.size() >= Md5Kernel.LANES || (stream.pending.size() > many && company)) {
                runBatch();
            }
            while (stream.pending.size() > 2 * many) {
                if (stream.queued && (running == 0 || ready.size() >= HALF_FULL)) {
                    runBatch();
                } else {
                    batchDone.awaitUninterruptibly();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns when all the stream's chunks have gone into its state, which then belongs to the caller. */
    void drain(Md5LaneStream stream) {
        lock.lock();
        try {
            while (stream.queued || stream.running) {
                if (stream.queued) {
                    runBatch();
                } else {
                    batchDone.awaitUninterruptibly();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Drops the stream's chunks; returns when nobody touches its state any more. */
    void discard(Md5LaneStream stream, byte @Nullable [] filling) {
        lock.lock();
        try {
            if (stream.queued) {
                ready.remove(stream);
                stream.queued = false;
            }
            stream.pending.forEach(this::giveBack);
            stream.pending.clear();
            while (stream.running) {
                batchDone.awaitUninterruptibly();
            }
            if (filling != null) {
                giveBack(filling);
            }
        } finally {
            lock.unlock();
        }
    }

    void closed() {
        open.decrementAndGet();
    }

    private void giveBack(byte[] chunk) {
        if (spareChunks.size() < MAX_SPARE_CHUNKS) {
            spareChunks.addLast(chunk);
        }
    }

    private void enqueue(Md5LaneStream stream) {
        stream.queued = true;
        ready.addLast(stream);
    }

    /** Compresses one chunk each of the streams that have waited longest, without the lock meanwhile. */
    private void runBatch() {
        List<Md5LaneStream> batch = new ArrayList<>(Md5Kernel.LANES);
        while (batch.size() < Md5Kernel.LANES && !ready.isEmpty()) {
            Md5LaneStream stream = ready.removeFirst();
            stream.queued = false;
            stream.running = true;
            batch.add(stream);
        }
        int[][] states = new int[batch.size()][];
        byte[][] chunks = new byte[batch.size()][];
        for (int i = 0; i < chunks.length; i++) {
            states[i] = batch.get(i).state;
            chunks[i] = batch.get(i).pending.removeFirst();
        }
        Md5Kernel spare = spareKernels.pollLast();
        running++;
        batches++;
        lanesUsed += chunks.length;
        boolean done = false;
        lock.unlock();
        try {
            spare = compress(spare, states, chunks);
            done = true;
        } finally {
            lock.lock();
            running--;
            for (Md5LaneStream stream : batch) {
                stream.running = false;
                stream.broken |= !done;
                if (!stream.pending.isEmpty()) {
                    enqueue(stream);
                }
            }
            Arrays.stream(chunks).forEach(this::giveBack);
            if (spare != null) {
                spareKernels.addLast(spare);
            }
            batchDone.signalAll();
        }
    }

    private static @Nullable Md5Kernel compress(@Nullable Md5Kernel spare, int[][] states, byte[][] chunks) {
        if (chunks.length == 1) {
            Md5Scalar.compress(states[0], chunks[0], 0, CHUNK_BYTES);
            return spare;
        }
        Md5Kernel kernel = spare == null ? new Md5Kernel() : spare;
        kernel.compress(states, chunks, chunks.length, CHUNK_BYTES);
        return kernel;
    }

    private static byte[][] probeData() {
        byte[][] data = new byte[Md5Kernel.LANES][PROBE_BYTES];
        for (int lane = 0; lane < data.length; lane++) {
            Arrays.fill(data[lane], (byte) (lane + 1));
        }
        return data;
    }

    private static long probePlain() {
        MessageDigest md5 = Digests.MD5.create();
        long sum = 0;
        for (byte[] lane : PROBE_DATA) {
            sum = 31 * sum + Arrays.hashCode(md5.digest(lane));
        }
        return sum;
    }

    /**
     * Does the work of {@link #probePlain} with the kernel. The kernel is created on the first run, so that a missing
     * vector module fails only the probe.
     */
    private static final class VectorProbe {
        private @Nullable Md5Kernel kernel;

        long run() {
            Md5Kernel warm = kernel == null ? new Md5Kernel() : kernel;
            kernel = warm;
            byte[][] data = PROBE_DATA;
            int[][] states = new int[data.length][];
            Arrays.setAll(states, lane -> Md5Scalar.newState());
            warm.compress(states, data, data.length, PROBE_BYTES);
            long sum = 0;
            for (int[] state : states) {
                sum = 31 * sum + Arrays.hashCode(Md5LaneStream.finish(state, new byte[0], 0, PROBE_BYTES));
            }
            return sum;
        }
    }
}
