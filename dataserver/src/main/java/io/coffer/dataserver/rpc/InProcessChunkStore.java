package io.coffer.dataserver.rpc;

import static io.coffer.common.io.PendingCalls.Kind.READ;
import static io.coffer.common.io.PendingCalls.Kind.WRITE;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.io.PooledBuffer;
import io.coffer.dataserver.chunk.Doubt;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.chunk.LocalChunkWriter;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.disk.HangWatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves this node's chunks to callers in the same process, whose threads never block in a disk call. A request that memory can
 * serve completes at once. Any other runs on the disk's threads, like a remote one, and is awaited with a deadline. Thread-safe.
 */
public final class InProcessChunkStore implements OwnChunks, AutoCloseable {
    /** A refusal within this time is thrown by {@link #create}, and a later one by the writer. */
    private static final Duration PROMPT_OPENING = Duration.ofMillis(500);

    private final LocalChunkStore store;
    private final DiskThreads threads;
    private final int threadsPerDisk;

    /** A call that hangs outlives its caller, so it works in memory of its disk and never in the caller's. */
    private final Map<DiskId, BufferPool> readBuffers = new ConcurrentHashMap<>();

    private final Map<DiskId, BufferPool> writeBuffers = new ConcurrentHashMap<>();

    public InProcessChunkStore(LocalChunkStore store, int threadsPerDisk, Threads threads) {
        this.store = store;
        this.threadsPerDisk = threadsPerDisk;
        this.threads = new DiskThreads(disk -> store.diskIds().contains(disk), threadsPerDisk, threads);
    }

    DiskThreads threads() {
        return threads;
    }

    private BufferPool buffers(Map<DiskId, BufferPool> pools, DiskId disk) {
        return pools.computeIfAbsent(disk, _ -> BufferPool.ofCount(BufferPool.DEFAULT_DATA_BYTES, threadsPerDisk));
    }

    private HangWatch answering(DiskId disk, PendingCalls.Kind kind) throws ChunkException {
        HangWatch watch = store.hangWatch(disk);
        watch.requireAnswering(kind);
        return watch;
    }

    private <T> T ask(DiskId disk, PendingCalls.Kind kind, DiskCall.Question<T> question) throws ChunkException {
        return DiskCall.begin(threads.asking(disk), answering(disk, kind), question, _ -> {})
                .await();
    }

    @Override
    public ChunkWriter create(ChunkDescriptor descriptor) throws ChunkException {
        DiskId disk = descriptor.address().disk();
        HangWatch watch = answering(disk, WRITE);
        LocalChunkWriter writer = store.tryCreate(descriptor);
        if (writer != null) {
            return queued(disk, watch, writer);
        }
        DiskCall<ChunkWriter> opening = open(disk, watch, () -> store.create(descriptor));
        return opening.endsWithin(PROMPT_OPENING.toNanos()) ? opening.await() : new OpeningWriter(opening);
    }

    @Override
    public ChunkWriter replace(ChunkDescriptor descriptor) throws ChunkException {
        DiskId disk = descriptor.address().disk();
        HangWatch watch = answering(disk, WRITE);
        return open(disk, watch, () -> store.replace(descriptor)).await();
    }

    private DiskCall<ChunkWriter> open(DiskId disk, HangWatch watch, DiskCall.Question<LocalChunkWriter> opening) {
        return DiskCall.begin(
                threads.writing(disk), watch, () -> queued(disk, watch, opening.answer()), ChunkWriter::close);
    }

    private ChunkWriter queued(DiskId disk, HangWatch watch, LocalChunkWriter writer) {
        return new QueuedWriter(writer, threads.writing(disk), buffers(writeBuffers, disk), watch);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException {
        read(chunk, offset, target, ReadHint.NONE);
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint) throws ChunkException {
        if (target.hasRemaining() && store.tryRead(chunk, offset, target)) {
            return;
        }
        HangWatch watch = answering(chunk.disk(), READ);
        BufferPool buffers = buffers(readBuffers, chunk.disk());
        int start = target.position();
        int done = 0;
        do {
            long at = offset + done;
            int bytes = Math.min(target.remaining() - done, buffers.bufferBytes());
            DiskCall.Question<PooledBuffer> reading =
                    () -> read(chunk, at, bytes, hint, DiskCall.acquire(buffers, watch, () -> DiskCall.DEADLINE));
            try (PooledBuffer piece = DiskCall.begin(threads.reading(chunk.disk()), watch, reading, PooledBuffer::close)
                    .await()) {
                target.put(start + done, piece.buffer(), 0, bytes);
            }
            done += bytes;
        } while (done < target.remaining());
        target.position(target.limit());
    }

    @Override
    public boolean readCached(ChunkAddress chunk, long offset, ByteBuffer target) {
        int start = target.position();
        try {
            return store.tryRead(chunk, offset, target);
        } catch (ChunkException e) {
            // The caller's next step is a full read, which reports it.
            target.position(start);
            return false;
        }
    }

    private PooledBuffer read(ChunkAddress chunk, long offset, int bytes, ReadHint hint, PooledBuffer piece)
            throws ChunkException {
        boolean filled = false;
        try {
            store.read(
                    chunk,
                    offset,
                    piece.buffer().limit(bytes),
                    threads.reading(chunk.disk()).fair(hint));
            filled = true;
            return piece;
        } finally {
            if (!filled) {
                piece.close();
            }
        }
    }

    @Override
    public boolean delete(ChunkAddress chunk) throws ChunkException {
        return ask(chunk.disk(), WRITE, () -> store.delete(chunk));
    }

    /** Each disk deletes its own chunks, side by side with the others. */
    @Override
    public List<Deletion> deleteAll(List<ChunkAddress> chunks) {
        if (chunks.size() > MAX_DELETES) {
            throw new IllegalArgumentException("%d deletes at once".formatted(chunks.size()));
        }
        Map<DiskId, Deletes> byDisk = new LinkedHashMap<>();
        List<Deletes> parts = new ArrayList<>(chunks.size());
        for (ChunkAddress chunk : chunks) {
            parts.add(byDisk.computeIfAbsent(chunk.disk(), Deletes::new));
            parts.getLast().chunks.add(chunk);
        }
        byDisk.values().forEach(Deletes::begin);
        byDisk.values().forEach(Deletes::await);
        return parts.stream().map(part -> part.outcomes.next()).toList();
    }

    /** One disk's part of a {@link #deleteAll}. */
    private final class Deletes {
        private final DiskId disk;
        private final List<ChunkAddress> chunks = new ArrayList<>();
        private @Nullable DiskCall<List<Deletion>> call;
        private Iterator<Deletion> outcomes = List.<Deletion>of().iterator();

        Deletes(DiskId disk) {
            this.disk = disk;
        }

        void begin() {
            try {
                call = DiskCall.begin(
                        threads.asking(disk), answering(disk, WRITE), () -> store.deleteAll(chunks), _ -> {});
            } catch (ChunkException e) {
                fail(e);
            }
        }

        void await() {
            try {
                if (call != null) {
                    outcomes = call.await().iterator();
                }
            } catch (ChunkException e) {
                fail(e);
            }
        }

        private void fail(ChunkException why) {
            outcomes = chunks.stream().map(_ -> Deletion.failed(why)).iterator();
        }
    }

    @Override
    public boolean has(ChunkAddress chunk) throws ChunkException {
        return ask(chunk.disk(), READ, () -> store.has(chunk));
    }

    @Override
    public List<ChunkAddress> absent(List<ChunkAddress> chunks) throws ChunkException {
        return ask(chunks.getFirst().disk(), READ, () -> store.absent(chunks));
    }

    @Override
    public HardwareReport hardware() {
        return store.hardware();
    }

    @Override
    public void setLocateLed(String serial, boolean on) throws ChunkException {
        store.setLocateLed(serial, on);
    }

    @Override
    public List<CheckedDisk> checkedDisks() {
        return store.checkedDisks();
    }

    @Override
    public void reportMissing(ChunkAddress chunk) throws ChunkException {
        store.reportMissing(chunk);
    }

    /** A listing waits for the index to catch up, which is a write. */
    @Override
    public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit)
            throws ChunkException {
        return ask(disk, WRITE, () -> store.list(disk, after, bornBeforeMillis, limit));
    }

    @Override
    public ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit)
            throws ChunkException {
        return ask(disk, WRITE, () -> store.listVolume(disk, volume, after, limit));
    }

    @Override
    public void fence(DiskId disk, VolumeId volume, long epoch) throws ChunkException {
        ask(disk, WRITE, () -> {
            store.fence(disk, volume, epoch);
            return epoch;
        });
    }

    @Override
    public List<Doubt> doubts() {
        return store.doubts();
    }

    @Override
    public void refuseChanges(boolean refuse) {
        store.refuseChanges(refuse);
    }

    @Override
    public void learnEpoch(VolumeId volume, long epoch) {
        store.learnEpoch(volume, epoch);
    }

    @Override
    public List<DiskStatus> disks() {
        return store.disks();
    }

    @Override
    public long clientBytes() {
        return store.clientBytes();
    }

    @Override
    public Set<DiskId> crowdedDisks() {
        return store.crowdedDisks();
    }

    /** Ends the disks' threads; the disks stay open. */
    @Override
    public void close() {
        threads.close();
    }
}
