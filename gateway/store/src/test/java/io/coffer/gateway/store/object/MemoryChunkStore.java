package io.coffer.gateway.store.object;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkRun;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chunks in memory, on disks that a test can fail in chosen ways. */
final class MemoryChunkStore implements ChunkStore {
    /** Where a disk fails. */
    enum Fault {
        CREATE,
        /** The refusal of a new chunk is on its way: only who waits for the opening or the commit hears of it. */
        REFUSES_LATE,
        /** The disk is full, and says so only when the chunk is committed. */
        FULL_AT_COMMIT,
        WRITE,
        COMMIT,
        COMMIT_STALE,
        /** A commit succeeds, and then the disk comes back as it was before. */
        LOSES_COMMITS,
        READ_CORRUPT,
        UNAVAILABLE,
        READ_HANGS,
        /** A commit is never answered, and a deletion must not be asked of it. */
        COMMIT_HANGS,
        /** A commit is answered after a second. */
        COMMITS_LATE
    }

    @FunctionalInterface
    interface Hook {
        void run() throws ChunkException;
    }

    private record Place(DiskId disk, ExtentId extent, int index) {}

    final Map<DiskId, Set<Fault>> faults = new ConcurrentHashMap<>();

    /** The disks that report their free bytes. */
    final Map<DiskId, Long> freeBytes = new ConcurrentHashMap<>();

    private final Map<Place, byte[]> chunks = new ConcurrentHashMap<>();

    /** Where a chunk was begun last. */
    @Nullable
    DiskId opened;

    /** The chunks that were reported missing here. */
    final Queue<ChunkAddress> missing = new ConcurrentLinkedQueue<>();

    /** Since the test began. */
    final LongAdder bytesRead = new LongAdder();

    /** The disk of each read that has succeeded. */
    final Queue<DiskId> disksRead = new ConcurrentLinkedQueue<>();

    /** Releases the hung reads. */
    final CountDownLatch thaw = new CountDownLatch(1);

    /** Runs at the start of every read, on its thread, and may hold it up or fail it. */
    volatile Hook beforeRead = () -> {};

    final List<ReadHint> hints = Collections.synchronizedList(new ArrayList<>());

    volatile Duration distance = Duration.ZERO;

    /** The disks whose chunks lie in this host's page cache. */
    final Set<DiskId> cached = ConcurrentHashMap.newKeySet();

    /** The disks that send runs. */
    final Set<DiskId> sendRuns = ConcurrentHashMap.newKeySet();

    final List<MemoryRun> runs = Collections.synchronizedList(new ArrayList<>());

    /** The stall that each disk's last writer may suffer. */
    final Map<DiskId, Supplier<Duration>> stallLimits = new ConcurrentHashMap<>();

    /** A run that fails like any read of its disk, but is no entry of {@link #hints}. */
    final class MemoryRun implements ChunkRun {
        final ChunkAddress chunk;
        private final long end;
        private long position;
        boolean closed;
        boolean isCiphertext;
        Duration lastPatience = Duration.ZERO;

        MemoryRun(ChunkAddress chunk, long offset, int length) {
            this.chunk = chunk;
            this.position = offset;
            this.end = offset + length;
        }

        long unread() {
            return end - position;
        }

        @Override
        public boolean has(long offset, int length) {
            return offset >= position && offset + length <= end;
        }

        @Override
        public void read(long offset, ByteBuffer target, Supplier<Duration> patience) throws ChunkException {
            position = offset + target.remaining();
            lastPatience = patience.get();
            MemoryChunkStore.this.read(chunk, offset, target);
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    @Override
    public Duration distance() {
        return distance;
    }

    @Override
    public @Nullable ChunkRun openRun(ChunkAddress chunk, long offset, int length, boolean isCiphertext) {
        if (!sendRuns.contains(chunk.disk())) {
            return null;
        }
        MemoryRun run = new MemoryRun(chunk, offset, length);
        run.isCiphertext = isCiphertext;
        runs.add(run);
        return run;
    }

    int chunksOn(DiskId disk) {
        return (int) chunks.keySet().stream()
                .filter(place -> place.disk().equals(disk))
                .count();
    }

    /** Changes a bit of every chunk. */
    void tamper(int offset) {
        chunks.values().forEach(bytes -> bytes[offset] ^= 1);
    }

    /** Changes the first bit of every chunk with this index. */
    void tamperSlot(int index) {
        chunks.forEach((place, bytes) -> bytes[0] ^= (byte) (place.index() == index ? 1 : 0));
    }

    void clear() {
        chunks.clear();
        faults.clear();
    }

    int chunks() {
        return chunks.size();
    }

    @Override
    public ChunkWriter create(ChunkDescriptor descriptor) throws ChunkException {
        ChunkAddress address = descriptor.address();
        opened = address.disk();
        failIf(address.disk(), Fault.CREATE, ChunkError.DISK_FULL);
        failIf(address.disk(), Fault.UNAVAILABLE, ChunkError.UNAVAILABLE);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        BlockChecksums sums = new BlockChecksums();
        return new ChunkWriter() {
            @Override
            public void limitStalls(Supplier<Duration> patience) {
                stallLimits.put(address.disk(), patience);
            }

            @Override
            public CompletableFuture<Void> opened() {
                try {
                    failIf(address.disk(), Fault.REFUSES_LATE, ChunkError.UNAVAILABLE);
                    return CompletableFuture.completedFuture(null);
                } catch (ChunkException e) {
                    return CompletableFuture.failedFuture(e);
                }
            }

            @Override
            public void write(ByteBuffer data) throws ChunkException {
                failIf(address.disk(), Fault.WRITE, ChunkError.DISK_FAILED);
                failIf(address.disk(), Fault.UNAVAILABLE, ChunkError.UNAVAILABLE);
                sums.update(data.duplicate());
                byte[] piece = new byte[data.remaining()];
                data.get(piece);
                bytes.writeBytes(piece);
            }

            @Override
            public CompletableFuture<Void> commit(int[] blockChecksums) {
                if (faults.getOrDefault(address.disk(), Set.of()).contains(Fault.COMMIT_HANGS)) {
                    return new CompletableFuture<>();
                }
                try {
                    failIf(address.disk(), Fault.COMMIT, ChunkError.DISK_FAILED);
                    failIf(address.disk(), Fault.FULL_AT_COMMIT, ChunkError.DISK_FULL);
                    failIf(address.disk(), Fault.REFUSES_LATE, ChunkError.UNAVAILABLE);
                    failIf(address.disk(), Fault.COMMIT_STALE, ChunkError.STALE_EPOCH);
                    failIf(address.disk(), Fault.UNAVAILABLE, ChunkError.UNAVAILABLE);
                    if (!java.util.Arrays.equals(sums.result(), blockChecksums)) {
                        throw new ChunkException(ChunkError.CHECKSUM_MISMATCH, "sums differ");
                    }
                    if (bytes.size() != descriptor.length()) {
                        throw new ChunkException(ChunkError.CHECKSUM_MISMATCH, "length differs");
                    }
                } catch (ChunkException e) {
                    return CompletableFuture.failedFuture(e);
                }
                if (!faults.getOrDefault(address.disk(), Set.of()).contains(Fault.LOSES_COMMITS)) {
                    chunks.put(place(address), bytes.toByteArray());
                }
                return faults.getOrDefault(address.disk(), Set.of()).contains(Fault.COMMITS_LATE)
                        ? CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS))
                        : CompletableFuture.completedFuture(null);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint) throws ChunkException {
        hints.add(hint);
        read(chunk, offset, target);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException {
        beforeRead.run();
        failIf(chunk.disk(), Fault.READ_CORRUPT, ChunkError.CORRUPT);
        failIf(chunk.disk(), Fault.UNAVAILABLE, ChunkError.UNAVAILABLE);
        boolean hangs = faults.getOrDefault(chunk.disk(), Set.of()).contains(Fault.READ_HANGS);
        if (hangs) {
            awaitThaw();
        }
        byte[] bytes = chunks.get(place(chunk));
        if (bytes == null) {
            throw new ChunkException(ChunkError.NOT_FOUND, "no such chunk");
        }
        disksRead.add(chunk.disk());
        bytesRead.add(target.remaining());
        target.put(bytes, (int) offset, target.remaining());
    }

    @Override
    public boolean readCached(ChunkAddress chunk, long offset, ByteBuffer target) {
        byte[] bytes = cached.contains(chunk.disk()) ? chunks.get(place(chunk)) : null;
        if (bytes != null) {
            bytesRead.add(target.remaining());
            target.put(bytes, (int) offset, target.remaining());
        }
        return bytes != null;
    }

    @Override
    public boolean delete(ChunkAddress chunk) {
        if (faults.getOrDefault(chunk.disk(), Set.of()).contains(Fault.COMMIT_HANGS)) {
            throw new AssertionError("the caller would wait for a disk that hangs");
        }
        return chunks.remove(place(chunk)) != null;
    }

    @Override
    public List<Deletion> deleteAll(List<ChunkAddress> chunks) {
        return chunks.stream()
                .map(chunk -> delete(chunk) ? Deletion.DELETED : Deletion.ABSENT)
                .toList();
    }

    @Override
    public boolean has(ChunkAddress chunk) {
        return chunks.containsKey(place(chunk));
    }

    @Override
    public ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit) {
        throw new AssertionError("not used here");
    }

    @Override
    public void fence(DiskId disk, VolumeId volume, long epoch) {
        throw new AssertionError("not used here");
    }

    @Override
    public void reportMissing(ChunkAddress chunk) {
        missing.add(chunk);
    }

    @Override
    public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit) {
        throw new AssertionError("not used here");
    }

    @Override
    public List<DiskStatus> disks() {
        return freeBytes.entrySet().stream()
                .map(disk ->
                        new DiskStatus(disk.getKey(), "", Disk.State.HEALTHY, 1 << 30, disk.getValue(), 0, 0, "", 0))
                .toList();
    }

    private void awaitThaw() {
        try {
            thaw.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void failIf(DiskId disk, Fault fault, ChunkError error) throws ChunkException {
        if (faults.getOrDefault(disk, Set.of()).contains(fault)) {
            throw new ChunkException(error, "told to fail");
        }
    }

    private static Place place(ChunkAddress address) {
        return new Place(address.disk(), address.extent(), address.index());
    }
}
