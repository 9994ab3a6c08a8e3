package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.tier.TierObject;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts an extent with plaintext on its way to a remote tier, without space on the drives. An upload reads its source in order, once for the
 * digest and then for each attempt. Each pass after the first is decrypted with the tags of the first. Used by one thread.
 */
final class SealingSource implements TierObject.Source {
    private final RunRewriter rewriter;
    private final ExtentSlice slice;
    private final TierObject.Source plaintext;
    private final ByteBuffer piece;

    private RunSealing sealing;
    private ByteBuffer sealed = ByteBuffer.allocate(0);
    private long plainPosition;
    private long sealedPosition;

    /** The first complete pass. */
    private @Nullable RunSealing verifier;

    SealingSource(RunRewriter rewriter, ExtentSlice slice, TierObject.Source plaintext) throws RequestException {
        this.rewriter = rewriter;
        this.slice = slice;
        this.plaintext = plaintext;
        this.piece = ByteBuffer.allocate((int) Math.min(slice.extentLength(), BufferPool.DEFAULT_DATA_BYTES));
        this.sealing = rewriter.sealing(slice);
    }

    @Override
    public void read(long position, ByteBuffer target) throws ChunkException, RequestException {
        if (position == 0) {
            beginPass();
        }
        if (position != sealedPosition || position + target.remaining() > sealing.length()) {
            throw new IllegalArgumentException("a read at " + position + " does not continue the pass");
        }
        ByteBuffer filled = target.slice();
        while (target.hasRemaining()) {
            if (!sealed.hasRemaining()) {
                sealed = next();
            }
            int count = Math.min(sealed.remaining(), target.remaining());
            target.put(sealed.slice(sealed.position(), count));
            sealed.position(sealed.position() + count);
        }
        sealedPosition += filled.remaining();
        if (verifier != null) {
            verifier.verify(filled);
        } else if (sealedPosition == sealing.length()) {
            verifier = sealing;
        }
    }

    @Override
    public boolean needsSecondPass() {
        return true;
    }

    private void beginPass() throws RequestException {
        if (plainPosition > 0) {
            sealing = rewriter.sealing(slice);
        }
        if (verifier != null) {
            verifier.restartVerification();
        }
        sealed = ByteBuffer.allocate(0);
        piece.limit(0);
        plainPosition = 0;
        sealedPosition = 0;
    }

    /** The next block, or the tags after the last one. */
    private ByteBuffer next() throws ChunkException, RequestException {
        ByteBuffer block = sealing.next(piece);
        while (block == null && plainPosition < slice.extentLength()) {
            int count = (int) Math.min(piece.capacity(), slice.extentLength() - plainPosition);
            plaintext.read(plainPosition, piece.clear().limit(count));
            plainPosition += count;
            block = sealing.next(piece.flip());
        }
        return block == null ? sealing.last() : block;
    }
}
