package io.coffer.gateway.store.payload;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;

/**
 * Encrypts and decrypts the blocks of one run with AES-256-GCM. A block's nonce consists of its run and block number, and the run's
 * length is authenticated with it, so a moved block or a truncated run fails to decrypt. Each data key encrypts only one body, so no
 * nonce is reused. Used by one thread.
 */
final class BlockCipher {
    private static final int NONCE_BYTES = 12;

    private final DataKey key;
    private final int mode;
    private final byte[] nonce = new byte[NONCE_BYTES];
    private final byte[] runLength = new byte[Long.BYTES];

    private BlockCipher(DataKey key, int mode, int run, long length) {

        this.key = key;
        this.mode = mode;
        ByteBuffer.wrap(nonce).putInt(0, run);
        ByteBuffer.wrap(runLength).putLong(0, length);
    }

    static BlockCipher sealing(DataKey key, int run, long length) {
        return new BlockCipher(key, Cipher.ENCRYPT_MODE, run, length);
    }

    static BlockCipher opening(DataKey key, int run, long length) {
        return new BlockCipher(key, Cipher.DECRYPT_MODE, run, length);
    }

    /** Sealing turns the remaining bytes into as many and a tag, and opening turns these back. The buffers may overlap. */
    void apply(CipherLease lease, int block, ByteBuffer from, ByteBuffer into) throws GeneralSecurityException {

        if (!from.isDirect() || !into.isDirect()) {
            throw new IllegalArgumentException(
                    "for a heap buffer, Conscrypt allocates direct memory that only a collection frees");
        }
        ByteBuffer.wrap(nonce).putInt(Integer.BYTES, block);
        lease.begin(mode, key.secret(), nonce, runLength).doFinal(from, into);
    }
}
