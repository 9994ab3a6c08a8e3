package io.coffer.common.checksum;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a vector kernel is used. Until C2 has compiled it, such a kernel is a hundred times slower than plain
 * code, and on a processor without the instructions it stays so. A background thread therefore runs the kernel until it
 * is clearly faster than the plain code and gives the same result, or until the limit on trials is reached.
 *
 * <p>A probe and the compilation take seconds of processor time, so the probe starts only when the plain code has taken
 * about as much. {@code server.options} has the kernels' methods compiled early and ahead of all others; a new kernel
 * needs its lines there.
 */
public final class KernelProbe {
    private static final Logger LOG = LoggerFactory.getLogger(KernelProbe.class);

    /** The plain code needs about a second for so many bytes. */
    static final long BYTES_BEFORE_PROBE = 512 << 20;

    /**
     * The most trials of a kernel, which bounds the processor time spent on a kernel that cannot win. A kernel is
     * normally compiled after a small fraction of them.
     */
    private static final int MAX_LOOKS = 1500;

    private static final int REFINING_LOOKS = 25;

    /** A smaller gain could be an error of the timing. */
    static final double REQUIRED_GAIN = 1.3;

    /** A run that other threads interrupted looks slow, so a gain must show between the best of this many runs of each. */
    private static final int ROUNDS = 9;

    /**
     * The pause between trials. It must stay below 50 ms, after which the JVM drops a method that is not being called
     * from its compiler's queue.
     */
    private static final long PAUSE_MILLIS = 20;

    /**
     * The most that a run of a compiled kernel may allocate beyond the plain code. One that is not compiled allocates
     * megabytes.
     */
    private static final long MAX_EXTRA_HEAP_BYTES = 32 * 1024;

    private final String name;
    private final LongSupplier plain;
    private final LongSupplier vector;
    private final Supplier<Optional<String>> prepare;
    private final int maxLooks;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CountDownLatch decided = new CountDownLatch(1);
    private final AtomicLong plainBytes = new AtomicLong();

    /** How many times as fast as the plain code the kernel is; 0 unless it is in use. */
    private volatile double acceptedGain;

    /** Both suppliers do the same work on the same data, some 100 microseconds of it, and give the same result. */
    public KernelProbe(String name, LongSupplier plain, LongSupplier vector) {
        this(name, plain, vector, VectorModule::load, MAX_LOOKS);
    }

    /** @param prepare makes vectors available, or returns why they are of no use */
    KernelProbe(
            String name, LongSupplier plain, LongSupplier vector, Supplier<Optional<String>> prepare, int maxLooks) {
        this.name = name;
        this.plain = plain;
        this.vector = vector;
        this.prepare = prepare;
        this.maxLooks = maxLooks;
    }

    /** Returns how many times as fast the kernel does some work, or 0 if the plain code has to do it. */
    public double gainFor(long bytes) {
        if (!started.get() && plainBytes.addAndGet(bytes) >= BYTES_BEFORE_PROBE) {
            start();
        }
        return acceptedGain;
    }

    private void start() {
        if (!started.get() && started.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("probe-" + name).start(this::run);
        }
    }

    /** Waits for the decision, starting the probe if need be. */
    public boolean awaitDecision(Duration timeout) throws InterruptedException {
        start();
        return decided.await(timeout.toNanos(), TimeUnit.NANOSECONDS) && acceptedGain > 0;
    }

    private void run() {
        try {
            Optional<String> obstacle = prepare.get();
            if (obstacle.isPresent()) {
                LOG.info("{}: plain code in use, because {}", name, obstacle.get());
            } else {
                decide();
            }
        } catch (LinkageError | RuntimeException e) {
            LOG.info("{}: plain code in use, the vector kernel can't run here: {}", name, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            decided.countDown();
        }
    }

    private void decide() throws InterruptedException {
        long expected = plain.getAsLong();
        long plainNanos = best(plain);
        double gain = 0;
        for (int look = 0; look < maxLooks; look++) {
            long start = System.nanoTime();
            long result = vector.getAsLong();
            gain = (double) plainNanos / (System.nanoTime() - start);
            if (result != expected) {
                LOG.error("{}: the vector kernel computes wrong results on this machine; plain code in use", name);
                return;
            }
            // One run after a pause finds the caches cold, so a kernel that comes near is measured properly.
            if (gain >= REQUIRED_GAIN / 2) {
                plainNanos = Math.min(plainNanos, best(plain));
                gain = (double) plainNanos / best(vector);
            }
            if (gain >= REQUIRED_GAIN && keepsVectorsInRegisters() && vector.getAsLong() == expected) {
                acceptedGain = gain;
                refine(plainNanos);
                LOG.info(
                        "{}: vector kernel in use, {} times as fast as plain code",
                        name,
                        Math.round(acceptedGain * 10) / 10.0);
                return;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        LOG.info(
                "{}: plain code in use, the vector kernel runs at {} of its speed",
                name,
                Math.round(gain * 100) / 100.0);
    }

    /** A kernel is accepted as soon as it wins, which may be before its last method is compiled. */
    private void refine(long plainNanos) throws InterruptedException {
        double best = acceptedGain;
        for (int look = 0; look < REFINING_LOOKS; look++) {
            Thread.sleep(PAUSE_MILLIS);
            best = Math.max(best, (double) plainNanos / best(vector));
        }
        acceptedGain = best;
    }

    /** In a young JVM the plain code is slow too, and can lose even to a kernel that puts every vector on the heap and always will. */
    private boolean keepsVectorsInRegisters() {
        return allocatedBy(vector) <= allocatedBy(plain) + MAX_EXTRA_HEAP_BYTES;
    }

    private static long allocatedBy(LongSupplier work) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        var _ = work.getAsLong();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static long best(LongSupplier work) {
        long best = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long start = System.nanoTime();
            var _ = work.getAsLong();
            best = Math.min(best, System.nanoTime() - start);
        }
        return best;
    }
}
