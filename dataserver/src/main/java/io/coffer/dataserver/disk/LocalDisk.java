package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.StorageFile;
import io.coffer.dataserver.format.DeadRecord;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.dataserver.format.Mark;
import io.coffer.dataserver.format.RecordLayout;
import io.coffer.dataserver.format.SegmentEntry;
import io.coffer.dataserver.format.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages one disk as a set of segments. Thread-safe; it runs the committer and the threads of {@link SegmentSyncs} and
 * {@link LongWrites}.
 *
 * <p>A record is durable only once its commit's outcome says so. The index, not this class, tracks the locations of records.
 *
 * <p>The life cycle is {@link #open}, a scan of the records that the index lacks, {@link #reopen} of unfilled segments,
 * {@link #start}, and then appends.
 */
public final class LocalDisk implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalDisk.class);

    private final DiskDirectory directory;
    private final DiskOptions options;
    private final DiskHealth health;
    private final DiskSpeed speed;
    private final DriveWatch drive;
    private final DiskSpace space;
    private final BackupFiles backups;
    private final SegmentTable table;
    private final OpenSegments openSegments;
    private final CommitSequence sequence = new CommitSequence(1);
    private final SegmentSyncs syncs;
    private final Committer committer;
    private final LongWrites longWrites;
    private boolean started;

    private LocalDisk(DiskDirectory directory, DiskOptions options, RandomGenerator random, Hooks hooks)
            throws IOException {
        this.directory = directory;
        this.options = options;
        health = new DiskHealth(directory.path(), directory.hangWatch());
        speed = new DiskSpeed(directory, health);
        drive = new DriveWatch(directory, health, this::durableBefore);
        FileSystem files = speed.files();
        space = new DiskSpace(files, directory.path(), health, options, hooks.liveBytes);
        backups = new BackupFiles(directory.files(), space);
        backups.open(directory.readOnly());
        if (directory.readOnly()) {
            health.readOnly("mounted read-only");
        }
        DiskIdentity identity = directory.identity();
        SegmentFiles segmentFiles =
                new SegmentFiles(files, identity.disk(), directory.readOnly(), options.maxOpenFiles());
        table = new SegmentTable(
                files, segmentFiles, identity.disk(), health, space, options.marksSegmentBytes(), random);
        openSegments = new OpenSegments(table, health, space);
        MarksLog marksLog = new MarksLog(table, health, sequence, hooks.epochs, hooks.marksDurable);
        syncs = new SegmentSyncs("sync " + directory.path(), health, hooks.threads);
        committer = new Committer("commit " + directory.path(), health, sequence, marksLog, syncs, hooks.threads);
        longWrites = new LongWrites("write " + directory.path(), hooks.threads);
    }

    /**
     * The callbacks that the disk needs from its user.
     *
     * @param epochs supplies the epochs of all volumes that the disk knows
     * @param marksDurable receives each region of marks after their outcomes were delivered, and must settle it
     * @param liveBytes supplies the size of the live records, which bounds the space that is allocated ahead
     * @param threads creates the disk's threads
     */
    public record Hooks(
            Supplier<List<Mark.Epoch>> epochs,
            Consumer<Region> marksDurable,
            LongSupplier liveBytes,
            Threads threads) {}

    /**
     * Finds the segments.
     *
     * @param known the index's entries for them, by id
     */
    public static LocalDisk open(
            DiskDirectory directory,
            DiskOptions options,
            RandomGenerator random,
            Hooks hooks,
            Map<Long, SegmentEntry> known,
            long nextSegment)
            throws IOException {
        LocalDisk disk = new LocalDisk(directory, options, random, hooks);
        disk.table.load(known, nextSegment, directory.readOnly());
        return disk;
    }

    /** Numbers commits from here on, or higher. */
    public void continueAt(long nextSequence) {
        sequence.continueAt(nextSequence);
    }

    /** Takes appends from here on. */
    public void start() throws ChunkException {
        if (!directory.readOnly()) {
            table.prepare();
        }
        committer.start();
        started = true;
    }

    public DiskDirectory directory() {
        return directory;
    }

    public DiskIdentity identity() {
        return directory.identity();
    }

    public DiskSpeed speed() {
        return speed;
    }

    public DriveWatch drive() {
        return drive;
    }

    public DiskHealth health() {
        return health;
    }

    /** Every segment there is, in the order of their ids. */
    public Collection<Segment> segments() {
        return table.all();
    }

    /** The segments with higher ids, in ascending order. */
    public Stream<Segment> segmentsAfter(long id) {
        return table.after(id);
    }

    public @Nullable Segment segment(long id) {
        return table.get(id);
    }

    /** See {@link SegmentTable#inspectFiles}. */
    public long inspectFiles(long after, int limit) {
        return table.inspectFiles(after, limit);
    }

    /** Returns each segment once after it was {@linkplain Segment#lose lost}, and null if there is no further one. */
    public @Nullable Segment pollLost() {
        return table.pollLost();
    }

    /**
     * Continues a segment that isn't full, or fills the pool with it if it is free; only before the start. Only a record proves that the header
     * is durable: after a failed sync it is still read from the page cache. So a segment without one is left to be formatted again.
     *
     * <p>It is unknown how much the last process has allocated behind the tail, so all of that is given back.
     */
    public void reopen(Segment segment) throws ChunkException {
        if (segment.phase() == Segment.Phase.FREE) {
            trim(segment);
            table.pool(segment);
        } else if (segment.phase() == Segment.Phase.FULL
                && !segment.isLost()
                && segment.kind() == SegmentHeader.Kind.DATA
                && segment.tail() > SegmentHeader.RECORDS_START
                && segment.tail() < segment.size()) {
            trim(segment);
            segment.open(openSegments.adopt(segment));
        }
    }

    /**
     * Room for one record of a volume member.
     *
     * @param reclaiming whether the record is moved to make room elsewhere, which a full disk allows too
     */
    public Region reserve(long volume, int member, long recordBytes, boolean reclaiming) throws ChunkException {
        return openSegments.reserve(volume, member, recordBytes, reclaiming);
    }

    /** Like {@link #reserve}, but null if that would have to wait for the disk. */
    public @Nullable Region tryReserve(long volume, int member, long recordBytes) {
        return openSegments.tryReserve(volume, member, recordBytes);
    }

    /**
     * Starts writing the buffer's remaining bytes at offset {@code at} of the region, bypassing the page cache if possible; see
     * {@link io.coffer.common.io.StorageFile#writeUncached}. Until it finishes, the buffer must not be touched and the region must
     * not be ended.
     */
    public LongWrite beginWrite(Region region, ByteBuffer data, long at) {
        return longWrites.begin(region, data, at);
    }

    /** See {@link Committer#cached}. */
    public void cached(Region region, long bytes) {
        committer.cached(region.segment(), bytes);
    }

    /** Begins a commit, which ends with {@link #commit} or {@link #cancel}. */
    public CommitTicket begin() {
        return sequence.begin();
    }

    public void cancel(CommitTicket ticket) {
        sequence.finish(ticket);
    }

    /** Makes a record durable that was written into the region. */
    public void commit(Region region, CommitTicket ticket, CommitOutcome outcome) {
        committer.submit(new Pending.Append(region, ticket, outcome));
    }

    /** See {@link Committer#tryBeforeSync}. */
    public boolean tryBeforeSync(Runnable write) {
        return committer.tryBeforeSync(write);
    }

    /** Writes a mark and makes it durable. */
    public void mark(Mark mark, CommitOutcome outcome) {
        committer.submit(new Pending.Marking(mark, outcome));
    }

    /**
     * Makes records of one segment unrecognisable for ever.
     *
     * @return the bytes that came free as holes; empty if the segment can't be opened now, and the records are still there
     * @throws ChunkException DISK_FULL if that takes space that isn't there now
     */
    public OptionalLong erase(Segment segment, List<DeadRecord> records) throws ChunkException {
        try {
            if (records.isEmpty() || !segment.pin(records.getFirst().place().generation())) {
                return OptionalLong.of(0); // formatted meanwhile
            }
        } catch (SegmentDamagedException e) {
            LOG.warn(
                    "cannot erase {} dead records, because their segment is damaged: {}",
                    records.size(),
                    e.getMessage());
            return OptionalLong.of(0);
        } catch (IOException e) {
            LOG.warn("cannot erase {} dead records: {}", records.size(), e.getMessage());
            health.readFailed(segment.id(), e);
            return OptionalLong.empty();
        }
        try {
            long holes = 0;
            for (DeadRecord record : records) {
                holes += erase(segment, record);
            }
            syncPinned(segment);
            return OptionalLong.of(holes);
        } finally {
            segment.unpin();
        }
    }

    private long erase(Segment segment, DeadRecord record) throws ChunkException {
        StorageFile file = segment.file();
        long offset = record.place().offset();
        try {
            boolean mayHideACut = segment.isLost() || offset + RecordLayout.ALIGNMENT >= segment.size();
            if (mayHideACut && offset >= file.size()) {
                return 0; // a write would lengthen the file and hide that it is cut off
            }
            if (record.recordBytes() >= minHoleBytes() && punch(file, offset, record.recordBytes())) {
                return record.recordBytes();
            }
            file.write(ByteBuffer.allocateDirect(RecordLayout.ALIGNMENT), offset);
            return 0;
        } catch (IOException e) {
            throw health.allocationFailed(e);
        }
    }

    /** Returns whether there is a hole now: not every file system can, and some need space for one. */
    private static boolean punch(StorageFile file, long offset, long length) throws IOException {
        if (!file.supportsPunchHole()) {
            return false;
        }
        try {
            file.punchHole(offset, length);
            return true;
        } catch (NoSpaceException e) {
            LOG.debug("cannot punch a hole in {}, because the disk is full", file, e);
            return false;
        }
    }

    private void syncPinned(Segment segment) throws ChunkException {
        try {
            segment.sync();
        } catch (IOException e) {
            throw health.writeFailed(e);
        }
    }

    private long minHoleBytes() {
        return space.isTight() ? options.minHoleBytesWhenTight() : options.minHoleBytes();
    }

    /** Whether little space is free. */
    public boolean isTight() {
        return space.isTight();
    }

    /** Gives back the blocks behind the last record of a segment, in which no room may be reserved meanwhile. */
    public void trim(Segment segment) throws ChunkException {
        segment.trimmed();
        try {
            segment.pin();
        } catch (IOException e) {
            LOG.warn("cannot free the unused end of a segment: {}", e.getMessage());
            return;
        }
        try {
            long end = segment.reserved();
            punch(segment.file(), end, segment.size() - end);
        } catch (IOException e) {
            throw health.writeFailed(e);
        } finally {
            segment.unpin();
        }
    }

    /** Makes what a scan found durable: a crash of the process leaves it in the kernel's memory only. */
    public void sync(Segment segment) throws ChunkException {
        try {
            segment.pin();
        } catch (IOException e) {
            throw health.readFailed(segment.id(), e);
        }
        try {
            syncPinned(segment);
        } finally {
            segment.unpin();
        }
    }

    /** Takes no more records into the segment, after those under way. A segment in which room is being reserved stays open. */
    public void close(Segment segment) {
        openSegments.close(segment);
    }

    /** Closes the segments that have taken no record since the last call. */
    public void closeIdleSegments() {
        openSegments.closeIdle();
    }

    /** The segment that takes the next record of a volume member, if there is one. */
    public @Nullable Segment openSegment(long volume, int member) {
        return openSegments.of(volume, member);
    }

    /** See {@link SegmentTable#free}. */
    public boolean free(Segment segment) throws ChunkException {
        return table.free(segment, openSegments.recyclableBytes());
    }

    /** Updates {@link #freeBytes} without waiting for the next {@link #checkSpace}. */
    public void refreshSpace() throws ChunkException {
        space.refresh();
    }

    /** Keeps free segments ready. */
    public void prepare() throws ChunkException {
        table.prepare();
    }

    /**
     * Looks at the space again: a full disk may have room now. Space that was allocated ahead is given back once it is twice its budget, which
     * shrinks with the data and with the free space.
     */
    public void checkSpace() throws ChunkException {
        space.check();
        if (health.isAppendable() && aheadBytes() > 2 * space.aheadBudget()) {
            table.dropRecycled();
            openSegments.visit(segment -> {
                if (segment.aheadBytes() > 0) {
                    trim(segment);
                }
            });
            space.check();
        }
    }

    public DiskStatus status(long liveBytes) {
        return new DiskStatus(
                        identity().disk(),
                        directory.path(),
                        health.state(),
                        totalBytes(),
                        freeBytes(),
                        liveBytes,
                        durableBefore(),
                        health.reason(),
                        directory.obeyedRevision())
                .withClass(directory.label().diskClass())
                .withBacking(directory.files().backing())
                .withAccessMicros(speed.timer().accessMicros());
    }

    public BackupFiles backups() {
        return backups;
    }

    public long totalBytes() {
        return space.totalBytes();
    }

    /** The bytes that can still be written, without the reserve. A full disk has none. */
    public long freeBytes() {
        return health.isFull() ? 0 : Math.min(totalBytes(), Math.max(0, space.roomBytes()) + aheadBytes());
    }

    /** The bytes that are allocated for future chunks. They count as free. */
    public long aheadBytes() {
        return openSegments.aheadBytes();
    }

    public long nextSequence() {
        return sequence.next();
    }

    public long durableBefore() {
        return sequence.durableBefore();
    }

    public long nextSegment() {
        return table.nextId();
    }

    public long commitGroups() {
        return committer.groups();
    }

    /** Ends the committer after what waits for it; nothing can be committed any more. */
    public void stop() {
        if (started) {
            committer.close();
        }
    }

    @Override
    public void close() throws IOException {
        stop();
        syncs.close();
        longWrites.close();
        table.close();
        directory.close();
    }
}
