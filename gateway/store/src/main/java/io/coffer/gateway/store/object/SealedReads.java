package io.coffer.gateway.store.object;

import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentRange;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.RunOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/** Decrypts the sealed runs of one read, and keeps the tags of the slice that it is at. Used by one thread. */
final class SealedReads {
    private static final int BLOCK = SealedLayout.BLOCK_BYTES;
    private static final int TAG = SealedLayout.TAG_BYTES;

    private final DataKeys keys;
    private final @Nullable TagCache cache;

    /** The slice that the next two belong to. */
    private @Nullable ExtentSlice current;

    private @Nullable RunOpener opener;

    /** Null when they come with the blocks. */
    private @Nullable Tags tags;

    /** @param bytes the bytes of the range, from position 0 */
    private record Tags(ExtentRange range, ByteBuffer bytes) {}

    SealedReads(DataKeys keys, @Nullable TagCache cache) {
        this.keys = keys;
        this.cache = cache;
    }

    DataKeys keys() {
        return keys;
    }

    /** The bytes of a run that is kept in metadata. */
    ByteBuffer read(DataRun.InlineRun run) throws RequestException, IOException {
        ByteBuffer all = run.bytes().duplicate();
        int length = (int) SealedLayout.openLength(all.remaining());
        ByteBuffer sealed = all.slice(all.position(), length);
        ByteBuffer open = ByteBuffer.allocate(length);
        try {
            opener(run.seal(), length)
                    .open(sealed, 0, all.slice(all.position() + length, all.remaining() - length), open);
        } catch (GeneralSecurityException e) {
            throw new IOException("the bytes in metadata aren't what was sealed", e);
        }
        return open.slice(run.offset(), run.size());
    }

    boolean hasTags(ExtentSlice slice) {
        return tags != null && slice.equals(current);
    }

    boolean isCached(ExtentRange range) {
        return cache != null && cache.get(range) != null;
    }

    /** Takes a range with the tags of its slice from the cache, and returns whether it was there. */
    boolean recallTags(ExtentRange range) throws RequestException, IOException {
        turnTo(range.of());
        ByteBuffer cached = cache == null ? null : cache.get(range);
        tags = cached == null ? null : new Tags(range, cached);
        return cached != null;
    }

    /** Keeps a copy of a range with the tags of its slice. */
    void keepTags(ExtentRange range, ByteBuffer read) throws RequestException, IOException {
        turnTo(range.of());
        ByteBuffer copy = ByteBuffer.allocate(read.remaining()).put(read).flip();
        tags = new Tags(range, copy);
        if (cache != null) {
            cache.put(range, copy);
        }
    }

    /** Decrypts a piece in place, and leaves just the piece between the buffer's position and limit. */
    void open(PieceLayout piece, ByteBuffer bytes) throws RequestException, IOException {
        ExtentSlice slice = piece.stored().of();
        RunOpener open = turnTo(slice);
        long openLength = SealedLayout.openLength(slice.extentLength());
        long from = piece.stored().position();
        int skipped = (int) (piece.start() - from);
        int firstBlock = (int) (from / BLOCK);
        int blocks = Math.ceilDiv(skipped + piece.length(), BLOCK);
        Tags source = tags == null ? new Tags(piece.stored(), bytes) : tags;
        long firstTag = openLength + (long) firstBlock * TAG - source.range().position();
        ByteBuffer itsTags = source.bytes().slice((int) firstTag, blocks * TAG);
        ByteBuffer sealed = bytes.slice(0, (int) Math.min((long) blocks * BLOCK, openLength - from));
        try {
            open.open(
                    sealed,
                    firstBlock,
                    itsTags,
                    bytes.limit(skipped + piece.length()).position(skipped));
        } catch (GeneralSecurityException e) {
            if (cache != null) {
                cache.remove(source.range());
            }
            throw new IOException("extent " + slice.extent() + " isn't what was sealed", e);
        }
    }

    private RunOpener turnTo(ExtentSlice slice) throws RequestException, IOException {
        RunOpener open = opener;
        if (open == null || !slice.equals(current)) {
            open = opener(slice.seal(), SealedLayout.openLength(slice.extentLength()));
            tags = null;
            opener = open;
            current = slice;
        }
        return open;
    }

    private RunOpener opener(Seal seal, long length) throws RequestException, IOException {
        try {
            DataSeal known = DataSeal.of(seal);
            return new RunOpener(keys.open(known), known, length);
        } catch (GeneralSecurityException e) {
            throw new IOException("a seal can't be opened", e);
        }
    }
}
