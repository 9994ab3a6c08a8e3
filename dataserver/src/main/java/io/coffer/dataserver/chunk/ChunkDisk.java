package io.coffer.dataserver.chunk;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.PendingCalls;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskHealth;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.disk.DiskSpeed;
import io.coffer.dataserver.disk.DriveWatch;
import io.coffer.dataserver.disk.HangWatch;
import io.coffer.dataserver.disk.LocalDisk;
import io.coffer.dataserver.disk.Region;
import io.coffer.dataserver.format.ChunkEntry;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.dataserver.format.IndexCounters;
import io.coffer.dataserver.format.SegmentEntry;
import io.coffer.dataserver.index.ChunkIndex;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.dataserver.index.IndexPlaces;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Opens and closes the chunks of one disk, and holds the parts that work on them: {@link ChunkReads}, {@link ChunkWrites}, {@link DiskEpochs} and the
 * steps of upkeep. Thread-safe.
 */
public final class ChunkDisk implements AutoCloseable {
    private final LocalDisk disk;
    private final ChunkIndex index;
    private final SegmentUses uses = new SegmentUses();
    private final ChunkCounters counters;
    private final DiskEpochs epochs;
    private final DiskDoubts doubts;
    private final ChunkReads reads;
    private final ChunkWrites writes;
    private final IndexWriter indexWriter;
    private final DamagedChunks damaged;
    private final MissingChunkNotes missing;
    private final DiskReclaim reclaim;
    private final DiskCompaction compaction;
    private final DiskScrub scrub;
    private final ChunkListing listing;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The resources that all disks of a store share. */
    public record Shared(
            DiskOptions options,
            IndexMemory indexMemory,
            IndexPlaces indexPlaces,
            ChunkMemory memory,
            RandomGenerator random,
            CorruptionListener corruptions,
            Threads threads) {}

    private ChunkDisk(DiskDirectory directory, ChunkIndex index, Shared shared) throws IOException {
        this.index = index;
        RecentEntries recent = new RecentEntries();
        HotChunks hot = new HotChunks(DataserverLimits.MAX_HOT_BYTES);
        BusyChunks busy = new BusyChunks();
        // The disk needs the epochs for its marks before DiskEpochs can be made.
        Map<VolumeId, Long> highest = new ConcurrentHashMap<>();
        Map<Long, SegmentEntry> known =
                index.segments().stream().collect(Collectors.toMap(SegmentEntry::id, Function.identity()));
        Optional<IndexCounters> found = index.counters();
        var hooks = new LocalDisk.Hooks(
                () -> DiskEpochs.marks(highest), this::marksDurable, uses::liveBytes, shared.threads);
        disk = LocalDisk.open(
                directory,
                shared.options,
                shared.random,
                hooks,
                known,
                found.orElse(IndexCounters.START).nextSegment());
        boolean recovered = false;
        try {
            Recovery.Outcome outcome = new Recovery(disk, index, found, uses).run(known);
            highest.putAll(outcome.epochs());
            indexWriter = new IndexWriter(
                    "index " + directory.path(), index, disk, uses, recent, outcome.nextDead(), shared.threads);
            epochs = new DiskEpochs(highest, disk, indexWriter, busy);
            counters = new ChunkCounters(busy::count, disk::commitGroups, disk::aheadBytes);
            damaged = new DamagedChunks(disk, indexWriter, hot, counters, epochs::address, shared.corruptions);
            missing = new MissingChunkNotes(id(), index.missing(), indexWriter, shared.corruptions, epochs::address);
            doubts = new DiskDoubts(disk, uses, indexWriter, damaged, outcome.doubtful());
            reads = new ChunkReads(
                    directory.path(),
                    disk.health(),
                    index,
                    recent,
                    hot,
                    new ChunkReader(disk, shared.memory.reading()),
                    damaged,
                    counters);
            writes = new ChunkWrites(
                    disk, shared.memory, reads, epochs, busy, recent, hot, indexWriter, doubts, counters);
            reclaim = new DiskReclaim(reads, index, disk, uses, indexWriter, counters);
            compaction = new DiskCompaction(writes, reads, index, disk, uses, indexWriter);
            scrub = new DiskScrub(reads, damaged, index, disk, uses, counters);
            listing = new ChunkListing(this, disk, index, indexWriter);
            recovered = true;
        } finally {
            if (!recovered) {
                disk.close();
            }
        }
    }

    /** Opens the disk in a directory, which it closes from then on; brings its index up to date first. */
    public static ChunkDisk open(DiskDirectory directory, Shared shared) throws IOException {
        ChunkIndex index = null;
        ChunkDisk opened = null;
        try {
            index = shared.indexPlaces.open(directory, shared.indexMemory, shared.random);
            opened = new ChunkDisk(directory, index, shared);
            opened.indexWriter.start();
            opened.disk.start();
            return opened;
        } finally {
            if (opened == null) {
                if (index != null) {
                    index.close();
                }
                directory.close();
            }
        }
    }

    private void marksDurable(Region region) {
        indexWriter.submit(new IndexChange.MarksSettled(region));
    }

    public DiskIdentity identity() {
        return disk.identity();
    }

    public DiskId id() {
        return disk.identity().disk();
    }

    /** The highest epochs this disk has seen. */
    public Map<VolumeId, Long> epochs() {
        return epochs.all();
    }

    void learnEpoch(VolumeId volume, long epoch) {
        epochs.learn(volume, epoch);
    }

    void fence(VolumeId volume, long epoch) throws ChunkException {
        epochs.fence(volume, epoch);
    }

    ChunkWrites writes() {
        return writes;
    }

    /** Returns a chunk's index entry, or null if the chunk does not exist. */
    @Nullable
    ChunkEntry lookup(ChunkKey key) throws ChunkException {
        return reads.lookup(key);
    }

    /** See {@link io.coffer.common.chunk.ChunkStore#has}. */
    boolean has(ChunkKey key) throws ChunkException {
        disk.health().requireReadable();
        ChunkEntry entry = lookup(key);
        if (entry == null || doubts.isLost(entry)) {
            return false;
        }
        if (entry.state() == ChunkEntry.State.CORRUPT) {
            damaged.remind(key);
            throw new ChunkException(ChunkError.CORRUPT, key + " is damaged on disk " + path());
        }
        return true;
    }

    ChunkReads reads() {
        return reads;
    }

    ChunkListing listing() {
        return listing;
    }

    /** Whether {@link #reportDamaged} may find chunks that the listener does not know and has room for. */
    public boolean hasDamageToReport() {
        return damaged.isSearchDue();
    }

    /** Tells the listener of all chunks that are known to be damaged; reads the whole index. */
    public void reportDamaged() throws ChunkException {
        damaged.search(listing, doubts::isLost);
    }

    /** About how many damaged or missing chunks wait for room in the listener. */
    public int unreportedChunks() {
        return damaged.dropped() + missing.untold();
    }

    /** Whether {@link #reportDamaged} has yet to find out how many chunks are damaged. */
    public boolean hasUncountedDamage() {
        return damaged.isUncounted();
    }

    /** See {@link MissingChunkNotes#update}. */
    public void noteMissing() {
        missing.update(!disk.health().isFull());
    }

    /** The volumes of which acknowledged chunks may be missing here. */
    public DiskDoubts doubts() {
        return doubts;
    }

    long epoch(ChunkKey key, ChunkEntry entry) {
        return epochs.of(key, entry);
    }

    BackupFiles backups() {
        return disk.backups();
    }

    public HangWatch hangWatch() {
        return disk.health().hangWatch();
    }

    public DiskHealth health() {
        return disk.health();
    }

    public DriveWatch drive() {
        return disk.drive();
    }

    public DiskSpeed speed() {
        return disk.speed();
    }

    public DiskStatus status() {
        return disk.status(uses.liveBytes()).withMembers(uses.memberBytes(disk));
    }

    /** Fails the disk if the map gives it to another node. Otherwise it remembers the revision after {@link #storeObeyed}, or when it is closed. */
    public void obey(ClusterMap map) {
        if (disk.directory().isGivenAway(map)) {
            disk.health().failed("another node has adopted it");
        } else {
            disk.directory().obey(map);
        }
    }

    /** Returns whether there was anything new to remember. */
    public boolean storeObeyed() {
        return hangWatch().calls().call(PendingCalls.Kind.WRITE, disk.directory()::storeObeyed);
    }

    public ChunkCounters counters() {
        return counters;
    }

    /** The steps that give space back. */
    public DiskReclaim reclaim() {
        return reclaim;
    }

    /** The steps that empty segments of which little is live. */
    public DiskCompaction compaction() {
        return compaction;
    }

    /** The steps that read everything now and then. */
    public DiskScrub scrub() {
        return scrub;
    }

    public DiskDirectory directory() {
        return disk.directory();
    }

    public String path() {
        return disk.directory().path();
    }

    /** Commits what waits, makes the index durable and gives the directory back. */
    @Override
    public void close() throws IOException {
        if (closed.getAndSet(true)) {
            return;
        }
        try {
            noteMissing();
            disk.stop();
            indexWriter.close();
            if (!disk.directory().readOnly() && disk.health().isReadable()) {
                hangWatch().calls().run(PendingCalls.Kind.WRITE, indexWriter::seal);
            }
        } finally {
            hangWatch().calls().run(PendingCalls.Kind.WRITE, index::close);
            disk.close();
        }
    }
}
