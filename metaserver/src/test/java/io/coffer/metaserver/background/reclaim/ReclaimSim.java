package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.BackupException;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.BackupMarks;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.ReplaceStandIn;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.volume.UnusedVolumes;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Uploads and codings of stand-ins of any slowness, deletes, backups, full disks, and background work that fails, restarts and stops between any two calls, in simulated time.
 * After every step each committed extent has all its chunks; when it is quiet again, nothing else has any.
 * So has each extent that the newest backup names, until the backup is too old or the disks are full. One volume is deleted as soon as it is empty,
 * while writers go on using it.
 */
@Tag(Suite.STORAGE)
@Tag(Suite.QUICK)
final class ReclaimSim {
    private static final Duration COMMIT_LIMIT = ReclaimLimits.COMMIT_LIMIT;
    private static final int RUNS = 60;
    private static final int STEPS = 400;
    private static final BackupRetention RETENTION = new BackupRetention(Duration.ofDays(1), 10);
    private static final List<String> POLICIES = List.of("replica-2");

    private record Upload(ExtentId extent, Volume volume, GroupId group) {}

    /** A successor that is written and not yet committed. */
    private record Coding(ExtentId standIn, Upload coded) {}

    /** A backup, and the extents that the groups named when they were copied. */
    private static final class Backup {
        final Map<GroupId, Long> marks;
        final Deque<GroupId> uncopied;
        final List<Upload> named = new ArrayList<>();

        Backup(Map<GroupId, Long> marks) {
            this.marks = marks;
            this.uncopied = new ArrayDeque<>(new TreeMap<>(marks).keySet());
        }
    }

    @Test
    void whatIsCommittedStaysAndTheRestGoes() throws Exception {
        Seeds.simulate("ReclaimSim", RUNS, seed -> {
            Run next = new Run(new Random(seed));
            try (next.cluster) {
                next.simulate();
            }
        });
    }

    private static final class Run {
        final Random random;
        final ManualTime time = new ManualTime(1_800_000_000_000L);
        final MemoryCluster cluster = new MemoryCluster(time, 2);
        final MemoryMetadata metadata = cluster.metadata;
        final PartReleaser releaser = new PartReleaser(cluster.calls(), cluster.groups);
        final List<Volume> volumes = new ArrayList<>();
        final List<Upload> uploads = new ArrayList<>();
        final List<Coding> codings = new ArrayList<>();

        /** Where the bytes of each object are now, by the extent that it was written as, which is also its key. */
        final Map<ExtentId, Upload> committed = new HashMap<>();

        /** Stand-ins that were replaced, and until when a download may still read them. */
        final Map<Upload, Long> replaced = new HashMap<>();

        final WallClock skewed;
        double faultRate;
        boolean isFull;
        Backup running;
        Backup newest = new Backup(Map.of());
        UnusedVolumes unused;
        Reclaimer reclaimer;
        OrphanCollector collector;
        OrphanCollector allowed;

        Run(Random random) {
            this.random = random;
            // The process that collects may be up to half an hour ahead of the group's clock.
            long skew = random.nextLong(Duration.ofMinutes(30).toMillis());
            this.skewed = () -> time.millis() + skew;
            cluster.found();
            cluster.listGroups();
            NodeId node = new NodeId(new UUID(1, 1));
            List<Member> members = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                DiskId disk = new DiskId(new UUID(2, i));
                cluster.addDisk(node, disk);
                members.add(new Member(node, disk));
            }
            for (int i = 0; i < 3; i++) {
                Volume volume = new Volume(
                        new VolumeId(i + 1),
                        1 + i,
                        i == 2 ? "replica-2/rack" : "replica-2",
                        new ProtectionScheme.Replicated(2),
                        Volume.State.OPEN,
                        List.of(members.get(i), members.get((i + 1) % 3)));
                volumes.add(volume);
                metadata.given().volume(volume);
            }
            for (GroupId group : cluster.groups.all()) {
                metadata.execute(
                        group,
                        TestValues.openPartition(
                                TestGroup.BUCKET, new Partition(TestGroup.PARTITION.partition(), "", "", group, 1)));
            }
            cluster.diskCallFails = () -> random.nextDouble() < faultRate;
            Predicate<MetadataCall> sometimes = call -> random.nextDouble() < faultRate / 2;
            metadata.intercept(Interceptor.unavailable()
                    .when(sometimes)
                    .andThen(Interceptor.losingAnswers().when(sometimes)));
            restart();
        }

        private void restart() {
            Chunks chunks = new Chunks(cluster, Runnable::run, Duration.ZERO);
            Calls calls = cluster.calls();
            reclaimer = new Reclaimer(
                    calls, chunks, cluster.groups, skewed, new BackupHold(calls, RETENTION), () -> POLICIES);
            unused = new UnusedVolumes(calls, cluster.groups, () -> POLICIES, time);
            OrphanNotes notes = new OrphanNotes(calls);
            collector = OrphanCollector.ofAll(calls, chunks, cluster.groups, skewed, COMMIT_LIMIT.plusHours(1), notes);
            allowed =
                    OrphanCollector.ofAllowed(calls, chunks, cluster.groups, skewed, COMMIT_LIMIT.plusHours(1), notes);
        }

        void simulate() throws Exception {
            for (int i = 0; i < STEPS; i++) {
                faultRate = 0.2;
                step();
                check();
            }
            faultRate = 0;
            time.advance(Duration.ofHours(27));
            while (releaser.run() == Step.Progress.MORE) {}
            time.advance(Duration.ofSeconds(1));
            releaser.run();
            fill(false);
            running = null;
            do {
                backUp();
            } while (running != null);
            for (int round = 0; round < 2; round++) {
                while (reclaimer.run() == Step.Progress.MORE) {}
                while (collector.run() == Step.Progress.MORE) {}
                // With so few chunks, uploads that broke off are often more than half of a disk.
                cluster.allowOrphans();
                while (allowed.run() == Step.Progress.MORE) {}
            }
            check();
            Set<ExtentId> stored = new HashSet<>();
            cluster.chunks.values().forEach(disk -> stored.addAll(disk.keySet()));
            assertThat(stored)
                    .containsExactlyInAnyOrderElementsOf(
                            committed.values().stream().map(Upload::extent).toList());
            for (GroupId group : cluster.groups.all()) {
                assertThat(waiting(group)).allMatch(slice -> committed.containsKey(slice.extent()));
            }
            assertThat(cluster.groups.all())
                    .allSatisfy(group -> assertThat(cluster.released(group)).isEmpty())
                    .allSatisfy(group -> assertThat(cluster.postponed(group)).isZero());
        }

        private void step() throws InterruptedException {
            switch (random.nextInt(17)) {
                case 0, 1, 2 -> begin();
                case 3, 4 -> commit();
                case 5 -> delete();
                case 6 -> time.advance(Duration.ofMinutes(random.nextInt(600)));
                case 7 -> {
                    background(releaser);
                    background(reclaimer);
                }
                case 8 -> background(collector);
                case 9 -> beginCoding();
                case 10, 11 -> replace();
                case 12, 13 -> backUp();
                case 14 -> fill(random.nextInt(8) == 0);
                case 15 -> {
                    for (int i = random.nextInt(10); i >= 0; i--) {
                        background(unused);
                    }
                }
                default -> restart();
            }
        }

        /** Takes the next step of a backup: its marks, the copy of one group, or its end. Any of them may be its last. */
        private void backUp() {
            Backup backup = running;
            running = null;
            try {
                if (backup == null) {
                    running = new Backup(cluster.backups().beginKeeping());
                } else if (backup.uncopied.isEmpty()) {
                    finish(backup);
                } else if (random.nextDouble() >= faultRate / 2) {
                    GroupId group = backup.uncopied.remove();
                    committed.values().stream()
                            .filter(upload -> upload.group().equals(group))
                            .forEach(backup.named::add);
                    running = backup;
                }
            } catch (BackupException e) {
                assertThat(faultRate).as(e.getMessage()).isPositive();
            }
        }

        /** A backup is complete once the system group has recorded that, even if the answer is lost. */
        private void finish(Backup backup) throws BackupException {
            try {
                cluster.backups().finishKeeping(backup.marks);
            } finally {
                DocumentReply stored =
                        metadata.document(ValueNames.BACKUP_MARKS).orElseThrow();
                if (BackupMarks.decode(stored.value()).finished().equals(backup.marks)) {
                    newest = backup;
                }
            }
        }

        private void fill(boolean full) {
            isFull = full;
            cluster.chunks.keySet().forEach(disk -> cluster.report(disk, Disk.State.HEALTHY, full ? 50 : 1000));
        }

        private void begin() {
            Volume volume = volumes.get(random.nextInt(volumes.size()));
            ExtentId extent = ExtentId.create(time.millis(), random);
            cluster.write(volume, extent);
            uploads.add(new Upload(extent, volume, new GroupId(1 + random.nextInt(2))));
        }

        /** The group's rule: too old an extent is refused, whatever became of its chunks. */
        private void commit() {
            if (uploads.isEmpty()) {
                return;
            }
            Upload upload = uploads.remove(random.nextInt(uploads.size()));
            ExtentSlice slice = new ExtentSlice(upload.extent(), upload.volume().id(), upload.group(), 1, 0, 1);
            Payload content = new Payload.Extents(
                    List.of(random.nextBoolean() ? slice : slice.asStandInFor(TestGroup.CODED_KIND)));
            try {
                metadata.attempt(
                        upload.group(),
                        TestGroup.put(
                                upload.extent().toString(), 1, content, WriteCondition.NONE, Versioning.UNVERSIONED));
                committed.put(upload.extent(), upload);
            } catch (RefusedException e) {
                assertThat(e.refusal()).isIn(Refusal.EXTENT_TOO_OLD, Refusal.NO_SUCH_VOLUME);
            }
        }

        private void delete() {
            if (committed.isEmpty()) {
                return;
            }
            ExtentId key = List.copyOf(committed.keySet()).get(random.nextInt(committed.size()));
            Upload upload = committed.remove(key);
            metadata.execute(upload.group(), TestGroup.delete(key.toString(), null, Versioning.UNVERSIONED));
        }

        private List<ExtentSlice> waiting(GroupId group) {
            return metadata.ask(group, new ListStandIns(null, STEPS)).extents();
        }

        /** Several gateways may code the same stand-in. Reclaiming doesn't depend on the scheme, so any volume will do. */
        private void beginCoding() {
            GroupId group = new GroupId(1 + random.nextInt(2));
            List<ExtentSlice> waiting = waiting(group);
            if (!waiting.isEmpty()) {
                ExtentId standIn = waiting.get(random.nextInt(waiting.size())).extent();
                Upload coded = new Upload(
                        standIn.successor(time.millis(), random), volumes.get(random.nextInt(volumes.size())), group);
                cluster.write(coded.volume(), coded.extent());
                codings.add(new Coding(standIn, coded));
            }
        }

        /** A coding stays on the list now and then, like one whose answer was lost. After a refusal its gateway may delete the chunks, or crash. */
        private void replace() {
            if (codings.isEmpty()) {
                return;
            }
            Coding coding = codings.get(random.nextInt(codings.size()));
            Upload coded = coding.coded();
            if (random.nextInt(4) != 0) {
                codings.remove(coding);
            }
            try {
                metadata.attempt(
                        coded.group(),
                        new ReplaceStandIn(
                                coding.standIn(), coded.extent(), coded.volume().id()));
                Upload before = committed.replace(coding.standIn(), coded);
                if (before != null && !before.equals(coded)) {
                    replaced.put(
                            before, time.millis() + io.coffer.metaserver.state.StateLimits.RETIRE_GRACE.toMillis());
                }
            } catch (RefusedException e) {
                assertThat(e.refusal()).isIn(Refusal.SOURCE_CHANGED, Refusal.EXTENT_TOO_OLD, Refusal.NO_SUCH_VOLUME);
                if (random.nextBoolean()) {
                    cluster.chunks.values().forEach(disk -> disk.remove(coded.extent()));
                }
            }
        }

        private static void background(Step step) throws InterruptedException {
            try {
                step.run();
            } catch (MetadataUnavailableException e) {
                // as the scheduler does: it is tried again
            } catch (InterruptedException | RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }

        private boolean isReadable(Upload upload) {
            return metadata.map().volumes().containsKey(upload.volume().id())
                    && cluster.isComplete(upload.volume(), upload.extent());
        }

        private void check() {
            replaced.values().removeIf(until -> until <= skewed.millis());
            assertThat(replaced.keySet()).allMatch(this::isReadable, "is still readable");
            assertThat(committed.values()).allMatch(this::isReadable, "has all its chunks");
            check(newest);
            if (running != null) {
                check(running);
            }
        }

        private void check(Backup backup) {
            long oldest = skewed.millis() - RETENTION.keepDeleted().toMillis();
            backup.named.removeIf(upload -> isFull || backup.marks.get(upload.group()) <= oldest);
            assertThat(backup.named).allMatch(this::isReadable, "is kept for its backup");
        }
    }
}
