package io.coffer.gateway.store.payload;

import io.coffer.common.metadata.encryption.SealedLayout;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;

/** Decrypts the blocks of one encrypted run. Used by one thread. */
public final class RunOpener {
    private final BlockCipher cipher;
    private final long length;

    /** @param length the length of the run's plaintext */
    public RunOpener(DataKey key, DataSeal seal, long length) {
        this.cipher = BlockCipher.opening(key, seal.run(), length);
        this.length = length;
    }

    /**
     * Opens whole blocks, of which the last one of the run may be shorter.
     *
     * @param from the blocks; not moved
     * @param firstBlock which one {@code from} begins with
     * @param tags theirs, from the first one's; not moved
     * @param into gets the bytes between its position and its limit, at the same places: it may share memory with {@code from}; not moved
     * @throws GeneralSecurityException if they aren't what was sealed here; some may have been opened by then
     */
    public void open(ByteBuffer from, int firstBlock, ByteBuffer tags, ByteBuffer into)
            throws GeneralSecurityException {
        int end = from.limit();
        int block = firstBlock;
        int tag = tags.position();
        for (int at = from.position(); at < end; block++, tag += SealedLayout.TAG_BYTES) {
            int size = (int) Math.min(SealedLayout.BLOCK_BYTES, length - (long) block * SealedLayout.BLOCK_BYTES);
            if (size > end - at) {
                throw new IllegalArgumentException("a part of a block");
            }
            try (CipherLease lease = CipherLease.take()) {
                ByteBuffer sealed = lease.block()
                        .put(from.slice(at, size))
                        .put(tags.slice(tag, SealedLayout.TAG_BYTES))
                        .flip();
                int first = Math.max(at, into.position());
                int wanted = Math.min(at + size, into.limit()) - first;
                if (wanted == size && into.isDirect()) {
                    cipher.apply(lease, block, sealed, into.slice(at, size));
                } else {
                    ByteBuffer plain = sealed.slice(0, size);
                    cipher.apply(lease, block, sealed, plain);
                    if (wanted > 0) {
                        into.put(first, plain, first - at, wanted);
                    }
                }
            }
            at += size;
        }
    }
}
