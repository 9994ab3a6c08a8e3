package io.coffer.metaserver.backup;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Verify.verify;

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
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>All copies belong to the generation of the current recovery key, and none is written while a renewal pauses the backup.
 *   <li>No disk is cleared and written at once, and none is cleared before the chosen copies are verified and one of them is readable.
 *   <li>The stored marks are those of the oldest reachable copy, so the store keeps the deleted data that any of these copies names.
 * </ol>
 */
public final class DiskBackupWorker implements AutoCloseable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(DiskBackupWorker.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /**
     * The metaservers that do not write the backup poll more often, because it makes no progress between the loss of its writer and their
     * takeover.
     */
    private static final Duration STANDBY_POLL_INTERVAL = Duration.ofSeconds(1);

    /** The least time between two rounds of images, and between two readings of the marks. */
    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(24);

    /** How long a stopping server waits, so that the last changes reach all copies while the groups still have their majorities. */
    private static final Duration STOP_DELAY = Duration.ofSeconds(1);

    /** A disk that has failed for so long loses its copy to another, and is avoided for {@link #AVOIDED_FOR}. */
    private static final Duration FAILING_AFTER = Duration.ofMinutes(1);

    /** A disk whose host has been down for this time loses its copy too. It is long, so that a restart does not cause a full new copy. */
    private static final Duration ABSENT_AFTER = Duration.ofMinutes(5);

    private static final Duration AVOIDED_FOR = Duration.ofHours(1);
    /** The job fails once no images could be written for this time. The backup is still current then, but its log grows without limit. */
    private static final Duration IMAGES_FAILING_AFTER = Duration.ofHours(1);

    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);

    private final MetricSet metrics = new MetricSet();
    private final LongAdder writtenBytes = metrics.counter(
            "coffer.backup.disks.written.bytes",
            "Bytes that this server has written for the backup on the data disks, with all copies");
    private final LongAdder imageRounds = metrics.counter(
            "coffer.backup.disks.images", "Times that this server has taken images for the backup on the data disks");

    private final Dependencies dependencies;
    private final Changes changes;
    private final Signal ended = new Signal();
    private final CopyVerification verification = new CopyVerification(ended);
    private final LogShipper shipper;
    private final Scheduler.Running shipping;
    private final Scheduler.Running polling;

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
    public record Dependencies(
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

    public DiskBackupWorker(Scheduler scheduler, Dependencies dependencies) {
        this.dependencies = dependencies;
        this.changes = dependencies.source.meta().client().changes();
        this.shipper = new LogShipper(dependencies.source.meta().cuts(), changes, dependencies.clock);
        this.shipping = scheduler.start(shipper.job());
        metrics.gauge(
                "coffer.backup.disks.behind.seconds",
                "The time for which the backup on the data disks has been trying to catch up; 0 while it is current",
                () -> known.behindSinceMillis() == 0 ? 0 : secondsSince(known.behindSinceMillis()));
        metrics.gauge(
                "coffer.backup.disks.verified.age.seconds",
                "The time since the backup on the data disks was read back; NaN if it never was",
                () -> known.verifiedMillis() == 0 ? Double.NaN : secondsSince(known.verifiedMillis()));
        this.polling = scheduler.start(Job.every(
                        JobKind.DISK_BACKUP,
                        () -> copies.isEmpty() ? STANDBY_POLL_INTERVAL : POLL_INTERVAL,
                        this::keepCopies)
                .watching(Changes.Kind.DATA)
                .awakeWhile(() -> hasWork)
                .wokenBy(ended)
                .abandonedAfter(CLOSE_PATIENCE));
    }

    private double secondsSince(long millis) {
        return Math.max(0, dependencies.clock.millis() - millis) / 1000.0;
    }

    private void keepCopies() throws BackupException {
        rounds.removeIf(DiskRound::hasEnded);
        rounds.forEach(DiskBackupWorker::keepImages);
        Optional<Bound<RecoveryKeys>> keys = dependencies.values.boundKeys();
        known = keys.isPresent() ? dependencies.values.state() : DiskBackupState.NONE;
        lastKeys = keys;
        if (keys.isPresent() && !hasLog()) {
            version = dependencies
                    .values
                    .ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                    .version();
        }
        ClusterMap map = dependencies.map.get();
        if (keys.isEmpty() || !isWriter(known, map)) {
            abandonAll();
            hasWork = false;
            return;
        }
        if (keys.get().isPaused()) {
            pause(map);
            return;
        }
        if (keys.get().value().generation() != generation || !known.writer().equals(Optional.of(dependencies.self()))) {
            abandonAll();
            generation = keys.get().value().generation();
            marked = null;
        }
        List<DiskCopy> reachable = place(keys.get(), map);
        boolean awaitsMarks = hasLog() && assignLogs(keys.get(), reachable, map);
        List<DiskCopy> outdated = outdated(reachable);
        // A copy that was still writing when the others began does not wait for their next round.
        if (outdated.stream().anyMatch(copy -> !copy.wasAttemptedWithin(ROUND_INTERVAL))) {
            begin(outdated, reachable);
        }
        publish(reachable, known.marks());
        verification.beginIfDue(reachable, known, generation, dependencies.clock.millis());
        hasWork = !outdated.isEmpty()
                || awaitsMarks
                || known.behindSinceMillis() != 0
                || verification.isPending()
                || reachable.size() < copies.size()
                || reachable.stream().anyMatch(copy -> copy.isWriting() || copy.isUnproven());
        requireImages(outdated.isEmpty() && reachable.stream().noneMatch(DiskCopy::isWriting), reachable);
    }

    private void requireImages(boolean areCurrent, List<DiskCopy> reachable) throws BackupException {
        long now = dependencies.clock.millis();
        if (areCurrent || (problem.isEmpty() && reachable.stream().noneMatch(DiskCopy::haveImagesFailed))) {
            imagesFailingSinceMillis = 0;
        } else if (imagesFailingSinceMillis == 0) {
            imagesFailingSinceMillis = now;
        } else if (now - imagesFailingSinceMillis > IMAGES_FAILING_AFTER.toMillis()) {
            throw new BackupException("the backup on the data disks gets no new images: " + known.problem());
        }
    }

    /** Stops all copies during a renewal of the secrets. The backup counts as behind meanwhile, so a renewal that hangs raises the usual alarm. */
    private void pause(ClusterMap map) throws BackupException {
        abandonAll();
        hasWork = true;
        long now = dependencies.clock.millis();
        known = dependencies.values.changeState(stored -> isWriter(stored, map) ? stored.paused(now) : stored);
    }

    private boolean isWriter(DiskBackupState state, ClusterMap map) {
        return state.writerOn(map).equals(Optional.of(dependencies.self()));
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
        long now = dependencies.clock.millis();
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
        verify(keys.value().generation() == generation, "a copy would be written under the key of another generation");
        verify(!clearing.contains(disk.id()), "a copy would be written to a disk that is being cleared");
        RemoteBackupDisk files = dependencies.disk(map, disk, generation);
        return new DiskCopy(
                files,
                keys,
                dependencies.source,
                new CopyLog(files, keys.value(), dependencies.source.meta().cuts(), writtenBytes::add, ended::raise),
                !known.disks().contains(disk.id()));
    }

    /**
     * Tells the shipper which logs to write. It reads new marks if the former ones keep deleted data that no backup needs. Returns whether
     * the marks were outdated, so that a further pass is needed.
     */
    private boolean assignLogs(Bound<RecoveryKeys> keys, List<DiskCopy> reachable, ClusterMap map) {
        DiskRound.Moment last = marked;
        boolean isOutdated = true;
        try {
            isOutdated = last == null || hasPassed(last);
            if (last == null
                    || !last.coversAll(map.bucketGroups())
                    || (isOutdated && System.nanoTime() - last.nanos() >= ROUND_INTERVAL.toNanos())) {
                marked = new DiskRound.Moment(
                        dependencies.clock.millis(), System.nanoTime(), dependencies.jobs.readMarks());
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

    /** The copies that need new images. A backup without a log needs them after every change of the metadata. */
    private List<DiskCopy> outdated(List<DiskCopy> reachable) throws BackupException {
        Map<DiskRound.Moment, Boolean> passed = new HashMap<>();
        List<DiskCopy> outdated = new ArrayList<>();
        for (DiskCopy copy : reachable) {
            Optional<DiskRound.Moment> written = copy.written();
            if (!hasLog() && written.isPresent() && !passed.containsKey(written.get())) {
                passed.put(written.get(), hasPassed(written.get()));
            }
            boolean isDue = hasLog()
                    ? copy.log().needsImages(dependencies.clock.millis())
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

    /**
     * Whether the metadata have changed since a backup. Data that were deleted after its marks count too, because only the next backup
     * releases their space.
     */
    private boolean hasPassed(DiskRound.Moment moment) throws BackupException {
        if (moment.hasChanges(changes)) {
            return true;
        }
        for (Map.Entry<GroupId, Long> mark : moment.marks().entrySet()) {
            if (dependencies
                            .values
                            .ask(mark.getKey(), new ReclaimQuery.MeasureQueue(mark.getValue()))
                            .bytes()
                    > 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Takes images, and starts writing them to the outdated copies. The attempt is stored first, so that the alarm is raised even if this
     * process dies.
     */
    private void begin(List<DiskCopy> outdated, List<DiskCopy> reachable) throws BackupException {
        checkState(!outdated.isEmpty(), "no copy would release the images");
        long begunNanos = System.nanoTime();
        long millis = dependencies.clock.millis();
        outdated.forEach(copy -> copy.noteAttempt(millis));
        publish(reachable, known.marks());
        try {
            Map<GroupId, Long> marks = dependencies.jobs.readMarks();
            if (known.marks().isEmpty()) {
                publish(reachable, marks);
            }
            DiskRound round = new DiskRound(
                    dependencies.source.meta().takeImages(),
                    new DiskRound.Moment(millis, begunNanos, marks),
                    outdated.size());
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
        long now = dependencies.clock.millis();
        Optional<DiskRound.Moment> oldest = reachable.stream()
                .flatMap(copy -> copy.written().stream())
                .min(Comparator.comparingLong(DiskRound.Moment::nanos))
                .filter(_ -> reachable.stream().allMatch(copy -> copy.written().isPresent()));
        // A change of the writer or of a disk does not reset the time since which the backup has been behind.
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
                Optional.of(dependencies.self()),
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
            ClusterMap map = dependencies.map.get();
            known = dependencies.values.changeState(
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

    /**
     * Deletes the backup from a disk, and returns whether it did. It refuses if the disk is chosen for a copy, a new copy is not verified
     * yet, or no copy is readable.
     */
    boolean clearUnlessChosen(DiskId disk, RemoteBackupDisk files) throws IOException {
        synchronized (this) {
            if (copies.isEmpty()
                    || copies.containsKey(disk)
                    || copies.values().stream().anyMatch(DiskCopy::isUnproven)
                    || copies.values().stream().noneMatch(DiskCopy::isReadable)) {
                return false;
            }
            verify(clearing.add(disk), "disk %s is being cleared already", disk);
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
        polling.close();
        try {
            if (finalPlace().isPresent()) {
                handOverBeforeStop();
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

    /**
     * Names the next writer, and keeps writing until that one can have begun. The cluster map would show this server's absence only after
     * seconds.
     */
    private void handOverBeforeStop() throws InterruptedException {
        boolean isBusy = Stream.of(Changes.Kind.values())
                .anyMatch(kind -> changes.calm(kind).isZero());
        boolean handsOver = !copies.isEmpty()
                && Thread.startVirtualThread(this::nameSuccessor).join(STOP_DELAY);
        if (isBusy) {
            Thread.sleep(handsOver ? STOP_DELAY.plus(STANDBY_POLL_INTERVAL) : STOP_DELAY);
        }
    }

    private void nameSuccessor() {
        ClusterMap map = dependencies.map.get();
        try {
            var _ = dependencies.values.changeState(stored -> isWriter(stored, map) ? stored.handedOver(map) : stored);
        } catch (BackupException e) {
            LOG.debug("the backup has no named successor", e);
        }
    }
}
