package io.coffer.metaserver.background.lifecycle;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.util.concurrent.atomic.LongAdder;

/** The counters that the lifecycle scans of a server share. Thread-safe. */
public final class LifecycleTally implements Measured {
    private final MetricSet metrics = new MetricSet();
    private final LongAdder looked =
            metrics.counter("coffer.lifecycle.looked", "Versions and uploads checked against lifecycle rules");
    private final LongAdder expired = metrics.counter(
            "coffer.lifecycle.objects.expired", "Objects deleted by rules, or hidden behind a delete marker");
    private final LongAdder versions =
            metrics.counter("coffer.lifecycle.versions.removed", "Noncurrent versions removed by rules");
    private final LongAdder markers =
            metrics.counter("coffer.lifecycle.markers.removed", "Expired delete markers removed by rules");
    private final LongAdder uploads = metrics.counter("coffer.lifecycle.uploads.aborted", "Uploads aborted by rules");
    private final LongAdder transitions =
            metrics.counter("coffer.lifecycle.transitions", "Versions that rules have given another storage class");
    private final LongAdder kept =
            metrics.counter("coffer.lifecycle.kept", "Removals refused because of a lock or a concurrent change");
    private final LongAdder scans = metrics.counter("coffer.lifecycle.scans", "Completed partition scans");
    private volatile long lastScanMillis;
    private volatile int scansUnderWay;

    public LifecycleTally() {
        metrics.gauge("coffer.lifecycle.scans.under.way", "Partition scans in progress", () -> scansUnderWay);
        metrics.gauge(
                "coffer.lifecycle.last.scan.seconds",
                "The duration of the last completed scan",
                () -> lastScanMillis / 1000.0);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    long looked() {
        return looked.sum();
    }

    void looked(int count) {
        looked.add(count);
    }

    void removed(LifecycleRemoval.Kind kind) {
        switch (kind) {
            case OBJECT -> expired.increment();
            case VERSION, ANNOUNCED -> versions.increment();
            case MARKER, COVER -> markers.increment();
        }
    }

    void transitioned(long count) {
        transitions.add(count);
    }

    void aborted() {
        uploads.increment();
    }

    void kept() {
        kept.increment();
    }

    void underWay(int count) {
        scansUnderWay = count;
    }

    void scanned(long millis) {
        lastScanMillis = millis;
        scans.increment();
    }
}
