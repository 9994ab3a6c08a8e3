package io.coffer.metaserver.store;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.time.Ticker;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The rows of one group, in a directory of their own.
 *
 * <p>Invariants: rows and the applied index change together, in one atomic write; what is on disk is the state at one
 * applied index, because all column families are flushed together and there is no write-ahead log. The Raft log is that:
 * after a crash the store is at an index no later than the last commit and no earlier than the last {@link #flush}, and
 * the log brings it up again.
 *
 * <p>One thread writes ({@link #begin}, {@link #commit}); any number read, flush and take checkpoints beside it. Nobody
 * uses it after {@link #close}, not even an open snapshot.
 */
public final class GroupStore implements AutoCloseable {
    private static final byte[] APPLIED_ROW = Keys.utf8("applied");

    private static final int MAX_OPEN_FILES = 2000;
    private static final int BACKGROUND_JOBS = 2;
    private static final int KEPT_INFO_LOGS = 2;
    private static final long INFO_LOG_BYTES = 4 << 20;

    /** RocksDB would allocate 4 MiB for the manifest of each group. */
    private static final long MANIFEST_STEP_BYTES = 64L << 10;

    /** Every backup copies the manifest, which would otherwise grow with each flush up to a gigabyte. */
    private static final long MAX_MANIFEST_BYTES = 256L << 10;

    /** New files go to the disk in steps of this size. Written all at once by their sync, they would hold up the sync of the Raft log. */
    private static final long WRITE_STEP_BYTES = 256 << 10;

    private final String directory;
    private final GroupKind kind;
    private final RocksDB db;
    private final Map<Family, ColumnFamilyHandle> handles;
    private final List<ColumnFamilyHandle> allHandles;
    private final List<AutoCloseable> owned;
    private final WriteBuffers writeBuffers;
    private final RequestRates requests = new RequestRates(Ticker.SYSTEM);
    private final LongAdder steppedOver = new LongAdder();
    private final WriteOptions unlogged = new WriteOptions().setDisableWAL(true);
    private final ReadOptions latest = new ReadOptions();
    private final CompactRangeOptions purge = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForce);
    private volatile AppliedIndex applied = AppliedIndex.NONE;

    /** The cluster version in the format row. */
    private volatile int version = KnownVersions.FIRST;

    /** Others after each commit that changes partitions; null during one. */
    private volatile @Nullable KnownPartitions partitions = new KnownPartitions();

    private GroupStore(
            String directory,
            GroupKind kind,
            RocksDB db,
            Map<Family, ColumnFamilyHandle> handles,
            List<ColumnFamilyHandle> allHandles,
            List<AutoCloseable> owned,
            WriteBuffers writeBuffers) {
        this.directory = directory;
        this.kind = kind;
        this.db = db;
        this.handles = handles;
        this.allHandles = allHandles;
        this.owned = owned;
        this.writeBuffers = writeBuffers;
    }

    /**
     * Opens the store in a directory, or creates it there; the parent directory must exist.
     *
     * @throws StoreException if it can't be read, belongs to another kind of group, or was written by a newer version
     */
    public static GroupStore open(String directory, GroupKind kind, StoreResources resources) {
        return open(Env.getDefault(), directory, kind, resources);
    }

    /** The same on another of RocksDB's file systems, such as the one in memory. */
    static GroupStore open(Env files, String directory, GroupKind kind, StoreResources resources) {
        FamilyOptions familyOptions = new FamilyOptions(resources);
        DBOptions options = databaseOptions(resources).setEnv(files);
        List<AutoCloseable> owned = List.of(options, familyOptions);
        GroupStore store = null;
        boolean usable = false;
        try {
            checkFamilies(directory, kind);
            List<Family> families = Family.of(kind);
            List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
            for (Family family : families) {
                descriptors.add(new ColumnFamilyDescriptor(Keys.utf8(family.columnFamily()), familyOptions.of(family)));
            }
            List<ColumnFamilyHandle> opened = new ArrayList<>();
            RocksDB db = RocksDB.open(options, directory, descriptors, opened);
            Map<Family, ColumnFamilyHandle> handles = new EnumMap<>(Family.class);
            for (int i = 0; i < families.size(); i++) {
                handles.put(families.get(i), opened.get(i));
            }
            store = new GroupStore(directory, kind, db, handles, List.copyOf(opened), owned, resources.writeBuffers());
            store.applied = store.readApplied();
            store.checkFormat();
            resources.writeBuffers().opened(store);
            usable = true;
            return store;
        } catch (RocksDBException e) {
            throw new StoreException("can't open the metadata in " + directory, e);
        } finally {
            if (store == null) {
                release(owned);
            } else if (!usable) {
                store.closeQuietly();
            }
        }
    }

    private static DBOptions databaseOptions(StoreResources resources) {
        return new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setAtomicFlush(true)
                .setAvoidFlushDuringShutdown(true)
                .setWriteBufferManager(resources.writeBuffers().manager())
                .setMaxBackgroundJobs(BACKGROUND_JOBS)
                .setManifestPreallocationSize(MANIFEST_STEP_BYTES)
                .setMaxManifestFileSize(MAX_MANIFEST_BYTES)
                .setBytesPerSync(WRITE_STEP_BYTES)
                .setWritableFileMaxBufferSize(WRITE_STEP_BYTES)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setKeepLogFileNum(KEPT_INFO_LOGS)
                .setMaxLogFileSize(INFO_LOG_BYTES)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }

    private static void checkFamilies(String directory, GroupKind kind) throws RocksDBException {
        Set<String> known = new HashSet<>();
        Family.of(kind).forEach(family -> known.add(family.columnFamily()));
        List<byte[]> found;
        try (Options options = new Options()) {
            found = RocksDB.listColumnFamilies(options, directory);
        } catch (RocksDBException e) {
            // There is none yet; if it is something worse, opening says so.
            return;
        }
        for (byte[] name : found) {
            if (!known.contains(new String(name, StandardCharsets.UTF_8))) {
                throw new StoreException("the metadata in " + directory + " has rows this version doesn't know: "
                        + new String(name, StandardCharsets.UTF_8));
            }
        }
    }

    /** The first row says what this is. Members of a group are equal, so each begins with the first version, and its log raises it. */
    private void checkFormat() throws RocksDBException {
        byte[] found = db.get(handle(Family.META), Tables.FORMAT_ROW);
        if (found == null) {
            GroupFormat first = new GroupFormat(KnownVersions.FIRST, kind);
            db.put(handle(Family.META), unlogged, Tables.FORMAT_ROW, GroupFormat.CODEC.encode(first));
        } else if (found.length < 2 || found[1] != kind.mark()) {
            throw new StoreException("the metadata in " + directory + " are of another kind of group");
        } else if (!KnownVersions.OWN.include(Byte.toUnsignedInt(found[0]))) {
            throw new StoreException("the metadata in " + directory + " are of format " + found[0]
                    + "; this program knows " + KnownVersions.OWN);
        } else {
            version = GroupFormat.CODEC.decode(found).version();
        }
    }

    private AppliedIndex readApplied() {
        byte[] row = get(Family.META, APPLIED_ROW, latest);
        if (row == null) {
            return AppliedIndex.NONE;
        }
        ByteBuffer words = ByteBuffer.wrap(row);
        return new AppliedIndex(words.getLong(), words.getLong());
    }

    /** The column families that a kind of group has. */
    public static List<Family> families(GroupKind kind) {
        return Family.of(kind);
    }

    public RequestRates requests() {
        return requests;
    }

    public GroupKind kind() {
        return kind;
    }

    /** The entry of the last commit. */
    public AppliedIndex applied() {
        return applied;
    }

    /** The version of the cluster that the group has reached. */
    public int version() {
        return version;
    }

    /** Starts a set of changes; only one at a time. */
    public Transaction begin() {
        return new Transaction(this);
    }

    /**
     * Makes the changes visible, together with the index of the entry they come from. Not yet durable: the log is.
     *
     * @return a hash of the changes, the same wherever the same rows are changed in the same way
     */
    public long commit(Transaction transaction, AppliedIndex index) {
        long hash;
        boolean repartitions = transaction.touches(Family.PARTITIONS);
        if (repartitions) {
            partitions = null;
        }
        try (WriteBatch batch = new WriteBatch()) {
            hash = transaction.writeTo(batch);
            batch.put(handle(Family.META), APPLIED_ROW, Keys.words(index.term(), index.index()));
            db.write(unlogged, batch);
        } catch (RocksDBException e) {
            throw new StoreException("can't write the metadata in " + directory, e);
        }
        if (repartitions) {
            partitions = new KnownPartitions();
        }
        applied = index;
        transaction.changes(Tables.FORMAT, Tables.FORMAT_ROW, (key, format) -> {
            if (format != null) {
                reached(format.version());
            }
        });
        return hash;
    }

    /** A program that doesn't know the version must find it on disk before it finds it in the log: it could do nothing there but stop. */
    private void reached(int raised) {
        version = raised;
        if (hasRoomToFlush()) {
            flush();
        }
    }

    /**
     * The current cache of partitions. It is also valid for a snapshot if it is the same before and after the snapshot
     * was taken. Null while the partitions change.
     */
    @Nullable
    KnownPartitions partitions() {
        return partitions;
    }

    /** The state now, for as long as the caller likes; to be closed. */
    public Snapshot snapshot() {
        return new Snapshot(this, db, ReadTier.READ_ALL_TIER);
    }

    /** The same for who can't wait for a disk: what may not be in memory, and every scan, throws {@link NotInMemoryException}. */
    public Snapshot memory() {
        return new Snapshot(this, db, ReadTier.BLOCK_CACHE_TIER);
    }

    /** About how many rows some families have. */
    public long estimatedRows(Family... families) {
        try {
            long rows = 0;
            for (Family family : families) {
                rows += db.getLongProperty(handle(family), "rocksdb.estimate-num-keys");
            }
            return rows;
        } catch (RocksDBException e) {
            throw new StoreException("can't measure the metadata in " + directory, e);
        }
    }

    /** The memory of rows that aren't on disk yet: no less than a flush writes. */
    public long unflushedBytes() {
        try {
            return db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
        } catch (RocksDBException e) {
            throw new StoreException("can't measure the metadata in " + directory, e);
        }
    }

    /** The deleted current versions that a listing must step over in memory. */
    long unflushedDeletions() {
        ColumnFamilyHandle objects = handles.get(Family.OBJECTS);
        try {
            return objects == null ? 0 : db.getLongProperty(objects, "rocksdb.num-deletes-active-mem-table");
        } catch (RocksDBException e) {
            throw new StoreException("can't measure the metadata in " + directory, e);
        }
    }

    /** The approximate size of the rows, in files and in memory; 0 if it is unknown. */
    public long bytes() {
        try {
            return db.getAggregatedLongProperty("rocksdb.live-sst-files-size")
                    + db.getAggregatedLongProperty("rocksdb.live-blob-file-size")
                    + unflushedBytes();
        } catch (RocksDBException | StoreException e) {
            return 0;
        }
    }

    /**
     * Makes everything committed before the call durable. On a disk without room for {@link #unflushedBytes} it must not be tried:
     * RocksDB then takes no writes for some seconds, even if there is room at once.
     */
    public void flush() {
        try (FlushOptions options = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            db.flush(options, allHandles);
            steppedOver.reset();
        } catch (RocksDBException e) {
            throw new StoreException("can't flush the metadata in " + directory, e);
        }
    }

    /** About how many deleted rows listings have stepped over since the last {@link #flush}. */
    long steppedOver() {
        return steppedOver.sum();
    }

    /** Whether the disk has room for what a flush writes. */
    boolean hasRoomToFlush() {
        return new File(directory).getUsableSpace() > 2 * unflushedBytes();
    }

    /**
     * Makes a durable copy of at least everything committed before the call in a new directory, which shares files where it
     * can and can be opened as a store of its own. Needs room as {@link #flush} does.
     */
    public void checkpoint(String newDirectory) {
        flush();
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(newDirectory);
        } catch (RocksDBException e) {
            throw new StoreException("can't copy the metadata to " + newDirectory, e);
        }
    }

    /**
     * Rewrites the files that may hold content or secrets, so that none of them keeps a row that was deleted before the call. The last checkpoint
     * keeps the former files, so this needs their size once more. One thread at a time.
     */
    public void purgeDeleted() {
        if (new File(directory).getUsableSpace() < 2 * bytes()) {
            throw new StoreException(
                    "rewriting the metadata in " + directory + " needs twice their size of free space");
        }
        flush();
        try {
            for (Family family : kind == GroupKind.SYSTEM ? Family.of(kind) : List.of(Family.INLINE)) {
                // A compaction otherwise leaves the newer blob files as they are.
                db.setOptions(handle(family), FamilyOptions.rewritingBlobs(true));
                try {
                    db.compactRange(handle(family), null, null, purge);
                } finally {
                    db.setOptions(handle(family), FamilyOptions.rewritingBlobs(false));
                }
            }
        } catch (RocksDBException e) {
            throw new StoreException("can't rewrite the metadata in " + directory, e);
        }
    }

    /** Makes a present or later {@link #purgeDeleted} fail soon, so that the store can be closed. Any thread may call it before the close. */
    public void cancelPurge() {
        purge.setCanceled(true);
    }

    /** The paths of the tables and blob files that are in use now. A compaction may delete any of them later. */
    public List<String> files() {
        try {
            return db.getLiveFiles(false).files.stream()
                    .filter(StoreFiles::holdsRows)
                    .map(name -> directory + name)
                    .toList();
        } catch (RocksDBException e) {
            throw new StoreException("can't list the metadata in " + directory, e);
        }
    }

    /**
     * Verifies the manifest as far as it is written. RocksDB reads it only when the store is opened, and copies it into every checkpoint.
     *
     * @throws io.coffer.common.io.DamagedFileException if it is damaged
     */
    public void verifyManifest() throws IOException {
        try {
            db.disableFileDeletions();
            try {
                RocksDB.LiveFiles live = db.getLiveFiles(false);
                String current = StoreFiles.manifestName(directory);
                // Otherwise RocksDB has just begun another one.
                if (live.files.contains("/" + current)) {
                    StoreFiles.verifyManifest(directory + "/" + current, live.manifestFileSize);
                }
            } finally {
                db.enableFileDeletions();
            }
        } catch (RocksDBException e) {
            throw new StoreException("can't list the metadata in " + directory, e);
        }
    }

    ColumnFamilyHandle handle(Family family) {
        ColumnFamilyHandle handle = handles.get(family);
        if (handle == null) {
            throw new IllegalArgumentException("a " + kind + " group has no " + family);
        }
        return handle;
    }

    byte @Nullable [] get(Family family, byte[] key, ReadOptions options) {
        try {
            return db.get(handle(family), options, key);
        } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
                throw new NotInMemoryException();
            }
            throw new StoreException("can't read the metadata in " + directory, e);
        }
    }

    byte @Nullable [] get(Family family, byte[] key) {
        return get(family, key, latest);
    }

    /**
     * @param snapshot a snapshot of this store; null for the current state
     * @param steps after which the scan stops; null for never
     */
    <V> Rows<V> scan(
            View<V> view,
            byte[] from,
            byte @Nullable [] to,
            org.rocksdb.@Nullable Snapshot snapshot,
            @Nullable Steps steps) {
        return new StoredRows<>(db, handle(view.family()), view.decoder(), from, to, snapshot, steps, steppedOver);
    }

    /** Makes everything committed durable, and ends. */
    @Override
    public void close() {
        writeBuffers.closing(this);
        try {
            flush();
        } finally {
            closeQuietly();
        }
    }

    /** Ends as a crash would: whatever was not flushed is gone. */
    public void abandon() {
        writeBuffers.closing(this);
        closeQuietly();
    }

    /**
     * Waits for the flushes, compactions and deletions of files that run, and lets none begin until {@link #goOn}. As long as nobody
     * uses the store, its files are what a kill would leave.
     */
    void standStill() {
        try {
            db.pauseBackgroundWork();
        } catch (RocksDBException e) {
            throw new StoreException("can't stop the work on " + directory, e);
        }
    }

    /** Ends {@link #standStill}. */
    void goOn() {
        try {
            db.continueBackgroundWork();
        } catch (RocksDBException e) {
            throw new StoreException("can't take up the work on " + directory, e);
        }
    }

    private void closeQuietly() {
        allHandles.forEach(ColumnFamilyHandle::close);
        db.close();
        unlogged.close();
        latest.close();
        purge.close();
        release(owned);
    }

    private static void release(List<AutoCloseable> owned) {
        try {
            for (AutoCloseable object : owned) {
                object.close();
            }
        } catch (Exception e) {
            throw new StoreException("could not release options", e);
        }
    }
}
