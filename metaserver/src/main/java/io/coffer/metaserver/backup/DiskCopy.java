package io.coffer.metaserver.backup;

import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.SoleWriterTarget;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ClusterId;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of the metadata backup on one data disk. It is a whole repository, and has its own threads, so that no disk depends on another.
 * Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>At most one thread writes images. The segments that they replace are fixed before the images are taken, and do not change
 *       meanwhile.
 *   <li>The former images are deleted only after the new ones have been read back, unless the copy is damaged.
 * </ol>
 */
public final class DiskCopy {
    private static final Logger LOG = LoggerFactory.getLogger(DiskCopy.class);

    /**
     * The size of a piece. It is small, because several copies are written at once, also on a small heap. A sealed piece fits into two of
     * G1's smallest regions.
     */
    public static final int PIECE_BYTES = (2 << 20) - 1024;

    /** The most threads for one copy. A single thread would spend most of its time waiting for a busy dataserver. */
    private static final int MAX_THREADS = 4;

    /** The heap that is required for each thread. A thread holds up to three copies of a piece, which take a quarter of this. */
    private static final long HEAP_PER_THREAD = 12L * PIECE_BYTES;

    /** The longest time over which images are spread if the copy is behind until it has them. */
    private static final Duration URGENT_PACING = Duration.ofSeconds(5);

    /** A log that lags for less than this does not count as behind, so that a busy cluster stores no state for each cut. */
    private static final Duration USUAL_LAG = Duration.ofSeconds(3);

    private final RemoteBackupDisk disk;
    private final Bound<RecoveryKeys> keys;
    private final BackupSource source;
    private final CopyLog log;

    /** Held while a backup is verified, which must not expire meanwhile. */
    private final ReentrantLock keeping = new ReentrantLock();

    private volatile @Nullable Thread thread;
    private volatile DiskRound.@Nullable Moment written;
    private volatile @Nullable Long attemptNanos;
    private volatile long behindSinceMillis;
    private volatile long replacedBelow;
    private volatile long absentSinceMillis;
    private volatile boolean damaged;
    private volatile boolean unproven;
    private volatile String problem = "";

    /** @param isNew whether the disk has had no copy so far */
    DiskCopy(RemoteBackupDisk disk, Bound<RecoveryKeys> keys, BackupSource source, CopyLog log, boolean isNew) {
        this.log = log;
        this.unproven = isNew;
        this.disk = disk;
        this.keys = keys;
        this.source = source;
    }

    /** Opens the repository of a generation, or founds it. Backups get the given time. */
    public static BackupRepository open(BackupTarget target, RecoveryKeys keys, ClusterId cluster, long millis)
            throws IOException {
        return BackupRepository.open(
                new SoleWriterTarget(target, PIECE_BYTES),
                keys.key().backupKey(),
                new BackupOwner(cluster, new UUID(0, keys.generation())),
                () -> millis);
    }

    /** The backup with the highest log positions. Its time is ignored, because a clock may have been wrong. */
    static Optional<BackupSummary> newest(BackupListing listing) {
        return listing.backups().stream()
                .max(Comparator.comparingLong(
                        backup -> LogChain.positionsOf(backup).sum()));
    }

    CopyLog log() {
        return log;
    }

    /** The moment of the newest images or cut that this process has written here. */
    Optional<DiskRound.Moment> written() {
        return Stream.concat(Stream.ofNullable(written), log.written().stream())
                .max(Comparator.comparingLong(DiskRound.Moment::nanos));
    }

    /** The start of the first attempt since the last success; 0 if there is none. */
    long behindSinceMillis(long nowMillis) {
        long ofLog = log.behindSinceMillis();
        return LongStream.of(behindSinceMillis, Math.abs(nowMillis - ofLog) < USUAL_LAG.toMillis() ? 0 : ofLog)
                .filter(millis -> millis != 0)
                .min()
                .orElse(0);
    }

    /** Whether it needs images even if nothing has changed. */
    boolean isIncomplete() {
        return behindSinceMillis != 0 || damaged;
    }

    /** Whether its last images could not be written. */
    boolean haveImagesFailed() {
        return !problem.isEmpty();
    }

    String problem() {
        return problem.isEmpty() ? log.problem() : problem;
    }

    boolean isWriting() {
        return thread != null;
    }

    boolean wasAttemptedWithin(Duration time) {
        Long nanos = attemptNanos;
        return nanos != null && System.nanoTime() - nanos < time.toNanos();
    }

    /** Must be called before the images are taken. The copy counts as behind from now on, unless its log keeps it current. */
    void noteAttempt(long millis) {
        checkState(!isWriting(), "images are still being written to %s", disk);
        attemptNanos = System.nanoTime();
        replacedBelow = log.roll();
        if (behindSinceMillis == 0 && (damaged || !log.hasImages())) {
            behindSinceMillis = millis;
        }
    }

    /** Notes that the disk's node is down. The delay and the problem are forgotten, so that the disk does not count as failing for that. */
    void noteAbsence(long millis) {
        if (absentSinceMillis == 0) {
            absentSinceMillis = millis;
        }
        log.noteAbsence();
        if (!isWriting()) {
            written = null;
            behindSinceMillis = 0;
            problem = "";
        }
    }

    void notePresence() {
        absentSinceMillis = 0;
    }

    boolean isAbsentSince(long millis) {
        return absentSinceMillis != 0 && absentSinceMillis <= millis;
    }

    /** Whether it is new on its disk, and has not been read back. */
    boolean isUnproven() {
        return unproven;
    }

    /** Whether it has a backup in which no damage is known. */
    boolean isReadable() {
        return written().isPresent() && !damaged;
    }

    /**
     * @param copies the number of copies that share the heap
     * @param ended is told the number of new bytes
     */
    void start(DiskRound round, int copies, LongConsumer ended) {
        checkState(!round.hasEnded(), "the images have been released");
        int threads = Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_PER_THREAD / copies, 1, MAX_THREADS);
        Thread started = Thread.ofPlatform().daemon().name("disk-backup").unstarted(() -> {
            long bytes = 0;
            try {
                bytes = write(round, threads);
            } catch (IOException | RuntimeException e) {
                fail(e);
            } finally {
                round.endCopy();
                thread = null;
                ended.accept(bytes);
            }
        });
        thread = started;
        started.start();
    }

    /** Writes the images, and returns the number of new bytes. A damaged copy is cleared first, because no recovery could use it. */
    private long write(DiskRound round, int threads) throws IOException {
        if (damaged) {
            written = null;
            log.clear();
            damaged = false;
        }
        try {
            BackupRepository repository =
                    open(disk, keys.value(), source.identity().cluster(), round.moment.millis());
            boolean isCut = round.images.version() >= KnownVersions.RELEASE_0_6;
            long below = isCut ? log.beginAt(new LogPositions(round.images.applied()), repository, replacedBelow) : 0;
            Duration pacing = log.hasImages() && log.problem().isEmpty() ? ImageCopy.GENTLE.longest() : URGENT_PACING;
            BackupSummary made;
            try (BackupWriter writer = repository.write()) {
                new ImageCopy(threads, pacing).add(round.images, writer, _ -> {});
                made = source.finish(writer, round.images, keys);
            }
            expire(repository, made, threads, below);
            if (isCut) {
                log.noteImages(made);
            }
            written = round.moment;
            behindSinceMillis = 0;
            problem = "";
            return made.newBytes();
        } catch (DamagedException e) {
            damaged = true;
            throw e;
        }
    }

    /** Reads the new pieces back, and then deletes the older backups and the log segments below a number. It does nothing during a verification. */
    private void expire(BackupRepository repository, BackupSummary made, int threads, long below) throws IOException {
        if (keeping.tryLock()) {
            try {
                BackupListing listing = readableBackups(repository);
                repository.expireBefore(made, threads);
                if (repository.markedAsDamaged(listing).contains(made.id())) {
                    throw new DamagedException(disk + " has not returned the bytes that were written");
                }
                if (below > 0) {
                    log.expire(repository, made, below);
                }
            } finally {
                keeping.unlock();
            }
        }
    }

    private BackupListing readableBackups(BackupRepository repository) throws IOException {
        BackupListing listing = repository.list();
        if (listing.backups().isEmpty() || !listing.unreadable().isEmpty()) {
            throw new DamagedException("the backup on " + disk + " is missing or damaged");
        }
        return listing;
    }

    private void fail(Exception failure) {
        String reason = failure instanceof IOException ? String.valueOf(failure.getMessage()) : failure.toString();
        if (problem.isEmpty() && !keys.isPaused() && !Thread.currentThread().isInterrupted()) {
            LOG.warn("the metadata backup could not be copied to {}: {}", disk, reason);
        }
        problem = reason;
    }

    /** Reads the newest backup from the drive, as a recovery would. The next backup repairs any damage. */
    void verify(long nowMillis) throws IOException {
        keeping.lock();
        try {
            BackupRepository repository =
                    open(disk.uncached(), keys.value(), source.identity().cluster(), nowMillis);
            BackupSummary newest = newest(readableBackups(repository)).orElseThrow();
            repository.read(newest.id()).verify(_ -> {});
            log.verify(repository, newest);
            unproven = false;
        } catch (BackupException e) {
            damaged = true;
            throw e;
        } finally {
            keeping.unlock();
        }
    }

    /** Ends a running backup. */
    void abandon() {
        log.abandon();
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    boolean await(Duration atMost) throws InterruptedException {
        Thread running = thread;
        return running == null || running.join(atMost);
    }

    @Override
    public String toString() {
        return disk.toString();
    }
}
