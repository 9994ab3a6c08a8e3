package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.fail;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The chunks of one disk, beside a model of what was acknowledged: whatever a client does here is compared with that. Chunks are known by a
 * number, which says what is in them.
 */
final class CheckedDisk {
    static final int MAX_LENGTH = 60_000;

    private static final VolumeId VOLUME = new VolumeId(7);
    private static final long EPOCH = 3;
    private static final long FIRST_BORN_MILLIS = 1_700_000_000_000L;
    private static final byte[] CONTENT = new byte[1 << 20];

    static {
        new Random(1).nextBytes(CONTENT);
    }

    private enum State {
        THERE,
        GONE,
        /** Somebody is changing it, or the last change failed: it may have happened or not. */
        EITHER
    }

    /** One moment of a chunk: any change makes another. */
    private record Chunk(long number, int length, State state) {}

    private final SimulatedDisk disk;
    private final int index;
    private final TreeMap<Long, Chunk> chunks = new TreeMap<>();

    /** Chunks whose own bytes went bad. */
    private final Set<Long> lost = new HashSet<>();

    private @Nullable DiskId id;
    private boolean doubtful;
    private boolean everDoubtful;
    private boolean dying;

    /** @param index its place in the volume */
    CheckedDisk(SimulatedDisk disk, int index) {
        this.disk = disk;
        this.index = index;
    }

    SimulatedDisk disk() {
        return disk;
    }

    /**
     * A process has opened it.
     *
     * @param complete whether it could be read in full; else what the disk doesn't know now it may know after the next start
     */
    void opened(DiskId now, boolean complete) {
        id = now;
        dying = false;
        doubtful = !complete;
        everDoubtful |= doubtful;
    }

    /** From here on its process may answer anything. */
    void dying() {
        dying = true;
    }

    List<Long> numbers() {
        return List.copyOf(chunks.keySet());
    }

    private Chunk become(Chunk chunk, State state) {
        Chunk next = new Chunk(chunk.number, chunk.length, state);
        chunks.put(chunk.number, next);
        return next;
    }

    private ChunkAddress address(Chunk chunk) {
        ExtentId extent = new ExtentId(FIRST_BORN_MILLIS + chunk.number << 16, chunk.number);
        return new ChunkAddress(Objects.requireNonNull(id), VOLUME, EPOCH, extent, index);
    }

    private static ByteBuffer content(Chunk chunk) {
        return content(chunk.number, chunk.length);
    }

    /** The content of the chunk with this number. */
    static ByteBuffer content(long number, int length) {
        int start = (int) (number * 7919 % (CONTENT.length - Math.max(length, MAX_LENGTH)));
        return ByteBuffer.wrap(CONTENT, start, length).slice();
    }

    /** Writes a new chunk; returns whether that was acknowledged. */
    boolean write(ChunkStore store, long number, int length) throws InterruptedException {
        Chunk chunk = become(new Chunk(number, length, State.EITHER), State.EITHER);
        BlockChecksums checksums = new BlockChecksums();
        checksums.update(content(chunk));
        ChunkDescriptor descriptor =
                new ChunkDescriptor(address(chunk), new ProtectionScheme.Replicated(1), length, length);
        try (ChunkWriter writer = store.create(descriptor)) {
            writer.write(content(chunk));
            writer.commit(checksums.result()).get();
            become(chunk, State.THERE);
            return true;
        } catch (ChunkException e) {
            requireExcuse("write", chunk, e);
        } catch (ExecutionException e) {
            requireExcuse("write", chunk, e.getCause());
        }
        return false;
    }

    /** Deletes a chunk that was acknowledged. */
    void delete(ChunkStore store, long number) {
        Chunk before = chunks.get(number);
        Chunk chunk = become(before, State.EITHER);
        try {
            if (!store.delete(address(chunk)) && before.state == State.THERE && !dying && !doubtful && !isLost(chunk)) {
                fail("%s was gone before it was deleted", before);
            }
            become(chunk, State.GONE);
        } catch (ChunkException e) {
            requireExcuse("delete", chunk, e);
        }
    }

    private void requireExcuse(String what, Chunk chunk, Throwable failure) {
        boolean busy = failure instanceof ChunkException known && known.error() == ChunkError.OVERLOADED;
        boolean full =
                failure instanceof ChunkException known && known.error() == ChunkError.DISK_FULL && disk.wasFilled();
        if (!busy && !full && !dying && disk.faults() == 0) {
            fail("a sound disk didn't %s %s".formatted(what, chunk), failure);
        }
    }

    /** Reads a chunk, of whatever state. */
    void read(ChunkStore store, long number) {
        Chunk chunk = chunks.get(number);
        if (chunk == null) {
            return;
        }
        long faultsBefore = disk.faults();
        ByteBuffer target = ByteBuffer.allocate(chunk.length);
        ChunkException failure = null;
        try {
            store.read(address(chunk), 0, target);
        } catch (ChunkException e) {
            failure = e;
        }
        boolean current = chunks.get(number) == chunk && !dying;
        if (failure == null) {
            if (!target.flip().equals(content(chunk))) {
                fail("%s has other bytes", chunk);
            }
            // A delete is forgotten if its chunk can't be read at one start and can at a later one.
            if (current && chunk.state == State.GONE && !everDoubtful) {
                fail("%s was deleted and is there", chunk);
            }
        } else if (current && chunk.state == State.THERE) {
            boolean excused = failure.error() == ChunkError.NOT_FOUND ? doubtful : disk.faults() > faultsBefore;
            if (!excused && !isLost(chunk)) {
                fail("%s can't be read".formatted(chunk), failure);
            }
        }
    }

    /** Each place that went bad may have cost one chunk. */
    private boolean isLost(Chunk chunk) {
        return lost.contains(chunk.number) || lost.size() < disk.damages() && lost.add(chunk.number);
    }
}
