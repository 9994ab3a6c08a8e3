package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.payload.RunOpener;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/** Decrypts the stored bytes of an exposed run, and gives them to a {@link RunSealing} with a new data key. Used by one thread. */
final class RunRekeying implements ExtentCopier.Recoding {
    private final RunSealing sealing;
    private final RunOpener opener;
    private final ByteBuffer tags;
    private final long plainLength;

    /** Collects one block of the source. */
    private final ByteBuffer block;

    private long opened;

    /** @param tags those of the source */
    private RunRekeying(KeyStore keys, FoundRun.Exposed exposed, long plainLength, ByteBuffer tags)
            throws ChunkException, RequestException {
        this.tags = tags;
        this.plainLength = plainLength;
        this.block = ByteBuffer.allocate((int) Math.min(plainLength, SealedLayout.BLOCK_BYTES));
        try {
            DataSeal former = DataSeal.of(exposed.seal());
            this.opener = new RunOpener(keys.inContext(exposed.context()).open(former), former, plainLength);
            BodySealer sealer = exposed.seal().isDerived()
                    ? keys.storeSealer()
                    : keys.sealer(former.wrapper().id(), exposed.context());
            this.sealing = RunSealing.of(keys, sealer, exposed.context(), plainLength);
        } catch (GeneralSecurityException e) {
            throw new ChunkException(ChunkError.CORRUPT, "its data key does not open");
        } catch (RequestException e) {
            // The objects under other keys must not wait for this one.
            if (e.error() == RequestError.KMS_DISABLED || e.error() == RequestError.KMS_NOT_FOUND) {
                throw new ChunkException(ChunkError.UNAVAILABLE, String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    /** For an extent or an entry of a pack. */
    static RunRekeying ofExtent(KeyStore keys, ExtentCopier copier, ExtentSlice stored, FoundRun.Exposed exposed)
            throws ChunkException, RequestException {
        long length = SealedLayout.openLength(stored.extentLength());
        ByteBuffer tags = ByteBuffer.allocate((int) (stored.extentLength() - length));
        copier.read(stored, length, tags);
        return new RunRekeying(keys, exposed, length, tags.flip());
    }

    static PlaintextCommand.SealedInline ofInline(KeyStore keys, FoundRun found, FoundRun.Exposed exposed)
            throws ChunkException, RequestException {
        ByteBuffer stored = ((DataRun.InlineRun) found.stored()).bytes().slice();
        int length = (int) SealedLayout.openLength(stored.limit());
        RunRekeying rekeying = new RunRekeying(keys, exposed, length, stored.slice(length, stored.limit() - length));
        return new PlaintextCommand.SealedInline(
                found.position(),
                RunReplacement.fingerprint(found.stored()),
                RunSealing.inMemory(rekeying, stored),
                rekeying.seal());
    }

    /** The seal of the copy. */
    Seal seal() {
        return sealing.seal();
    }

    @Override
    public long length() {
        return sealing.length();
    }

    @Override
    public @Nullable ByteBuffer next(ByteBuffer source) throws ChunkException {
        if (opened == plainLength) {
            source.position(source.limit());
            return null;
        }
        int size = (int) Math.min(SealedLayout.BLOCK_BYTES, plainLength - opened);
        int take = Math.min(size - block.position(), source.remaining());
        block.put(source.slice(source.position(), take));
        source.position(source.position() + take);
        if (block.position() < size) {
            return null;
        }
        int number = (int) (opened / SealedLayout.BLOCK_BYTES);
        block.flip();
        try {
            opener.open(block, number, tags.slice(number * SealedLayout.TAG_BYTES, SealedLayout.TAG_BYTES), block);
        } catch (GeneralSecurityException e) {
            throw new ChunkException(ChunkError.CORRUPT, "the original does not decrypt");
        }
        opened += size;
        ByteBuffer sealed = sealing.next(block);
        block.clear();
        return sealed;
    }

    @Override
    public ByteBuffer last() {
        return sealing.last();
    }

    @Override
    public void verify(ByteBuffer copy) throws ChunkException {
        sealing.verify(copy);
    }
}
