package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BoundValue;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.SoleWriterTarget;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.backup.DiskCopy;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.ClusterRestore;
import io.coffer.deploy.node.DataserverProcess;
import io.coffer.deploy.node.JoinedNode;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedNodeExit;
import io.coffer.deploy.node.SurvivingDataservers;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.join.AuthorityDocument;
import io.coffer.metaserver.join.RecoveryAdmission;
import io.coffer.metaserver.restore.RestoredMetadata;
import io.coffer.metaserver.rpc.JoinService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The work of {@code coffer recover} on a stopped host. It stands in for the metaservers, admits the other hosts, restores the newest state, and
 * leaves it to this host's metaserver. No stored object changes before the operator has agreed. Used by one thread.
 */
public final class ClusterRecovery {
    /** The directory for the work that must outlast an interruption, in that of the metaserver. */
    private static final String WORK = "recovery";

    private static final String SURVIVOR = "survivor";

    /** A host that comes later must not need an approval either. */
    private static final Duration LINE_LIFE = Duration.ofDays(1);

    private static final int LISTED = 10;
    private static final int MAX_PLACE = 1024;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final CombinedConfig config;
    private final Sources sources;
    private final Operator operator;
    private final ReturningHost host;
    private final FileSystem directory;
    private final SecureRandom random = new SecureRandom();

    /** The person or program that runs the command. */
    public interface Operator {
        void tell(String line);

        /** Is told the line for the other hosts as soon as it works. */
        void invite(JoinLine line) throws IOException;

        /** Throws unless the operator accepts the losses that were told. */
        void confirm() throws IOException;
    }

    /**
     * The outcome.
     *
     * @param summary as {@link RestoreSource#result} has it
     * @param steps the sentences that name the remaining work of the operator
     * @param hosts the names of the hosts that have taken part
     */
    public record Recovered(String source, Map<String, Object> summary, List<String> steps, List<String> hosts) {}

    public ClusterRecovery(CombinedConfig config, Sources sources, Operator operator) throws IOException {
        this.config = config;
        this.sources = sources;
        this.operator = operator;
        this.host = new ReturningHost(config, operator::tell);
        this.directory = config.metaserver().node().files();
        if (!config.process().roles().contains(Node.Role.METASERVER)) {
            throw new BackupException("this host runs no metaserver: run this command on one that does");
        }
    }

    public ReturningHost host() {
        return host;
    }

    /** The sealed seeds on this host's disks. */
    public List<SortedMap<Long, ByteBuffer>> seeds() throws IOException {
        List<SortedMap<Long, ByteBuffer>> seeds = new ArrayList<>();
        for (String disk : host.disks().keySet()) {
            seeds.add(DiskSeeds.read(RealFileSystem.at(disk)));
        }
        return seeds;
    }

    /** Whether this host has metadata, or has set them aside in an interrupted run. */
    public boolean hasSurvivor() throws IOException {
        return MetadataRestore.isInUse(directory.subdirectory(MetaserverProcess.META))
                || directory.exists(WORK + "/" + SURVIVOR);
    }

    /**
     * @param known empty if only the other sources can supply it
     * @param patience see {@link HostWait#await}
     */
    public Recovered run(Optional<Seed> known, Optional<Duration> patience)
            throws IOException, StartException, JoinException, InterruptedException {
        host.requireStopped();
        try (FileSystem.Lock _ = directory.lock(JoinedNode.LOCK)) {
            FileSystem work = directory.subdirectory(WORK);
            FormerMetaserver former = new FormerMetaserver(config.metaserver().node(), operator::tell);
            former.export((cluster, _, millis) -> BackupRepository.open(
                    new SoleWriterTarget(new DirectoryTarget(work.subdirectory(SURVIVOR)), DiskCopy.PIECE_BYTES),
                    BackupKey.NONE,
                    new BackupOwner(cluster, cluster.value()),
                    () -> millis));
            sources.addSurvivor(work.subdirectory(SURVIVOR));
            // The hosts must not go back to the secrets from before a renewal while a later state is at hand.
            boolean isKnown = known.isPresent() && !sources.hasOutgrown(known.get());
            Seed seed = isKnown ? known.get() : SourceSeed.of(sources, work);
            if (!isKnown) {
                ServingCheck.refuseIfServing(seed);
            }
            former.retire();
            try {
                Recovered recovered = gather(seed, patience);
                directory.deleteRecursively(WORK);
                return recovered;
            } catch (IOException | StartException | JoinException e) {
                var _ = putBack();
                throw e;
            }
        }
    }

    /** Gives this host its metaserver back after an interrupted run, because the others may have returned. Returns whether it has. */
    public boolean undo() throws IOException {
        if (!directory.exists(WORK + "/" + SURVIVOR)) {
            return false;
        }
        try (FileSystem.Lock _ = directory.lock(JoinedNode.LOCK)) {
            return putBack();
        } catch (AlreadyLockedException e) {
            return false;
        }
    }

    private boolean putBack() throws IOException {
        boolean isBack = directory.exists(WORK + "/" + SURVIVOR)
                && new FormerMetaserver(config.metaserver().node(), operator::tell).putBack();
        if (isBack) {
            host.acceptFormer();
            directory.deleteRecursively(WORK);
        }
        return isBack;
    }

    private Recovered gather(Seed seed, Optional<Duration> patience)
            throws IOException, StartException, JoinException, InterruptedException {
        MetaserverConfig metaserver = config.metaserver();
        NodeIdentity self = ServingCheck.identity(seed, metaserver.hosts());
        JoinLine line = new JoinLine(
                List.of(metaserver.rpc().reachedAt()),
                Invitation.make(self.authority(), random).forRecovery());
        AtomicReference<HostWait> waiting = new AtomicReference<>();
        RecoveryAdmission admission = new RecoveryAdmission(
                seed,
                line,
                () -> Stream.ofNullable(waiting.get())
                        .flatMap(wait -> wait.present().keySet().stream())
                        .toList(),
                WallClock.SYSTEM);
        try (SurvivingDataservers dataservers = new SurvivingDataservers(
                new ClusterIdReply(self.cluster(), seed.clusterVersion(), Map.of()),
                seed.map(),
                self,
                metaserver.rpc().address(),
                List.of(new JoinService(admission, Ticker.SYSTEM)),
                operator::tell)) {
            host.admitOthers(
                    line, RecoveryAdmission.back(seed, config.process().node().name(), host.past(), _ -> true));
            host.remember(line.metaservers());
            ServingCheck former = new ServingCheck(self, seed.map());
            Supplier<List<Node>> running =
                    () -> former.running(line.metaservers().getFirst().toString());
            HostWait wait = new HostWait(seed, dataservers, admission, running, operator::tell);
            waiting.set(wait);
            FutureTask<?> own = new FutureTask<>(this::serveOwnDisks);
            Thread starter = Thread.ofPlatform().name("start-dataserver").start(own);
            try {
                operator.invite(line);
                wait.await(patience, own, config.dataserver().node().name());
                admission.endForDisks();
                sources.addDisks(dataservers, wait.present());
                if (wait.missingDisks() >= seed.copies()) {
                    operator.tell("WARNING: " + wait.missingDisks()
                            + " disks are missing, and may have a newer backup than those that are here.");
                }
                if (2 * (admission.admitted(Node.Role.METASERVER).size() + 1)
                                < seed.metaservers().size()
                        && wait.missingDisks() > 0) {
                    operator.tell(
                            "WARNING: Most former metaservers may be on the absent hosts. Keep clients away from each of those until the line has run there.");
                }
                return restoreNewest(new Hosts(
                        seed,
                        self,
                        line,
                        dataservers,
                        wait.present(),
                        admission.admitted(Node.Role.DATASERVER),
                        running,
                        seed.map().bucketGroups().stream().anyMatch(GroupId::isForked)));
            } finally {
                starter.interrupt();
                starter.join(STOP_TIMEOUT);
            }
        }
    }

    /** The start of a dataserver serves its disks, and then waits for a registration until it is interrupted. */
    private boolean serveOwnDisks() throws StartException, IOException, InterruptedException {
        if (!host.usableDisks().isEmpty()) {
            ProcessEnvironment environment =
                    new ProcessEnvironment(Map.of(), WallClock.SYSTEM, new RemovedNodeExit(() -> {}));
            DataserverProcess.start(config.dataserver().withDisks(host.usableDisks()), environment)
                    .close();
        }
        return true;
    }

    /**
     * The new metaserver and the hosts that it has gathered.
     *
     * @param admitted the dataservers that have got a certificate, by their names, also those that have not started
     * @param running finds the former metaservers that answer
     */
    private record Hosts(
            Seed seed,
            NodeIdentity self,
            JoinLine line,
            SurvivingDataservers dataservers,
            Map<Node, List<DiskStatus>> present,
            Map<String, NodeId> admitted,
            Supplier<List<Node>> running,

            boolean hasSplits) {}

    private Recovered restoreNewest(Hosts hosts) throws IOException, StartException {
        List<Source> ordered = sources.newestFirst(hosts.hasSplits).stream()
                .filter(source -> {
                    boolean own = source.backup().summary().cluster().equals(hosts.self.cluster());
                    if (!own) {
                        operator.tell(source.label() + " is of another cluster than the disks.");
                    }
                    return own;
                })
                .toList();
        operator.tell("\nSources of metadata, the newest first");
        ordered.stream()
                .map(source -> "  " + source.time() + "  " + source.label())
                .distinct()
                .limit(LISTED)
                .forEach(operator::tell);
        for (Source source : ordered) {
            if (source.clusterKey()
                    .filter(key -> !hosts.seed.openClusterKey().versions().containsAll(key.versions()))
                    .isPresent()) {
                throw new BackupException(
                        source.label()
                                + " is from a renewal of the secrets that this host knows nothing of: run this command on another host, or with another recovery key");
            }
            try (MetadataRestore restore = MetadataRestore.begin(directory.subdirectory(MetaserverProcess.META))) {
                return restore(source, restore, hosts);
            } catch (DamagedException | DamagedFileException e) {
                operator.tell("The next source is tried, because " + source.label() + " is damaged: " + e.getMessage());
            } catch (RefusedException e) {
                throw new StartException("the metadata in " + source.label() + " cannot be used: " + e.getMessage(), e);
            }
        }
        throw new BackupException(
                "these hosts have no intact backup of the metadata: bring further disks, or name an outside backup with --from"
                        + (sources.hasUnopened()
                                ? ". The disks have one under another recovery key: if this key had only just replaced that one, use the earlier key with --skip-later-backup"
                                : ""));
    }

    private Recovered restore(Source source, MetadataRestore restore, Hosts hosts)
            throws IOException, StartException, RefusedException {
        operator.tell("\nTaking " + source.label() + ".");
        RestoreSource backup = new RestoreSource(source.target(), source.backup(), operator::tell);
        Optional<RootCredentials> root;
        Map<GroupId, LogPosition> positions;
        List<String> steps;
        List<String> names;
        ClusterKey clusterKey = hosts.seed.openClusterKey();
        try (RestoredMetadata states = backup.unpack(restore)) {
            root = ClusterRestore.Secrets.of(backup, states, random).root();
            ClusterMap before = states.map();
            ByteBuffer notes = SourceSeed.value(states, ValueNames.BACKUP_NOTES);
            steps = remainingSteps(states, backup, clusterKey);
            names = names(before, hosts);
            hosts.dataservers.survey(states.survey(), hosts.present.keySet());
            positions = backup.renew(
                    states, Optional.of(ClusterRestore.founder(config.metaserver(), hosts.self)), clusterKey);
            keepAuthority(states, hosts.seed);
            MissingHardware missing = new MissingHardware(before, hosts.present, hosts.admitted);
            if (!missing.gatewayHosts().isEmpty()) {
                steps.add(
                        "These hosts without disks are in no status until the line has run there, with --roles gateway if they are reinstalled: "
                                + String.join(", ", missing.gatewayHosts()));
            }
            int awaited = missing.dismiss(states, backup.lostVersions() == 0);
            if (awaited > 0) {
                if (backup.lostVersions() > 0) {
                    operator.tell(
                            "The lost objects may be on the disks that are missing. If you can bring those, answer no.");
                }
                steps.add("Disks that are still missing: " + awaited
                        + ". Bring them back, or declare each lost with 'coffer admin disk lost'.");
            }
            long now = WallClock.SYSTEM.millis();
            Invitation token = hosts.line.token();
            states.tell(new ClusterCommand.CreateToken(
                    token.id(),
                    Node.Role.METASERVER,
                    ByteBuffer.wrap(token.secretHash()),
                    now + LINE_LIFE.toMillis(),
                    true));
            keepKey(states, clusterKey, now);
            if (!sources.isOutside(source)) {
                // This state does not count as an outside backup.
                long last = notes.hasRemaining() ? BackupNotes.decode(notes).lastMillis() : 0;
                states.replace(ValueNames.BACKUP_NOTES, new BackupNotes(UUID.randomUUID(), last).encode());
            }
        }
        operator.tell("Every change after " + source.time() + " will be lost.");
        if (source.isSurvivor() && hosts.hasSplits) {
            operator.tell(
                    "WARNING: An object that was being renamed in a split bucket at that moment may be lost without being listed.");
        }
        if (backup.migration().isDue()) {
            backup.migration().lines().forEach(operator::tell);
        }
        operator.confirm();
        List<Node> returned = hosts.running.get();
        if (!returned.isEmpty()) {
            throw new BackupException(returned.getFirst().label()
                    + " has started meanwhile, so the recovery has changed no object. Run this command again");
        }
        host.refuse(hosts.seed.metaservers());
        ClusterRestore.install(config.metaserver(), restore, hosts.self, clusterKey, root, positions);
        host.stopAwaiting();
        return new Recovered(source.label(), backup.result(), steps, names);
    }

    /** The hosts have certificates of the seed's authority, which a state from before a renewal does not know. */
    private void keepAuthority(RestoredMetadata states, Seed seed) throws IOException, RefusedException {
        LiveClusterKey key = new LiveClusterKey(seed.openClusterKey());
        try {
            new AuthorityDocument(states.systemClient(), key, WallClock.SYSTEM, random)
                    .replace(seed.openAuthority(), key.sealer(random).newestOnly());
        } catch (MetadataUnavailableException e) {
            throw new IOException("the certificate authority cannot be stored: " + e.getMessage(), e);
        }
    }

    /** This host, and those whose disks are here. */
    private List<String> names(ClusterMap before, Hosts hosts) throws IOException {
        Set<String> here = Stream.concat(
                        hosts.present.keySet().stream(),
                        Stream.of(ClusterRestore.founder(config.metaserver(), hosts.self)))
                .map(Host::locationOf)
                .collect(Collectors.toSet());
        Map<String, String> names = Host.names(
                Stream.concat(here.stream(), before.nodes().values().stream().map(Host::locationOf))
                        .collect(Collectors.toSet()));
        return here.stream()
                .map(location -> names.getOrDefault(location, location))
                .sorted()
                .toList();
    }

    /** The key that the operator has just used opens the next backups too, whichever one the restored state had. */
    private void keepKey(RestoredMetadata states, ClusterKey clusterKey, long nowMillis) throws RefusedException {
        Optional<RecoveryKey> key = sources.provenKey(clusterKey);
        if (key.isPresent()) {
            states.replace(
                    ValueNames.RECOVERY_KEYS,
                    RecoveryKeys.recovered(key.get(), sources.highestGeneration(), nowMillis)
                            .seal(clusterKey.sealer(random).newestOnly()));
        }
    }

    /** Other stores cannot tell a recovered cluster from a former one that still runs, so an operator must vouch for it. */
    private List<String> remainingSteps(RestoredMetadata states, RestoreSource backup, ClusterKey clusterKey)
            throws BackupException {
        List<String> steps = new ArrayList<>();
        if (!backup.clusterKey().newest().equals(clusterKey.newest()) || sources.hasSkipped()) {
            steps.add(
                    "If the secrets were renewed after this state, the earlier root key and access keys work again: renew the secrets again.");
        }
        if (wasRenewing(states)) {
            steps.add(
                    "A renewal of the secrets had not finished in this state, and does not continue: begin it again.");
        }
        ByteBuffer jobs = SourceSeed.value(states, ValueNames.BACKUP_JOBS);
        if (jobs.hasRemaining()) {
            Optional.of(BoundValue.open(jobs, clusterKey.sealer(random), BackupAgenda::open))
                    .filter(bound -> !bound.isPaused())
                    .flatMap(bound -> bound.value().schedule())
                    .ifPresent(schedule -> steps.add("The outside backups in "
                            + Redaction.forLog(schedule.order().location(), MAX_PLACE)
                            + " resume after 'coffer admin backup now --take-over'."));
        }
        if (SourceSeed.value(states, ValueNames.TIER_STATES).hasRemaining()) {
            steps.add(
                    "Remote tiers are only read until you take them over: see docs/operate/restore.md#after-a-restore.");
        }
        if (SourceSeed.value(states, ValueNames.PAIR).hasRemaining()) {
            steps.add("If this cluster is paired, repeat 'coffer admin pair start'.");
        }
        return steps;
    }

    private static boolean wasRenewing(RestoredMetadata states) {
        ByteBuffer stored = SourceSeed.value(states, ValueNames.RENEWAL);
        try {
            return stored.hasRemaining() && Renewal.decode(stored).isRunning();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
