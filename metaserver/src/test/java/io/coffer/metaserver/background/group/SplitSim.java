package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.BackupException;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.common.unit.DataSize;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.reclaim.BackupHold;
import io.coffer.metaserver.background.reclaim.BackupRetention;
import io.coffer.metaserver.background.reclaim.Chunks;
import io.coffer.metaserver.background.reclaim.OrphanCollector;
import io.coffer.metaserver.background.reclaim.OrphanNotes;
import io.coffer.metaserver.background.reclaim.PartReleaser;
import io.coffer.metaserver.background.reclaim.ReclaimLimits;
import io.coffer.metaserver.background.reclaim.Reclaimer;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import io.coffer.metaserver.state.RowInvariants;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.store.Rows;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Groups are split under writes, backups and the collection of orphans. Two leaders drive the same splits, any call may be lost, and the others take
 * steps between any two calls of a job. No chunk may be deleted while a group references it or a backup names it, every answer must match the model, and
 * in the end every split is finished or undone, and the last group that had an extent has deleted its chunks. Keys among which a client
 * has renamed are cut only by an order, or after the consent of their owner.
 *
 * <p>The rule for renames also holds if one comes just before the fork. In the end every acknowledged object is in the one group that serves its key,
 * and the counters are exact. Every second seed has recovery windows, whose views must show their moments across all splits. {@code GroupSplitTest} runs
 * the same steps through Raft, and {@code SplitIT} and {@code SplitFaultsIT} on a cluster of processes.
 */
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class SplitSim {
    private static final int RUNS = 15;
    private static final int STEPS = 700;
    private static final BackupRetention RETENTION = new BackupRetention(Duration.ofDays(1), 10);
    private static final SplitLimits LIMITS =
            new SplitLimits(30, DataSize.parse("1 GiB"), Long.MAX_VALUE, Duration.ZERO);

    @Test
    void noChunkIsDeletedWhileAGroupReferencesIt() throws Exception {
        Seeds.simulate("SplitSim", RUNS, seed -> {
            Run run = new Run(new Random(seed));
            try (run.cluster) {
                run.simulate(seed % 2 == 0);
            }
        });
    }

    /** A backup, with the extents that the groups named when they were copied. */
    private record Backup(
            Map<GroupId, Long> marks, List<GroupId> groups, Deque<GroupId> uncopied, Set<ExtentId> named) {
        static Backup of(Map<GroupId, Long> marks, List<GroupId> groups) {
            return new Backup(marks, groups, new ArrayDeque<>(groups), new HashSet<>());
        }
    }

    private static final class Run implements Groups, GroupHost {
        final Random random;
        final ManualTime time = new ManualTime(1_800_000_000_000L);
        final MemoryCluster cluster = new MemoryCluster(time, 1);
        final MemoryMetadata metadata = cluster.metadata;
        final List<Peer> peers = IntStream.range(0, 3)
                .mapToObj(i -> new Peer(new NodeId(new UUID(9, i)), "host-" + i + ":1"))
                .toList();
        final Volume volume;
        final SplitClients clients;
        final boolean collectsOrphans;

        /** The jobs that are in the middle of a step. */
        final Set<Step> running = new HashSet<>();

        /** The accepted orders, each a bucket's name and a key, and the buckets whose owners have agreed to cuts. */
        final Set<List<String>> ordered = new HashSet<>();

        final Set<String> agreed = new HashSet<>();

        List<Step> splitters;
        List<Step> reclaimers;
        List<Step> collectors;
        double faultRate;
        Backup backup;
        Backup newest = Backup.of(Map.of(), List.of());

        Run(Random random) {
            this.random = random;
            collectsOrphans = random.nextBoolean();
            cluster.found();
            cluster.listGroups();
            peers.forEach(peer -> metadata.given()
                    .node(new Node(
                            peer.node(),
                            Node.Role.METASERVER,
                            "",
                            "site/rack/" + peer.node(),
                            peer.address(),
                            peer.address(),
                            Node.State.UP,
                            false)));
            metadata.given()
                    .group(new MetadataGroup(
                            new GroupId(1), peers.stream().map(Peer::node).toList()));
            Member member = new Member(new NodeId(new UUID(1, 1)), new DiskId(new UUID(2, 1)));
            cluster.addDisk(member.node(), member.disk());
            volume = new Volume(
                    new VolumeId(1),
                    1,
                    "replica-1",
                    new ProtectionScheme.Replicated(1),
                    Volume.State.OPEN,
                    List.of(member));
            metadata.given().volume(volume);
            clients = new SplitClients(cluster, volume, time, random);
            Predicate<MetadataCall> sometimes = _ -> random.nextDouble() < faultRate;
            metadata.intercept(Interceptor.before(_ -> interleave())
                    .andThen(Interceptor.before(call -> renameBeforeFork(call.group()))
                            .when(call -> call.message() instanceof SplitCommand.ForkGroup))
                    .andThen(Interceptor.unavailable().when(sometimes))
                    .andThen(Interceptor.losingAnswers().when(sometimes)));
            restart();
        }

        private void restart() {
            Calls calls = cluster.calls();
            Chunks chunks = new Chunks(cluster, Runnable::run, Duration.ZERO);
            GroupSplit.Dependencies dependencies =
                    new GroupSplit.Dependencies(calls, this, _ -> this, Runnable::run, time, LIMITS, new SplitCounts());
            splitters = List.of(new GroupSplitter(dependencies, this), new GroupSplitter(dependencies, this));
            Supplier<Step> reclaimer = () -> new Reclaimer(
                    calls, chunks, this, time, new BackupHold(calls, RETENTION), () -> List.of("replica-1"));
            reclaimers = List.of(new PartReleaser(calls, this), reclaimer.get(), reclaimer.get());
            OrphanNotes notes = new OrphanNotes(calls);
            Duration age = ReclaimLimits.COMMIT_LIMIT.plusHours(1);
            collectors = List.of(
                    OrphanCollector.ofAll(calls, chunks, this, time, age, notes),
                    OrphanCollector.ofAllowed(calls, chunks, this, time, age, notes));
        }

        void simulate(boolean withWindows) throws Exception {
            if (withWindows) {
                clients.setWindows(RecoveryWindow.ofLength(RecoveryWindow.LONGEST.toMillis()));
            }
            faultRate = 0.02;
            for (int i = 0; i < STEPS; i++) {
                step();
                checkChunks();
                if (i % 20 == 0) {
                    time.advance(Duration.ofSeconds(2));
                    clients.noteMoment(1000 * (time.millis() - 1000));
                    checkRows();
                }
            }
            faultRate = 0;
            for (int quiet = 0; quiet < 2; ) {
                time.advance(GroupSplit.AFTER_FAILURE.multipliedBy(1 << GroupSplit.MAX_DOUBLINGS));
                int groups = all().size();
                quiet = splitters.getFirst().run() == Step.Progress.DONE && groups == all().size() ? quiet + 1 : 0;
            }
            checkRows();
            clients.setWindows(RecoveryWindow.NONE);
            for (int round = 0; round < 3; round++) {
                time.advance(Duration.ofDays(2));
                for (Step job : reclaimers) {
                    while (job.run() == Step.Progress.MORE) {}
                }
                all().forEach(clients.consumer::deliver);
            }
            checkChunks();
            checkRows();
            assertThat(all())
                    .hasSizeGreaterThan(2)
                    .allSatisfy(group -> assertThat(state(group))
                            .returns(null, SplitState::cut)
                            .returns(null, SplitState::fork)
                            .returns(false, SplitState::leftovers));
            assertThat(clients.consumer.isDelivered()).isTrue();
            Set<ExtentId> stored = new HashSet<>(stored());
            stored.removeAll(clients.uncommitted());
            assertThat(stored).isEqualTo(clients.extents(_ -> true));
            for (GroupId group : all()) {
                assertThat(extentRows(group).keySet()).isEqualTo(clients.extents(group::equals));
            }
        }

        private void interleave() {
            if (faultRate > 0 && running.size() < 3 && random.nextInt(6 * running.size() * running.size() + 6) == 0) {
                step();
            }
        }

        /** The leader has made its own checks by now, so only the rules can stop the cut. */
        private void renameBeforeFork(GroupId group) {
            Cut cut = state(group).cut();
            if (cut != null && random.nextBoolean()) {
                clients.renameOrComposeIn(cut);
            }
        }

        private void agree() {
            if (random.nextInt(40) == 0) {
                checkCuts();
                String bucket = SplitClients.BUCKETS.get(random.nextInt(SplitClients.BUCKETS.size()));
                metadata.execute(new BucketCommand.SetBucketDocument(
                        metadata.bucket(bucket).id(), DocumentKind.CUTS_ALLOWED, ByteBuffer.allocate(0)));
                agreed.add(bucket);
            }
        }

        private void checkCuts() {
            for (SplitClients.Renamed range : clients.renamed()) {
                if (!agreed.contains(range.bucket())) {
                    assertThat(metadata.bucket(range.bucket()).partitions())
                            .extracting(Partition::startKey)
                            .filteredOn(key -> range.partition().contains(key)
                                    && !key.equals(range.partition().startKey()))
                            .allMatch(key -> ordered.contains(List.of(range.bucket(), key)), "is an ordered cut");
                }
            }
        }

        private void step() {
            switch (random.nextInt(30)) {
                case 0, 1, 2, 3 -> take(splitters);
                case 4, 5, 6 -> take(reclaimers);
                case 7 -> collectOrphans();
                case 8 ->
                    time.advance(
                            random.nextInt(4) == 0
                                    ? Duration.ofHours(random.nextInt(12))
                                    : Duration.ofMinutes(random.nextInt(20)));
                case 9, 10 -> take(List.of(backups));
                case 11 -> orderCut();
                case 12 -> countByHand();
                case 13 -> {
                    if (running.isEmpty() && random.nextInt(4) == 0) {
                        restart();
                    }
                }
                case 14 -> agree();
                default -> clients.step();
            }
        }

        private void collectOrphans() {
            if (collectsOrphans) {
                cluster.allowOrphans();
                take(collectors);
            }
        }

        private void take(List<Step> jobs) {
            Step job = jobs.get(random.nextInt(jobs.size()));
            if (running.add(job)) {
                try {
                    job.run();
                } catch (MetadataUnavailableException | RefusedException | BackupException e) {
                    // The scheduler repeats the step.
                } catch (RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    throw new AssertionError(e);
                } finally {
                    running.remove(job);
                }
            }
        }

        private void orderCut() {
            Bucket bucket = metadata.bucket(SplitClients.BUCKETS.get(random.nextInt(SplitClients.BUCKETS.size())));
            String key = clients.anyKey();
            Partition partition = bucket.partitions().stream()
                    .filter(one -> one.contains(key))
                    .findFirst()
                    .orElseThrow();
            if (random.nextInt(6) == 0) {
                TestGroup.refusal(() -> {
                    metadata.attempt(
                            partition.group(), new SplitCommand.BeginCut(SplitClients.ref(bucket, partition), key));
                    ordered.add(List.of(bucket.name(), key));
                });
            } else if (random.nextInt(3) == 0) {
                // A leader begins an automatic cut, whatever has happened since it has looked at the group.
                TestGroup.refusal(() -> metadata.attempt(
                        partition.group(), new SplitCommand.BeginCut(SplitClients.ref(bucket, partition), "")));
            }
        }

        /** The job counts these small partitions in one step, which would leave no time for writes in between. */
        private void countByHand() {
            all().forEach(group -> TestGroup.refusal(() -> metadata.attempt(
                    group, random.nextBoolean() ? new SplitCommand.CountCut(5) : new SplitCommand.DropLeftovers(5))));
        }

        private final Step backups = () -> {
            Backup current = backup;
            backup = null;
            if (current == null) {
                backup = Backup.of(cluster.backups().beginKeeping(), all());
            } else if (!current.groups().equals(all())) {
                backup = Backup.of(current.marks(), all());
            } else if (current.uncopied().isEmpty()) {
                finish(current);
            } else {
                current.named().addAll(clients().extents(current.uncopied().remove()::equals));
                backup = current;
            }
            return Step.Progress.DONE;
        };

        private SplitClients clients() {
            return clients;
        }

        /** A backup is complete once the system group has recorded that, even if the answer is lost. */
        private void finish(Backup ended) throws BackupException {
            try {
                cluster.backups().finishKeeping(ended.marks());
            } finally {
                if (BackupMarks.decode(metadata.document(ValueNames.BACKUP_MARKS)
                                .orElseThrow()
                                .value())
                        .finished()
                        .equals(ended.marks())) {
                    newest = ended;
                }
            }
        }

        private Set<ExtentId> stored() {
            return cluster.chunks.get(volume.members().getFirst().disk()).keySet();
        }

        private SplitState state(GroupId group) {
            return metadata.ask(group, new SplitQuery.GetSplitState());
        }

        private Map<ExtentId, Long> extentRows(GroupId group) {
            return metadata.read(group, store -> {
                Map<ExtentId, Long> references = new HashMap<>();
                try (Rows<StoredExtent> rows = store.begin().scanPrefix(ContentRows.EXTENTS, new byte[0])) {
                    for (; rows.valid(); rows.next()) {
                        references.put(
                                ContentRows.extentId(rows.key()), rows.value().references());
                    }
                }
                return references;
            });
        }

        private void checkChunks() {
            assertThat(clients.extents(_ -> true)).allMatch(stored()::contains, "has its chunk");
            long oldest = time.millis() - RETENTION.keepDeleted().toMillis();
            if (newest.marks().values().stream().allMatch(mark -> mark > oldest)) {
                assertThat(newest.named()).allMatch(stored()::contains, "is kept for the backup");
            }
        }

        private void checkRows() {
            clients.checkPartitions();
            checkCuts();
            for (GroupId group : all()) {
                extentRows(group)
                        .forEach((extent, references) -> assertThat(references == 0 || stored().contains(extent))
                                .as("group %s references a deleted chunk", group)
                                .isTrue());
                if (!state(group).leftovers()) {
                    metadata.read(group, store -> {
                        RowInvariants.check(store.begin());
                        return true;
                    });
                }
            }
        }

        @Override
        public boolean leads(GroupId group) {
            return true;
        }

        @Override
        public long applied(GroupId group) {
            return metadata.read(group, store -> store.applied().index());
        }

        @Override
        public List<GroupId> local() {
            return all();
        }

        @Override
        public List<GroupId> all() {
            return metadata.map().bucketGroups();
        }

        @Override
        public Status status() {
            return new Status(
                    all().stream()
                            .map(group -> new MemberStatus(
                                    group,
                                    true,
                                    Optional.of(peers.getFirst().node()),
                                    peers,
                                    1,
                                    true,
                                    Set.of(),
                                    false,
                                    1,
                                    0))
                            .toList(),
                    false,
                    1,
                    false);
        }

        @Override
        public void openFork(GroupId parent, GroupSpec child, boolean leads) throws MetadataUnavailableException {
            interleave();
            Fork pending = state(parent).fork();
            if (pending == null || !pending.child().equals(child.group()) || random.nextDouble() < 5 * faultRate) {
                time.advance(GroupSplit.PATIENCE);
                throw new MetadataUnavailableException("the member has no copy", null);
            }
            metadata.openFork(parent, child.group());
        }

        @Override
        public void discardFork(GroupId child) {
            throw new AssertionError("a split changes no members");
        }

        @Override
        public void host(GroupId group, boolean found) {
            throw new AssertionError("a split changes no members");
        }

        @Override
        public void drop(GroupId group) {
            throw new AssertionError("a split changes no members");
        }

        @Override
        public void setMembers(GroupId group, List<Peer> members) {
            throw new AssertionError("a split changes no members");
        }

        @Override
        public void transfer(GroupId group, NodeId to) {
            throw new AssertionError("a split changes no members");
        }
    }
}
