package io.coffer.gateway.store.payload;

import io.coffer.common.chunk.wire.HeldBuffer;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.seal.Hmacs;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.Provider;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.conscrypt.Conscrypt;

/**
 * An AES-GCM cipher, an HMAC and the buffer for one block, which requests use in turn because making them costs more than a small object's encryption.
 * A thread takes one for a computation, and closes it before it blocks.
 */
final class CipherLease implements AutoCloseable {
    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int TAG_BITS = 8 * SealedLayout.TAG_BYTES;

    /** Unlike the JDK's cipher, this one works on direct buffers without a copy, and is fast before the JVM has compiled anything. */
    private static final Provider BORING_SSL = Conscrypt.newProvider();

    /** Only as many are made as run at the same moment. */
    private static final Spares<CipherLease> IDLE = new Spares<>();

    private final Mac mac;
    private Cipher cipher;
    private final HeldBuffer block = new HeldBuffer(SealedLayout.BLOCK_BYTES + SealedLayout.TAG_BYTES);

    private CipherLease() throws GeneralSecurityException {
        mac = Mac.getInstance(Hmacs.SHA_256);
        cipher = Cipher.getInstance(ALGORITHM, BORING_SSL);
    }

    static CipherLease take() throws GeneralSecurityException {
        CipherLease idle = IDLE.take();
        return idle != null ? idle : new CipherLease();
    }

    /** Returns the cipher, ready for one message. */
    Cipher begin(int mode, SecretKey key, byte[] nonce, byte[] associatedData) throws GeneralSecurityException {
        GCMParameterSpec parameters = new GCMParameterSpec(TAG_BITS, nonce);
        try {
            cipher.init(mode, key, parameters);
        } catch (InvalidAlgorithmParameterException e) {
            // A cipher refuses its previous key and nonce. A derived data key does encrypt the same block again, to the
            // same bytes.
            cipher = Cipher.getInstance(ALGORITHM, BORING_SSL);
            cipher.init(mode, key, parameters);
        }
        cipher.updateAAD(associatedData);
        return cipher;
    }

    byte[] hmac(byte[] key, byte[] text) throws GeneralSecurityException {
        mac.init(new SecretKeySpec(key, Hmacs.SHA_256));
        return mac.doFinal(text);
    }

    /** An empty direct buffer for one block and its tag. */
    ByteBuffer block() {
        return block.get().clear();
    }

    @Override
    public void close() {
        block.close();
        IDLE.giveBack(this);
    }
}
