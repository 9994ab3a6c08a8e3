package io.coffer.deploy.observe;

import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.io.BufferPool;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.rpc.ChunkServer;
import io.coffer.deploy.backup.BackupWorker;
import io.coffer.deploy.observe.FigureTable.Figure;
import io.coffer.gateway.Gateway;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.share.Shares;
import io.coffer.gateway.api.s3.S3Metrics;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.http.HttpServer;
import io.coffer.metaserver.MetaServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The figures of a process, gathered from its parts when Prometheus asks. docs/reference/metrics.md has a line for each. */
public final class Metrics implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final S3Metrics requests = new S3Metrics(registry);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final List<FigureTable<?>> tables = new CopyOnWriteArrayList<>();

    public Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    public void observe(BufferPool buffers) {
        one(() -> buffers, BUFFERS);
    }

    private static final List<Figure<BufferPool>> BUFFERS = List.of(
            Figure.gauge("coffer.buffers.in.use", "Buffers of object data that are held now", BufferPool::inUse));

    public void observe(DataServer data) {
        DataFigures figures = new DataFigures(data);
        one(data::stats, DataFigures.MEMORY);
        add(figures::disks, DataFigures.DISK);
    }

    public void observe(BackupWorker backups) {
        one(() -> backups, BACKUPS);
    }

    private static final List<Figure<BackupWorker>> BACKUPS = List.of(
            Figure.gauge(
                    "coffer.backup.age.seconds",
                    "The age of the newest complete metadata backup; NaN without one",
                    BackupWorker::ageSeconds),
            Figure.gauge(
                    "coffer.backup.overdue",
                    "1 if the newest backup of the metadata is too old",
                    backups -> backups.isOverdue() ? 1 : 0));

    public void observe(RepairEngine repair) {
        one(() -> repair, DataFigures.REPAIR);
    }

    public void observe(ChunkServer server) {
        one(server::load, DataFigures.CHUNK_SERVER);
    }

    /** The groups that it has, and the nodes that it hears. */
    public void observe(MetaServer meta) {
        GroupFigures figures = new GroupFigures(meta);
        add(figures::groups, GroupFigures.GROUP);
        add(figures::lifecycle, GroupFigures.LIFECYCLE);
        add(figures::orphans, GroupFigures.ORPHANS);
        add(figures::kept, GroupFigures.KEPT);
        add(figures::scrubber, GroupFigures.SCRUB);
        one(meta::repairOutlook, RepairFigures.OUTLOOK);
    }

    /** Nodes, as the leader of the system group hears them. */
    public void observe(MetaServer meta, Supplier<ClusterMap> map) {
        ClusterFigures figures = new ClusterFigures(map);
        add(() -> figures.silence(meta.silence()), ClusterFigures.SILENCE);
    }

    /** The cluster map as it is known to a process. */
    public void observeMap(Supplier<ClusterMap> map) {
        one(map, ClusterFigures.MAP);
    }

    /** What the cluster map says of the cluster; of the processes that keep it. */
    public void observeCluster(Supplier<ClusterMap> map) {
        ClusterFigures figures = new ClusterFigures(map);
        one(figures::repair, ClusterFigures.REPAIR);
        add(figures::volumes, ClusterFigures.VOLUMES);
        add(figures::nodes, ClusterFigures.NODES);
    }

    public void observe(Gateway gateway) {
        one(gateway::figures, GatewayFigures.GATEWAY);
        one(gateway::cacheFigures, GatewayFigures.CACHE);
        Shares shares = gateway.identities().shares();
        add(() -> GatewayFigures.tagged("queue", shares.queueFigures()), GatewayFigures.QUEUES);
        add(() -> GatewayFigures.tagged("use", shares.memoryFigures()), GatewayFigures.SHARED_MEMORY);
        one(gateway.accessLogs()::ledger, AccessLogFigures.LINES);
        add(() -> AccessLogFigures.dropped(gateway.accessLogs().ledger()), AccessLogFigures.DROPPED);
    }

    public void observe(AuditTrail audit) {
        add(() -> AuditFigures.destinations(audit), AuditFigures.DESTINATION);
        add(() -> AuditFigures.dropped(audit), AuditFigures.DROPPED);
    }

    public void observe(RemoteChunkStores stores) {
        one(() -> stores, GatewayFigures.CHUNKS);
    }

    public void observe(String name, HttpServer server) {
        add(() -> Map.of(Tags.of("endpoint", name), server), GatewayFigures.HTTP);
        add(
                () -> server.hostCertificatesExpire().entrySet().stream()
                        .collect(Collectors.toMap(
                                end -> Tags.of("endpoint", name, "certificate", end.getKey()), Map.Entry::getValue)),
                GatewayFigures.HOST_CERTIFICATES);
    }

    private <V> void one(Supplier<V> value, List<Figure<V>> figures) {
        add(() -> Map.of(Tags.empty(), value.get()), figures);
    }

    private <V> void add(Supplier<Map<Tags, V>> snapshot, List<Figure<V>> figures) {
        tables.add(new FigureTable<>(registry, snapshot, figures));
    }

    /** Counts S3 requests. */
    public RequestObserver requests() {
        return requests;
    }

    MeterRegistry registry() {
        return registry;
    }

    /** The text that Prometheus reads. */
    public String scrape() {
        tables.forEach(FigureTable::refresh);
        return registry.scrape();
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
