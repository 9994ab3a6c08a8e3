package io.coffer.deploy.single;

import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.io.CloseStack;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.relay.Relay;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.repair.RepairEngine;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.hardware.OwnDrives;
import io.coffer.deploy.observe.QuietLog;
import io.coffer.deploy.observe.TraceSender;
import io.coffer.deploy.role.ConfiguredDisks;
import io.coffer.deploy.role.DataserverRole;
import io.coffer.deploy.role.DeclaredStart;
import io.coffer.deploy.role.EncryptionRoots;
import io.coffer.deploy.role.GatewayEndpoints;
import io.coffer.deploy.role.GatewayRole;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.deploy.role.MetaserverRole;
import io.coffer.deploy.role.RenewalWork;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.access.identity.RootPairs;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.server.ListeningPorts;
import io.coffer.gateway.store.kms.KeyStoreException;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.background.ClusterBootstrap;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process {@code coffer server}: a single-node deployment that runs all three roles, connected by direct calls. {@link #start} opens them from
 * the disks up, and {@link #close} closes them in reverse order.
 */
public final class CofferServer implements AutoCloseable, ConfiguredDisks {
    private static final Logger LOG = LoggerFactory.getLogger(CofferServer.class);

    /** The wait for the first copies of the metadata. A new store has few metadata, so a disk that takes longer has a problem. */
    private static final Duration FIRST_COPIES = Duration.ofSeconds(20);

    private static final String LOCATION = "site/rack/node";

    private final CloseStack resources = new CloseStack();
    private final ServerConfig config;

    /** The configured directories, and those that were added since. */
    private final List<String> paths;

    private final GatewayRole gateway;
    private final GatewayEndpoints endpoints;
    private final RootCredentials root;
    private final MetaServer metadata;
    private final String metadataDirectory;
    private final StoreDirectories directories;
    private final List<AbsentDirectory> hung;
    private final DataServer data;
    private final AuditTrail auditTrail;
    private final LiveClusterKey key;
    private final DirectoryDrains drains;
    private final StoreRenewal renewal;

    /** Whether this start is a failover that found no other directory. A further failover for a drain would then find none either. */
    private final boolean stayed;

    private volatile boolean closing;

    private CofferServer(
            ServerConfig config, Map<String, String> environment, AcceptedLosses accepted, Optional<Failover> failover)
            throws Exception {
        this.config = config;
        this.paths = new CopyOnWriteArrayList<>(config.directories());
        this.hung = AbsentDirectory.among(
                config.directories(), failover.map(Failover::hung).orElse(List.of()));
        this.directories = StoreDirectories.without(hung, config.directories());
        AbsentDirectory.without(hung, paths).stream()
                .filter(path ->
                        directories.all().stream().noneMatch(used -> used.path().equals(path)))
                .forEach(path -> hung.add(AbsentDirectory.failing(path)));
        if (failover.isPresent()) {
            failover.get().choose(directories);
        } else {
            directories.requireQuorum(accepted.olderMetadata());
        }
        SecureRandom secure = new SecureRandom();
        boolean started = false;
        Optional<RootCredentials> madeRoot = Optional.empty();
        boolean isNew = directories.isNew();
        try (QuietLog quiet = QuietLog.ofStart(isNew)) {
            resources.add(TraceSender.start(
                    config.tracing(), "coffer-server", config.s3().address().toString()));
            // A change to other metadata must not depend on a file that may have been edited since the start.
            DeclaredStart declared = DeclaredStart.read(failover.isEmpty() ? config.declaredState() : "", environment);
            if (failover.isEmpty()) {
                StartChecks.requirePossible(config, environment, directories, secure);
            }
            if (isNew) {
                LOG.info(
                        "making a new store in {}: this takes some seconds",
                        config.directories().stream()
                                .map(directory -> new File(directory).getAbsolutePath())
                                .collect(Collectors.joining(", ")));
            } else {
                MetadataMarks.check(directories, accepted.olderMetadata());
            }
            if (failover.isEmpty()) {
                StoreMigration.requireDone(directories, paths);
            }
            StoreDirectory.Identity identity = directories.identity(UUID::randomUUID);
            MetaServer meta = resources.add(
                    StoreMetadata.open(config.recovery(), directories, identity, accepted.olderMetadata(), failover));
            this.metadata = meta;
            if (!isNew) {
                StoreMigration.requireDone(meta, paths);
            }
            StoreMetadata.warnOfTimeAhead(meta);
            this.metadataDirectory = directories.first().path();
            if (directories.all().size() > 1) {
                LOG.info("the metadata in {} are in use", metadataDirectory);
            }
            this.stayed = failover.map(Failover::failed).equals(Optional.of(metadataDirectory));
            Optional<String> systemPlace = KeyPlaces.systemPlace(environment, identity.cluster());
            FoundKeys found = FoundKeys.in(directories.all(), systemPlace);
            StoreKeys storeKeys = openKeys(found, environment, accepted, failover.map(Failover::key), secure);
            this.key = storeKeys.live();
            RootKeys roots = EncryptionRoots.of(config.encryption(), key, RootKeys.Origin.SINGLE_NODE, secure);
            this.root = storeKeys.findRoot(environment, meta.client(), secure);
            madeRoot = madeCredentials().filter(_ -> isNew);

            RoleContext context = RoleContext.open(
                    identity.cluster(),
                    identity.node(),
                    meta.client(),
                    WallClock.SYSTEM,
                    secure,
                    meta.scheduler(),
                    resources);
            DataserverRole dataserver = new DataserverRole(context);
            SystemGroup group = dataserver.systemGroup();
            List<String> disks = directories.all().stream()
                    .map(directory -> directory.pathOf(StoreDirectory.DISK))
                    .toList();
            DataServer data = dataserver.open(
                    new DataserverRole.Disks(disks, group.map(), true),
                    config.storage().scrubPeriod(),
                    config.storage().indexDirectory());
            this.data = data;
            failover.map(Failover::returns).ifPresent(data::continueFrom);
            ChunkStores stores = node -> node.equals(identity.node()) ? Optional.of(data.chunks()) : Optional.empty();
            int classed = classedDirectories(group.map(), disks);
            int usable = usableDirectories(group.map(), classed);
            List<String> drives = StoreProtection.drives(disks, group.map(), data.disks());
            StoreProtection protection = new StoreProtection(
                    meta.client(), config.storage().protection(), usable, drives, classed > 0, directories.isNew());
            String policy = protection.scheme().toString();
            CustodyRecord custody =
                    new CustodyRecord(meta.client(), group.map().disks().keySet());
            ClusterBootstrap.Ready ready = new ClusterBootstrap(meta.client(), WallClock.SYSTEM, secure)
                    .run(identity.cluster(), node(identity), data.disks(), policy);
            data.chunks().refuseChanges(false);
            protection.note();
            LOG.info(
                    "{}",
                    StoreProtection.describe(
                            protection.scheme(), usable, ready.map().volumes().values(), data.disks()));

            this.drains = new DirectoryDrains(meta, directories.first(), paths::size);
            KeyKeeper.Store store = new KeyKeeper.Store(meta, data, directories, identity.cluster());
            KeyKeeper keeper = new KeyKeeper(
                    store,
                    new KeyPlaces(storeKeys, found, systemPlace, custody.lastGeneration(), secure),
                    custody,
                    drains,
                    protection.scheme().losses());
            storeKey(keeper, storeKeys, isNew || accepted.lostKey());

            // Existing stores have their audit log inside the metadata directory.
            FileSystem home = directories.first().existing(StoreDirectory.META);
            AuditLogCopies audit = resources.add(new AuditLogCopies(home));
            this.gateway = new GatewayRole(
                    context,
                    config.gateway(),
                    new GatewayRole.Dependencies(
                            stores,
                            () -> ClusterMap.EMPTY,
                            policy,
                            key,
                            roots,
                            home,
                            Relay.NONE,
                            Optional::empty,
                            this::prepareRenewal),
                    new GatewayRole.Health(
                            () -> MetaserverRole.notReady(meta).or(declared::notReady), drains::hasAllCopies));
            this.auditTrail = gateway.audit();
            auditTrail.mirrorWith(audit::follow);
            offerRoot(gateway.gateway().rootPairs(), ready.root().id(), storeKeys);
            if (accepted.lostKey()) {
                replaceLostKeys();
            }
            context.metrics().observeMap(gateway::map);
            OwnDrives.serve(gateway.gateway().peers(), data.chunkStore()::workingDisks);
            dataserver.startJobs(
                    data,
                    stores,
                    gateway::map,
                    RepairEngine.Pace.forDisks(
                            data.disks().size(),
                            0,
                            config.storage().crossCheckPeriod(),
                            RepairEngine.Pace.DEFAULT_MOVE_PERCENT));
            resources.add(meta.scheduler().start(new MetadataSpaceReclaimer(data::disks, meta::giveBackSpace).job()));
            MetaserverRole metaserver = new MetaserverRole(context, meta, gateway::map);
            metaserver.startJobs(
                    stores,
                    new MetaserverRole.Settings(
                            policy,
                            config.lifecycle(),
                            config.backup(),
                            config.storage().scrubPeriod()));

            MetadataCopies copies = resources.add(MetadataCopies.start(store, storeKeys, keeper, drains, audit));
            if (directories.isNew()) {
                copies.awaitAll(FIRST_COPIES);
            }
            resources.add(MetadataMarks.start(meta, directories.all()));
            directories.founded();
            metaserver.startBackups(gateway, paths, storeKeys::belongings, StoreRestore::verify);
            this.renewal = new StoreRenewal(context, storeKeys, copies, new RenewalWork(gateway.gateway()));
            this.endpoints = gateway.listen(storeKeys.files(), AbsentDirectory::withDeadline);
            resources.add(context.scheduler().start(renewal.job()));
            declared.apply(context, gateway.gateway(), key.get());
            gateway.logStartNotes();
            // This comes last, because a failed start is repeated with the same audit records.
            failover.map(Failover::audit).ifPresent(auditTrail::continueFrom);
            started = true;
        } finally {
            if (!started) {
                close();
                // Nobody was shown the key pair: the next start makes another one.
                madeRoot.ifPresent(made ->
                        directories.all().forEach(directory -> made.forget(directory.existing(StoreDirectory.KEYS))));
                directories.undoFounding();
            }
        }
    }

    /**
     * Offers the start's key pair to the root account. A directory that was away during a renewal may have brought the
     * former pair, whose file is then replaced with the current pair.
     */
    private void offerRoot(RootPairs pairs, AccountId account, StoreKeys keys)
            throws RefusedException, RequestException, IOException {
        if (pairs.offer(account, root.accessKey(), root.secretKey())) {
            keys.noteRoot(root);
            return;
        }
        Optional<RootCredentials> kept =
                KeyFiles.read(keys.files(), RootCredentials.FILE).flatMap(RootCredentials::parse);
        if (kept.isPresent() && pairs.isEnded(kept.get().secretKey())) {
            KeyChecks.currentRoot(metadata.client(), key.get()).ifPresent(keys::noteRoot);
        }
    }

    private RenewalDesk.Prepared prepareRenewal(List<Renewal.Member> trusted) throws IOException {
        return renewal.prepare(trusted);
    }

    private StoreKeys openKeys(
            FoundKeys found,
            Map<String, String> environment,
            AcceptedLosses accepted,
            Optional<ClusterKey> known,
            SecureRandom random)
            throws StartException, IOException, RequestException {
        StoreDirectory holder = directories.first();
        String settings = config + " " + environment.values();
        StoreKeys.Start start = new StoreKeys.Start(
                holder,
                directories.all().stream().filter(other -> other != holder).toList(),
                found,
                name -> settings.contains(StoreDirectory.KEYS + "/" + name),
                CustodyRecord.neededVersion(metadata.client()));
        if (directories.isNew()) {
            return StoreKeys.withNewKey(start, ClusterKey.make(random));
        }
        KeyChecks checks = KeyChecks.ofRunning(metadata.client());
        return accepted.lostKey()
                ? StoreKeys.chooseAcceptingLoss(start, checks, random)
                : StoreKeys.choose(start, known, checks);
    }

    /** @param mayBeNew whether the key may exist only in memory, so that nothing may be sealed with it until it is stored */
    private static void storeKey(KeyKeeper keeper, StoreKeys keys, boolean mayBeNew) throws IOException {
        boolean stored = false;
        try {
            keeper.keep();
            stored = true;
            keys.repair();
            keys.warnOfPlainFiles();
        } catch (IOException e) {
            if (mayBeNew && !stored) {
                throw e;
            }
            LOG.warn("the keys cannot be brought up to date: {}", e.getMessage());
        }
    }

    /**
     * Starts a store and returns when it can serve.
     *
     * @param accepted losses that the operator cannot undo, and that do not stop the start
     * @throws StartException with a one-line reason if the store cannot start; nothing is left running
     */
    public static CofferServer start(ServerConfig config, Map<String, String> environment, AcceptedLosses accepted)
            throws StartException, InterruptedException {
        return start(config, environment, accepted, Optional.empty());
    }

    private void replaceLostKeys() throws StartException {
        try {
            gateway.gateway().keyStore().takeover().replaceLost();
        } catch (RequestException | KeyStoreException e) {
            throw new StartException("can't replace the lost master keys: " + e.getMessage(), e);
        }
    }

    private static CofferServer start(
            ServerConfig config, Map<String, String> environment, AcceptedLosses accepted, Optional<Failover> failover)
            throws StartException, InterruptedException {
        try {
            return new CofferServer(config, environment, accepted, failover);
        } catch (StartException | InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            LOG.debug("the start failed", e);
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Whether the metadata in use are damaged or their disk has failed, and either another directory has all of them or their drive has gone and may return. */
    public boolean canGoOnElsewhere() throws InterruptedException {
        boolean failed = StoreMetadata.hasFailedDisk(metadata);
        return (failed
                        ? metadata.hasCopy() || data.hasLost(directories.first().pathOf(StoreDirectory.DISK))
                        : metadata.hasBetterCopy())
                // This is checked last, because groups that are being closed look like failed ones.
                && !closing;
    }

    /** Whether the directory whose metadata are in use is drained, and the store must go on with another one before it can be erased. */
    public boolean leavesDrainedDirectory() {
        return !stayed && drains.awaitsFailover() && !closing;
    }

    /** If the disk of the metadata in use has hung for long and another directory has them all, closes the store without waiting for that disk. */
    public boolean closeIfHung() throws IOException, InterruptedException {
        if (closing || !metadata.abandonHungDisk() || closing) {
            return false;
        }
        LOG.error("the disk of the metadata in use does not answer: starting again without {}", metadataDirectory);
        resources.remove(metadata);
        closeForFailover();
        hung.add(AbsentDirectory.leave(directories, metadata, data));
        return true;
    }

    /** Opens the disks of the directories that had hung or failed and answer again, and gives them a new copy of the metadata. */
    public void takeBackHung() {
        for (AbsentDirectory one : List.copyOf(hung)) {
            directories.takeBack(one).ifPresent(directory -> {
                hung.remove(one);
                use(directory);
            });
        }
    }

    /** Makes an empty directory a disk, and gives it a copy of the metadata. */
    @Override
    public void add(String path) throws IOException {
        use(directories.add(path));
        paths.add(path);
    }

    /** Never releases a directory. It also has a copy of the metadata, so it stays until the next start. */
    @Override
    public boolean release(String path) {
        return false;
    }

    @Override
    public void noteRefused(Map<String, String> causes) {
        data.noteRefused(causes);
    }

    private void use(StoreDirectory directory) {
        data.lookFor(directory.pathOf(StoreDirectory.DISK));
    }

    /** Starts a store in the place of this one, which was closed, at the same addresses and with the metadata of another directory. If none has them, it waits for their drives. */
    public CofferServer startElsewhere(Map<String, String> environment) throws StartException, InterruptedException {
        ServerConfig same = config.withDirectories(paths)
                .withS3(new HostPort(config.s3().address().host(), s3().getPort()))
                .withAdmin(new HostPort(config.admin().address().host(), admin().getPort()));
        Failover failover = new Failover(
                metadataDirectory, metadata.copySet().complete(), data.returns(), hung, auditTrail, key.get());
        return failover.startWhenPossible(
                paths, () -> start(same, environment, AcceptedLosses.NONE, Optional.of(failover)));
    }

    /**
     * Waits until repair has compared the volume members, which every start marks as behind. The store serves meanwhile, but its status
     * would report a healthy store as {@code AT_RISK}.
     */
    public void awaitFirstComparison(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!closing
                && deadline - System.nanoTime() > 0
                && metadata.storedMap().filter(CofferServer::awaitsComparison).isPresent()) {
            Thread.sleep(50);
        }
    }

    private static boolean awaitsComparison(ClusterMap map) {
        return map.volumes().values().stream()
                .flatMap(volume -> volume.members().stream())
                .anyMatch(member -> !member.isCurrent() && map.answers(member.location()));
    }

    public URI s3() {
        return endpoints.s3();
    }

    public URI admin() {
        return endpoints.admin();
    }

    /** All its addresses, for people and scripts. */
    public String describeEndpoints() {
        return endpoints.describe();
    }

    /** The root account's key pair if this start has generated it, so that it is shown once. */
    public Optional<RootCredentials> madeCredentials() {
        return root.made() ? Optional.of(root) : Optional.empty();
    }

    /** Finishes the requests in flight, then stops everything. */
    @Override
    public void close() {
        closing = true;
        resources.close();
    }

    /** Closes the store, but leaves the ports for clients open, so that connections wait for {@link #startElsewhere}. */
    public void closeForFailover() {
        ListeningPorts.CLIENTS.keep();
        gateway.gateway().stopWaitingForMetadata();
        close();
    }

    /** The number of configured directories outside the default class. The classes of absent directories come from the map. */
    private int classedDirectories(ClusterMap map, List<String> answering) {
        Map<String, DiskClass> byPath = new HashMap<>();
        map.disks().values().forEach(disk -> byPath.put(disk.path(), disk.diskClass()));
        data.disks().forEach(disk -> byPath.put(disk.path(), disk.diskClass()));
        return (int) Stream.concat(
                        answering.stream(),
                        paths.stream().map(path -> new File(path, StoreDirectory.DISK).getAbsolutePath()))
                .distinct()
                .filter(path -> !byPath.getOrDefault(path, DiskClass.DEFAULT).isDefault())
                .count();
    }

    /**
     * The number of directories that decides the default scheme. An empty mount point or a disk of another class must
     * not raise the number of copies, which would stop the start, nor lower the number that the store has had.
     */
    private int usableDirectories(ClusterMap map, int classed) {
        int given = config.directories().size();
        int unmounted = (int)
                directories.all().stream().filter(StoreDirectory::awaitsMount).count();
        int widest = map.volumes().values().stream()
                .filter(volume -> VolumeKind.of(volume).diskClass().isDefault())
                .mapToInt(volume -> volume.scheme().width())
                .max()
                .orElse(1);
        return Math.min(given, Math.max(given - classed - unmounted, widest));
    }

    /** The store's entry on its own cluster map. */
    static Node node(StoreDirectory.Identity identity) {
        return new Node(identity.node(), LOCATION, "");
    }
}
