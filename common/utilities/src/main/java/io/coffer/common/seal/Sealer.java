package io.coffer.common.seal;

import static com.google.common.base.Verify.verify;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Seals secrets with the cluster's key, so that metadata alone gives none away. The name of the secret's owner is
 * authenticated with it, so a secret that was moved to another owner does not open. Layout:
 * {@code docs/internals/formats/sealed-secret.md}. Thread-safe.
 */
public final class Sealer {
    private static final byte VERSION = 1;

    /** The version of a sealed secret that ends with the {@linkplain #markOf mark} of its first sealing. */
    private static final byte MARKED = 2;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int MIN_BYTES = 1 + NONCE_BYTES + TAG_BITS / 8;

    /** The number of bytes by which a sealed secret is longer than the secret. */
    public static final int OVERHEAD = MIN_BYTES;

    private static final int SLICE_BYTES = 16 << 10;
    private static final String CIPHER = "AES/GCM/NoPadding";

    private final Supplier<ClusterKey> keys;
    private final Versions versions;
    private final SecureRandom random;

    /** The versions of the key that a sealer uses. */
    private enum Versions {
        ALL,
        WITHOUT_FORMER,
        NEWEST
    }

    /** @param key a key of {@link ClusterKey#BYTES} bytes, for secrets that are not under the cluster key */
    public Sealer(byte[] key, SecureRandom random) {
        this(new LiveClusterKey(ClusterKey.of(key)), random);
    }

    Sealer(Supplier<ClusterKey> keys, SecureRandom random) {
        this(keys, Versions.ALL, random);
    }

    private Sealer(Supplier<ClusterKey> keys, Versions versions, SecureRandom random) {
        this.keys = keys;
        this.versions = versions;
        this.random = random;
    }

    /**
     * Returns a sealer that does not open secrets sealed with a replaced key version. Use it for values that clients
     * present, because an intruder who has a replaced version can forge those.
     */
    public Sealer withoutFormerVersions() {
        return new Sealer(keys, Versions.WITHOUT_FORMER, random);
    }

    /** A sealer that uses only the newest version, even before that seals. Use it for secrets under which the cluster key itself leaves a host. */
    public Sealer newestOnly() {
        return new Sealer(keys, Versions.NEWEST, random);
    }

    /** The key at this moment. The same instance is returned until a renewal changes it, so a cache can tell that its entries are outdated. */
    public ClusterKey key() {
        return keys.get();
    }

    private SecretKey sealing() {
        ClusterKey key = keys.get();
        return versions == Versions.NEWEST
                ? key.secrets().getLast()
                : key.secrets().get(key.sealingPosition());
    }

    /** The versions that open, the newest first. */
    private List<SecretKey> opening() {
        ClusterKey key = keys.get();
        List<SecretKey> all = key.secrets();
        int oldest = switch (versions) {
            case ALL -> 0;
            case WITHOUT_FORMER -> key.sealingPosition();
            case NEWEST -> all.size() - 1;
        };
        return all.subList(oldest, all.size()).reversed();
    }

    /** @param of the name of the secret's owner, which is needed again to open it */
    public ByteBuffer seal(String of, byte[] secret) {
        return ByteBuffer.wrap(sealAfter(new byte[0], of, secret));
    }

    /** Returns a head followed by the sealed secret. It allocates once, because backups seal megabytes at a time, also on a small heap. */
    public byte[] sealAfter(byte[] head, String of, byte[] secret) {
        return seal(head, of, secret, new byte[0]);
    }

    private byte[] seal(byte[] head, String of, byte[] secret, byte[] mark) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] out = new byte[head.length + MIN_BYTES + secret.length + mark.length];
        int written = ByteBuffer.wrap(out)
                .put(head)
                .put(mark.length == 0 ? VERSION : MARKED)
                .put(nonce)
                .position();
        System.arraycopy(mark, 0, out, out.length - mark.length, mark.length);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, sealing(), nonce, of, mark);
            // The JDK takes fifty times as long for megabytes in one call, until it has compiled that call.
            for (int from = 0; from < secret.length; from += SLICE_BYTES) {
                written += cipher.update(secret, from, Math.min(SLICE_BYTES, secret.length - from), out, written);
            }
            written += cipher.doFinal(out, written);
            verify(written == out.length - mark.length, "the sealed secret does not fill its buffer");
            return out;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("sealing can't fail", e);
        }
    }

    /** @throws GeneralSecurityException if it was sealed with another cluster key or for something else, or was changed */
    public byte[] open(String of, ByteBuffer sealed) throws GeneralSecurityException {
        ByteBuffer in = sealed.duplicate();
        byte version = in.hasRemaining() ? in.get() : 0;
        byte[] mark = new byte[version == MARKED ? Long.BYTES : 0];
        if (sealed.remaining() < MIN_BYTES + mark.length || (version != VERSION && version != MARKED)) {
            throw new GeneralSecurityException("not a sealed secret of a known version");
        }
        byte[] nonce = new byte[NONCE_BYTES];
        in.get(nonce).get(in.limit() - mark.length, mark).limit(in.limit() - mark.length);
        // Slices would only be gathered in a growing buffer, because the tag is checked first.
        byte[] secret = new byte[sealed.remaining() - MIN_BYTES - mark.length];
        for (Iterator<SecretKey> candidates = opening().iterator(); ; ) {
            try {
                cipher(Cipher.DECRYPT_MODE, candidates.next(), nonce, of, mark)
                        .doFinal(in.duplicate(), ByteBuffer.wrap(secret));
                return secret;
            } catch (AEADBadTagException e) {
                if (!candidates.hasNext()) {
                    throw e;
                }
            }
        }
    }

    /**
     * Seals a secret of a former version again. Empty if the sealing version or a later one opens it.
     *
     * @throws GeneralSecurityException if no version opens it
     */
    public Optional<ByteBuffer> reseal(String of, ByteBuffer sealed) throws GeneralSecurityException {
        return reseal(of, sealed, new byte[0]);
    }

    /** Like {@link #reseal}, but the result has the same {@linkplain #markOf mark}. Only nodes of cluster version 9 open it. */
    public Optional<ByteBuffer> resealWithMark(String of, ByteBuffer sealed) throws GeneralSecurityException {
        return reseal(
                of,
                sealed,
                ByteBuffer.allocate(Long.BYTES).putLong(markOf(sealed)).array());
    }

    /** The end of a sealed secret. It comes from the authentication tag, so it differs for every sealing and says nothing of the secret. 0 for no bytes. */
    public static long markOf(ByteBuffer sealed) {
        return sealed.remaining() < Long.BYTES ? 0 : sealed.duplicate().getLong(sealed.limit() - Long.BYTES);
    }

    private Optional<ByteBuffer> reseal(String of, ByteBuffer sealed, byte[] mark) throws GeneralSecurityException {
        try {
            withoutFormerVersions().open(of, sealed);
            return Optional.empty();
        } catch (AEADBadTagException _) {
            return Optional.of(ByteBuffer.wrap(seal(new byte[0], of, open(of, sealed), mark)));
        }
    }

    /** A short text that differs between clusters, stays the same through renewals, and reveals nothing about the key. */
    public String fingerprint() {
        return HexFormat.of().formatHex(derive(keys.get().secrets().getFirst(), "fingerprint"), 0, 4);
    }

    /** Returns 32 secret bytes that are the same on every node, and that reveal nothing about the key or about those of another purpose. A renewal changes them. */
    public byte[] derive(String purpose) {
        return derive(sealing(), purpose);
    }

    private static byte[] derive(SecretKey key, String purpose) {
        return Hmacs.sign(Hmacs.SHA_256, key.getEncoded(), purpose.getBytes(StandardCharsets.US_ASCII));
    }

    /** A sealer whose key is {@linkplain #derive derived} for a purpose. */
    public Sealer subkey(String purpose) {
        return new Sealer(derive(purpose), random);
    }

    private static Cipher cipher(int mode, SecretKey key, byte[] nonce, String of, byte[] mark)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(of.getBytes(StandardCharsets.UTF_8));
        cipher.updateAAD(mark);
        return cipher;
    }
}
