package io.coffer.gateway.store.payload;

import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.seal.Hmacs;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * An AES-GCM cipher, an HMAC and the buffers for one block, which requests use in turn because making them costs more than a small object's encryption.
 * A thread takes one for a computation, and closes it before it blocks.
 */
final class CipherLease implements AutoCloseable {
    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int TAG_BITS = 8 * SealedLayout.TAG_BYTES;

    /** Only as many are made as run at the same moment. Each has 128 KiB. */
    private static final Spares<CipherLease> IDLE = new Spares<>();

    private final Mac mac;
    private Cipher cipher;
    private byte[] sealed = new byte[0];
    private byte[] plain = new byte[0];

    private CipherLease() throws GeneralSecurityException {
        mac = Mac.getInstance(Hmacs.SHA_256);
        cipher = Cipher.getInstance(ALGORITHM);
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
            cipher = Cipher.getInstance(ALGORITHM);
            cipher.init(mode, key, parameters);
        }
        cipher.updateAAD(associatedData);
        return cipher;
    }

    byte[] hmac(byte[] key, byte[] text) throws GeneralSecurityException {
        mac.init(new SecretKeySpec(key, Hmacs.SHA_256));
        return mac.doFinal(text);
    }

    /** A buffer for at least so many bytes of ciphertext and their tag. */
    byte[] sealedBuffer(int length) {
        if (sealed.length < length + SealedLayout.TAG_BYTES) {
            sealed = new byte[length + SealedLayout.TAG_BYTES];
        }
        return sealed;
    }

    /** A buffer for at least so many bytes of plaintext. */
    byte[] plainBuffer(int length) {
        if (plain.length < length) {
            plain = new byte[length];
        }
        return plain;
    }

    @Override
    public void close() {
        IDLE.giveBack(this);
    }
}
