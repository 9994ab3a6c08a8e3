package io.coffer.gateway.store.object;

import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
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

    /** The slice that the next two belong to. */
    private @Nullable ExtentSlice current;

    private @Nullable RunOpener opener;

    /** From the slice's first block on; null when they come with the blocks. */
    private @Nullable ByteBuffer tags;

    SealedReads(DataKeys keys) {
        this.keys = keys;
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

    /** Keeps a copy of the tags of a slice. */
    void keepTags(ExtentSlice slice, ByteBuffer read) throws RequestException, IOException {
        turnTo(slice);
        tags = ByteBuffer.allocate(read.remaining()).put(read).flip();
    }

    /** Decrypts the stored bytes of a piece in place, and leaves just the piece between the buffer's position and limit. */
    void open(PieceLayout piece, ByteBuffer bytes) throws RequestException, IOException {
        ExtentSlice slice = piece.stored().of();
        RunOpener open = turnTo(slice);
        long from = piece.stored().position();
        int length = (int) Math.min(piece.stored().length(), SealedLayout.openLength(slice.extentLength()) - from);
        int firstBlock = (int) (from / BLOCK);
        int tagBytes = Math.ceilDiv(length, BLOCK) * TAG;
        ByteBuffer itsTags = tags == null
                ? bytes.slice(length + firstBlock * TAG, tagBytes)
                : tags.slice((firstBlock - (int) (slice.offset() / BLOCK)) * TAG, tagBytes);
        try {
            open.open(bytes.limit(length), firstBlock, itsTags, bytes);
        } catch (GeneralSecurityException e) {
            throw new IOException("extent " + slice.extent() + " isn't what was sealed", e);
        }
        int skipped = (int) (piece.start() - from);
        bytes.limit(skipped + piece.length()).position(skipped);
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
