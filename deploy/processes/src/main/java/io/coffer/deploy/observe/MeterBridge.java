package io.coffer.deploy.observe;

import io.coffer.common.metric.MetricSet;
import io.coffer.common.metric.MetricSet.Series;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** Keeps one Micrometer meter for each series of a {@link MetricSet}. Thread-safe. */
final class MeterBridge {
    private final MetricSet source;
    private final MeterRegistry registry;

    /** Guarded by this. */
    private final Map<Series, Meter> meters = new HashMap<>();

    private volatile Map<Series, DoubleSupplier> current = Map.of();

    MeterBridge(MetricSet source, MeterRegistry registry) {
        this.source = source;
        this.registry = registry;
    }

    /** Registers the series that are new, and removes those that are gone. */
    synchronized void refresh() {
        Map<Series, DoubleSupplier> now = source.series();
        current = now;
        meters.entrySet().removeIf(entry -> {
            boolean gone = !now.containsKey(entry.getKey());
            if (gone) {
                registry.remove(entry.getValue());
            }
            return gone;
        });
        now.keySet().forEach(series -> meters.computeIfAbsent(series, this::register));
    }

    private Meter register(Series series) {
        String[] labels = series.labels().toArray(String[]::new);
        return series.isCounter()
                ? FunctionCounter.builder(series.name(), this, bridge -> bridge.value(series))
                        .description(series.description())
                        .tags(labels)
                        .register(registry)
                : Gauge.builder(series.name(), this, bridge -> bridge.value(series))
                        .description(series.description())
                        .tags(labels)
                        .register(registry);
    }

    private double value(Series series) {
        DoubleSupplier value = current.get(series);
        return value == null ? Double.NaN : value.getAsDouble();
    }
}
