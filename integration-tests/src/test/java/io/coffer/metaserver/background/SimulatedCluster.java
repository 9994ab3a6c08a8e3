package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.SiteTerm;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.cluster.BehindReply;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.metadata.cluster.VolumeReply;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.placement.VolumePlan;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.feature.health.Redundancy;
import io.coffer.metaserver.background.node.DiskReporter;
import io.coffer.metaserver.background.node.MaintenanceWatch;
import io.coffer.metaserver.background.reclaim.BackupHold;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import io.coffer.metaserver.background.reclaim.Chunks;
import io.coffer.metaserver.background.reclaim.OrphanCollector;
import io.coffer.metaserver.background.reclaim.OrphanNotes;
import io.coffer.metaserver.background.reclaim.PartReleaser;
import io.coffer.metaserver.background.reclaim.ReclaimLimits;
import io.coffer.metaserver.background.reclaim.Reclaimer;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.volume.MemberReplacer;
import io.coffer.metaserver.background.volume.Rebalancer;
import io.coffer.metaserver.background.volume.Sightings;
import io.coffer.metaserver.background.volume.UnusedVolumes;
import io.coffer.metaserver.background.volume.VolumeJobLimits;
import io.coffer.metaserver.background.volume.VolumeKeeper;
import io.coffer.metaserver.background.volume.WantedVolumes;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Dataservers in racks, the metadata, and the metaserver's steps that decide; all on the caller's thread. */
final class SimulatedCluster implements ChunkStores, AutoCloseable {
    static final AccountId OWNER = new AccountId("000000000001");
    static final DiskClass FLASH = new DiskClass("flash");

    /** The first half of the ids of flash disks. */
    static final long FLASH_IDS = 4;

    static final Duration LOST_AFTER = Duration.ofMinutes(5);

    /** The volumes of each kind, in runs that keep to few volumes so that writes and repairs meet often. */
    private static final int FEW_VOLUMES = 3;

    private static final long SMALLEST_DISK_BYTES = 1L << 30;

    final Random random;
    final SimulatedNetwork network;
    final ProtectionPolicy policy;
    final Flaw flaw;
    final MemoryMetadata metadata;
    final Bucket bucket;
    final Ledger ledger;
    final SlowSpells slowSpells = new SlowSpells(this);
    final List<SimulatedNode> nodes = new ArrayList<>();

    private final Map<NodeId, SimulatedNode> nodesById = new HashMap<>();
    private final boolean fewVolumes;
    private final Calls calls;
    private final MaintenanceWatch maintenance;
    private final DiskReporter reporter;
    private final VolumeKeeper keeper;
    private final UnusedVolumes unused;
    private final Sightings closed;
    private final MemberReplacer replacer;
    private final Rebalancer rebalancer;
    private final Reclaimer reclaimer;
    private final PartReleaser releaser;
    private final OrphanCollector orphans;
    private final OrphanNotes orphanNotes;
    private long diskNumber;

    /** Runs before the state of a node changes. The danger that ends a maintenance may be over once a later node counts as up again. */
    Runnable beforeVerdict = () -> {};

    SimulatedCluster(Random random, SimulatedNetwork network, ProtectionPolicy policy, Flaw flaw, boolean fewVolumes) {
        this.random = random;
        this.network = network;
        this.policy = policy;
        this.flaw = flaw;
        this.fewVolumes = fewVolumes;
        ManualTime time = network.time;
        metadata = new MemoryMetadata(time).upgraded();
        bucket = found();
        ledger = new Ledger(metadata, bucket, policy);
        Interceptor forgetful = (call, proceed) -> CompletableFuture.completedFuture(new BehindReply(List.of()));
        Interceptor notCreating = (call, proceed) -> CompletableFuture.completedFuture(
                new VolumeReply(((VolumeCommand.CreateVolume) call.message()).volume()));
        metadata.intercept(Interceptor.unavailable()
                .when(call -> !network.call(network.metaservers))
                .andThen(Interceptor.losingAnswers().when(call -> call.isCommand() && network.happens(25)))
                .andThen(forgetful.when(
                        call -> flaw == Flaw.NO_MARKS && call.message() instanceof VolumeCommand.MarkBehind))
                .andThen(notCreating.when(call -> fewVolumes && call.message() instanceof VolumeCommand.CreateVolume))
                .andThen(ledger));
        LedGroups groups = LedGroups.of(GroupId.ONLY_BUCKETS);
        calls = new Calls(metadata, time, random);
        maintenance = new MaintenanceWatch(calls, time, LOST_AFTER);
        Chunks chunks = new Chunks(this, Runnable::run, Duration.ZERO);
        orphanNotes = new OrphanNotes(calls);
        reporter = new DiskReporter(calls, this::statuses, groups, orphanNotes, time);
        keeper = new VolumeKeeper(calls, groups, this::statuses, time, () -> List.of(policy.name()), false);
        unused = new UnusedVolumes(calls, groups, () -> List.of(policy.name()), time);
        closed = Sightings.ofClosedVolumes(time);
        replacer = new MemberReplacer(calls, groups, this::statuses, time);
        rebalancer = new Rebalancer(calls, groups, this::statuses, time, () -> List.of(policy.name()));
        reclaimer = new Reclaimer(
                calls,
                chunks,
                groups,
                time,
                new BackupHold(calls, new BackupRetention()),
                () -> List.of(policy.name()));
        releaser = new PartReleaser(calls, groups);
        orphans = OrphanCollector.ofAll(
                calls, chunks, groups, time, ReclaimLimits.COMMIT_LIMIT.plusHours(1), orphanNotes);

        List<String> sites = policy.sites().names();
        if (policy.large() instanceof PerSiteScheme(List<SiteTerm> terms)) {
            terms.forEach(term -> populate(List.of(term.site()), term.scheme()));
        } else {
            populate(sites.isEmpty() ? List.of("site") : sites, policy.large());
        }
    }

    /** There is a rack more than a volume needs, and at least two nodes more. The racks are dealt out to the sites. */
    private void populate(List<String> sites, ProtectionScheme scheme) {
        int racks = Math.max(Math.ceilDiv(scheme.width(), mostInOneRack(scheme)), scheme.losses() + 1) + 1;
        racks = Math.ceilDiv(racks, sites.size()) * sites.size();
        for (int number = 0; number < Math.max(scheme.width() + 2, racks * mostInOneRack(scheme)); number++) {
            join(sites.get(number % sites.size()) + "/rack" + number % racks);
        }
    }

    private Bucket found() {
        metadata.execute(new ClusterCommand.InitializeCluster(new ClusterId(new UUID(3, 1))));
        metadata.execute(new AccountCommand.CreateAccount(OWNER, "0".repeat(64), "root", "", true));
        metadata.execute(new ProtectionCommand.CreatePolicy(policy));
        return metadata.given().bucket("bucket", OWNER);
    }

    /** How many members of a volume may share a rack in these clusters, which all have racks enough. */
    static int mostInOneRack(ProtectionScheme scheme) {
        return scheme.layout() instanceof ProtectionScheme.ErasureCoded code ? code.parity() : 1;
    }

    /** Adds a node, which is yet to be started. */
    void join(String rack) {
        SimulatedNode node = new SimulatedNode(this, nodes.size() + 1, rack);
        for (int disks = 1 + random.nextInt(2); disks > 0; disks--) {
            node.disks.add(newDisk(DiskClass.DEFAULT));
        }
        if (hasFlash()) {
            node.disks.add(newDisk(FLASH));
        }
        nodes.add(node);
        nodesById.put(node.self.id(), node);
    }

    boolean hasFlash() {
        return policy.smallClass().equals(FLASH);
    }

    /** A disk of one of three sizes, none of which a run fills without a shortage. */
    SimulatedChunks.Content newDisk(DiskClass diskClass) {
        return newDisk(diskClass, SMALLEST_DISK_BYTES << random.nextInt(3));
    }

    SimulatedChunks.Content newDisk(DiskClass diskClass, long size) {
        return new SimulatedChunks.Content(
                new DiskId(new UUID(diskClass.equals(FLASH) ? FLASH_IDS : 2, ++diskNumber)), size);
    }

    SimulatedNode node(NodeId id) {
        return nodesById.get(id);
    }

    SimulatedNode anyNode() {
        SimulatedNode node = nodes.get(random.nextInt(nodes.size()));
        return node.gone ? anyNode() : node;
    }

    /** The content of a disk, or null if the disk is lost. */
    SimulatedChunks.@Nullable Content content(Member.Location location) {
        return node(location.node()).disk(location.disk());
    }

    @Override
    public Optional<ChunkStore> of(NodeId id) {
        SimulatedNode node = node(id);
        return Optional.ofNullable(node.serving ? node.running : null);
    }

    private void lead(Object actor, SimulatedNetwork.Attempt attempt) {
        network.attempt(network.metaservers, actor, attempt);
    }

    void keepVolumes() {
        if (!fewVolumes) {
            lead(keeper, keeper::run);
        } else {
            keepFewVolumes();
        }
    }

    private void keepFewVolumes() {
        closed.follow(metadata.map());
        for (VolumeKind kind : WantedVolumes.kinds(metadata.map().withPolicies(List.of(policy)), List.of())) {
            ClusterMap map = metadata.map();
            List<Volume> all = map.volumes().values().stream()
                    .filter(volume -> VolumeKind.of(volume).equals(kind))
                    .toList();
            int open = (int) all.stream()
                    .filter(volume -> volume.state() == Volume.State.OPEN)
                    .count();
            List<Volume> spare = all.stream()
                    .filter(volume -> closed.hasLasted(volume.id(), VolumeJobLimits.REOPENED_AFTER))
                    .toList();
            for (Volume volume : open < FEW_VOLUMES
                    ? VolumePlan.missing(map, kind, Set.of(), spare, FEW_VOLUMES - open)
                    : List.<Volume>of()) {
                if (volume.state() == Volume.State.CLOSED) {
                    metadata.execute(new VolumeCommand.UpdateVolume(volume.with(Volume.State.OPEN), volume.epoch()));
                    network.tally.saw(Tally.Seen.VOLUME_REOPENED);
                } else {
                    metadata.execute(new VolumeCommand.CreateVolume(volume));
                }
            }
        }
    }

    void replaceMembers() {
        lead(replacer, replacer::run);
        rebalance();
    }

    void rebalance() {
        lead(rebalancer, rebalancer::run);
        if (fewVolumes) {
            keepVolumes();
        }
    }

    void deleteUnusedVolumes() {
        lead(unused, () -> {
            Step.Progress progress;
            do {
                progress = unused.run();
            } while (progress == Step.Progress.MORE);
        });
    }

    void reclaim() {
        lead(releaser, releaser::run);
        lead(reclaimer, reclaimer::run);
    }

    /** Takes steps while the reclaimer reports more work, as the scheduler does. Each step retries the postponed deletions of one volume. */
    void reclaimAll() {
        lead(releaser, releaser::run);
        lead(reclaimer, () -> {
            int steps = 2 * metadata.map().volumes().size();
            while (reclaimer.run() == Step.Progress.MORE && steps > 0) {
                steps--;
            }
        });
    }

    void collectOrphans() {
        lead(orphans, mayConflict(orphans::run));
        // With so few chunks, what broken writes leave is often more than half of a disk.
        lead(
                orphanNotes,
                mayConflict(() -> orphanNotes.change(held -> {
                    HeldOrphans allowed = held;
                    for (HeldOrphans.Item item : held.items()) {
                        allowed = allowed.allow(item.disk());
                    }
                    return allowed;
                })));
    }

    /** The collector and an operator change the same document, and the loser comes again. */
    private static SimulatedNetwork.Attempt mayConflict(SimulatedNetwork.Attempt attempt) {
        return () -> {
            try {
                attempt.run();
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.STALE_EPOCH) {
                    throw e;
                }
            }
        };
    }

    /** Does what the leader makes of heartbeats. */
    void watchNodes() {
        lead(maintenance, () -> {
            maintenance.follow(metadata.map());
            for (SimulatedNode node : List.copyOf(nodes)) {
                Node known = metadata.map().nodes().get(node.self.id());
                if (node.answers()) {
                    node.silentSinceMillis = network.time.millis();
                }
                long silent = network.time.millis() - node.silentSinceMillis;
                boolean isAwaited = silent < LOST_AFTER.toMillis()
                        || known != null && maintenance.postponesLoss(metadata.map(), known);
                Node.State state = node.answers() ? Node.State.UP : isAwaited ? Node.State.DOWN : Node.State.LOST;
                if (known != null && state != known.state()) {
                    beforeVerdict.run();
                    calls.submit(GroupId.SYSTEM, new NodeCommand.SetNodeState(node.self.id(), state));
                }
            }
        });
    }

    boolean isWatchingNodes() {
        return network.isBusy(maintenance);
    }

    void reportDisks() {
        lead(reporter, reporter::run);
    }

    private List<DiskStatus> statuses(Node known) {
        return node(known.id()).statuses();
    }

    /** Whether {@code admin status} would say that the store is healthy. */
    boolean isHealthy() {
        ClusterMap map = metadata.map();
        Supplier<RepairOutlook> repair = () -> RepairOutlook.of(
                map,
                nodes.stream().flatMap(node -> node.statuses().stream()).toList(),
                StandInBacklog.NONE.plus(metadata.ask(GroupId.ONLY_BUCKETS, new ListStandIns(null, 0))));
        return Redundancy.ofData(map, repair) == Redundancy.WHOLE;
    }

    /** Calls the disks lost that {@code repair status} names as the gone targets of moves. Returns whether there was one. */
    boolean callTargetsLost() {
        ClusterMap map = metadata.map();
        List<Disk> named = RepairOutlook.of(map, List.of(), StandInBacklog.NONE).obstacles().stream()
                .filter(obstacle -> obstacle.startsWith("members were moving"))
                .flatMap(obstacle -> map.disks().values().stream()
                        .filter(disk -> obstacle.contains(disk.id().toString())))
                .sorted(Comparator.comparing(disk -> disk.id().value()))
                .toList();
        for (Disk disk : named) {
            metadata.execute(
                    new NodeCommand.RegisterDisk(new Disk(disk.id(), disk.node(), "", Disk.State.FAILED, 0, 0), 0));
        }
        return !named.isEmpty();
    }

    void drain(SimulatedNode node, boolean draining) {
        Node known = metadata.map().nodes().get(node.self.id());
        if (known != null && known.draining() != draining) {
            metadata.execute(new NodeCommand.SetNodeDraining(node.self.id(), draining));
        }
    }

    @Override
    public void close() {
        metadata.close();
    }
}
