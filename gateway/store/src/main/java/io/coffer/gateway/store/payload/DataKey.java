package io.coffer.gateway.store.payload;

import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.seal.Hmacs;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key that encrypts one body. It leaves this process only wrapped. Each wrapping uses its own key, derived from the wrapping key
 * and 16 random bytes, so one wrapping key can wrap any number of data keys. Layout:
 * {@code docs/internals/formats/encrypted-data.md}.
 */
public final class DataKey {
    /** AES-256; also the length of keys that wrap. */
    public static final int BYTES = 32;

    static final int WRAPPED_BYTES = 16 + BYTES + SealedLayout.TAG_BYTES;

    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;

    private final SecretKey key;

    private DataKey(byte[] bytes) {
        this.key = new SecretKeySpec(bytes, "AES");
    }

    static DataKey make(SecureRandom random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return new DataKey(bytes);
    }

    static DataKey derive(byte[] masterKey, byte[] derivedSeal) {
        return new DataKey(Hmacs.sign(Hmacs.SHA_256, masterKey, derivedSeal));
    }

    SecretKey secret() {
        return key;
    }

    boolean isSameAs(DataKey other) {
        return MessageDigest.isEqual(key.getEncoded(), other.key.getEncoded());
    }

    /** @param context the associated data, which is authenticated and must be given again to unwrap the key */
    byte[] wrap(byte[] wrappingKey, byte[] context, SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] wrapped = new byte[WRAPPED_BYTES];
        System.arraycopy(salt, 0, wrapped, 0, SALT_BYTES);
        try (CipherLease lease = CipherLease.take()) {
            wrapping(lease, Cipher.ENCRYPT_MODE, wrappingKey, salt, context)
                    .doFinal(key.getEncoded(), 0, BYTES, wrapped, SALT_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("wrapping can't fail", e);
        }
        return wrapped;
    }

    /** @throws GeneralSecurityException if it was wrapped with another key or in another context, or was changed */
    static DataKey unwrap(byte[] wrappingKey, byte[] context, byte[] wrapped) throws GeneralSecurityException {
        byte[] salt = new byte[SALT_BYTES];
        System.arraycopy(wrapped, 0, salt, 0, SALT_BYTES);
        try (CipherLease lease = CipherLease.take()) {
            return new DataKey(wrapping(lease, Cipher.DECRYPT_MODE, wrappingKey, salt, context)
                    .doFinal(wrapped, SALT_BYTES, wrapped.length - SALT_BYTES));
        }
    }

    private static Cipher wrapping(CipherLease lease, int mode, byte[] wrappingKey, byte[] salt, byte[] context)
            throws GeneralSecurityException {

        // The key is used once, so its nonce may be a constant.
        return lease.begin(
                mode, new SecretKeySpec(lease.hmac(wrappingKey, salt), "AES"), new byte[NONCE_BYTES], context);
    }
}
