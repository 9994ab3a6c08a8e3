package io.coffer.deploy.node;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.remote.ChunkClientOptions;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.remote.HeartbeatSender;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.relay.Relay;
import io.coffer.common.relay.RelayClient;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DiskAdoption;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.dataserver.rpc.ChunkServer;
import io.coffer.dataserver.rpc.ChunkServerOptions;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.hardware.OwnDrives;
import io.coffer.deploy.observe.OwnProcess;
import io.coffer.deploy.observe.ShownSettings;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.ConfiguredDisks;
import io.coffer.deploy.role.DataserverRole;
import io.coffer.deploy.role.DirectoryProbe;
import io.coffer.deploy.role.Endpoints;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.api.admin.HealthService;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.inspect.Processes;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process {@code coffer dataserver}, which joins a cluster, runs the dataserver role and serves its chunks over the network. */
public final class DataserverProcess implements RoleProcess, ConfiguredDisks {
    private static final Logger LOG = LoggerFactory.getLogger(DataserverProcess.class);

    /** The time that reads and writes in flight get to finish when the process stops. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    /** If all hosts stop at once, the metaservers need about this long to bring the backup on the disks up to date. */
    private static final Duration AWAITING_BACKUP = Duration.ofSeconds(3);

    /** The limit of connections to the endpoint for health checks and metrics. */
    private static final int MAX_CONNECTIONS = 64;

    private final CloseStack resources = new CloseStack();
    private final String reachedAt;
    private final URI admin;
    private final DataServer data;
    private final Supplier<ClusterMap> map;

    /** The canonical form of each configured path. It is cached, because resolving links on a failed disk may hang. */
    private final Map<String, String> canonical = new ConcurrentHashMap<>();

    private DataserverProcess(DataserverConfig config, ProcessEnvironment environment)
            throws StartException, IOException, InterruptedException {
        SecureRandom random = new SecureRandom();
        this.reachedAt = config.chunks().reachedAt().toString();
        boolean started = false;
        try {
            resources.add(TraceSender.start(
                    config.tracing(), "coffer-dataserver", config.node().name()));
            String host = config.chunks().reachedAt().host();
            JoinedNode node = resources.add(
                    JoinedNode.join(config.node(), Node.Role.DATASERVER, List.of(host), environment, random));
            RemoteMetadataClient metadata = resources.add(new RemoteMetadataClient(
                    node.connector(), node.contacts(), RemoteMetadataClient.Settings.DEFAULT, Ticker.SYSTEM));
            node.follow(metadata.watch());
            ClusterVersion.await(node, metadata, environment.removal());
            ClusterClock clock = node.clock();
            this.map = metadata.watch()::current;
            RoleContext context = node.context(metadata, clock, random, new Scheduler(Ticker.SYSTEM, clock), resources);
            DataserverRole role = new DataserverRole(context);
            Node self = node.node(reachedAt, "");
            boolean joinedRecovery = node.directory().exists(CombinedProcess.AWAITS_RECOVERY);
            DataServer data = open(config, role, self, joinedRecovery);
            this.data = data;
            RemoteChunkStores stores = resources.add(node.chunkStores(map, data.chunks(), ChunkClientOptions.DEFAULT));
            NodeRegistration registration = new NodeRegistration(
                    role.systemGroup(),
                    data.chunks(),
                    task -> Threads.PLATFORM.unstarted("fence", task).start());
            learnEpochs(registration, node.identity().node());
            ChunkServer server = resources.add(ChunkServer.start(
                    data.chunkStore(),
                    node.identity().cluster(),
                    node.identity().node(),
                    new InetSocketAddress(
                            config.chunks().address().host(),
                            config.chunks().address().port()),
                    node.tls().chunkServer(),
                    ChunkServerOptions.DEFAULT.trusting(config.node().trusted())));
            metadata.watch().listen(next -> server.dismiss(next.removed().keySet()));
            server.dismiss(metadata.watch().current().removed().keySet());
            resources.add(() -> server.drain(DRAIN_TIMEOUT));
            resources.add(environment.local().offer(node, data.chunks()));
            resources
                    .add(environment
                            .local()
                            .share(HeartbeatSender.start(
                                    metadata,
                                    millis -> new Heartbeat(
                                            self.id(),
                                            data.registeredDisks(),
                                            millis,
                                            KnownVersions.OWN,
                                            Optional.of(self),
                                            joinedRecovery && map.get().revision() == 0),
                                    clock,
                                    environment.removal()::stop)))
                    .awaitAnswer();
            resources.add(Presence.register(
                    context.scheduler(), self, map, node.mapChanged(), () -> register(registration, self)));
            resources.add(context.scheduler().start(environment.local().trustFileJobs(node, metadata)));
            role.startJobs(
                    data,
                    stores,
                    map,
                    RepairEngine.Pace.forDisks(
                            config.disks().size(),
                            config.repair().bandwidth().bytes(),
                            config.crossCheckPeriod(),
                            config.repair().movePercent()));
            Relay relay = new RelayClient(self.id(), node.connector(), map, node.mapChanged());
            Peers peers = new Peers(self.id(), self.label(), relay);
            Processes.serve(peers, new OwnProcess(config, context.metrics()));
            OwnDrives.serve(peers, config.node(), data.chunkStore()::workingDisks);
            NodeSettings.serve(peers, () -> ShownSettings.report("dataserver", config, config.given(), _ -> ""));
            new RenewalDuties(node, Optional.empty(), (_, _) -> {}).start(context, peers);
            resources.add(relay.listen(context.scheduler(), peers));
            context.metrics().observe(server);
            context.metrics().observeMap(map);
            resources.add(environment.local().offer(context.node(), context.metrics()));
            this.admin = Endpoints.uri(Endpoints.listenAdmin(
                    context,
                    config.admin().address(),
                    Optional.empty(),
                    MAX_CONNECTIONS,
                    new HealthService(Optional::empty, context.metrics()::scrape)));
            if (!environment.local().hasMetaserver()) {
                resources.add(this::awaitBackup);
            }
            started = true;
        } finally {
            if (!started) {
                close();
            }
        }
    }

    public static DataserverProcess start(DataserverConfig config, ProcessEnvironment environment)
            throws StartException, IOException, InterruptedException {
        return new DataserverProcess(config, environment);
    }

    private void awaitBackup() throws InterruptedException {
        if (data.chunkStore().hasLoggedWithin(AWAITING_BACKUP)) {
            Thread.sleep(AWAITING_BACKUP);
        }
    }

    /** Opens the disks without waiting for those that hang. */
    private DataServer open(DataserverConfig config, DataserverRole role, Node self, boolean joinedRecovery)
            throws StartException, IOException, InterruptedException {
        List<DirectoryProbe> hanging = DirectoryProbe.hanging(config.disks(), List.of(), false);
        List<String> paths = new ArrayList<>();
        for (String disk : config.disks()) {
            if (hanging.stream().noneMatch(probe -> probe.path().equals(disk))) {
                paths.add(DirectoryNames.canonical(disk));
                canonical.put(disk, paths.getLast());
            }
        }
        // A recovery accepts no commands, so waiting for an adoption would keep every disk out of the recovery.
        ClusterMap known = adopt(role.adoption(joinedRecovery ? List.of() : paths, self));
        DataServer data = role.open(
                new DataserverRole.Disks(paths, known, false, path -> newClass(config, path)),
                config.scrubPeriod(),
                config.indexDirectory());
        hanging.forEach(probe -> canonical.put(probe.path(), probe.path()));
        hanging.forEach(probe -> probe.whenAnswered(() -> lookFor(data, probe.path())));
        return data;
    }

    private Optional<DiskClass> newClass(DataserverConfig config, String path) {
        return config.diskClasses().stream()
                .filter(given -> path.equals(canonical.get(given.directory())))
                .map(DataserverConfig.ClassOfDisk::diskClass)
                .findFirst();
    }

    private void lookFor(DataServer data, String disk) {
        try {
            String path = DirectoryNames.canonical(disk);
            if (canonical.replace(disk, path) != null) {
                data.lookFor(path);
            }
        } catch (IOException e) {
            LOG.error("{} answers again, but cannot be used: {}", disk, e.getMessage());
        }
    }

    @Override
    public void add(String disk) throws IOException {
        String path = DirectoryNames.canonical(disk);
        canonical.put(disk, path);
        data.lookFor(path);
    }

    @Override
    public boolean release(String disk) {
        boolean released = data.release(
                canonical.getOrDefault(disk, disk), id -> !map.get().disks().containsKey(id));
        if (released) {
            canonical.remove(disk);
        }
        return released;
    }

    @Override
    public void noteRefused(Map<String, String> causes) {
        data.noteRefused(causes);
    }

    /** Adopts moved disks, and returns the cluster map, which shows this node's disks and their last paths. */
    private static ClusterMap adopt(DiskAdoption adoption) throws StartException, InterruptedException {
        return StartupRetry.until("can't read the cluster map: no metaserver answers", () -> {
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
        StartupRetry.until("can't read the cluster map: no metaserver answers", () -> {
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

    /**
     * Registers the dataserver, and waits without a limit. No registration is accepted during a restore, which lists
     * the disks and may take hours.
     */
    private static void register(NodeRegistration registration, Node self) throws StartException, InterruptedException {
        StartupRetry.indefinitely(
                "not registered yet: no metaserver answers, or the metadata are being restored", () -> {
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
        return "chunks on " + reachedAt + " admin on " + admin;
    }

    @Override
    public void close() {
        resources.close();
    }
}
