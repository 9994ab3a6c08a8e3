package io.coffer.gateway.store.extent;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes stored bytes again, under a new id. The copy goes to a volume whose members are all complete, and is read back with its parity and
 * compared. Only then may it replace the original, so the bytes never have less protection than one of the two gives. Thread-safe.
 */
public final class ExtentCopier {
    private static final Logger LOG = LoggerFactory.getLogger(ExtentCopier.class);

    private final ExtentPlacer placer;
    private final ExtentReader reader;

    /** The command that makes the metadata refer to a copy. */
    @FunctionalInterface
    public interface Commit {
        /** Returns false if nothing refers to the copy, now or later. */
        boolean run() throws RefusedException, RequestException;
    }

    @FunctionalInterface
    private interface Source {
        void send(ExtentReader.Pieces pieces) throws ChunkException, RequestException;
    }

    /** Turns the stored bytes of a slice into those of its copy, and checks the result. Each buffer is consumed and must not be kept. */
    public interface Recoding {
        long length();

        /** Returns the next bytes of the copy, which are valid until the next call; null if it needs more of the source. */
        @Nullable
        ByteBuffer next(ByteBuffer source) throws ChunkException;

        /** Returns the last bytes of the copy, after the end of the source. */
        ByteBuffer last();

        /** Is shown all bytes of the copy, in order. It fails at the last ones at the latest unless they stand for the source. */
        void verify(ByteBuffer copy) throws ChunkException;
    }

    public ExtentCopier(ExtentPlacer placer, ExtentReader reader) {
        this.placer = placer;
        this.reader = reader;
    }

    /** The next suitable volume of a kind whose members are all complete and take writes. */
    public Optional<Volume> choose(VolumeKind kind, Predicate<Volume> isSuitable) throws RequestException {
        return placer.chooseHealthy(kind, isSuitable);
    }

    /** An id that is related to no other. */
    public ExtentId newId() {
        return placer.newId();
    }

    /** The id for a whole copy of a slice's stored bytes, by which a restore recognises it. */
    public ExtentId successor(ExtentSlice slice) {
        return placer.successor(new ExtentId(slice.extent().high(), slice.origin()));
    }

    /** Fills a buffer, of at most the size of a pooled one, with the stored bytes from a position on. */
    public void read(ExtentSlice slice, long position, ByteBuffer target) throws ChunkException, RequestException {
        try (PooledBuffer piece = reader.read(new ExtentRange(slice, position, target.remaining()))) {
            target.put(piece.buffer());
        }
    }

    /** Appends all stored bytes of a slice to a buffer. */
    public void read(ExtentSlice slice, ByteBuffer target) throws ChunkException, RequestException {
        reader.readAll(slice, target::put);
    }

    /** Whether a slice can be read only after a restore at its remote. */
    public boolean isInArchive(ExtentSlice slice) throws RequestException {
        return reader.isInArchive(slice);
    }

    /** Reads all stored bytes of a slice, to see whether that fails. */
    public void check(ExtentSlice slice) throws ChunkException, RequestException {
        reader.readAll(slice, _ -> {});
    }

    /**
     * Copies all stored bytes of a slice, and returns whether the commit took the copy. A copy that certainly does not count is deleted.
     *
     * @throws RequestException if the metadata do not answer; the copy may count nonetheless
     */
    public boolean copy(ExtentSlice slice, Volume volume, ExtentId id, Commit commit)
            throws ChunkException, RefusedException, RequestException {
        return store(pieces -> reader.readAll(slice, pieces), slice.extentLength(), _ -> {}, volume, id, commit);
    }

    /** The same for a copy with other bytes. The recoding verifies those that are read back. */
    public boolean copy(ExtentSlice slice, Recoding recoding, Volume volume, ExtentId id, Commit commit)
            throws ChunkException, RefusedException, RequestException {
        return store(
                pieces -> recode(slice, recoding, pieces), recoding.length(), recoding::verify, volume, id, commit);
    }

    /** Appends the recoded bytes of a slice to a buffer, and verifies them there. */
    public void read(ExtentSlice slice, Recoding recoding, ByteBuffer target) throws ChunkException, RequestException {
        int start = target.position();
        recode(slice, recoding, target::put);
        recoding.verify(target.slice(start, (int) recoding.length()));
    }

    private void recode(ExtentSlice slice, Recoding recoding, ExtentReader.Pieces pieces)
            throws ChunkException, RequestException {
        reader.readAll(slice, piece -> {
            for (ByteBuffer next = recoding.next(piece); next != null; next = recoding.next(piece)) {
                pieces.accept(next);
            }
        });
        pieces.accept(recoding.last());
    }

    /** The same for bytes in memory. */
    public boolean copy(ByteBuffer bytes, Volume volume, ExtentId id, Commit commit)
            throws ChunkException, RefusedException, RequestException {
        return store(
                pieces -> {
                    for (int at = 0; at < bytes.remaining(); at += BufferPool.DEFAULT_DATA_BYTES) {
                        pieces.accept(bytes.slice(
                                bytes.position() + at,
                                Math.min(BufferPool.DEFAULT_DATA_BYTES, bytes.remaining() - at)));
                    }
                },
                bytes.remaining(),
                _ -> {},
                volume,
                id,
                commit);
    }

    private boolean store(
            Source source, long length, ExtentReader.Pieces check, Volume volume, ExtentId id, Commit commit)
            throws ChunkException, RefusedException, RequestException {
        ExtentWriter writer = placer.open(volume, id, length)
                .orElseThrow(() -> new ChunkException(ChunkError.OVERLOADED, "too many extents are being coded"));
        boolean mayCount = false;
        try (writer) {
            write(source, length, check, writer);
            mayCount = true;
            mayCount = commit.run();
            return mayCount;
        } catch (RefusedException e) {
            mayCount = mayHaveTaken(e);
            throw e;
        } finally {
            if (!mayCount) {
                writer.discard();
            }
        }
    }

    /** Whether the metadata may refer to a copy although its commit was refused. */
    public static boolean mayHaveTaken(RefusedException e) {
        return e.refusal() != Refusal.SOURCE_CHANGED
                && e.refusal() != Refusal.EXTENT_TOO_OLD
                && e.refusal() != Refusal.SEAL_TOO_OLD
                && e.refusal() != Refusal.NO_SUCH_VOLUME;
    }

    private void write(Source source, long length, ExtentReader.Pieces check, ExtentWriter writer)
            throws ChunkException, RequestException {
        BlockChecksums written = new BlockChecksums();
        source.send(piece -> {
            written.update(piece.duplicate());
            writer.write(piece);
        });
        writer.commit();
        writer.await();
        if (!writer.missed().isEmpty()) {
            throw new ChunkException(ChunkError.UNAVAILABLE, "a member of the new volume missed it");
        }
        BlockChecksums read = new BlockChecksums();
        reader.readBack(writer.volume(), writer.extent(), length, piece -> {
            check.accept(piece.duplicate());
            read.update(piece);
        });
        if (!Arrays.equals(written.result(), read.result())) {
            LOG.error("extent {} was read back with other bytes than were written", writer.extent());
            throw new ChunkException(ChunkError.CHECKSUM_MISMATCH, "the copy has other bytes");
        }
    }
}
