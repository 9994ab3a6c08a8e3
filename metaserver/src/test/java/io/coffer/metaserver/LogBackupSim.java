package io.coffer.metaserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.backup.log.LogCut;
import io.coffer.common.backup.log.LogEnd;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogWriter;
import io.coffer.common.backup.log.TestLogs;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.consensus.GroupImages;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.restore.RestoreProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients rename objects between partitions while groups are split and founded, leaders move and servers reboot. The backup cuts the logs
 * meanwhile, with writers that replace each other, and the servers stop in the end.
 *
 * <p>Every cut must have each command that was acknowledged before it, and with a command all that were acknowledged before that one was sent. The
 * written log is then cut off in and after every record. Each time, a replay must give exactly the rows that the groups had at the last whole cut,
 * with every object under one of its keys. With the stops, it must give every command.
 */
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class LogBackupSim {
    private static final int RUNS = 20;
    private static final int CUTS = 14;
    private static final int CLIENTS = 4;
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final GroupId FIRST = GroupId.ONLY_BUCKETS;
    private static final GroupId FOUNDED_LATER = new GroupId(2);

    @Test
    void everyRecoveryGivesAStateThatTheClusterHad(@TempDir(factory = MemoryTempDirFactory.class) Path directory) {
        Seeds.simulate("LogBackupSim", RUNS, seed -> {
            Path own = Files.createTempDirectory(directory, "run");
            Random random = new Random(seed * 7919);
            try (LoggedCluster cluster = new LoggedCluster(own, random, seed % 2 == 0 ? MILLI / 10 : 3 * MILLI)) {
                new Run(own, cluster, random).simulate();
            }
            RealFileSystem.at(directory).deleteRecursively(own.getFileName().toString());
        });
    }

    /** The positions of a cut, whose record ends at this place in the log. */
    private record Written(String segment, long bytes, LogPositions positions) {}

    private static final class Run {
        private final Path directory;
        private final LoggedCluster cluster;
        private final Random random;
        private final TestLogs disk = new TestLogs();
        private final List<Written> written = new ArrayList<>();
        private final List<NodeId> members;
        private LogPositions images = LogPositions.NONE;
        private boolean isStopping;
        private final List<String> usedKeys = new ArrayList<>();

        Run(Path directory, LoggedCluster cluster, Random random) throws IOException {
            this.directory = directory;
            this.cluster = cluster;
            this.random = random;
            this.members = cluster.servers.stream().map(server -> server.id).toList();
        }

        void simulate() throws IOException, RefusedException {
            prepare();
            for (int client = 0; client < CLIENTS; client++) {
                String key = newKey();
                cluster.execute(FIRST, put(client, key).apply(partitionOf(key)));
                rename(cluster.anyServer(), client, key);
            }
            takeImages();
            split();
            cluster.after(random.nextLong(300 * MILLI), this::foundGroup);
            backUp();
            isStopping = true;
            cluster.pass(2000 * MILLI);
            assertThat(written.getLast().positions.groups())
                    .as("the backup has followed a fork and a founding")
                    .anyMatch(GroupId::isForked)
                    .contains(FOUNDED_LATER);

            recoverWithStops();
            recoverFromEveryPrefix();
        }

        private void prepare() {
            cluster.found(GroupId.SYSTEM);
            cluster.found(FIRST);
            cluster.execute(GroupId.SYSTEM, new ClusterCommand.InitializeCluster(Servers.IDENTITY.cluster()));
            cluster.execute(GroupId.SYSTEM, new ClusterCommand.RaiseClusterVersion(KnownVersions.OWN.newest()));
            cluster.execute(FIRST, new RaiseGroupVersion(KnownVersions.OWN.newest()));
            for (NodeId id : members) {
                String address = id + ":1";
                cluster.execute(
                        GroupId.SYSTEM,
                        new NodeCommand.RegisterNode(new Node(
                                id, Node.Role.METASERVER, "", "a/b/" + id, address, address, Node.State.UP, false)));
            }
            Stream.of(GroupId.SYSTEM, FIRST).forEach(group -> cluster.execute(GroupId.SYSTEM, listing(group)));
            cluster.execute(
                    GroupId.SYSTEM, new AccountCommand.CreateAccount(TestGroup.OWNER, "1".repeat(64), "o", "", false));
            Bucket bucket = cluster.execute(
                            GroupId.SYSTEM,
                            TestValues.createBucket("b", "b", TestGroup.OWNER, "us-east-1", "", BucketSettings.UNSET))
                    .bucket();
            cluster.execute(
                    FIRST,
                    TestValues.openPartition(bucket.id(), bucket.partitions().getFirst()));
            cluster.execute(GroupId.SYSTEM, new BucketCommand.ActivateBucket(bucket.id()));
        }

        private NodeCommand.SetGroup listing(GroupId group) {
            return new NodeCommand.SetGroup(new MetadataGroup(group, members), List.of());
        }

        // The clients and the cluster's own work

        private String newKey() {
            usedKeys.add("%02x-%d".formatted(random.nextInt(256), usedKeys.size()));
            return usedKeys.getLast();
        }

        private Bucket bucket() {
            return cluster.ask(GroupId.SYSTEM, new BucketQuery.GetBucket("b")).bucket();
        }

        private Partition partitionAt(String key) {
            return bucket().partitions().stream()
                    .filter(partition -> partition.contains(key))
                    .findFirst()
                    .orElseThrow();
        }

        private PartitionRef partitionOf(String key) {
            return new PartitionRef(
                    bucket().id(), partitionAt(key).id(), partitionAt(key).epoch());
        }

        private static Function<PartitionRef, Command<?>> put(int object, String key) {
            return partition -> Servers.put(partition, key, "object-" + object, WriteCondition.NONE);
        }

        /** Repeats a command that a split has refused. */
        private void route(
                LoggedCluster.Server from, String key, Function<PartitionRef, Command<?>> command, Runnable then) {
            cluster.send(from, partitionAt(key).group(), command.apply(partitionOf(key)), outcome -> {
                if (outcome instanceof Outcome.Applied) {
                    then.run();
                } else {
                    cluster.after(10 * MILLI, () -> route(from, key, command, then));
                }
            });
        }

        /** Moves an object from key to key, in the two steps of a rename between partitions. */
        private void rename(LoggedCluster.Server from, int object, String key) {
            if (isStopping) {
                return;
            }
            String next = newKey();
            route(
                    from,
                    next,
                    put(object, next),
                    () -> route(
                            from,
                            key,
                            partition -> new ObjectCommand.DeleteObject(
                                    partition, TestGroup.target(key, null), Versioning.UNVERSIONED, TestGroup.OWNER),
                            () -> cluster.after(random.nextLong(20 * MILLI), () -> rename(from, object, next))));
        }

        private void send(GroupId group, Command<?> command, Consumer<Reply> then) {
            cluster.send(
                    cluster.groups.get(group).leader,
                    group,
                    command,
                    outcome -> then.accept(((Outcome.Applied) outcome).reply()));
        }

        /** Cuts the bucket at a new key, and does so again some time after the split is finished or undone. */
        private void split() {
            if (isStopping || cluster.groups.size() > 5) {
                return;
            }
            String key = newKey();
            GroupId parent = partitionAt(key).group();
            send(
                    parent,
                    new SplitCommand.BeginCut(partitionOf(key), key),
                    _ -> send(
                            parent,
                            new SplitCommand.CountCut(1000),
                            _ -> send(
                                    GroupId.SYSTEM,
                                    new LayoutCommand.BeginSplit(parent),
                                    ids -> fork(((Fork) ids).cutting(bucket().id(), key)))));
        }

        private void fork(Fork planned) {
            boolean finishes = cluster.groups.size() < 4 || random.nextBoolean();
            send(planned.parent(), new SplitCommand.ForkGroup(planned), paused -> {
                Fork fork = ((SplitState) paused).fork();
                send(
                        GroupId.SYSTEM,
                        finishes
                                ? new LayoutCommand.FinishSplit(fork, members)
                                : new LayoutCommand.CancelSplit(fork.child()),
                        _ -> send(fork.parent(), new SplitCommand.EndFork(fork.child(), finishes), _ -> {
                            if (finishes) {
                                send(fork.child(), new SplitCommand.DropLeftovers(1000), _ -> {});
                            }
                            send(
                                    fork.parent(),
                                    finishes ? new SplitCommand.DropLeftovers(1000) : new SplitCommand.CancelCut(),
                                    _ -> cluster.after(100 * MILLI + random.nextLong(200 * MILLI), this::split));
                        }));
            });
        }

        private void foundGroup() {
            cluster.found(FOUNDED_LATER);
            send(
                    GroupId.SYSTEM,
                    listing(FOUNDED_LATER),
                    _ -> send(FOUNDED_LATER, new RaiseGroupVersion(KnownVersions.OWN.newest()), _ -> {}));
        }

        // The backup

        private LogPositions present() {
            return LogPositions.of(cluster.listed().stream()
                    .collect(Collectors.toMap(
                            group -> group, group -> cluster.groups.get(group).last())));
        }

        private void takeImages() throws IOException {
            images = present();
            for (GroupId group : images.groups()) {
                Path image = directory.resolve("images").resolve(GroupImages.stateOf(group));
                Files.createDirectories(image.getParent());
                cluster.groups.get(group).state.machine().checkpoint(image.toString());
            }
        }

        private void backUp() throws IOException {
            LogCuts cuts = new LogCuts(cluster::sources, Runnable::run, cluster, cluster::millis);
            LogWriter writer = disk.writer(BackupLog.LOG);
            LogPositions end = images;
            while (written.size() < CUTS) {
                cluster.pass(random.nextLong(40 * MILLI));
                disturb();
                long begun = cluster.nanos();
                try {
                    LogCut cut = cuts.take(LogSource.Progress.UNKNOWN);
                    requireConsistent(cut.positions(), begun);
                    cuts.read(end, cut.positions(), writer);
                    writer.finish(LogEnd.ofCut(cut, images.sum()));
                    written.add(new Written(
                            disk.log.segments(BackupLog.LOG).getLast(), writer.writtenBytes(), cut.positions()));
                } catch (IOException e) {
                    writer = disk.writer(BackupLog.LOG);
                }
                if (random.nextInt(6) == 0) {
                    writer = disk.writer(BackupLog.LOG);
                }
                end = disk.log
                        .lastEnd(disk.log.segments(BackupLog.LOG))
                        .map(LogEnd::positions)
                        .orElse(images);
            }
        }

        private void disturb() {
            List<GroupId> groups = List.copyOf(cluster.groups.keySet());
            GroupId group = groups.get(random.nextInt(groups.size()));
            switch (random.nextInt(12)) {
                case 0, 1 -> cluster.after(random.nextLong(10 * MILLI), () -> cluster.moveLeader(group));
                case 2 -> cluster.servers.getLast().reboot();
                default -> {}
            }
        }

        /** The system group may be ahead of the others, so only the commands of bucket groups must have all their causes. */
        private void requireConsistent(LogPositions cut, long begun) {
            long lastSent = cluster.history.stream()
                    .filter(one -> one.isIn(cut) && !one.group().isSystem())
                    .mapToLong(LoggedCluster.Applied::sent)
                    .reduce(begun, Math::max);
            assertThat(cluster.history)
                    .filteredOn(one -> one.acknowledged() < lastSent)
                    .allMatch(one -> one.isIn(cut), "is in the cut");
        }

        // The recoveries

        private void recoverWithStops() throws IOException, RefusedException {
            TestLogs other = new TestLogs();
            LogPositions saved = written.get(written.size() - 2).positions;
            LogPositions last = present();
            for (LoggedCluster.Server server : cluster.servers) {
                Map<GroupId, Long> applied = new HashMap<>();
                Set<GroupId> led = new HashSet<>();
                for (GroupId group : last.groups()) {
                    boolean leads = cluster.groups.get(group).leader == server;
                    applied.put(
                            group, leads ? last.get(group) : random.nextLong(saved.get(group), last.get(group) + 1));
                    if (leads) {
                        led.add(group);
                    }
                }
                if (!led.isEmpty()) {
                    assertThat(chain(other).end().positions())
                            .as("a leader's stop is missing")
                            .isEqualTo(written.getLast().positions);
                }
                LogWriter writer = other.writer(BackupLog.STOPS);
                for (GroupId group : last.groups()) {
                    writer.add(cluster.run(group, saved.get(group), applied.get(group)));
                }
                writer.finish(LogEnd.ofStop(new LogCut(cluster.millis(), 9, LogPositions.of(applied)), led));
            }
            assertThat(chain(other).end().positions()).isEqualTo(last);
            recover(chain(other));
        }

        private void recoverFromEveryPrefix() throws IOException, RefusedException {
            for (int i = written.size() - 1; i >= 0; i--) {
                Written cut = written.get(i);
                disk.log
                        .target()
                        .delete(disk.log.segments(BackupLog.LOG).stream()
                                .filter(segment -> segment.compareTo(cut.segment) > 0)
                                .toList());
                byte[] whole = Arrays.copyOf(disk.log.target().get(cut.segment), (int) cut.bytes);
                disk.log.target().put(cut.segment, whole);
                assertThat(chain(disk).end().positions()).isEqualTo(cut.positions);
                recover(chain(disk));

                boolean sharesSegment = i > 0 && written.get(i - 1).segment.equals(cut.segment);
                int begin = sharesSegment ? (int) written.get(i - 1).bytes : 0;
                for (int length : List.of(whole.length - 1, random.nextInt(begin, whole.length), begin + 2)) {
                    byte[] torn = Arrays.copyOf(whole, length);
                    disk.log
                            .target()
                            .put(cut.segment, random.nextBoolean() ? torn : Arrays.copyOf(torn, whole.length - 1));
                    assertThat(chain(disk).end().positions()).isEqualTo(i == 0 ? images : written.get(i - 1).positions);
                }
            }
        }

        private LogChain chain(TestLogs stops) throws IOException {
            return LogChain.find(TestLogs.imagesAt(images), disk.log, List.of(stops.log));
        }

        private void recover(LogChain chain) throws IOException, RefusedException {
            Path source = directory.resolve("images");
            Path copy = directory.resolve("recovered");
            try (Stream<Path> files = Files.walk(source)) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(source.relativize(file)));
                }
            }
            LogPositions end = chain.end().positions();
            assertThat(LogReplay.run(RealFileSystem.at(copy), images.groups(), chain, RestoreProgress.silent()))
                    .isEqualTo(end.groups());
            Map<GroupId, TestGroup> states = new HashMap<>();
            try {
                for (GroupId group : end.groups()) {
                    states.put(group, TestGroup.existing(copy.resolve(GroupImages.stateOf(group)), group));
                    assertThat(states.get(group).rows().hashCode())
                            .as("the rows of group %s at %s", group.value(), end)
                            .isEqualTo(cluster.groups.get(group).rows.get(end.get(group)));
                }
                assertThat(objectsIn(states)).hasSize(CLIENTS);
            } finally {
                states.values().forEach(TestGroup::close);
            }
            RealFileSystem.at(directory).deleteRecursively("recovered");
        }

        /** Ends a pause as a restore does, and reads every key that was ever used through the recovered layout. */
        private Set<String> objectsIn(Map<GroupId, TestGroup> states) throws RefusedException {
            for (TestGroup state : states.values()) {
                GroupId child = state.machine().forking().orElse(null);
                if (child != null) {
                    state.setAhead(cluster.millis() - state.nowMillis());
                    state.execute(new SplitCommand.EndFork(child, states.containsKey(child)));
                }
            }
            Bucket bucket = states.get(GroupId.SYSTEM)
                    .ask(new BucketQuery.GetBucket("b"))
                    .bucket();
            Set<String> objects = new HashSet<>();
            for (String key : usedKeys) {
                Partition partition = bucket.partitions().stream()
                        .filter(one -> one.contains(key))
                        .findFirst()
                        .orElseThrow();
                Refusal refusal = TestGroup.refusal(() -> objects.add(Servers.text(states.get(partition.group())
                        .ask(new ObjectQuery.GetObject(
                                new PartitionRef(bucket.id(), partition.id(), partition.epoch()),
                                key,
                                VersionSelector.LATEST,
                                new ByteSelection.Part(1))))));
                assertThat(refusal).isIn(null, Refusal.NO_SUCH_KEY);
            }
            return objects;
        }
    }
}
