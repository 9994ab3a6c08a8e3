package io.coffer.deploy.cli.bench;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/** Measures disks through one scratch file on each. */
final class DiskProbe {
    static final int STEP_BYTES = 4 << 20;

    private static final int PAGE = StorageFile.UNCACHED_ALIGNMENT;
    private static final int SEEKS = 200;
    private static final int FLUSHES = 50;

    /** Limits how much of a running server's page cache a read displaces. */
    private static final long MAX_CACHED_BYTES = 256L << 20;

    private final long bytes;
    private final Threads threads;

    /**
     * The data that are written, which are random so that nothing can compress them. All disks share this buffer,
     * because a read only overwrites it with the same bytes.
     */
    private final ByteBuffer content =
            ByteBuffer.allocateDirect(STEP_BYTES + PAGE).alignedSlice(PAGE);

    /** The speed of one disk. */
    record Figures(double writeMbPerSecond, double readMbPerSecond, double seekMillis, double flushMillis) {}

    /** A disk's directory and its scratch file. */
    record Target(String path, StorageFile file) {}

    private interface Measurement {
        double of(StorageFile file) throws IOException;
    }

    /** @param bytes the size of each file, which is rounded down to whole steps */
    DiskProbe(long bytes, Threads threads) {
        this.bytes = bytes - bytes % STEP_BYTES;
        this.threads = threads;
        new SplittableRandom().longs(STEP_BYTES / Long.BYTES).forEach(content::putLong);
    }

    /** Takes each measurement on all these disks at the same time. */
    List<Figures> measure(List<Target> disks) throws IOException, InterruptedException {
        double[] writes = onEach(disks, this::write);
        double[] reads = onEach(disks, this::read);
        double[] seeks = onEach(disks, this::seek);
        double[] flushes = onEach(disks, this::flush);
        return IntStream.range(0, disks.size())
                .mapToObj(i -> new Figures(writes[i], reads[i], seeks[i], flushes[i]))
                .toList();
    }

    private double[] onEach(List<Target> disks, Measurement measurement) throws IOException, InterruptedException {
        List<FutureTask<Double>> tasks = disks.stream()
                .map(disk -> new FutureTask<>(() -> measurement.of(disk.file)))
                .toList();
        tasks.forEach(task -> threads.unstarted("bench-disk", task).start());
        double[] results = new double[disks.size()];
        for (int i = 0; i < results.length; i++) {
            try {
                results[i] = Math.ceil(tasks.get(i).get() * 1000) / 1000;
            } catch (ExecutionException e) {
                throw new IOException(
                        "%s could not be measured: %s"
                                .formatted(
                                        disks.get(i).path,
                                        tasks.get(i).exceptionNow().getMessage()),
                        e);
            }
        }
        return results;
    }

    private double write(StorageFile file) throws IOException {
        file.allocate(0, bytes);
        long begin = System.nanoTime();
        for (long at = 0; at < bytes; at += STEP_BYTES) {
            file.writeUncached(content.slice(0, STEP_BYTES), at);
        }
        file.sync();
        return bytes / 1e3 / millisSince(begin);
    }

    private double read(StorageFile file) throws IOException {
        long begin = System.nanoTime();
        for (long at = 0; at < bytes; at += STEP_BYTES) {
            if (at % MAX_CACHED_BYTES == 0) {
                file.dropCache();
            }
            file.readFully(content.slice(0, STEP_BYTES), at);
        }
        return bytes / 1e3 / millisSince(begin);
    }

    private double seek(StorageFile file) throws IOException {
        SplittableRandom random = new SplittableRandom(bytes);
        double millis = 0;
        for (int i = 0; i < SEEKS; i++) {
            long at = random.nextLong(bytes / PAGE) * PAGE;
            file.dropCache();
            long begin = System.nanoTime();
            file.readFully(page(at), at);
            millis += millisSince(begin);
        }
        return millis / SEEKS;
    }

    /** Overwrites adjacent pages, which needs neither a seek nor the file system's journal. */
    private double flush(StorageFile file) throws IOException {
        long begin = System.nanoTime();
        for (long at = 0; at < FLUSHES * PAGE; at += PAGE) {
            file.writeUncached(page(at), at);
            file.sync();
        }
        return millisSince(begin) / FLUSHES;
    }

    private ByteBuffer page(long position) {
        return content.slice((int) (position % STEP_BYTES), PAGE);
    }

    private static double millisSince(long nanos) {
        return Math.max(1, System.nanoTime() - nanos) / 1e6;
    }
}
