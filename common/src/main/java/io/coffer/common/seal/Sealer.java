package io.coffer.common.seal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Seals secrets with the cluster's key, so that metadata alone gives none away. The name of the secret's owner is
 * authenticated with it, so a secret that was moved to another owner does not open. Layout:
 * {@code docs/internals/formats/sealed-secret.md}. Thread-safe.
 */
public final class Sealer {
    private static final byte VERSION = 1;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int MIN_BYTES = 1 + NONCE_BYTES + TAG_BITS / 8;

    /** The number of bytes by which a sealed secret is longer than the secret. */
    public static final int OVERHEAD = MIN_BYTES;

    private static final int SLICE_BYTES = 16 << 10;
    private static final String CIPHER = "AES/GCM/NoPadding";

    private final SecretKey clusterKey;
    private final SecureRandom random;

    /** @param clusterKey {@link ClusterKey#BYTES} of them; another key seals what isn't the cluster's */
    public Sealer(byte[] clusterKey, SecureRandom random) {
        this.clusterKey = new SecretKeySpec(clusterKey, "AES");
        this.random = random;
    }

    /** @param of the name of the secret's owner, which is needed again to open it */
    public ByteBuffer seal(String of, byte[] secret) {
        return ByteBuffer.wrap(sealAfter(new byte[0], of, secret));
    }

    /** Returns a head followed by the sealed secret. It allocates once, because backups seal megabytes at a time, also on a small heap. */
    public byte[] sealAfter(byte[] head, String of, byte[] secret) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] out = new byte[head.length + MIN_BYTES + secret.length];
        int written = ByteBuffer.wrap(out).put(head).put(VERSION).put(nonce).position();
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, nonce, of);
            // The JDK takes fifty times as long for megabytes in one call, until it has compiled that call.
            for (int from = 0; from < secret.length; from += SLICE_BYTES) {
                written += cipher.update(secret, from, Math.min(SLICE_BYTES, secret.length - from), out, written);
            }
            cipher.doFinal(out, written);
            return out;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("sealing can't fail", e);
        }
    }

    /** @throws GeneralSecurityException if it was sealed with another cluster key or for something else, or was changed */
    public byte[] open(String of, ByteBuffer sealed) throws GeneralSecurityException {
        ByteBuffer in = sealed.duplicate();
        if (in.remaining() < MIN_BYTES || in.get() != VERSION) {
            throw new GeneralSecurityException("not a sealed secret of a known version");
        }
        byte[] nonce = new byte[NONCE_BYTES];
        in.get(nonce);
        // Slices would only be gathered in a growing buffer, because the tag is checked first.
        byte[] secret = new byte[sealed.remaining() - MIN_BYTES];
        cipher(Cipher.DECRYPT_MODE, nonce, of).doFinal(in, ByteBuffer.wrap(secret));
        return secret;
    }

    /** A short text that differs between clusters and reveals nothing about the key. */
    public String fingerprint() {
        return HexFormat.of().formatHex(derive("fingerprint"), 0, 4);
    }

    /** Returns 32 secret bytes that are the same on every node, and that reveal nothing about the key or about those of another purpose. */
    public byte[] derive(String purpose) {
        return Hmacs.sign(Hmacs.SHA_256, clusterKey.getEncoded(), purpose.getBytes(StandardCharsets.US_ASCII));
    }

    /** A sealer whose key is {@linkplain #derive derived} for a purpose. */
    public Sealer subkey(String purpose) {
        return new Sealer(derive(purpose), random);
    }

    private Cipher cipher(int mode, byte[] nonce, String of) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, clusterKey, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(of.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
