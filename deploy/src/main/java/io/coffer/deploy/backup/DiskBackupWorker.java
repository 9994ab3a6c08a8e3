package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places the copies of the backup on the data disks, gives them images, and stores their state. The {@link LogShipper} keeps them current
 * between their images. It runs in every metaserver, and works in the one that the {@link DiskBackupState} names. Thread-safe.
 */
public final class DiskBackupWorker implements AutoCloseable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(DiskBackupWorker.class);
    private static final Duration LOOKS = Duration.ofSeconds(5);

    /** The other metaservers look more often, because the backup stands still until one of them has taken over. */
    private static final Duration STANDBY_LOOKS = Duration.ofSeconds(1);

    /** The least time between two rounds of images, and between two readings of the marks. */
    private static final Duration INTERVAL = Duration.ofSeconds(24);

    /** A stopping server waits so long, so that the changes before its stop reach all copies while the groups still have their members. */
    private static final Duration LINGERING = Duration.ofSeconds(1);

    /** A disk that has failed for so long loses its copy to another, and is avoided for {@link #AVOIDED_FOR}. */
    private static final Duration FAILING_AFTER = Duration.ofMinutes(1);

    /** The same for a disk whose host is away. A restart should not cost a full copy. */
    private static final Duration ABSENT_AFTER = Duration.ofMinutes(5);

    private static final Duration AVOIDED_FOR = Duration.ofHours(1);
    /** Images that fail for so long fail the job, because the log grows without them although the backup is current. */
    private static final Duration IMAGES_FAILING_AFTER = Duration.ofHours(1);

    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final MetricSet metrics = new MetricSet();
    private final LongAdder writtenBytes = metrics.counter(
            "coffer.backup.disks.written.bytes",
            "Bytes that this server has written for the backup on the data disks, with all copies");
    private final LongAdder imageRounds = metrics.counter(
            "coffer.backup.disks.images", "Times that this server has taken images for the backup on the data disks");

    private final Parts parts;
    private final Changes changes;
    private final Signal ended = new Signal();
    private final CopyVerification verification = new CopyVerification(ended);
    private final LogShipper shipper;
    private final Scheduler.Running shipping;
    private final Scheduler.Running looks;

    /** Changed under this object's lock. */
    private final Map<DiskId, DiskCopy> copies = new ConcurrentHashMap<>();

    /** The disks from which a former copy is being deleted. Guarded by this object's lock. */
    private final Set<DiskId> clearing = new HashSet<>();

    private volatile DiskBackupState known = DiskBackupState.NONE;
    private volatile Optional<Bound<RecoveryKeys>> lastKeys = Optional.empty();
    private volatile int version;
    private volatile String seedProblem = "";

    /** The remaining fields belong to the job's thread. */
    private final Map<DiskId, Long> avoidedSince = new HashMap<>();

    private final List<DiskRound> rounds = new ArrayList<>();
    private long generation;
    private DiskRound.@Nullable Moment marked;
    private String problem = "";
    private long imagesFailingSinceMillis;
    private boolean hasWork;

    /** The dependencies of the backup on the data disks. */
    public record Parts(
            BackupSource source,
            DiskBackups values,
            BackupJobs jobs,
            RemoteChunkStores stores,
            Supplier<ClusterMap> map,
            WallClock clock) {
        NodeId self() {
            return source.identity().node();
        }

        RemoteBackupDisk disk(ClusterMap in, Disk disk, long generation) {
            return stores.backups(
                    Objects.requireNonNull(in.nodes().get(disk.node())), disk.id(), disk.path(), generation);
        }
    }

    public DiskBackupWorker(Scheduler scheduler, Parts parts) {
        this.parts = parts;
        this.changes = parts.source.meta().client().changes();
        this.shipper = new LogShipper(parts.source.meta().cuts(), changes, parts.clock);
        this.shipping = scheduler.start(shipper.job());
        metrics.gauge(
                "coffer.backup.disks.behind.seconds",
                "The time for which the backup on the data disks has been trying to catch up; 0 while it is current",
                () -> known.behindSinceMillis() == 0 ? 0 : secondsSince(known.behindSinceMillis()));
        metrics.gauge(
                "coffer.backup.disks.verified.age.seconds",
                "The time since the backup on the data disks was read back; NaN if it never was",
                () -> known.verifiedMillis() == 0 ? Double.NaN : secondsSince(known.verifiedMillis()));
        this.looks = scheduler.start(
                Job.every(JobKind.DISK_BACKUP, () -> copies.isEmpty() ? STANDBY_LOOKS : LOOKS, this::keepCopies)
                        .watching(Changes.Kind.DATA)
                        .awakeWhile(() -> hasWork)
                        .wokenBy(ended)
                        .abandonedAfter(CLOSE_PATIENCE));
    }

    private double secondsSince(long millis) {
        return Math.max(0, parts.clock.millis() - millis) / 1000.0;
    }

    private void keepCopies() throws BackupException {
        rounds.removeIf(DiskRound::hasEnded);
        rounds.forEach(DiskBackupWorker::keepImages);
        Optional<Bound<RecoveryKeys>> keys = parts.values.boundKeys();
        known = keys.isPresent() ? parts.values.state() : DiskBackupState.NONE;
        lastKeys = keys;
        if (keys.isPresent() && !hasLog()) {
            version = parts.values
                    .ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                    .version();
        }
        ClusterMap map = parts.map.get();
        if (keys.isEmpty() || !isWriter(known, map)) {
            abandonAll();
            hasWork = false;
            return;
        }
        if (keys.get().isPaused()) {
            pause(map);
            return;
        }
        if (keys.get().value().generation() != generation || !known.writer().equals(Optional.of(parts.self()))) {
            abandonAll();
            generation = keys.get().value().generation();
            marked = null;
        }
        List<DiskCopy> reachable = place(keys.get(), map);
        boolean awaitsMarks = hasLog() && assignLogs(keys.get(), reachable, map);
        List<DiskCopy> outdated = outdated(reachable);
        // A copy that was still writing when the others began does not wait for their next round.
        if (outdated.stream().anyMatch(copy -> !copy.wasAttemptedWithin(INTERVAL))) {
            begin(outdated, reachable);
        }
        publish(reachable, known.marks());
        verification.beginIfDue(reachable, known, generation, parts.clock.millis());
        hasWork = !outdated.isEmpty()
                || awaitsMarks
                || known.behindSinceMillis() != 0
                || verification.isPending()
                || reachable.size() < copies.size()
                || reachable.stream().anyMatch(copy -> copy.isWriting() || copy.isUnproven());
        requireImages(outdated.isEmpty() && reachable.stream().noneMatch(DiskCopy::isWriting), reachable);
    }

    private void requireImages(boolean areCurrent, List<DiskCopy> reachable) throws BackupException {
        long now = parts.clock.millis();
        if (areCurrent || (problem.isEmpty() && reachable.stream().noneMatch(DiskCopy::haveImagesFailed))) {
            imagesFailingSinceMillis = 0;
        } else if (imagesFailingSinceMillis == 0) {
            imagesFailingSinceMillis = now;
        } else if (now - imagesFailingSinceMillis > IMAGES_FAILING_AFTER.toMillis()) {
            throw new BackupException("the backup on the data disks gets no new images: " + known.problem());
        }
    }

    /** The backup counts as behind, so a renewal that hangs raises the usual alarm. */
    private void pause(ClusterMap map) throws BackupException {
        abandonAll();
        hasWork = true;
        long now = parts.clock.millis();
        known = parts.values.changeState(stored -> isWriter(stored, map) ? stored.paused(now) : stored);
    }

    private boolean isWriter(DiskBackupState state, ClusterMap map) {
        return state.writerOn(map).equals(Optional.of(parts.self()));
    }

    private static void keepImages(DiskRound round) {
        try {
            round.images.keep();
        } catch (IOException e) {
            LOG.debug("cannot keep the metadata images, so the copies that still read them will fail", e);
        }
    }

    /** Returns the copies whose disks answer. */
    private synchronized List<DiskCopy> place(Bound<RecoveryKeys> keys, ClusterMap map) {
        long now = parts.clock.millis();
        avoidedSince.values().removeIf(since -> Math.abs(now - since) > AVOIDED_FOR.toMillis());
        copies.forEach((disk, copy) -> {
            if (copy.isAbsentSince(now - ABSENT_AFTER.toMillis())) {
                avoidedSince.putIfAbsent(disk, now);
            }
            if (!copy.problem().isEmpty()
                    && (problem.isEmpty() || !copy.log().problem().isEmpty())
                    && shipper.problem().isEmpty()
                    && copy.behindSinceMillis(now) != 0
                    && now - copy.behindSinceMillis(now) > FAILING_AFTER.toMillis()
                    && Stream.ofNullable(map.disks().get(disk)).anyMatch(one -> CopyPlacement.answers(map, one))) {
                avoidedSince.putIfAbsent(disk, now);
            }
        });
        List<Disk> chosen = CopyPlacement.choose(map, known.disks(), avoidedSince.keySet()).stream()
                .filter(disk -> !clearing.contains(disk.id()))
                .toList();
        for (DiskId former : List.copyOf(copies.keySet())) {
            if (chosen.stream().noneMatch(disk -> disk.id().equals(former))) {
                Objects.requireNonNull(copies.remove(former)).abandon();
            }
        }
        List<DiskCopy> reachable = new ArrayList<>();
        for (Disk disk : chosen) {
            DiskCopy copy = copies.computeIfAbsent(disk.id(), _ -> newCopy(keys, map, disk));
            if (CopyPlacement.answers(map, disk)) {
                copy.notePresence();
                reachable.add(copy);
            } else {
                copy.noteAbsence(now);
            }
        }
        return reachable;
    }

    private DiskCopy newCopy(Bound<RecoveryKeys> keys, ClusterMap map, Disk disk) {
        RemoteBackupDisk files = parts.disk(map, disk, generation);
        return new DiskCopy(
                files,
                keys,
                parts.source,
                new CopyLog(files, keys.value(), parts.source.meta().cuts(), writtenBytes::add, ended::raise),
                !known.disks().contains(disk.id()));
    }

    /** Gives the shipper its copies, with new marks if the last ones keep data that no backup needs. Returns whether newer ones are awaited. */
    private boolean assignLogs(Bound<RecoveryKeys> keys, List<DiskCopy> reachable, ClusterMap map) {
        DiskRound.Moment last = marked;
        boolean isOutdated = true;
        try {
            isOutdated = last == null || hasPassed(last);
            if (last == null
                    || !last.coversAll(map.bucketGroups())
                    || (isOutdated && System.nanoTime() - last.nanos() >= INTERVAL.toNanos())) {
                marked = new DiskRound.Moment(parts.clock.millis(), System.nanoTime(), parts.jobs.readMarks());
            }
        } catch (BackupException e) {
            // A group that does not answer also stops the cuts, and the stored state must say so.
            LOG.debug("the backup keeps its earlier marks", e);
        }
        shipper.assign(new LogShipper.Assignment(
                keys,
                reachable.stream().map(DiskCopy::log).toList(),
                copies.values().stream().map(DiskCopy::log).toList(),
                marked == null ? known.marks() : marked.marks()));
        return isOutdated;
    }

    /** The copies that need images. Without a log, they do whenever the metadata have changed. */
    private List<DiskCopy> outdated(List<DiskCopy> reachable) throws BackupException {
        Map<DiskRound.Moment, Boolean> passed = new HashMap<>();
        List<DiskCopy> outdated = new ArrayList<>();
        for (DiskCopy copy : reachable) {
            Optional<DiskRound.Moment> written = copy.written();
            if (!hasLog() && written.isPresent() && !passed.containsKey(written.get())) {
                passed.put(written.get(), hasPassed(written.get()));
            }
            boolean isDue = hasLog()
                    ? copy.log().needsImages(parts.clock.millis())
                    : written.map(passed::get).orElse(true);
            if (!copy.isWriting() && (isDue || copy.isIncomplete())) {
                outdated.add(copy);
            }
        }
        return outdated;
    }

    /** Whether the cluster version lets the backup have a log. */
    private boolean hasLog() {
        return version >= KnownVersions.RELEASE_0_6;
    }

    /** Whether the metadata have changed since a backup. The release of deleted data counts too, because their space waits for the next one. */
    private boolean hasPassed(DiskRound.Moment moment) throws BackupException {
        if (moment.hasChanges(changes)) {
            return true;
        }
        for (Map.Entry<GroupId, Long> mark : moment.marks().entrySet()) {
            if (parts.values
                            .ask(mark.getKey(), new ReclaimQuery.MeasureQueue(mark.getValue()))
                            .bytes()
                    > 0) {
                return true;
            }
        }
        return false;
    }

    /** The attempt is stored first, so that the alarm does not depend on this process. */
    private void begin(List<DiskCopy> outdated, List<DiskCopy> reachable) throws BackupException {
        long begunNanos = System.nanoTime();
        long millis = parts.clock.millis();
        outdated.forEach(copy -> copy.noteAttempt(millis));
        publish(reachable, known.marks());
        try {
            Map<GroupId, Long> marks = parts.jobs.readMarks();
            if (known.marks().isEmpty()) {
                publish(reachable, marks);
            }
            DiskRound round = new DiskRound(
                    parts.source.meta().takeImages(), new DiskRound.Moment(millis, begunNanos, marks), outdated.size());
            rounds.add(round);
            imageRounds.increment();
            problem = "";
            outdated.forEach(copy -> copy.start(round, reachable.size(), bytes -> {
                writtenBytes.add(bytes);
                ended.raise();
            }));
        } catch (IOException e) {
            if (problem.isEmpty()) {
                LOG.warn("the backup on the data disks is behind: {}", e.getMessage());
            }
            problem = String.valueOf(e.getMessage());
        }
    }

    /** Stores the state of the oldest reachable copy. */
    private void publish(List<DiskCopy> reachable, Map<GroupId, Long> marks) throws BackupException {
        long now = parts.clock.millis();
        Optional<DiskRound.Moment> oldest = reachable.stream()
                .flatMap(copy -> copy.written().stream())
                .min(Comparator.comparingLong(DiskRound.Moment::nanos))
                .filter(_ -> reachable.stream().allMatch(copy -> copy.written().isPresent()));
        // A new writer or disk inherits the delay of its predecessor.
        long inherited = known.behindSinceMillis() == 0 ? now : known.behindSinceMillis();
        long behindSince = oldest.isEmpty()
                ? (copies.isEmpty() && known.generation() == 0 ? 0 : inherited)
                : reachable.stream()
                        .mapToLong(copy -> copy.behindSinceMillis(now))
                        .filter(millis -> millis != 0)
                        .min()
                        .orElse(0);
        long complete = oldest.isPresent() ? generation : known.generation();
        DiskBackupState next = new DiskBackupState(
                Optional.of(parts.self()),
                complete,
                copies.keySet().stream()
                        .sorted(Comparator.comparing(DiskId::value))
                        .toList(),
                oldest.map(DiskRound.Moment::marks).orElse(marks),
                oldest.map(DiskRound.Moment::millis).orElse(known.takenMillis()),
                complete != known.generation() ? 0 : verification.verifiedMillis(known, generation),
                behindSince,
                describe(reachable, behindSince),
                known.cleared());
        if (!next.equals(known)) {
            ClusterMap map = parts.map.get();
            known = parts.values.changeState(
                    stored -> isWriter(stored, map) ? next.withCleared(stored.cleared()) : stored);
        }
    }

    private String describe(List<DiskCopy> reachable, long behindSince) {
        return Stream.concat(
                        Stream.of(verification.problem(), problem, behindSince == 0 ? "" : shipper.problem()),
                        Stream.concat(
                                reachable.stream().map(DiskCopy::problem),
                                Stream.of(
                                        reachable.size() < copies.size()
                                                ? "only " + reachable.size() + " of its " + copies.size()
                                                        + " disks answer"
                                                : copies.isEmpty() && behindSince != 0
                                                        ? "none of its disks answers"
                                                        : "",
                                        seedProblem)))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** @param text empty if every disk that answers has its seed */
    void noteSeeds(String text) {
        if (!text.equals(seedProblem)) {
            seedProblem = text;
            ended.raise();
        }
    }

    /** Deletes the backup from a disk, unless that has been chosen for a copy, a new copy is not verified yet, or no copy has caught up. Returns whether it has. */
    boolean clearUnlessChosen(DiskId disk, RemoteBackupDisk files) throws IOException {
        synchronized (this) {
            if (copies.isEmpty()
                    || copies.containsKey(disk)
                    || copies.values().stream().anyMatch(DiskCopy::isUnproven)
                    || copies.values().stream().noneMatch(DiskCopy::isReadable)) {
                return false;
            }
            clearing.add(disk);
        }
        try {
            files.clear();
            return true;
        } finally {
            synchronized (this) {
                clearing.remove(disk);
            }
        }
    }

    private synchronized void abandonAll() {
        copies.values().forEach(DiskCopy::abandon);
        copies.clear();
        shipper.assign(null);
        verification.abandon();
    }

    /** The copies to which this server adds its last entries when it stops; empty if the backup has no log. */
    Optional<FinalEntries.Place> finalPlace() {
        return lastKeys.filter(_ -> hasLog()).map(keys -> new FinalEntries.Place(keys, known, version));
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    @Override
    public void close() throws InterruptedException {
        looks.close();
        try {
            if (finalPlace().isPresent()) {
                linger();
            }
        } finally {
            shipping.close();
        }
        List<DiskCopy> running = List.copyOf(copies.values());
        abandonAll();
        for (DiskCopy copy : running) {
            copy.await(CLOSE_PATIENCE);
        }
    }

    /** A writer names its successor, and goes on until that one has begun. The cluster map would show its absence only after seconds. */
    private void linger() throws InterruptedException {
        boolean isBusy = Stream.of(Changes.Kind.values())
                .anyMatch(kind -> changes.calm(kind).isZero());
        boolean handsOver = !copies.isEmpty()
                && Thread.startVirtualThread(this::nameSuccessor).join(LINGERING);
        if (isBusy) {
            Thread.sleep(handsOver ? LINGERING.plus(STANDBY_LOOKS) : LINGERING);
        }
    }

    private void nameSuccessor() {
        ClusterMap map = parts.map.get();
        try {
            var _ = parts.values.changeState(stored -> isWriter(stored, map) ? stored.handedOver(map) : stored);
        } catch (BackupException e) {
            LOG.debug("the backup has no named successor", e);
        }
    }
}
