package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metric.MetricSet;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MeterBridgeTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final MetricSet metrics = new MetricSet();
    private final MeterBridge bridge = new MeterBridge(metrics, registry);

    private double waiting(String group) {
        return registry.get("waiting").tag("group", group).gauge().value();
    }

    @Test
    void seriesComeAndGoWithTheirSource() {
        Map<String, Integer> groups = new HashMap<>();
        AtomicInteger looks = new AtomicInteger();
        metrics.onScrape(now -> {
            looks.incrementAndGet();
            groups.forEach((name, value) -> {
                MetricSet group = now.labelled("group", name);
                group.gauge("waiting", "Waiting calls", () -> value);
                group.counter("done", "Finished calls", () -> 10 * value);
            });
        });
        bridge.refresh();
        assertThat(registry.getMeters()).isEmpty();
        groups.put("0", 3);
        groups.put("1", 4);
        bridge.refresh();
        assertThat(waiting("0")).isEqualTo(3);
        assertThat(waiting("1")).isEqualTo(4);
        assertThat(registry.get("done").tag("group", "1").functionCounter().count())
                .isEqualTo(40);
        groups.put("1", 5);
        groups.remove("0");
        assertThat(waiting("1")).as("until the next refresh").isEqualTo(4);
        bridge.refresh();
        assertThat(waiting("1")).isEqualTo(5);
        assertThat(registry.find("waiting").tag("group", "0").gauge()).isNull();
        assertThat(looks).as("one snapshot for all series").hasValue(3);
    }

    @Test
    void countersOfOneSeriesAreAddedAndLabelsAreInherited() {
        MetricSet part = new MetricSet();
        metrics.labelled("sink", "file").include(part, "reason", "full");
        part.counter("dropped", "Dropped records").add(2);
        part.counter("dropped", "Dropped records").add(3);
        metrics.labelled("sink", "file", "reason", "limit")
                .counter("dropped", "Dropped records")
                .add(7);
        bridge.refresh();
        assertThat(registry.get("dropped")
                        .tags("sink", "file", "reason", "full")
                        .functionCounter()
                        .count())
                .isEqualTo(5);
        assertThat(metrics.value("dropped", "sink", "file", "reason", "limit")).isEqualTo(7);
    }

    @Test
    void aFailingGaugeDoesNotFailTheScrape() {
        metrics.labelled("group", "0").gauge("waiting", "Waiting calls", () -> {
            throw new IllegalStateException("closed");
        });
        bridge.refresh();
        assertThat(waiting("0")).isNaN();
    }
}
