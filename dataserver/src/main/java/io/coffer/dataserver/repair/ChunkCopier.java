package io.coffer.dataserver.repair;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkStores;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.BuffersExhaustedException;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.repair.ChunkSource;
import io.coffer.common.repair.Completeness;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.format.DataserverLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes repaired chunks to this node's disks, and copies chunks from sources that have the same bytes. Calls block. Thread-safe. */
final class ChunkCopier {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCopier.class);

    /** An extent rarely has more than one chunk on a disk. */
    private static final int PAGE_OF_ONE_EXTENT = 8;

    private static final Duration BUFFER_TIMEOUT = Duration.ofSeconds(30);

    private final OwnChunks own;
    private final ChunkStores stores;
    private final BufferPool pieces;

    /** @param pieces provides one buffer for each concurrent copy */
    ChunkCopier(OwnChunks own, ChunkStores stores, BufferPool pieces) {
        this.own = own;
        this.stores = stores;
        this.pieces = pieces;
    }

    /** How a copy ended. */
    enum Result {
        /** The chunk is durable on the local disk. */
        COPIED,
        /** The source has no such chunk. */
        ABSENT,
        /** The chunk is unreadable, but its extent was never acknowledged or is being deleted: see {@link Completeness#isNotOwed}. */
        NOT_OWED,
        /** Like {@link #NOT_OWED}, by a weaker proof that counts only if the chunk stays unreadable: see {@link Completeness#seemsNotOwed}. */
        SEEMS_NOT_OWED,

        /** The source may have the chunk, but cannot be read now. */
        UNREADABLE
    }

    /**
     * @param bytes the number of bytes copied
     * @param damaged whether the source has answered that it cannot read the chunk, as opposed to being away or busy
     */
    record Outcome(Result result, long bytes, boolean damaged) {
        static final Outcome ABSENT = new Outcome(Result.ABSENT, 0, false);
        static final Outcome NOT_OWED = new Outcome(Result.NOT_OWED, 0, false);
        static final Outcome UNREADABLE = new Outcome(Result.UNREADABLE, 0, false);
        static final Outcome SEEMS_NOT_OWED = new Outcome(Result.SEEMS_NOT_OWED, 0, false);
        static final Outcome DAMAGED = new Outcome(Result.UNREADABLE, 0, true);

        /** Classifies an unreadable chunk by the sources that lack its extent. See {@link Completeness#seemsNotOwed}. */
        static Outcome ofUnreadable(Volume volume, int index, Set<ChunkSource> lacking, boolean awaited) {
            if (Completeness.isNotOwed(volume, lacking)) {
                return NOT_OWED;
            }
            return Completeness.seemsNotOwed(volume, index, lacking, awaited) ? SEEMS_NOT_OWED : UNREADABLE;
        }
    }

    /** Whether a source has answered that it cannot read a chunk. A bad sector is reported as DISK_FAILED. */
    static boolean isDamage(ChunkError error) {
        return error == ChunkError.CORRUPT || error == ChunkError.DISK_FAILED;
    }

    /**
     * Whether a chunk is on this node. A chunk that is known to be damaged counts as present, because its disk has queued it for repair,
     * unless the disk is read-only.
     */
    boolean isHere(ChunkAddress chunk) throws ChunkException {
        try {
            return own.has(chunk);
        } catch (ChunkException e) {
            if (e.error() != ChunkError.CORRUPT) {
                throw e;
            }
            return own.disks().stream()
                    .noneMatch(disk -> disk.disk().equals(chunk.disk()) && disk.state() == Disk.State.READ_ONLY);
        }
    }

    ChunkStore store(ChunkSource source) throws ChunkException {
        return stores.of(source.location().node())
                .orElseThrow(() -> new ChunkException(
                        ChunkError.UNAVAILABLE,
                        "unknown node " + source.location().node()));
    }

    /**
     * Copies an extent's chunk to a local member, and replaces any existing chunk.
     *
     * @throws ChunkException if the local disk refuses the chunk
     */
    Outcome copy(Volume volume, ChunkSource source, int index, ExtentId extent) throws ChunkException {
        Optional<ChunkDescriptor> found;
        try {
            found = find(volume, source, extent);
        } catch (ChunkException e) {
            return unreadable(extent, source, new SourceException(e));
        }
        return found.isPresent() ? copy(volume, source, index, found.get()) : Outcome.ABSENT;
    }

    /** An absent node is logged at debug level, because each of its chunks fails in the same way. */
    private static Outcome unreadable(ExtentId extent, ChunkSource source, SourceException e) {
        LOG.atLevel(e.isAway() ? Level.DEBUG : Level.WARN)
                .log(
                        "extent {} can't be read from disk {}: {}",
                        extent,
                        source.location().disk(),
                        e.getMessage());
        return isDamage(e.error) ? Outcome.DAMAGED : Outcome.UNREADABLE;
    }

    private ChunkStore reached(ChunkSource source) throws SourceException {
        try {
            return store(source);
        } catch (ChunkException e) {
            throw new SourceException(e);
        }
    }

    /**
     * Returns the descriptor of a source's chunk of an extent; empty if it has none.
     *
     * @throws ChunkException if the source does not answer
     */
    Optional<ChunkDescriptor> find(Volume volume, ChunkSource source, ExtentId extent) throws ChunkException {
        return store(source).list(source.location().disk(), before(extent), Long.MAX_VALUE, PAGE_OF_ONE_EXTENT).stream()
                .filter(chunk -> chunk.address().extent().equals(extent)
                        && chunk.address().volume().equals(volume.id())
                        && chunk.address().index() == source.index())
                .findFirst();
    }

    /** Returns the preceding id, so that a listing after it begins with the extent. */
    private static ExtentId before(ExtentId extent) {
        return extent.low() == 0 ? new ExtentId(extent.high() - 1, -1) : new ExtentId(extent.high(), extent.low() - 1);
    }

    /**
     * Copies a chunk that the source has listed.
     *
     * @throws ChunkException if the local disk refuses the chunk
     */
    Outcome copy(Volume volume, ChunkSource source, int index, ChunkDescriptor found) throws ChunkException {
        ExtentId extent = found.address().extent();
        ChunkAddress target =
                new ChunkAddress(volume.members().get(index).disk(), volume.id(), volume.epoch(), extent, index);
        ChunkDescriptor descriptor = new ChunkDescriptor(target, found.scheme(), found.length(), found.extentLength());
        try {
            ChunkStore store = reached(source);
            return write(descriptor, pieces, 1, (offset, buffers) -> {
                read(
                        store,
                        source.chunk(volume, extent),
                        offset,
                        buffers[0].duplicate(),
                        hint(volume, found, index, offset + buffers[0].remaining()));
                return true;
            });
        } catch (SourceException e) {
            return e.isAbsent() ? Outcome.ABSENT : unreadable(extent, source, e);
        }
    }

    /**
     * The hint for a read of a chunk that ends at an offset. An empty member also needs the chunks behind it: they are listed by age, which is the
     * order of their segments. Long chunks are runs by themselves, and the next one may be read from other sources.
     */
    static ReadHint hint(Volume volume, ChunkDescriptor chunk, int index, long end) {
        boolean goesOn = volume.members().get(index).isBehindFromTheStart() && chunk.length() <= ReadHint.MAX_AHEAD / 4;
        return new ReadHint(goesOn ? ReadHint.MAX_AHEAD : (int) (chunk.length() - end), true);
    }

    /** Supplies the bytes of a chunk, piece by piece. */
    @FunctionalInterface
    interface Pieces<E extends Exception> {
        /**
         * Fills the first buffer with the piece at an offset, without changing its position or limit.
         *
         * @param buffers each has the length of the piece
         * @return false if the piece is unavailable
         */
        boolean fill(long offset, ByteBuffer[] buffers) throws E;
    }

    /**
     * Writes a chunk piece by piece, and replaces any existing chunk. It is committed only if every piece arrives.
     *
     * @param count the number of buffers that the source needs
     * @throws ChunkException if the local disk refuses the chunk
     */
    <E extends Exception> Outcome write(ChunkDescriptor chunk, BufferPool pool, int count, Pieces<E> source)
            throws ChunkException, E {
        try (ChunkWriter writer = own.replace(chunk)) {
            BlockChecksums checksums = new BlockChecksums();
            List<PooledBuffer> pooled = pool.acquire(count, BUFFER_TIMEOUT);
            try {
                ByteBuffer[] buffers = pooled.stream().map(PooledBuffer::buffer).toArray(ByteBuffer[]::new);
                for (long offset = 0; offset < chunk.length(); offset += pool.bufferBytes()) {
                    for (ByteBuffer buffer : buffers) {
                        buffer.clear().limit((int) Math.min(pool.bufferBytes(), chunk.length() - offset));
                    }
                    if (!source.fill(offset, buffers)) {
                        return Outcome.UNREADABLE;
                    }
                    checksums.update(buffers[0].duplicate());
                    writer.write(buffers[0]);
                }
            } finally {
                pooled.forEach(PooledBuffer::close);
            }
            writer.commit(checksums.result()).get(DataserverLimits.HUNG_DISK_FAILS_SECONDS, TimeUnit.SECONDS);
            return new Outcome(Result.COPIED, chunk.length(), false);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ChunkException known
                    ? known
                    : new ChunkException(ChunkError.DISK_FAILED, "repair failed", e.getCause());
        } catch (TimeoutException e) {
            throw new ChunkException(ChunkError.OVERLOADED, "the disk does not answer", e);
        } catch (BuffersExhaustedException e) {
            throw new ChunkException(ChunkError.OVERLOADED, "too many copies at a time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }

    private static void read(ChunkStore store, ChunkAddress source, long offset, ByteBuffer piece, ReadHint hint)
            throws SourceException {
        try {
            store.read(source, offset, piece, hint);
        } catch (ChunkException e) {
            throw new SourceException(e);
        }
    }

    /** A failure of the source, as opposed to one of the local disk. */
    private static final class SourceException extends Exception {
        private final ChunkError error;

        SourceException(ChunkException cause) {
            super(cause.getMessage(), cause);
            this.error = cause.error();
        }

        boolean isAway() {
            return error == ChunkError.UNAVAILABLE;
        }

        /** Whether the chunk was deleted at the source. */
        boolean isAbsent() {
            return error == ChunkError.NOT_FOUND;
        }
    }
}
