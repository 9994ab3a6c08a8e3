package io.coffer.common.seal;

import static com.google.common.base.Verify.verify;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key that seals the secrets in the metadata, with all its versions. The founding makes the first version, and each renewal adds one.
 * One version seals, and all of them open. It is never printed, and a comparison takes constant time. Layout:
 * {@code docs/internals/formats/sealed-secret.md}.
 *
 * <p>Invariant: it has at least one version, and the one that seals is among them.
 */
public final class ClusterKey {
    /** The length of one version, for AES-256. */
    public static final int BYTES = 32;

    public static final int MAX_VERSIONS = 250;

    /** The position of the sealing version, and a checksum. */
    private static final int TRAILER_BYTES = 1 + Integer.BYTES;

    public static final int MAX_BYTES = MAX_VERSIONS * BYTES + TRAILER_BYTES;

    /** Where {@link #save} keeps it. */
    public static final String FILE = "cluster.key";

    /** The versions, the oldest first. */
    private final byte[] material;

    private final int sealing;
    private final List<SecretKey> secrets;

    private ClusterKey(byte[] material, int sealing) {
        verify(
                material.length % BYTES == 0 && sealing >= 0 && sealing < material.length / BYTES,
                "the cluster key lacks the version that seals");
        this.material = material;
        this.sealing = sealing;
        this.secrets = IntStream.range(0, material.length / BYTES)
                .<SecretKey>mapToObj(at -> new SecretKeySpec(material, at * BYTES, BYTES, "AES"))
                .toList();
    }

    /** @throws IllegalArgumentException unless these are the {@link #bytes} of a key */
    public static ClusterKey of(byte[] bytes) {
        return parse(bytes).orElseThrow(() -> new IllegalArgumentException("these bytes are not a cluster key"));
    }

    /** Empty unless these are the {@link #bytes} of a key. A key with one version has no checksum, so it may still be damaged. */
    public static Optional<ClusterKey> parse(byte[] bytes) {
        if (bytes.length == BYTES) {
            return Optional.of(new ClusterKey(bytes.clone(), 0));
        }
        int length = bytes.length - TRAILER_BYTES;
        if (length < 2 * BYTES || length % BYTES != 0 || Byte.toUnsignedInt(bytes[length]) >= length / BYTES) {
            return Optional.empty();
        }
        return Optional.of(new ClusterKey(Arrays.copyOf(bytes, length), Byte.toUnsignedInt(bytes[length])))
                .filter(key -> MessageDigest.isEqual(key.bytes(), bytes));
    }

    public static ClusterKey make(SecureRandom random) {
        byte[] made = new byte[BYTES];
        random.nextBytes(made);
        return new ClusterKey(made, 0);
    }

    /** Loads the key from a directory; empty if there is none. */
    public static Optional<ClusterKey> load(FileSystem directory) throws IOException {
        if (!directory.exists(FILE)) {
            return Optional.empty();
        }
        return Optional.of(
                parse(directory.readSecret(FILE, MAX_BYTES)).orElseThrow(() -> new IOException(FILE + " is damaged")));
    }

    /** Durable when this returns. */
    public void save(FileSystem directory) throws IOException {
        directory.replaceSecret(FILE, bytes());
    }

    /** A copy with all versions, for a file, a backup or another node. */
    public byte[] bytes() {
        if (material.length == BYTES) {
            return material.clone();
        }
        ByteBuffer out = ByteBuffer.allocate(material.length + TRAILER_BYTES)
                .put(material)
                .put((byte) sealing);
        CRC32C checksum = new CRC32C();
        checksum.update(out.array(), 0, out.position());
        return out.putInt((int) checksum.getValue()).array();
    }

    /** Each version as a key of its own, the oldest first. */
    public List<ClusterKey> versions() {
        return IntStream.range(0, secrets.size()).mapToObj(this::version).toList();
    }

    /** The version of the founding. */
    public ClusterKey first() {
        return version(0);
    }

    /** The version that seals. */
    public ClusterKey sealing() {
        return version(sealing);
    }

    /** The last version. It differs from {@link #sealing} only while a renewal hands it out. */
    public ClusterKey newest() {
        return version(secrets.size() - 1);
    }

    private ClusterKey version(int at) {
        return new ClusterKey(Arrays.copyOfRange(material, at * BYTES, (at + 1) * BYTES), 0);
    }

    /** Appends those versions of another key that this one lacks. They open, and do not seal yet. */
    public ClusterKey with(ClusterKey other) {
        List<ClusterKey> own = versions();
        List<ClusterKey> added =
                other.versions().stream().filter(one -> !own.contains(one)).toList();
        if (own.size() + added.size() > MAX_VERSIONS) {
            throw new IllegalArgumentException("the cluster key can have at most " + MAX_VERSIONS + " versions");
        }
        ByteBuffer all =
                ByteBuffer.allocate(material.length + added.size() * BYTES).put(material);
        added.forEach(one -> all.put(one.material));
        return new ClusterKey(all.array(), sealing);
    }

    /** The same versions, of which the newest seals. */
    public ClusterKey sealingWithNewest() {
        return new ClusterKey(material, secrets.size() - 1);
    }

    /** A sealer for this value. A process that may see a renewal takes its sealers from {@link LiveClusterKey}. */
    public Sealer sealer(SecureRandom random) {
        return new Sealer(() -> this, random);
    }

    List<SecretKey> secrets() {
        return secrets;
    }

    int sealingPosition() {
        return sealing;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterKey key
                && MessageDigest.isEqual(material, key.material)
                && sealing == key.sealing;
    }

    /** The same for all keys, so that a hash code gives nothing away. */
    @Override
    public int hashCode() {
        return 0;
    }

    @Override
    public String toString() {
        return "ClusterKey[hidden]";
    }
}
