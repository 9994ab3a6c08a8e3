package io.coffer.dataserver.chunk;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** The counters of one disk since it was opened. Thread-safe. */
public final class ChunkCounters implements Measured {
    private final MetricSet metrics = new MetricSet();
    public final LongAdder writtenChunks = new LongAdder();
    public final LongAdder writtenBytes = metrics.counter("coffer.disk.written.bytes", "Bytes written");
    public final LongAdder reads = new LongAdder();
    public final LongAdder readBytes = metrics.counter("coffer.disk.read.bytes", "Bytes read for callers");
    public final LongAdder deletes = metrics.counter("coffer.disk.deletes", "Chunks deleted");
    public final LongAdder corruptions = metrics.counter("coffer.disk.corruptions", "Chunks found damaged");
    public final LongAdder erasedRecords = new LongAdder();
    public final LongAdder holeBytes = new LongAdder();
    public final LongAdder movedBytes = metrics.counter("coffer.disk.compacted.bytes", "Bytes moved by compaction");
    public final LongAdder freedSegments = new LongAdder();
    public final LongAdder scrubbedBytes = metrics.counter("coffer.disk.scrubbed.bytes", "Bytes read to find damage");
    public final LongAdder repairedChunks = new LongAdder();

    public final IntSupplier openWriters;

    ChunkCounters(IntSupplier openWriters, LongSupplier syncs, LongSupplier aheadBytes) {
        this.openWriters = openWriters;
        metrics.counter("coffer.disk.syncs", "Commits of the disk, each for a group of writes", syncs::getAsLong);
        metrics.gauge(
                "coffer.disk.preallocated.bytes",
                "Space allocated for future chunks, which counts as free",
                aheadBytes::getAsLong);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
