package io.coffer.metaserver.background;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.dataserver.chunk.Doubt;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.disk.CheckCursor;
import io.coffer.dataserver.repair.RepairQueue;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One node's chunks in memory, from one start of it to its end. The disks' content outlives it; its volatile state,
 * such as epochs that were learned without a fence, does not. Some commits of gateways are held up, in the network or
 * in the disk, and a fence waits for the latter.
 */
final class SimulatedChunks implements OwnChunks {
    // These are made once, because a stack trace costs more than a hundred calls.
    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ChunkException NO_ANSWER =
            new ChunkException(ChunkError.UNAVAILABLE, "the node doesn't answer");

    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ChunkException NO_CHUNK = new ChunkException(ChunkError.NOT_FOUND, "no such chunk");

    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ChunkException NO_DISK = new ChunkException(ChunkError.DISK_FAILED, "the disk isn't here");

    @SuppressWarnings("StaticAssignmentOfThrowable")
    private static final ChunkException NO_ROOM = new ChunkException(ChunkError.DISK_FULL, "the disk is full");

    /** The content of a disk. */
    static final class Content {
        final DiskId id;
        final TreeMap<Key, Stored> chunks = new TreeMap<>();
        final Map<VolumeId, Long> epochs = new HashMap<>();
        final long size;
        final AtomicReference<CheckCursor> cursor = new AtomicReference<>(CheckCursor.NONE);

        /** The chunks of gateways that it has refused for lack of room. */
        final Set<Key> refused = new HashSet<>();

        long sequence;

        /** How often a chunk was read from it. */
        long reads;

        /** The bytes of chunks that it can hold; less than its size during a shortage. */
        long capacity;

        /** Whether other files have filled it. */
        boolean full;

        /** The length of the last chunk that did not fit. As a real disk does, it refuses all chunks until it has that room. */
        private long wantedBytes;

        /** Whether it is an old image of itself, which its node has not yet registered. */
        boolean setBackUnnoticed;

        Content(DiskId id, long size) {
            this.id = id;
            this.size = size;
            this.capacity = size;
        }

        Content copy() {
            Content copy = new Content(id, size);
            chunks.forEach((key, stored) -> copy.chunks.put(key, stored.copy()));
            copy.epochs.putAll(epochs);
            copy.sequence = sequence;
            return copy;
        }

        /** Whether it may have lost something of a volume without the map saying so. */
        boolean hasSuffered(VolumeId volume) {
            return setBackUnnoticed
                    || chunks.values().stream()
                            .anyMatch(stored ->
                                    stored.damaged && stored.address().volume().equals(volume));
        }

        long usedBytes() {
            long used = 0;
            for (Stored stored : chunks.values()) {
                used += stored.bytes.length;
            }
            return used;
        }

        /** Forgets the last chunk that did not fit, which may be larger than the whole new capacity. */
        void resize(long bytes) {
            capacity = bytes;
            wantedBytes = 0;
        }

        /** Like a real disk, it forgets the refused chunk once it has had room for it. */
        boolean isFull() {
            if (capacity - usedBytes() >= wantedBytes) {
                wantedBytes = 0;
            }
            return full || wantedBytes > 0;
        }

        boolean admit(long length) {
            if (!isFull() && capacity - usedBytes() < length) {
                wantedBytes = length;
            }
            return !isFull();
        }

        /** The class that the operator gives it, some time after it has registered without one. */
        DiskClass wantedClass() {
            return id.value().getMostSignificantBits() == SimulatedCluster.FLASH_IDS
                    ? SimulatedCluster.FLASH
                    : DiskClass.DEFAULT;
        }

        DiskStatus status() {
            long used = usedBytes();
            Disk.State state = isFull() ? Disk.State.READ_ONLY : Disk.State.HEALTHY;
            Map<VolumeId, MemberBytes> members = new HashMap<>();
            chunks.forEach((key, stored) -> members.merge(
                    key.volume(), new MemberBytes(stored.bytes.length, stored.bytes.length), MemberBytes::plus));
            return TestValues.diskStatus(
                            id, "/" + id, state, capacity, isFull() ? 0 : capacity - used, used, sequence, "")
                    .withMembers(members);
        }
    }

    record Key(ExtentId extent, VolumeId volume, int index) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int order = extent.compareTo(other.extent);
            order = order != 0 ? order : volume.compareTo(other.volume);
            return order != 0 ? order : Integer.compare(index, other.index);
        }

        static Key of(ChunkAddress address) {
            return new Key(address.extent(), address.volume(), address.index());
        }
    }

    /** A chunk on a disk. */
    static final class Stored {
        final ChunkDescriptor descriptor;
        final byte[] bytes;

        /** Whether it no longer matches its checksums. */
        boolean damaged;

        /** Whether its bytes were compared with what they should be. */
        boolean verified;

        Stored(ChunkDescriptor descriptor, byte[] bytes) {
            this.descriptor = descriptor;
            this.bytes = bytes;
        }

        Stored copy() {
            Stored copy = new Stored(descriptor, bytes);
            copy.damaged = damaged;
            return copy;
        }

        ChunkAddress address() {
            return descriptor.address();
        }
    }

    /** @param begun whether the disk has it and has checked its epoch, or it is still in the network */
    private record LateCommit(Stored chunk, boolean begun, CompletableFuture<Void> answer) {}

    private final Map<DiskId, Content> disks = new LinkedHashMap<>();
    private final Map<VolumeId, Long> epochs = new HashMap<>();
    private final List<LateCommit> late = new ArrayList<>();
    private final Set<Stored> foundDamaged = new HashSet<>();
    private final SimulatedNode node;
    private final SimulatedNetwork network;
    private final RepairQueue repairs;
    private final Flaw flaw;
    private boolean refusesChanges;

    SimulatedChunks(
            List<Content> contents, SimulatedNode node, SimulatedNetwork network, RepairQueue repairs, Flaw flaw) {
        this.node = node;
        this.network = network;
        this.repairs = repairs;
        this.flaw = flaw;
        for (Content content : contents) {
            disks.put(content.id, content);
            content.epochs.forEach((volume, epoch) -> epochs.merge(volume, epoch, Math::max));
        }
    }

    private void call() throws ChunkException {
        requireAnswer(network.call(node));
    }

    private void requireAnswer(boolean arrived) throws ChunkException {
        if (!arrived || node.running != this || node.frozen) {
            throw NO_ANSWER;
        }
    }

    private Content disk(DiskId id) throws ChunkException {
        Content content = disks.get(id);
        if (content == null) {
            throw NO_DISK;
        }
        return content;
    }

    private Content diskOf(ChunkAddress chunk) throws ChunkException {
        call();
        Content disk = disk(chunk.disk());
        requireCurrent(chunk);
        return disk;
    }

    private void requireCurrent(ChunkAddress chunk) throws ChunkException {
        long known = epochs.merge(chunk.volume(), chunk.volumeEpoch(), Math::max);
        if (known > chunk.volumeEpoch()) {
            throw new ChunkException(ChunkError.STALE_EPOCH, "at epoch " + known);
        }
    }

    @Override
    public ChunkWriter create(ChunkDescriptor descriptor) throws ChunkException {
        Content disk = diskOf(descriptor.address());
        requireAnswer(!refusesChanges);
        if (!disk.admit(descriptor.length())) {
            disk.refused.add(Key.of(descriptor.address()));
            network.tally.saw(Tally.Seen.WRITE_MET_FULL_DISK);
            throw NO_ROOM;
        }
        if (disk.chunks.containsKey(Key.of(descriptor.address()))) {
            throw new ChunkException(ChunkError.EXISTS, "exists");
        }
        return new Writer(descriptor, true);
    }

    @Override
    public ChunkWriter replace(ChunkDescriptor descriptor) throws ChunkException {
        if (!diskOf(descriptor.address()).admit(descriptor.length())) {
            network.tally.saw(Tally.Seen.REPAIR_MET_FULL_DISK);
            throw NO_ROOM;
        }
        return new Writer(descriptor, false);
    }

    private final class Writer implements ChunkWriter {
        private final ChunkDescriptor descriptor;
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final BlockChecksums sums = new BlockChecksums();

        /** Repair waits for its commits without a limit, which one thread can't do. */
        private final boolean mayBeLate;

        Writer(ChunkDescriptor descriptor, boolean mayBeLate) {
            this.mayBeLate = mayBeLate;
            this.descriptor = descriptor;
        }

        @Override
        public void write(ByteBuffer data) throws ChunkException {
            call();
            sums.update(data.duplicate());
            byte[] piece = new byte[data.remaining()];
            data.get(piece);
            bytes.writeBytes(piece);
        }

        @Override
        public CompletableFuture<Void> commit(int[] blockChecksums) {
            try {
                diskOf(descriptor.address());
                if (bytes.size() != descriptor.length() || !Arrays.equals(sums.result(), blockChecksums)) {
                    throw new ChunkException(ChunkError.CHECKSUM_MISMATCH, "not what was sent");
                }
                Stored chunk = new Stored(descriptor, bytes.toByteArray());
                boolean isSlow = network.duringSlowCommits != null;
                if (mayBeLate && (isSlow || network.happens(25))) {
                    LateCommit commit = new LateCommit(chunk, isSlow || network.happens(2), new CompletableFuture<>());
                    late.add(commit);
                    return flaw == Flaw.EARLY_ANSWERS ? CompletableFuture.completedFuture(null) : commit.answer();
                }
                store(chunk);
                requireAnswer(network.passes(node));
                return CompletableFuture.completedFuture(null);
            } catch (ChunkException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public void close() {}
    }

    private void store(Stored chunk) throws ChunkException {
        Content disk = disk(chunk.address().disk());
        disk.chunks.put(Key.of(chunk.address()), chunk);
        disk.sequence++;
    }

    /** Ends the commits that were held up. Their writers may have given up long ago. */
    void finishCommits() {
        finish(commit -> true);
    }

    private void finish(Predicate<LateCommit> which) {
        for (LateCommit commit : late.stream().filter(which).toList()) {
            late.remove(commit);
            network.tally.saw(Tally.Seen.LATE_COMMIT);
            try {
                if (!commit.begun()) {
                    requireCurrent(commit.chunk().address());
                }
                store(commit.chunk());
                commit.answer().complete(null);
            } catch (ChunkException e) {
                commit.answer().completeExceptionally(e);
            }
        }
    }

    /** Finds every damaged chunk. */
    void scrub() {
        for (Content disk : disks.values()) {
            disk.chunks.values().stream()
                    .filter(stored -> stored.damaged)
                    .forEach(stored -> reportDamaged(stored, "the scrub found it damaged"));
        }
    }

    private void reportDamaged(Stored chunk, String how) {
        foundDamaged.add(chunk);
        repairs.damaged(chunk.address(), how);
    }

    boolean hasFoundDamaged(Stored chunk) {
        return foundDamaged.contains(chunk);
    }

    @Override
    public void reportMissing(ChunkAddress chunk) {
        repairs.missing(chunk);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException {
        Content disk = diskOf(chunk);
        disk.reads++;
        Stored stored = disk.chunks.get(Key.of(chunk));
        if (stored == null) {
            throw NO_CHUNK;
        }
        if (stored.damaged) {
            // The caller must ignore the bytes that a failed read leaves in the buffer.
            target.put((byte) ~stored.bytes[(int) offset]);
            reportDamaged(stored, "a read found it damaged");
            throw new ChunkException(ChunkError.CORRUPT, "the chunk is damaged");
        }
        target.put(stored.bytes, (int) offset, target.remaining());
    }

    @Override
    public boolean delete(ChunkAddress chunk) throws ChunkException {
        Content disk = diskOf(chunk);
        requireAnswer(!refusesChanges);
        boolean existed = disk.chunks.remove(Key.of(chunk)) != null;
        disk.sequence += existed ? 1 : 0;
        return existed;
    }

    @Override
    public List<Deletion> deleteAll(List<ChunkAddress> chunks) {
        List<Deletion> deletions = new ArrayList<>();
        for (ChunkAddress chunk : chunks) {
            try {
                deletions.add(delete(chunk) ? Deletion.DELETED : Deletion.ABSENT);
            } catch (ChunkException e) {
                deletions.add(Deletion.failed(e));
            }
        }
        return deletions;
    }

    @Override
    public boolean has(ChunkAddress chunk) throws ChunkException {
        Stored stored = diskOf(chunk).chunks.get(Key.of(chunk));
        if (stored != null && hasFoundDamaged(stored)) {
            reportDamaged(stored, "was found damaged earlier");
            throw new ChunkException(ChunkError.CORRUPT, "the chunk is damaged");
        }
        return stored != null;
    }

    @Override
    public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit)
            throws ChunkException {
        call();
        return disk(disk).chunks.values().stream()
                .map(stored -> stored.descriptor)
                .filter(chunk -> after == null || chunk.address().extent().compareTo(after) > 0)
                .filter(chunk -> chunk.address().extent().birthMillis() < bornBeforeMillis)
                .limit(limit)
                .map(this::atKnownEpoch)
                .toList();
    }

    private ChunkDescriptor atKnownEpoch(ChunkDescriptor chunk) {
        ChunkAddress at = chunk.address();
        long epoch = Math.max(at.volumeEpoch(), epochs.getOrDefault(at.volume(), 0L));
        return new ChunkDescriptor(
                new ChunkAddress(at.disk(), at.volume(), epoch, at.extent(), at.index()),
                chunk.scheme(),
                chunk.length(),
                chunk.extentLength());
    }

    /** Pages of two, so that comparisons have many steps. */
    @Override
    public ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit)
            throws ChunkException {
        call();
        List<ChunkDescriptor> rest = disk(disk).chunks.values().stream()
                .map(stored -> stored.descriptor)
                .filter(chunk -> chunk.address().volume().equals(volume))
                .filter(chunk -> after == null || chunk.address().extent().compareTo(after) > 0)
                .toList();
        if (rest.size() <= 2) {
            return new ChunkPage(rest, null);
        }
        ExtentId second = rest.get(1).address().extent();
        List<ChunkDescriptor> page = rest.stream()
                .filter(chunk -> chunk.address().extent().compareTo(second) <= 0)
                .toList();
        return new ChunkPage(page, page.size() == rest.size() ? null : second);
    }

    @Override
    public List<CheckedDisk> checkedDisks() {
        return disks.values().stream()
                .map(disk -> new CheckedDisk(disk.id, disk.chunks.size(), disk.cursor))
                .toList();
    }

    @Override
    public List<Doubt> doubts() {
        return List.of();
    }

    @Override
    public void refuseChanges(boolean refuse) {
        refusesChanges = refuse;
    }

    @Override
    public void learnEpoch(VolumeId volume, long epoch) {
        epochs.merge(volume, epoch, Math::max);
    }

    @Override
    public void fence(DiskId disk, VolumeId volume, long epoch) throws ChunkException {
        call();
        requireAnswer(!refusesChanges);
        Content content = disk(disk);
        if (flaw == Flaw.NO_FENCES) {
            return;
        }
        long known = epochs.merge(volume, epoch, Math::max);
        if (known > epoch) {
            throw new ChunkException(ChunkError.STALE_EPOCH, "at epoch " + known);
        }
        finish(commit -> commit.begun()
                && commit.chunk().address().volume().equals(volume)
                && commit.chunk().address().volumeEpoch() < epoch);
        content.epochs.merge(volume, epoch, Math::max);
        content.sequence++;
    }

    @Override
    public List<DiskStatus> disks() throws ChunkException {
        call();
        return disks.values().stream().map(Content::status).toList();
    }
}
