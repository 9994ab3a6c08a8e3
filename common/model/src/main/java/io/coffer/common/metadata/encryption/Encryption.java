package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The encryption of a version's bytes, as it is reported to clients. The data keys are in the seals of its runs. Bytes
 * may be shared only between versions, and parts of uploads, of equal encryption.
 *
 * @param key the ARN of a managed key; else empty
 * @param context the encryption context of a managed key: JSON with its names in ascending order, or empty
 * @param bucketKey the bucket-key flag, from the writer or the bucket
 * @param keyCheck a value that verifies a customer's key; empty for the other methods
 */
public record Encryption(Method method, String key, String context, boolean bucketKey, ByteBuffer keyCheck) {
    /** SSE-S3. */
    public static final Encryption STORE_KEY = new Encryption(Method.STORE_KEY, "", "", false, ByteBuffer.allocate(0));

    public Encryption {
        keyCheck = keyCheck.asReadOnlyBuffer();
    }

    /** The kinds of key that encrypt a version. */
    public enum Method {
        /** The store's own key (SSE-S3). */
        STORE_KEY,
        /** A named key of the key store (SSE-KMS). */
        MANAGED_KEY,
        /** The customer's key, which comes with each request (SSE-C). */
        CUSTOMER_KEY;

        public static ValueMessages.EncryptionMethod toMessage(@Nullable Method method) {
            return switch (method) {
                case null -> ValueMessages.EncryptionMethod.NO_ENCRYPTION;
                case STORE_KEY -> ValueMessages.EncryptionMethod.STORE_KEY;
                case MANAGED_KEY -> ValueMessages.EncryptionMethod.MANAGED_KEY;
                case CUSTOMER_KEY -> ValueMessages.EncryptionMethod.CUSTOMER_KEY;
            };
        }

        public static @Nullable Method fromMessage(ValueMessages.EncryptionMethod m) {
            return switch (m) {
                case NO_ENCRYPTION -> null;
                case STORE_KEY -> Method.STORE_KEY;
                case MANAGED_KEY -> Method.MANAGED_KEY;
                case CUSTOMER_KEY -> Method.CUSTOMER_KEY;
                case UNRECOGNIZED -> throw new IllegalArgumentException("unknown method of encryption");
            };
        }
    }

    /** Whether an ETag is the MD5 of what was written. */
    public boolean hasMd5Tags() {
        return method == Method.STORE_KEY;
    }

    /**
     * Whether a version with one encryption can use the stored bytes of a version with the other. Compositions, appends
     * and copies that do not read the bytes require this. Null stands for no encryption.
     */
    public static boolean mayShare(@Nullable Encryption one, @Nullable Encryption other) {
        return one == null || other == null ? one == null && other == null : one.isReadableAs(other);
    }

    /**
     * Whether one version can contain bytes of both encryptions, from cluster version 9 on. A version without
     * encryption may have runs of SSE-S3.
     */
    public static boolean mayJoin(@Nullable Encryption one, @Nullable Encryption other) {
        return mayShare(Objects.requireNonNullElse(one, STORE_KEY), Objects.requireNonNullElse(other, STORE_KEY));
    }

    private boolean isReadableAs(Encryption other) {
        return method == other.method
                && key.equals(other.key)
                && context.equals(other.context)
                && keyCheck.equals(other.keyCheck);
    }

    public ValueMessages.Encryption toMessage() {
        return ValueMessages.Encryption.newBuilder()
                .setMethod(Method.toMessage(method))
                .setKey(key)
                .setContext(context)
                .setBucketKey(bucketKey)
                .setKeyCheck(Messages.wrap(keyCheck))
                .build();
    }

    public static Encryption fromMessage(ValueMessages.Encryption m) {
        Method method = Method.fromMessage(m.getMethod());
        if (method == null) {
            throw new IllegalArgumentException("encryption without a method");
        }
        return new Encryption(
                method,
                m.getKey(),
                m.getContext(),
                m.getBucketKey(),
                ByteBuffer.wrap(m.getKeyCheck().toByteArray()));
    }
}
