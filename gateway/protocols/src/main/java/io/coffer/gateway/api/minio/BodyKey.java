package io.coffer.gateway.api.minio;

import io.coffer.common.seal.Argon2;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key with which the admin protocol seals a body. It is derived from the caller's secret key and a salt, which is expensive, and may
 * then seal several bodies. Immutable.
 *
 * <pre>
 * | salt 32 | algorithm 1 | nonce 8 | fragment: up to 16,384 + tag 16 | fragment | ...
 * </pre>
 *
 * The cipher's nonce is the one from the header followed by the fragment's number, from 1, in 32 bits little-endian. The additional data of
 * a fragment are one byte that marks the last fragment, followed by the tag that sealing nothing under number 0 gives.
 */
public final class BodyKey {
    private static final int SALT_BYTES = 32;
    private static final int NONCE_BYTES = 8;
    private static final int HEADER_BYTES = SALT_BYTES + 1 + NONCE_BYTES;
    private static final int FRAGMENT_BYTES = 16_384;
    private static final int TAG_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final byte LAST_FRAGMENT = (byte) 0x80;

    private static final int PBKDF2_ROUNDS = 8_192;

    /** The protocol fixes these costs. */
    private static final Argon2 ARGON2 = new Argon2(64 << 10, 1, 4);

    /** How the key is derived, and which cipher uses it. */
    public enum Algorithm {
        ARGON2_AES(0),
        ARGON2_CHACHA(1),
        PBKDF2_AES(2);

        private final int id;

        Algorithm(int id) {
            this.id = id;
        }

        /** The algorithm that a sealed body names; empty if it names none or is too short to be a sealed body. */
        static Optional<Algorithm> of(byte[] sealed) {
            return Arrays.stream(values())
                    .filter(one -> sealed.length >= HEADER_BYTES + TAG_BYTES && one.id == sealed[SALT_BYTES])
                    .findFirst();
        }
    }

    private final Algorithm algorithm;
    private final byte[] salt;
    private final SecretKeySpec key;

    private BodyKey(Algorithm algorithm, String secret, byte[] salt) {
        this.algorithm = algorithm;
        this.salt = salt;
        this.key = new SecretKeySpec(
                algorithm == Algorithm.PBKDF2_AES
                        ? pbkdf2(secret, salt)
                        : ARGON2.derive(secret.getBytes(StandardCharsets.UTF_8), salt, KEY_BYTES),
                algorithm == Algorithm.ARGON2_CHACHA ? "ChaCha20" : "AES");
    }

    /** Derives a key with a new salt. */
    public static BodyKey create(Algorithm algorithm, String secret, RandomGenerator random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return new BodyKey(algorithm, secret, salt);
    }

    /** Derives the key that the header of a sealed body names; empty if there is no such header. */
    public static Optional<BodyKey> of(byte[] sealed, String secret) {
        return Algorithm.of(sealed).map(algorithm -> new BodyKey(algorithm, secret, Arrays.copyOf(sealed, SALT_BYTES)));
    }

    private static byte[] pbkdf2(String secret, byte[] salt) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, PBKDF2_ROUNDS, KEY_BYTES * Byte.SIZE))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2", e);
        }
    }

    /** @param random gives the nonce, which must never repeat under one key */
    public byte[] seal(byte[] data, RandomGenerator random) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(salt);
        out.write(algorithm.id);
        out.writeBytes(nonce);
        try {
            transform(Cipher.ENCRYPT_MODE, nonce, ByteBuffer.wrap(data), FRAGMENT_BYTES, out);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has this cipher", e);
        }
        return out.toByteArray();
    }

    /** The data of a sealed body; empty if it was sealed with another key, changed or cut short. */
    public Optional<byte[]> open(byte[] sealed) {
        int fragments = sealed.length - HEADER_BYTES;
        int rest = fragments % (FRAGMENT_BYTES + TAG_BYTES);
        if (fragments < TAG_BYTES || (rest > 0 && rest < TAG_BYTES)) {
            return Optional.empty();
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            transform(
                    Cipher.DECRYPT_MODE,
                    Arrays.copyOfRange(sealed, SALT_BYTES + 1, HEADER_BYTES),
                    ByteBuffer.wrap(sealed, HEADER_BYTES, fragments),
                    FRAGMENT_BYTES + TAG_BYTES,
                    out);
            return Optional.of(out.toByteArray());
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has this cipher", e);
        }
    }

    private void transform(int mode, byte[] nonce, ByteBuffer in, int step, ByteArrayOutputStream out)
            throws GeneralSecurityException {
        byte[] firstTag = cipher(Cipher.ENCRYPT_MODE, nonce, 0).doFinal();
        int number = 1;
        do {
            byte[] fragment = new byte[Math.min(step, in.remaining())];
            in.get(fragment);
            Cipher cipher = cipher(mode, nonce, number++);
            cipher.updateAAD(new byte[] {in.hasRemaining() ? 0 : LAST_FRAGMENT});
            cipher.updateAAD(firstTag);
            out.writeBytes(cipher.doFinal(fragment));
        } while (in.hasRemaining());
    }

    private Cipher cipher(int mode, byte[] nonce, int number) throws GeneralSecurityException {
        byte[] whole = ByteBuffer.allocate(NONCE_BYTES + Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(nonce)
                .putInt(number)
                .array();
        boolean chacha = algorithm == Algorithm.ARGON2_CHACHA;
        Cipher cipher = Cipher.getInstance(chacha ? "ChaCha20-Poly1305" : "AES/GCM/NoPadding");
        cipher.init(
                mode, key, chacha ? new IvParameterSpec(whole) : new GCMParameterSpec(TAG_BYTES * Byte.SIZE, whole));
        return cipher;
    }
}
