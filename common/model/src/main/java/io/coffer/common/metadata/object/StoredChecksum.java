package io.coffer.common.metadata.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * An object's or part's S3 checksum.
 *
 * @param value base64, for a composite checksum of an object without the {@code -N} suffix
 * @param type the type of an object's checksum; a part's is always {@link Type#FULL_OBJECT}
 */
public record StoredChecksum(ChecksumAlgorithm algorithm, Type type, String value) {
    /** S3's checksum types. */
    public enum Type {
        FULL_OBJECT,
        COMPOSITE;

        public static ValueMessages.ChecksumType toMessage(@Nullable Type type) {
            return switch (type) {
                case null -> ValueMessages.ChecksumType.NO_TYPE;
                case FULL_OBJECT -> ValueMessages.ChecksumType.FULL_OBJECT;
                case COMPOSITE -> ValueMessages.ChecksumType.COMPOSITE;
            };
        }

        public static @Nullable Type fromMessage(ValueMessages.ChecksumType m) {
            return switch (m) {
                case NO_TYPE -> null;
                case FULL_OBJECT -> Type.FULL_OBJECT;
                case COMPOSITE -> Type.COMPOSITE;
                case UNRECOGNIZED -> throw new IllegalArgumentException("unknown checksum type");
            };
        }
    }

    public static ValueMessages.Algorithm algorithmToMessage(@Nullable ChecksumAlgorithm algorithm) {
        return switch (algorithm) {
            case null -> ValueMessages.Algorithm.NO_ALGORITHM;
            case CRC32 -> ValueMessages.Algorithm.CRC32;
            case CRC32C -> ValueMessages.Algorithm.CRC32C;
            case CRC64NVME -> ValueMessages.Algorithm.CRC64NVME;
            case SHA1 -> ValueMessages.Algorithm.SHA1;
            case SHA256 -> ValueMessages.Algorithm.SHA256;
            case SHA512 -> ValueMessages.Algorithm.SHA512;
            case MD5 -> ValueMessages.Algorithm.MD5;
            case XXHASH64 -> ValueMessages.Algorithm.XXHASH64;
            case XXHASH3 -> ValueMessages.Algorithm.XXHASH3;
            case XXHASH128 -> ValueMessages.Algorithm.XXHASH128;
        };
    }

    public static @Nullable ChecksumAlgorithm algorithmFromMessage(ValueMessages.Algorithm m) {
        return switch (m) {
            case NO_ALGORITHM -> null;
            case CRC32 -> ChecksumAlgorithm.CRC32;
            case CRC32C -> ChecksumAlgorithm.CRC32C;
            case CRC64NVME -> ChecksumAlgorithm.CRC64NVME;
            case SHA1 -> ChecksumAlgorithm.SHA1;
            case SHA256 -> ChecksumAlgorithm.SHA256;
            case SHA512 -> ChecksumAlgorithm.SHA512;
            case MD5 -> ChecksumAlgorithm.MD5;
            case XXHASH64 -> ChecksumAlgorithm.XXHASH64;
            case XXHASH3 -> ChecksumAlgorithm.XXHASH3;
            case XXHASH128 -> ChecksumAlgorithm.XXHASH128;
            case UNRECOGNIZED -> throw new IllegalArgumentException("unknown checksum algorithm");
        };
    }

    public ValueMessages.Checksum toMessage() {
        return ValueMessages.Checksum.newBuilder()
                .setAlgorithm(algorithmToMessage(algorithm))
                .setType(Type.toMessage(type))
                .setValue(value)
                .build();
    }

    public static StoredChecksum fromMessage(ValueMessages.Checksum m) {
        ChecksumAlgorithm algorithm = algorithmFromMessage(m.getAlgorithm());
        Type type = Type.fromMessage(m.getType());
        if (algorithm == null || type == null) {
            throw new IllegalArgumentException("a checksum without algorithm or type");
        }
        return new StoredChecksum(algorithm, type, m.getValue());
    }
}
