package io.coffer.common.checksum;

import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The checksums of S3's {@code x-amz-checksum-*} headers. Content-MD5 and the ETag are computed by {@link Md5}. */
public enum ChecksumAlgorithm {
    CRC32(4, true, true),
    CRC32C(4, true, true),
    CRC64NVME(8, true, false),
    SHA1(20, false, true),
    SHA256(32, false, true),
    SHA512(64, false, true),
    MD5(16, false, true),
    XXHASH64(8, false, true),
    XXHASH3(8, false, true),
    XXHASH128(16, false, true);

    /** The algorithm for an object whose client names none. */
    public static final ChecksumAlgorithm DEFAULT = CRC64NVME;

    private final int digestBytes;
    private final boolean fullObject;
    private final boolean composite;
    private final String headerName = "x-amz-checksum-" + name().toLowerCase(Locale.ROOT);

    ChecksumAlgorithm(int digestBytes, boolean fullObject, boolean composite) {
        this.digestBytes = digestBytes;
        this.fullObject = fullObject;
        this.composite = composite;
    }

    /** By the value of {@code x-amz-checksum-algorithm}, in any case. */
    public static Optional<ChecksumAlgorithm> byName(String name) {
        for (ChecksumAlgorithm algorithm : values()) {
            if (algorithm.name().equalsIgnoreCase(name)) {
                return Optional.of(algorithm);
            }
        }
        return Optional.empty();
    }

    /** By the name of the header that carries it, in any case. */
    public static Optional<ChecksumAlgorithm> byHeader(String headerName) {
        for (ChecksumAlgorithm algorithm : values()) {
            if (algorithm.headerName.equalsIgnoreCase(headerName)) {
                return Optional.of(algorithm);
            }
        }
        return Optional.empty();
    }

    /** The header, or trailer, that carries the value; lower case. */
    public String headerName() {
        return headerName;
    }

    public int digestBytes() {
        return digestBytes;
    }

    /**
     * Whether a multipart object can have a checksum over all its bytes, which {@link CrcCombine} computes from the
     * checksums of its parts.
     */
    public boolean supportsFullObject() {
        return fullObject;
    }

    /** Whether a multipart object can have a checksum over the checksums of its parts. */
    public boolean supportsComposite() {
        return composite;
    }

    public Checksummer newChecksummer() {
        return switch (this) {
            case CRC32 -> new JdkCrc(new CRC32());
            case CRC32C -> new JdkCrc(new CRC32C());
            case CRC64NVME -> new Crc64Nvme();
            case SHA1 -> new JdkDigest(Digests.SHA_1);
            case SHA256 -> new JdkDigest(Digests.SHA_256);
            case SHA512 -> new JdkDigest(Digests.SHA_512);
            case MD5 -> Md5.newChecksummer();
            case XXHASH64 -> XxHash.xxh64();
            case XXHASH3 -> XxHash.xxh3();
            case XXHASH128 -> XxHash.xxh128();
        };
    }

    /** The digest of bytes that are all at hand. */
    public byte[] digest(byte[] bytes) {
        Checksummer checksummer = newChecksummer();
        checksummer.update(bytes);
        return checksummer.digest();
    }

    /** The checksum as headers carry it. */
    public String encode(byte[] digest) {
        if (digest.length != digestBytes) {
            throw new IllegalArgumentException(name() + " has " + digestBytes + " bytes, not " + digest.length);
        }
        return Base64.getEncoder().encodeToString(digest);
    }

    /** Decodes the checksum in a header; empty if the value is not base64 or has the wrong length. */
    public Optional<byte[]> decode(String base64) {
        if (base64.length() != Math.ceilDiv(digestBytes, 3) * 4) {
            return Optional.empty();
        }
        try {
            byte[] digest = Base64.getDecoder().decode(base64);
            return digest.length == digestBytes ? Optional.of(digest) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
