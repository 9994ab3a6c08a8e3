package io.coffer.gateway.store.rewrite;

import io.coffer.common.checksum.BlockChecksums;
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
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Encrypts the stored bytes of one run, and verifies the result by decrypting it with the keys and the seal that readers will use. Used by one thread. */
final class RunSealing implements ExtentCopier.Recoding {
    private final long plainLength;
    private final BodySealer.Run run;
    private final RunOpener opener;
    private final BlockChecksums given = new BlockChecksums();

    /** Collects one block of the copy, or its tags. */
    private final ByteBuffer collected;

    private ByteBuffer tags = ByteBuffer.allocate(0);
    private BlockChecksums opened = new BlockChecksums();
    private long verified;

    /** @param seal the seal that the run will have */
    private RunSealing(KeyStore keys, BodySealer.Run run, Seal seal, String context, long plainLength)
            throws RequestException {
        this.plainLength = plainLength;
        this.run = run;
        this.collected = ByteBuffer.allocate((int) Math.min(length(), SealedLayout.BLOCK_BYTES));
        try {
            DataSeal decoded = DataSeal.of(seal);
            this.opener = new RunOpener(keys.inContext(context).open(decoded), decoded, plainLength);
        } catch (GeneralSecurityException e) {
            throw new RequestException(RequestError.INTERNAL_ERROR)
                    .because("a new data key does not open: " + e.getMessage());
        }
    }

    /** For the plaintext of an extent or of an entry of a pack. */
    static RunSealing ofExtent(KeyStore keys, ExtentSlice plain) throws RequestException {
        long length = plain.extentLength();
        return new RunSealing(
                keys,
                keys.converted().sealer(plain.origin(), length).run(length),
                Seal.derived(plain.origin(), length),
                "",
                length);
    }

    /** For the only run of a new body. */
    static RunSealing of(KeyStore keys, BodySealer sealer, String context, long length) throws RequestException {
        BodySealer.Run run = sealer.run(length);
        return new RunSealing(keys, run, run.seal(), context, length);
    }

    /** Encrypts an inline run under its own data key. */
    static PlaintextCommand.SealedInline ofInline(KeyStore keys, FoundRun found)
            throws ChunkException, RequestException {
        ByteBuffer plain = ((DataRun.InlineRun) found.stored()).bytes().duplicate();
        RunSealing sealing = of(keys, keys.storeSealer(), "", plain.remaining());
        return new PlaintextCommand.SealedInline(
                found.position(), RunReplacement.fingerprint(found.stored()), inMemory(sealing, plain), sealing.seal());
    }

    /** Returns the verified copy of a whole source. */
    static ByteBuffer inMemory(ExtentCopier.Recoding recoding, ByteBuffer source) throws ChunkException {
        ByteBuffer sealed = ByteBuffer.allocate((int) recoding.length());
        for (ByteBuffer block = recoding.next(source); block != null; block = recoding.next(source)) {
            sealed.put(block);
        }
        sealed.put(recoding.last()).flip();
        recoding.verify(sealed.duplicate());
        return sealed;
    }

    Seal seal() {
        return run.seal();
    }

    @Override
    public long length() {
        return SealedLayout.sealedLength(plainLength);
    }

    @Override
    public @Nullable ByteBuffer next(ByteBuffer source) {
        int start = source.position();
        ByteBuffer block = run.next(source);
        given.update(source.slice(start, source.position() - start));
        return block;
    }

    @Override
    public ByteBuffer last() {
        tags = run.tags();
        return tags.duplicate();
    }

    /** The blocks are decrypted with the tags in memory, which the copy must then have too. */
    @Override
    public void verify(ByteBuffer copy) throws ChunkException {
        while (copy.hasRemaining()) {
            int size = verified < plainLength
                    ? (int) Math.min(SealedLayout.BLOCK_BYTES, plainLength - verified)
                    : tags.remaining();
            int take = Math.min(size - collected.position(), copy.remaining());
            collected.put(copy.slice(copy.position(), take));
            copy.position(copy.position() + take);
            if (collected.position() == size) {
                boolean holds = verified < plainLength
                        ? opens(collected.flip())
                        : collected.flip().equals(tags) && Arrays.equals(given.result(), opened.result());
                if (!holds) {
                    throw new ChunkException(
                            ChunkError.CHECKSUM_MISMATCH, "the encrypted copy does not decrypt to the original");
                }
                verified += size;
                collected.clear();
            }
        }
    }

    /** Lets {@link #verify} begin with the first byte of another copy. */
    void restartVerification() {
        opened = new BlockChecksums();
        verified = 0;
        collected.clear();
    }

    private boolean opens(ByteBuffer block) {
        int number = (int) (verified / SealedLayout.BLOCK_BYTES);
        try {
            opener.open(block, number, tags.slice(number * SealedLayout.TAG_BYTES, SealedLayout.TAG_BYTES), block);
        } catch (GeneralSecurityException e) {
            return false;
        }
        opened.update(block);
        return true;
    }
}
