package io.coffer.common.metric;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * The metrics of one object and of the parts that it includes. Thread-safe.
 *
 * <p>A name has dots and ends in its unit. Labels are given as alternating names and values. Suppliers run on the thread of a scrape, so they must
 * not wait for a disk or the network. Counters with the same name and labels are added up; of such gauges, the first is used.
 */
public final class MetricSet implements Measured {
    private final List<Source> sources = new CopyOnWriteArrayList<>();

    /** A metric with the values of its labels. */
    public record Series(String name, List<String> labels, boolean isCounter, String description) {}

    private interface Source {
        void addTo(Map<Series, DoubleSupplier> all, List<String> labels);
    }

    /** Declares a counter, which the caller keeps in a field and increments. */
    public LongAdder counter(String name, String description) {
        LongAdder counter = new LongAdder();
        counter(name, description, counter::sum);
        return counter;
    }

    /** Declares a counter whose value is kept elsewhere. */
    public void counter(String name, String description, DoubleSupplier value) {
        sources.add((all, labels) -> all.merge(
                new Series(name, labels, true, description),
                value,
                (one, other) -> () -> one.getAsDouble() + other.getAsDouble()));
    }

    public void gauge(String name, String description, DoubleSupplier value) {
        sources.add((all, labels) -> all.putIfAbsent(new Series(name, labels, false, description), value));
    }

    /** Includes the present and future metrics of a part, with these labels added. */
    public void include(Measured part, String... labels) {
        MetricSet included = part.metrics();
        sources.add((all, outer) -> {
            List<String> joined = new ArrayList<>(outer);
            joined.addAll(List.of(labels));
            included.addTo(all, List.copyOf(joined));
        });
    }

    /** Returns a new, included set whose metrics have these labels. */
    public MetricSet labelled(String... labels) {
        MetricSet part = new MetricSet();
        include(part, labels);
        return part;
    }

    /** Lets each scrape fill an empty set. This suits things that come and go, such as disks, and gauges that share one snapshot. */
    public void onScrape(Consumer<MetricSet> fill) {
        sources.add((all, labels) -> {
            MetricSet now = new MetricSet();
            fill.accept(now);
            now.addTo(all, labels);
        });
    }

    /** The series that exist now. */
    public Map<Series, DoubleSupplier> series() {
        Map<Series, DoubleSupplier> all = new HashMap<>();
        addTo(all, List.of());
        return all;
    }

    private void addTo(Map<Series, DoubleSupplier> all, List<String> labels) {
        sources.forEach(source -> source.addTo(all, labels));
    }

    /** The value of one series, without its fraction. This searches all series, so it is not for the path of a request. */
    public long value(String name, String... labels) {
        return series().entrySet().stream()
                .filter(one -> one.getKey().name().equals(name)
                        && one.getKey().labels().equals(List.of(labels)))
                .mapToLong(one -> (long) one.getValue().getAsDouble())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no metric " + name + " " + List.of(labels)));
    }

    @Override
    public MetricSet metrics() {
        return this;
    }
}
