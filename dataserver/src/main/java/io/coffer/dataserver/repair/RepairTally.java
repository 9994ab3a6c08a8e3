package io.coffer.dataserver.repair;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.util.concurrent.atomic.LongAdder;

/** The counters that the steps of a node's repair share. Thread-safe. */
public final class RepairTally implements Measured {
    private final MetricSet metrics = new MetricSet();
    public final LongAdder copiedBytes =
            metrics.counter("coffer.catchup.copied.bytes", "Bytes copied to members that were behind");
    public final LongAdder finished =
            metrics.counter("coffer.catchup.members.done", "Volume members that were resynchronised");
    public final LongAdder postponed =
            metrics.counter("coffer.catchup.postponed", "Resynchronisations that must be retried");
    public final LongAdder repaired =
            metrics.counter("coffer.repair.done", "Damaged and missing chunks that were rebuilt");
    public final LongAdder failed =
            metrics.counter("coffer.repair.failed", "Damaged and missing chunks that could not be rebuilt at once");
    public final LongAdder missing = metrics.counter(
            "coffer.crosscheck.missing",
            "Chunks that were missing on a member that counted as complete, found by comparing it");
    public final LongAdder crossChecked =
            metrics.counter("coffer.crosscheck.members", "Volume members that were compared with their peers");

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
