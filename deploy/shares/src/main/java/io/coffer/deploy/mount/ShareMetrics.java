package io.coffer.deploy.mount;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts the work of each share. Thread-safe. */
public final class ShareMetrics implements Measured {
    private final MetricSet metrics = new MetricSet();
    private final Map<String, Counters> shares;

    record Counters(
            LongAdder read,
            LongAdder written,
            LongAdder stored,
            LongAdder failed,
            LongAdder dropped,
            LongAdder waiting) {}

    /** @param spool the directory in which files are gathered */
    public ShareMetrics(Collection<String> names, Path spool) {
        shares = names.stream().collect(Collectors.toUnmodifiableMap(name -> name, this::declare));
        metrics.gauge(
                "coffer.share.spool.free.bytes",
                "Free space for the files that are being written",
                () -> spool.toFile().getUsableSpace());
    }

    private Counters declare(String name) {
        MetricSet share = metrics.labelled("share", name);
        LongAdder waiting = new LongAdder();
        share.gauge(
                "coffer.share.waiting.files", "Closed files whose changes wait on the host to be stored", waiting::sum);
        String commits = "Attempts to store a changed file in its bucket";
        return new Counters(
                share.counter("coffer.share.read.bytes", "Bytes that the file servers have read"),
                share.counter("coffer.share.written.bytes", "Bytes that the file servers have written"),
                share.labelled("result", "stored").counter("coffer.share.commits", commits),
                share.labelled("result", "failed").counter("coffer.share.commits", commits),
                share.counter(
                        "coffer.share.dropped.files", "Files whose changes could not be stored, and were dropped"),
                waiting);
    }

    Counters of(Inode file) {
        return Objects.requireNonNull(shares.get(file.export.name()));
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
