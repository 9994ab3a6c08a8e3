package io.coffer.metaserver.backup;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Verify;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.backup.log.LogCut;
import io.coffer.common.backup.log.LogEnd;
import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.backup.log.LogWriter;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.io.NoSpaceException;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.cut.LogGapException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of the backup on one data disk. Its own thread appends the entries up to the latest cut, so that no disk waits for another. After
 * a failure or a restart, it reads its position from the disk. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>Only the holder of {@link #working} appends to the log or moves its position.
 *   <li>A cut counts as written only once it is durable, and the disk has images that the log continues without a gap.
 *   <li>Segments expire only once the disk has complete images that were taken after them.
 * </ol>
 */
final class CopyLog {
    private static final Logger LOG = LoggerFactory.getLogger(CopyLog.class);

    /** The pause after a failure. Each new attempt reads a whole segment to find the end of the log. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

    /** How long the metaservers keep their entries for a log that makes no progress. */
    private static final Duration WAITED_FOR = Duration.ofMinutes(5);

    /**
     * The log may grow to this multiple of the images' size before new images replace it. So images add at most half to the bytes that are
     * written.
     */
    private static final int LOG_PER_IMAGE = 2;

    /** A log may always have this many segments, however small its images are. Their replay takes only seconds. */
    private static final int LEAST_SEGMENTS = 5;

    /** Deleted keys and objects stay in the log and in the images before it, so even a short log is replaced after this time. */
    private static final Duration LONGEST_LIFE = Duration.ofDays(1);

    private final RemoteBackupDisk disk;
    private final RecoveryKeys keys;
    private final LogCuts cuts;
    private final LongConsumer wrote;
    private final Runnable changed;

    /** Held while the disk is read or written. */
    private final ReentrantLock working = new ReentrantLock();

    private final AtomicLong nextNumber = new AtomicLong();
    private final AtomicInteger segments = new AtomicInteger();

    /** Guarded by the lock; null while the position on the disk is unknown. */
    private @Nullable BackupLog files;

    private @Nullable LogWriter writer;

    private volatile @Nullable Position position;
    private volatile @Nullable BackupSummary images;
    private volatile boolean isBroken;
    private volatile boolean isFull;
    private volatile boolean rolls;
    private volatile boolean isAbandoned;
    private volatile DiskRound.@Nullable Moment written;
    private volatile String problem = "";

    /** These four are guarded by this object's monitor. */
    private @Nullable Offer latest;

    private boolean isRunning;
    private long retryNanos = System.nanoTime();
    private long behindSinceMillis;

    /** A cut, and the moment before it was taken. */
    record Offer(LogCut cut, DiskRound.Moment moment) {}

    /**
     * The durable end of the log.
     *
     * @param origin see {@link LogEnd}
     */
    private record Position(LogPositions end, long origin, long nanos) {
        Position(LogPositions end, long origin) {
            this(end, origin, System.nanoTime());
        }
    }

    /**
     * @param wrote is told the number of new bytes
     * @param changed is told when the log has become complete, or needs images
     */
    CopyLog(RemoteBackupDisk disk, RecoveryKeys keys, LogCuts cuts, LongConsumer wrote, Runnable changed) {
        this.disk = disk;
        this.keys = keys;
        this.cuts = cuts;
        this.wrote = wrote;
        this.changed = changed;
    }

    /** Notes that the metadata may have changed. The log counts as behind until it has stored a later cut. */
    synchronized void noteChange(long millis) {
        if (behindSinceMillis == 0) {
            behindSinceMillis = millis;
        }
    }

    /** Has the log's thread store a cut, unless the disk has it already. It does not wait. */
    synchronized void offer(Offer offer) {
        latest = offer;
        if (!offer.moment.equals(written)) {
            noteChange(offer.moment.millis());
            if (!isRunning && !isBroken && System.nanoTime() - retryNanos >= 0) {
                isRunning = true;
                Thread.ofPlatform().daemon().name("disk-backup-log").start(this::follow);
            }
        }
    }

    private void follow() {
        for (Offer offer = after(null, false); offer != null; ) {
            boolean hasFailed = true;
            working.lock();
            try {
                store(offer);
                hasFailed = false;
                isFull = false;
                problem = "";
            } catch (LogGapException | BackupException e) {
                LOG.info("the metadata backup on {} needs new images: {}", disk, e.getMessage());
                close();
                isBroken = true;
                changed.run();
            } catch (IOException | RuntimeException e) {
                close();
                fail(e);
            } finally {
                working.unlock();
            }
            offer = after(offer, hasFailed);
        }
    }

    /** Notes the end of an attempt, and returns the offer for the next one, or null if the thread is to end. */
    private synchronized @Nullable Offer after(@Nullable Offer tried, boolean hasFailed) {
        Offer next = latest;
        boolean isLast = next == null || next.equals(tried);
        if (hasFailed) {
            retryNanos = System.nanoTime() + (isBroken ? 0 : AFTER_FAILURE.toNanos());
        } else if (tried != null && next != null && tried.moment.equals(written)) {
            behindSinceMillis = isLast ? 0 : tried.moment.millis();
        }
        isRunning = !hasFailed && !isLast && !isAbandoned;
        return isRunning ? next : null;
    }

    private void store(Offer offer) throws IOException {
        checkState(working.isHeldByCurrentThread(), "the log is written without its lock");
        BackupLog log = files != null ? files : resume();
        Position from = require(position);
        LogPositions to = offer.cut.positions();
        if (from.end.isBehind(to)) {
            if (writer == null || rolls) {
                rolls = false;
                writer = new LogWriter(this::append, log.key(), this::nextName);
            }
            LogWriter open = writer;
            cuts.read(from.end, to, open);
            open.finish(LogEnd.ofCut(offer.cut, from.origin));
        }
        position = new Position(from.end.latest(to), from.origin);
        if (hasImages()) {
            boolean isFirst = written == null;
            written = offer.moment;
            if (isFirst) {
                changed.run();
            }
        }
    }

    private static Position require(@Nullable Position known) throws BackupException {
        if (known == null) {
            throw new BackupException("it has no backup yet");
        }
        return known;
    }

    private void append(String segment, long offset, byte[] bytes, boolean sync) throws IOException {
        if (isAbandoned) {
            throw new InterruptedIOException("the copy was given up");
        }
        disk.append(segment, offset, bytes, sync);
        segments.addAndGet(offset == 0 ? 1 : 0);
        wrote.accept(bytes.length);
    }

    private String nextName() {
        return BackupLog.segmentName(BackupLog.LOG, nextNumber.getAndIncrement(), ThreadLocalRandom.current());
    }

    /**
     * Reads the newest images and the end of the log from the disk. Images from before cluster version 9 are ignored: their groups were
     * copied at different moments, so no log can continue them.
     */
    private BackupLog resume() throws IOException {
        position = null;
        BackupRepository repository =
                BackupRepository.openToRead(disk.uncached(), keys.key().backupKey());
        BackupLog log = BackupLog.of(repository);
        BackupSummary newest = DiskCopy.newest(repository.list())
                .filter(backup -> backup.point().clusterVersion() >= KnownVersions.RELEASE_0_6)
                .orElse(null);
        Optional<Position> ofImages =
                Optional.ofNullable(newest).map(LogChain::positionsOf).map(point -> new Position(point, point.sum()));
        position = require(log.lastEnd(count(log))
                .map(end -> new Position(end.positions(), end.origin()))
                .filter(last -> ofImages.isEmpty() || !last.end.isBehind(ofImages.get().end))
                .or(() -> ofImages)
                .orElse(null));
        images = newest;
        files = log;
        return log;
    }

    private List<String> count(BackupLog log) throws IOException {
        List<String> names = log.segments(BackupLog.LOG);
        segments.set(names.size());
        if (!names.isEmpty()) {
            nextNumber.accumulateAndGet(BackupLog.numberOf(names.getLast()) + 1, Math::max);
        }
        return names;
    }

    private void close() {
        files = null;
        writer = null;
    }

    private void fail(Exception failure) {
        String reason = failure instanceof IOException ? String.valueOf(failure.getMessage()) : failure.toString();
        if (problem.isEmpty() && !isAbandoned) {
            LOG.warn("the log of the metadata backup could not be written to {}: {}", disk, reason);
        }
        problem = reason;
        isFull = NoSpaceException.isBehind(failure);
    }

    /** Whether the disk has images that the log continues without a gap. */
    boolean hasImages() {
        Position end = position;
        BackupSummary newest = images;
        return !isBroken
                && end != null
                && newest != null
                && LogChain.positionsOf(newest).sum() >= end.origin;
    }

    /** Whether the copy needs new images: its log has a gap, has filled the disk, is too long for its images, or these are more than a day old. */
    boolean needsImages(long nowMillis) {
        Position end = position;
        BackupSummary newest = images;
        if (isBroken || end == null) {
            return isBroken;
        }
        return newest == null
                || !hasImages()
                || isFull
                || segments.get() > LEAST_SEGMENTS + LOG_PER_IMAGE * newest.bytes() / LogWriter.SEGMENT_BYTES
                || (LogChain.positionsOf(newest).isBehind(end.end)
                        && Math.abs(nowMillis - newest.time().toEpochMilli()) > LONGEST_LIFE.toMillis());
    }

    /** Makes the next cut begin a new segment. Segments below the returned number have only entries from before this call. */
    long roll() {
        long below = nextNumber.get();
        rolls = true;
        return below;
    }

    /** Destroys the whole copy. No entry is appended meanwhile. */
    void clear() throws IOException {
        working.lock();
        try {
            close();
            isBroken = true;
            position = null;
            images = null;
            written = null;
            disk.clear();
        } finally {
            working.unlock();
        }
    }

    /**
     * Begins a broken log again at images that are about to be written, so that no metaserver has to keep its entries meanwhile.
     *
     * @param below from {@link #roll}
     * @return the number below which those images replace the segments
     */
    long beginAt(LogPositions point, BackupRepository repository, long below) throws IOException {
        working.lock();
        try {
            if (!isBroken) {
                return below;
            }
            BackupLog log = BackupLog.of(repository);
            var _ = count(log);
            files = log;
            images = null;
            position = new Position(point, point.sum());
            isBroken = false;
            return nextNumber.get();
        } finally {
            working.unlock();
        }
    }

    /** Notes new images. A log that has broken meanwhile may continue from them. */
    void noteImages(BackupSummary made) {
        working.lock();
        try {
            images = made;
            isBroken = false;
        } finally {
            working.unlock();
        }
    }

    /** Deletes the segments that verified images have replaced. */
    void expire(BackupRepository repository, BackupSummary made, long below) throws IOException {
        Verify.verify(below <= nextNumber.get(), "segments that are still to be written would expire");
        BackupLog log = BackupLog.of(repository);
        log.expire(below, LogChain.positionsOf(made));
        var _ = count(log);
    }

    /** Reads the log from the drive, as a recovery would. */
    void verify(BackupRepository repository, BackupSummary newest) throws IOException {
        Position end = position;
        if (end != null
                && hasImages()
                && LogChain.find(newest, BackupLog.of(repository), List.of())
                        .end()
                        .positions()
                        .isBehind(end.end)) {
            throw new DamagedException("the log of the backup on " + disk + " is damaged");
        }
    }

    /**
     * The end of the log, after which the metaservers must keep their entries. Empty if the log is broken or has made no progress for
     * {@link #WAITED_FOR}.
     */
    Optional<LogPositions> end() {
        return Optional.ofNullable(position)
                .filter(known -> !isBroken && System.nanoTime() - known.nanos < WAITED_FOR.toNanos())
                .map(Position::end);
    }

    /** The moment of the newest cut that a recovery can reach. */
    Optional<DiskRound.Moment> written() {
        return Optional.ofNullable(written);
    }

    /** The time since which the log has been behind; 0 while it has the latest cut. */
    synchronized long behindSinceMillis() {
        return behindSinceMillis;
    }

    String problem() {
        return problem;
    }

    /** Forgets the delay and the problem while the disk's node is down, so that the disk does not count as failing for that. */
    synchronized void noteAbsence() {
        written = null;
        behindSinceMillis = 0;
        problem = "";
    }

    void abandon() {
        isAbandoned = true;
    }
}
