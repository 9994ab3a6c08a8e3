package io.coffer.gateway.store.kms;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;

/** The key that wraps the key store's keys, wherever it is kept. Thread-safe. */
public interface RootKey {
    /** Which key it is: kept beside what it has wrapped, and no secret. */
    String name();

    /**
     * @param of the name of the key's owner, which is needed again to unwrap it
     * @throws IOException if whoever keeps the encryption key can't be asked
     */
    ByteBuffer wrap(String of, byte[] key) throws IOException;

    /**
     * @throws IOException if whoever keeps the encryption key can't be asked
     * @throws GeneralSecurityException if it was wrapped with another encryption key or for something else, or was changed
     */
    byte[] unwrap(String of, ByteBuffer wrapped) throws IOException, GeneralSecurityException;

    /** Tries the key, and does what keeps it usable. May take as long as a call to whoever keeps it. */
    default RootKeyOutlook look() {
        return RootKeyOutlook.SOUND;
    }
}
