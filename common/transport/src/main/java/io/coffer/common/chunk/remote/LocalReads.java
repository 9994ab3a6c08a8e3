package io.coffer.common.chunk.remote;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.LocatedChunk;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.io.StorageFile;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads chunks on this host directly from the dataserver's files, as far as they are in the page cache. The dataserver locates the
 * chunks and does all disk reads, so a hanging disk blocks only its dedicated threads and none here. Every block is verified, and
 * then the file's guard, so the result equals the dataserver's own answer. Thread-safe and bounded.
 */
final class LocalReads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalReads.class);

    private final DataserverAddress peer;
    private final OpenFiles files = new OpenFiles(ChunkClientLimits.MAX_LOCAL_FILES, ChunkClientLimits.IDLE_LOCAL_FILE);
    private final LongAdder bytes = new LongAdder();

    /** The last known locations of chunks, least recently read first. Guarded by itself. */
    private final Map<ChunkAddress, LocatedChunk> places = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<ChunkAddress, LocatedChunk> eldest) {
            return size() > ChunkClientLimits.MAX_LOCAL_PLACES;
        }
    };

    private volatile long triedAgainNanos = System.nanoTime();

    /** Asks the dataserver. */
    interface Locator {
        LocatedChunk locate(ChunkAddress chunk) throws ChunkException;
    }

    LocalReads(DataserverAddress peer) {
        this.peer = peer;
    }

    /** Bytes read so far without asking the dataserver for them. */
    long bytes() {
        return bytes.sum();
    }

    /** False for a while after a file could not be opened. */
    boolean isWorthTrying() {
        return triedAgainNanos - System.nanoTime() <= 0;
    }

    /** How a read from a file ended. */
    enum Result {
        DONE,
        /** The bytes aren't in memory. */
        NOT_CACHED,
        /** The bytes are not at the expected place in the file, or fail verification. */
        UNEXPECTED
    }

    /**
     * Fills the target from an offset of the chunk. If that can't be done without waiting for the disk, it returns false, the target's position
     * is where it was, and the dataserver has to be asked.
     *
     * @throws ChunkException if the dataserver fails to locate the chunk
     */
    boolean read(ChunkAddress chunk, long offset, ByteBuffer target, Locator locator) throws ChunkException {
        if (!isWorthTrying()) {
            return false;
        }
        LocatedChunk known = known(chunk);
        if (known != null) {
            Result result = read(open(known.path()), known, offset, target);
            if (result != Result.UNEXPECTED) {
                return result == Result.DONE;
            }
        }
        LocatedChunk place = locator.locate(chunk);
        Result result = read(open(place.path()), place, offset, target);
        synchronized (places) {
            if (result == Result.UNEXPECTED) {
                places.remove(chunk);
            } else {
                places.put(chunk, place);
            }
        }
        return result == Result.DONE;
    }

    /**
     * Reads like {@link #read}, but only a chunk whose place is known and whose file is open. It therefore waits neither for the dataserver
     * nor for a directory on the disk.
     */
    boolean readKnown(ChunkAddress chunk, long offset, ByteBuffer target) {
        LocatedChunk known = known(chunk);
        return known != null && read(files.ifOpen(known.path()), known, offset, target) == Result.DONE;
    }

    private @Nullable LocatedChunk known(ChunkAddress chunk) {
        synchronized (places) {
            return places.get(chunk);
        }
    }

    /** The target's limit stays as it is, and its position moves only if all was read. */
    Result read(@Nullable StorageFile file, LocatedChunk place, long offset, ByteBuffer target) {
        int start = target.position();
        int wanted = target.remaining();
        if (file == null || offset + wanted > place.length()) {
            return Result.UNEXPECTED; // the dataserver reports the proper error
        }
        Result result;
        try {
            result = blocks(file, place, offset, target);
            if (result == Result.DONE && !hasGuard(file, place.guard())) {
                result = Result.UNEXPECTED;
            }
        } catch (IOException e) {
            // The disk has failed, or the file was closed meanwhile. A read through the dataserver shows which.
            LOG.debug("cannot read {} directly: {}", place.path(), e.getMessage());
            files.forget(place.path());
            result = Result.UNEXPECTED;
        }
        if (result == Result.DONE) {
            bytes.add(wanted);
        } else {
            target.position(start);
        }
        return result;
    }

    private @Nullable StorageFile open(String path) {
        try {
            return files.open(path);
        } catch (IOException e) {
            LOG.info(
                    "chunks of node {} come over the network: {} can't be opened here: {}", peer, path, e.getMessage());
            triedAgainNanos = System.nanoTime() + ChunkClientLimits.LOCAL_RETRY.toNanos();
            return null;
        }
    }

    private static Result blocks(StorageFile file, LocatedChunk place, long offset, ByteBuffer target)
            throws IOException {
        long position = offset;
        Result result = Result.DONE;
        while (result == Result.DONE && target.hasRemaining()) {
            int inBlock = (int) (position % BlockChecksums.BLOCK_SIZE);
            int block = (int) (position / BlockChecksums.BLOCK_SIZE);
            int blockBytes = (int) Math.min(BlockChecksums.BLOCK_SIZE, place.length() - position + inBlock);
            int wanted = Math.min(blockBytes - inBlock, target.remaining());
            if (wanted == blockBytes) {
                boolean toTheEnd = position + target.remaining() == place.length();
                wanted = target.remaining() - (toTheEnd ? 0 : target.remaining() % BlockChecksums.BLOCK_SIZE);
                result = wholeBlocks(file, place, block, target.slice(target.position(), wanted));
                target.position(target.position() + wanted);
            } else {
                result = part(file, place, new Part(block, blockBytes, inBlock, wanted), target);
            }
            position += wanted;
        }
        return result;
    }

    /** Fills the target with whole blocks in one system call, and verifies them. */
    private static Result wholeBlocks(StorageFile file, LocatedChunk place, int first, ByteBuffer target)
            throws IOException {
        ByteBuffer whole = target.duplicate();
        if (!file.readCached(target, place.offset() + (long) first * BlockChecksums.BLOCK_SIZE)) {
            return Result.NOT_CACHED;
        }
        return BlockChecksums.firstMismatch(whole, place.checksums(), first) < 0 ? Result.DONE : Result.UNEXPECTED;
    }

    /** @param from inside the block */
    private record Part(int block, int blockBytes, int from, int wanted) {}

    /** A block of which only a part is wanted is read and verified as a whole. */
    private static Result part(StorageFile file, LocatedChunk place, Part part, ByteBuffer target) throws IOException {
        ByteBuf scratch = ChunkTransport.ALLOCATOR.directBuffer(part.blockBytes());
        try {
            ByteBuffer whole = scratch.internalNioBuffer(0, part.blockBytes());
            ByteBuffer wanted = whole.slice(whole.position() + part.from(), part.wanted());
            Result result = wholeBlocks(file, place, part.block(), whole);
            if (result == Result.DONE) {
                target.put(wanted);
            }
            return result;
        } finally {
            scratch.release();
        }
    }

    /**
     * Whether the file begins with the expected guard bytes, read only from the page cache. If they are not cached, the
     * next request to the dataserver makes it read them into the cache.
     */
    private static boolean hasGuard(StorageFile file, ByteBuffer guard) throws IOException {
        ByteBuf found = ChunkTransport.ALLOCATOR.directBuffer(guard.remaining());
        try {
            ByteBuffer bytes = found.internalNioBuffer(0, guard.remaining());
            ByteBuffer whole = bytes.duplicate();
            return file.readCached(bytes, 0) && whole.equals(guard);
        } finally {
            found.release();
        }
    }

    @Override
    public void close() {
        files.close();
    }
}
