package io.coffer.deploy.observe;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ClusterMetrics;
import io.coffer.common.id.NodeId;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.api.s3.S3Metrics;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.metaserver.MetaServer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The metrics that a process exports to Prometheus. docs/reference/metrics.md has a line for each. */
public final class Metrics implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final S3Metrics requests = new S3Metrics(registry);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final MetricSet exported = new MetricSet();
    private final MeterBridge bridge = new MeterBridge(exported, registry);
    private volatile Function<NodeId, Optional<Metrics>> neighbours = _ -> Optional.empty();

    public Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    /** Exports the metrics of a part of this process. */
    public void observe(Measured part) {
        exported.include(part);
    }

    /** Exports the age of the heartbeats that the leader of the system group receives. */
    public void observe(MetaServer meta, Supplier<ClusterMap> map) {
        exported.onScrape(now -> ClusterMetrics.heartbeats(map.get(), meta.silence(), now));
    }

    /** Exports the revision of this process's cluster map. */
    public void observeMap(Supplier<ClusterMap> map) {
        exported.onScrape(now -> ClusterMetrics.revision(map.get(), now));
    }

    /** Exports the health of volumes and nodes. This is for the processes that store the cluster map. */
    public void observeCluster(Supplier<ClusterMap> map) {
        exported.onScrape(now -> {
            ClusterMap current = map.get();
            ClusterMetrics.health(current, now);
            ClusterMetrics.backlog(current, System.currentTimeMillis(), now);
        });
    }

    public void observe(String name, HttpServer server) {
        exported.include(server, "endpoint", name);
    }

    /** Sets the function that finds the metrics of the other nodes in this process. */
    public void findNeighboursBy(Function<NodeId, Optional<Metrics>> finder) {
        neighbours = finder;
    }

    Optional<Metrics> neighbour(NodeId node) {
        return neighbours.apply(node);
    }

    /** Counts S3 requests. */
    public RequestObserver requests() {
        return requests;
    }

    /** The text that Prometheus reads. */
    public String scrape() {
        bridge.refresh();
        return registry.scrape();
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
