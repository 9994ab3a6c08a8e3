package io.coffer.dataserver.chunk;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.LocatedChunk;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.HostHardware;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.trace.Work;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.dataserver.disk.HangWatch;
import io.coffer.dataserver.format.ChunkKey;
import io.coffer.dataserver.format.DiskIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores chunks on this node's disks. It blocks on the disk, so only that disk's threads should call it. A commit's future completes
 * on the disk's committer thread, so continuations must be quick. Thread-safe.
 *
 * <p>The highest epoch that any request has named is remembered for each volume, also on the addressed disk, and lower epochs are
 * refused.
 */
public final class LocalChunkStore implements OwnChunks {
    private volatile HostHardware host = HostHardware.NONE;

    /** Replaced as a whole when a disk joins or leaves. */
    private volatile Map<DiskId, ChunkDisk> disks = Map.of();

    private final Map<VolumeId, Long> epochs = new ConcurrentHashMap<>();

    private final CorruptionListener corruptions;
    private volatile Supplier<RepairReport> repair = () -> RepairReport.IDLE;
    private volatile Supplier<Map<String, String>> unusable = Map::of;
    private volatile boolean refusesChanges;
    private final LongAdder clientBytes = new LongAdder();

    /** @param corruptions receives the chunks that other processes report as missing here */
    public LocalChunkStore(Collection<ChunkDisk> disks, CorruptionListener corruptions) {
        this.corruptions = corruptions;
        disks.forEach(disk -> add(disk, Map.of()));
    }

    /**
     * Serves one disk more from now on.
     *
     * @param newest epochs of volumes, as the disk may have been away when they rose
     */
    public synchronized void add(ChunkDisk disk, Map<VolumeId, Long> newest) {
        newest.forEach(this::learnEpoch);
        Map<DiskId, ChunkDisk> more = new LinkedHashMap<>(disks);
        more.put(disk.id(), disk);
        disk.compaction().pauseWhile(() -> refusesChanges);
        disk.epochs().forEach(this::learnEpoch);
        disks = more;
    }

    /** Serves a disk no longer. The caller closes it. */
    public synchronized void remove(DiskId disk) {
        Map<DiskId, ChunkDisk> fewer = new LinkedHashMap<>(disks);
        fewer.remove(disk);
        disks = fewer;
    }

    /** The disks that it serves now. */
    public Set<DiskId> diskIds() {
        return disks.keySet();
    }

    private ChunkDisk disk(DiskId id) throws ChunkException {
        ChunkDisk disk = disks.get(id);
        if (disk == null) {
            throw new ChunkException(ChunkError.DISK_FAILED, "disk " + id + " isn't here");
        }
        return disk;
    }

    private ChunkDisk diskOf(ChunkAddress chunk) throws ChunkException {
        ChunkDisk disk = disk(chunk.disk());
        Long known = epochs.get(chunk.volume());
        if (known == null || known < chunk.volumeEpoch()) {
            known = epochs.merge(chunk.volume(), chunk.volumeEpoch(), Math::max);
            if (!refusesChanges) {
                disk.learnEpoch(chunk.volume(), chunk.volumeEpoch());
            }
        }
        if (known > chunk.volumeEpoch()) {
            throw DiskEpochs.staleEpoch(chunk.volume(), known, chunk.volumeEpoch());
        }
        return disk;
    }

    private ChunkDisk diskToChange(ChunkAddress chunk) throws ChunkException {
        requireChangeable();
        return diskOf(chunk);
    }

    private void requireChangeable() throws ChunkException {
        if (refusesChanges) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "the node has not registered its disks yet");
        }
    }

    @Override
    public LocalChunkWriter create(ChunkDescriptor descriptor) throws ChunkException {
        count(descriptor.length());
        return diskToChange(descriptor.address()).writes().create(descriptor);
    }

    /** Like {@link #create}, but null if that would have to wait for the disk. */
    public @Nullable LocalChunkWriter tryCreate(ChunkDescriptor descriptor) throws ChunkException {
        LocalChunkWriter writer = diskToChange(descriptor.address()).writes().tryCreate(descriptor);
        if (writer != null) {
            count(descriptor.length());
        }
        return writer;
    }

    /** Reads without waiting for the disk. Returns false if that isn't possible or anything is wrong; the target's position then stays. */
    public boolean tryRead(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException {
        int bytes = target.remaining();
        boolean done = diskOf(chunk).reads().tryRead(ChunkKey.of(chunk), offset, target);
        if (done) {
            count(bytes);
        }
        return done;
    }

    /** @throws ChunkException DISK_FAILED if the disk isn't here */
    public HangWatch hangWatch(DiskId disk) throws ChunkException {
        return disk(disk).hangWatch();
    }

    /** Whether the log of the metadata backup was written to any disk so recently. */
    public boolean hasLoggedWithin(Duration time) {
        return disks.values().stream().anyMatch(disk -> disk.backups().wasAppendedWithin(time));
    }

    /** The metadata backup on a disk. The path of a disk that has gone may lead to an empty mount point, so nothing is written there. */
    public BackupFiles backups(DiskId id, boolean toChange) throws ChunkException {
        ChunkDisk disk = disk(id);
        disk.health().requireReadable();
        if (toChange) {
            requireChangeable();
            disk.health().requireAppendable();
            if (disk.directory().isRemoved()) {
                throw new ChunkException(ChunkError.DISK_FAILED, "disk " + id + " is gone from its path");
            }
        }
        return disk.backups();
    }

    /** A short access costs a disk about as much as a whole block does. Repair's own calls belong to no request. */
    private void count(long bytes) {
        if (!Work.current().request().isEmpty()) {
            clientBytes.add(Math.max(bytes, BlockChecksums.BLOCK_SIZE));
        }
    }

    @Override
    public long clientBytes() {
        return clientBytes.sum();
    }

    @Override
    public Set<DiskId> crowdedDisks() {
        return disks.values().stream()
                .filter(disk -> disk.speed().share().isOverdrawn())
                .map(ChunkDisk::id)
                .collect(Collectors.toSet());
    }

    @Override
    public LocalChunkWriter replace(ChunkDescriptor descriptor) throws ChunkException {
        return diskToChange(descriptor.address()).writes().replace(descriptor);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException {
        read(chunk, offset, target, ReadHint.NONE);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint) throws ChunkException {
        read(chunk, offset, target, hint, null);
    }

    /**
     * Reads bytes with their checksums, so that the receiver can verify them again.
     *
     * @param pieces if not null, receives a checksum for each of the {@link BlockChecksums#piecesIn} parts between block boundaries
     * @return the stored checksums of all blocks of the chunk, which must not be changed; null only for an empty target
     */
    public int @Nullable [] read(
            ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint, int @Nullable [] pieces)
            throws ChunkException {
        count(target.remaining());
        return diskOf(chunk).reads().read(chunk, offset, target, hint, pieces);
    }

    public long length(ChunkAddress chunk) throws ChunkException {
        return diskOf(chunk).reads().length(ChunkKey.of(chunk));
    }

    /**
     * Where a chunk is, for readers on this host.
     *
     * @throws ChunkException NOT_FOUND, CORRUPT, DISK_FAILED, STALE_EPOCH
     */
    public LocatedChunk locate(ChunkAddress chunk, ReadHint fromStart) throws ChunkException {
        LocatedChunk place = diskOf(chunk).reads().place(chunk, fromStart);
        count(place.length());
        return place;
    }

    @Override
    public boolean delete(ChunkAddress chunk) throws ChunkException {
        return diskToChange(chunk).writes().delete(chunk);
    }

    @Override
    public List<Deletion> deleteAll(List<ChunkAddress> chunks) {
        if (chunks.size() > MAX_DELETES) {
            throw new IllegalArgumentException("%d deletes at once".formatted(chunks.size()));
        }
        List<ChunkWrites.@Nullable DeletionCommit> begun = new ArrayList<>(chunks.size());
        List<Deletion> outcomes = new ArrayList<>(chunks.size());
        for (ChunkAddress chunk : chunks) {
            try {
                ChunkWrites.DeletionCommit deletion =
                        diskToChange(chunk).writes().beginDelete(chunk);
                begun.add(deletion);
                outcomes.add(deletion == null ? Deletion.ABSENT : Deletion.DELETED);
            } catch (ChunkException e) {
                begun.add(null);
                outcomes.add(Deletion.failed(e));
            }
        }
        for (int i = 0; i < begun.size(); i++) {
            ChunkWrites.DeletionCommit deletion = begun.get(i);
            if (deletion != null) {
                try {
                    deletion.await();
                } catch (ChunkException e) {
                    outcomes.set(i, Deletion.failed(e));
                }
            }
        }
        return outcomes;
    }

    @Override
    public boolean has(ChunkAddress chunk) throws ChunkException {
        return diskOf(chunk).has(ChunkKey.of(chunk));
    }

    @Override
    public List<CheckedDisk> checkedDisks() {
        return disks.values().stream()
                .filter(disk -> disk.scrub().isPossible())
                .map(disk -> new CheckedDisk(
                        disk.id(),
                        disk.scrub().liveChunks(),
                        disk.directory().cursors().crossCheck()))
                .toList();
    }

    @Override
    public void reportMissing(ChunkAddress chunk) throws ChunkException {
        disk(chunk.disk());
        corruptions.missing(chunk);
    }

    @Override
    public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit)
            throws ChunkException {
        requirePage(limit);
        return disk(disk).listing().page(after, bornBeforeMillis, limit).stream()
                .map(this::atKnownEpoch)
                .toList();
    }

    /** Another disk may have learned a newer epoch than the chunk's disk, and calls with the older one are refused. */
    private ChunkDescriptor atKnownEpoch(ChunkDescriptor chunk) {
        ChunkAddress address = chunk.address();
        long epoch = Math.max(address.volumeEpoch(), epochs.getOrDefault(address.volume(), 0L));
        return new ChunkDescriptor(
                ChunkKey.of(address).on(address.disk(), epoch), chunk.scheme(), chunk.length(), chunk.extentLength());
    }

    private static void requirePage(int limit) {
        if (limit < 1 || limit > MAX_PAGE) {
            throw new IllegalArgumentException("limit must be 1 to " + MAX_PAGE + ": " + limit);
        }
    }

    @Override
    public ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit)
            throws ChunkException {
        requirePage(limit);
        return disk(disk).listing().page(volume, after, limit);
    }

    @Override
    public void fence(DiskId disk, VolumeId volume, long epoch) throws ChunkException {
        requireChangeable();
        ChunkDisk fenced = disk(disk);
        long known = epochs.merge(volume, epoch, Math::max);
        if (known > epoch) {
            throw DiskEpochs.staleEpoch(volume, known, epoch);
        }
        fenced.fence(volume, epoch);
    }

    @Override
    public void refuseChanges(boolean refuse) {
        refusesChanges = refuse;
    }

    public boolean refusesChanges() {
        return refusesChanges;
    }

    @Override
    public void learnEpoch(VolumeId volume, long epoch) {
        epochs.merge(volume, epoch, Math::max);
    }

    @Override
    public List<Doubt> doubts() {
        return disks.values().stream()
                .flatMap(disk -> disk.doubts().pending().stream())
                .toList();
    }

    /** Answers the questions about the host's hardware from now on. */
    public void reportHardware(HostHardware hardware) {
        host = hardware;
    }

    /** From now on, {@link #hardware} also names the configured paths that cannot be used, with their causes. */
    public void reportUnusable(Supplier<Map<String, String>> paths) {
        unusable = paths;
    }

    @Override
    public HardwareReport hardware() {
        return host.report().withUnusable(unusable.get());
    }

    @Override
    public void setLocateLed(String serial, boolean on) throws ChunkException {
        try {
            host.setLocateLed(serial, on);
        } catch (IOException e) {
            throw new ChunkException(ChunkError.UNAVAILABLE, String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public List<DiskStatus> disks() {
        List<DiskStatus> statuses = new ArrayList<>();
        for (ChunkDisk disk : disks.values()) {
            statuses.add(statuses.isEmpty() ? disk.status().withRepair(repair.get()) : disk.status());
        }
        return List.copyOf(statuses);
    }

    /** The paths of the disks that have not failed. It waits for no disk. */
    public Map<DiskIdentity, String> workingDisks() {
        Map<DiskIdentity, String> paths = new HashMap<>();
        for (ChunkDisk disk : disks.values()) {
            DiskStatus status = disk.status();
            if (status.state() != Disk.State.FAILED) {
                paths.put(disk.identity(), status.path());
            }
        }
        return paths;
    }

    /** From now on, {@link #disks} also tells how far this node's repair is. */
    public void reportRepair(Supplier<RepairReport> reports) {
        repair = reports;
    }
}
