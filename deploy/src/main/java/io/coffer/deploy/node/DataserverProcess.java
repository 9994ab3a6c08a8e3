package io.coffer.deploy.node;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskAdoption;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.background.SystemGroup;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.repair.RepairQueue;
import io.coffer.dataserver.repair.RunningRepair;
import io.coffer.dataserver.rpc.ChunkServer;
import io.coffer.dataserver.rpc.ChunkServerOptions;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.observe.Metrics;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.DirectoryProbe;
import io.coffer.deploy.role.Endpoints;
import io.coffer.deploy.role.Opened;
import io.coffer.deploy.role.SharedFileSystems;
import io.coffer.gateway.api.admin.HealthService;
import io.coffer.gateway.core.http.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code coffer dataserver}: the chunks of one host. */
public final class DataserverProcess implements RoleProcess {
    private static final Logger LOG = LoggerFactory.getLogger(DataserverProcess.class);

    /** Writes and reads under way may take so long to end. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    /** Connections to health and metrics. */
    private static final int MAX_CONNECTIONS = 64;

    private final Opened opened = new Opened();
    private final String reachedAt;

    private DataserverProcess(DataserverConfig config, ProcessEnvironment surroundings)
            throws StartException, IOException, InterruptedException {
        SecureRandom random = new SecureRandom();
        this.reachedAt = config.chunks().reachedAt().toString();
        boolean started = false;
        try {
            opened.add(TraceSender.start(
                    config.tracing(), "coffer-dataserver", config.node().name()));
            String host = config.chunks().reachedAt().host();
            JoinedNode node = opened.add(
                    JoinedNode.join(config.node(), Node.Role.DATASERVER, List.of(host), surroundings.clock(), random));
            RemoteMetadataClient metadata = opened.add(new RemoteMetadataClient(
                    node.connector(), node.seeds(), RemoteMetadataClient.Settings.DEFAULT, Ticker.SYSTEM));
            node.follow(metadata.watch()::current);
            ClusterVersion.requireKnown(metadata);
            RepairQueue repairs = new RepairQueue(Ticker.SYSTEM);
            ClusterClock clock = node.clock();
            SystemGroup group = new SystemGroup(metadata, clock, random);
            Node self = node.node(reachedAt, "");
            DataServer data = opened.add(open(config, node, self, group, repairs, random));
            RemoteChunkStores stores = opened.add(new RemoteChunkStores(
                    metadata.watch()::current,
                    new RemoteChunkStores.Caller(
                            node.identity().cluster(),
                            node.identity().node(),
                            data.chunks(),
                            node.tls().chunkClient()),
                    ChunkClientOptions.DEFAULT));
            NodeRegistration registration = new NodeRegistration(group, data.chunks());
            learnEpochs(registration, node.identity().node());
            ChunkServer server = opened.add(ChunkServer.start(
                    data.chunkStore(),
                    node.identity().cluster(),
                    node.identity().node(),
                    new InetSocketAddress(
                            config.chunks().address().host(),
                            config.chunks().address().port()),
                    node.tls().chunkServer(),
                    ChunkServerOptions.DEFAULT));
            metadata.watch().listen(map -> server.dismiss(map.removed().keySet()));
            server.dismiss(metadata.watch().current().removed().keySet());
            opened.add(() -> server.drain(DRAIN_TIMEOUT));
            // A report on a disk before its registration would hide how long the disk was away.
            AtomicBoolean registered = new AtomicBoolean();
            opened.add(HeartbeatSender.start(
                            metadata,
                            millis -> new Heartbeat(
                                    self.id(),
                                    registered.get() ? data.disks() : List.of(),
                                    millis,
                                    KnownVersions.OWN,
                                    Optional.of(self)),
                            clock,
                            surroundings.dismissal()::tell))
                    .awaitAnswer();
            opened.add(Presence.register(self, metadata.watch()::current, () -> register(registration, self)));
            registered.set(true);
            RunningRepair repair = opened.add(data.startRepair(
                    node.identity().node(),
                    stores,
                    metadata.watch()::current,
                    group,
                    new RepairEngine.Pace(config.repair().bandwidth().bytes(), config.crossCheckPeriod()),
                    repairs));
            opened.add(data.awaitMissingDisks(node.identity().node(), group));
            Metrics metrics = opened.add(new Metrics());
            metrics.observe(data);
            metrics.observe(server);
            metrics.observe(repair.engine());
            metrics.observeMap(metadata.watch()::current);
            HttpServer admin = opened.add(Endpoints.listen(
                    config.admin().address(),
                    Optional.empty(),
                    MAX_CONNECTIONS,
                    new HealthService(Optional::empty, metrics::scrape)));
            metrics.observe("admin", admin);
            started = true;
        } finally {
            if (!started) {
                close();
            }
        }
    }

    public static DataserverProcess start(DataserverConfig config, ProcessEnvironment surroundings)
            throws StartException, IOException, InterruptedException {
        return new DataserverProcess(config, surroundings);
    }

    private static DataServer open(
            DataserverConfig config,
            JoinedNode node,
            Node self,
            SystemGroup group,
            RepairQueue repairs,
            SecureRandom random)
            throws StartException, IOException, InterruptedException {
        DataServerOptions defaults = DataServerOptions.DEFAULT;
        MaintenanceRates rates = defaults.maintenance();
        DataServerOptions options = new DataServerOptions(
                defaults.disk(),
                defaults.indexMemoryBytes(),
                defaults.bufferBytes(),
                new MaintenanceRates(
                        rates.compactBytesPerSecond(), config.scrubPeriod(), rates.maxScrubBytesPerSecond()));
        List<DirectoryProbe> hanging = DirectoryProbe.hanging(config.disks(), List.of());
        List<String> paths = new ArrayList<>();
        for (String disk : config.disks()) {
            if (hanging.stream().noneMatch(probe -> probe.path().equals(disk))) {
                paths.add(DirectoryNames.canonical(disk));
            }
        }
        ClusterId cluster = node.identity().cluster();
        Function<Function<String, FileSystem>, DataServer.Surroundings> around =
                files -> new DataServer.Surroundings(files, node.clock(), Ticker.SYSTEM, random, repairs);
        ClusterMap known = adopt(new DiskAdoption(paths, cluster, self, group, around.apply(RealFileSystem::at)));
        List<DiskConfig> disks = paths.stream()
                .map(path -> DiskConfig.of(path, self.id(), known))
                .toList();
        DataServer data =
                DataServer.openOwn(disks, cluster, self.id(), options, around.apply(SharedFileSystems.of(disks)::at));
        if (data.disks().isEmpty()) {
            String reason = data.unavailable().getFirst().reason();
            data.close();
            throw new StartException("no disk can be used: " + reason);
        }
        hanging.forEach(probe -> probe.whenAnswered(() -> lookFor(data, probe.path())));
        return data;
    }

    private static void lookFor(DataServer data, String disk) {
        try {
            data.lookFor(DirectoryNames.canonical(disk));
        } catch (IOException e) {
            LOG.error("{} answers again, but cannot be used: {}", disk, e.getMessage());
        }
    }

    /** Returns the map that says which disks are this node's, and where they were. */
    private static ClusterMap adopt(DiskAdoption adoption) throws StartException, InterruptedException {
        return Waiting.until("can't read the cluster map: no metaserver answers", () -> {
            try {
                return adoption.attempt();
            } catch (RefusedException e) {
                throw new StartException("the cluster refuses this dataserver: " + e.getMessage(), e);
            } catch (MetadataUnavailableException e) {
                return Optional.empty();
            }
        });
    }

    private static void learnEpochs(NodeRegistration registration, NodeId node)
            throws StartException, InterruptedException {
        Waiting.until("can't read the cluster map: no metaserver answers", () -> {
            try {
                registration.learnEpochs(node);
                return Optional.of(true);
            } catch (RefusedException e) {
                throw new StartException("the cluster refuses this dataserver: " + e.getMessage(), e);
            } catch (MetadataUnavailableException e) {
                return Optional.empty();
            }
        });
    }

    /** It waits without a limit: during a restore, which lists its disks and may take hours, nobody takes registrations. */
    private static void register(NodeRegistration registration, Node self) throws StartException, InterruptedException {
        Waiting.withoutLimit("not registered yet: no metaserver answers, or the metadata are being restored", () -> {
            try {
                return Optional.of(registration.run(self));
            } catch (RefusedException | ChunkException e) {
                throw new StartException("the cluster refuses this dataserver: " + e.getMessage(), e);
            } catch (MetadataUnavailableException e) {
                return Optional.empty();
            }
        });
    }

    @Override
    public String endpoints() {
        return "chunks on " + reachedAt;
    }

    @Override
    public void close() {
        opened.close();
    }
}
