package io.coffer.common.metadata.encryption;

import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * A bucket's encryption configuration.
 *
 * @param method the method for objects whose writer names none, never a customer's key; null if unset
 * @param key a managed key as it was named; empty for the default one
 * @param bucketKey the bucket-key flag that new objects inherit
 */
public record BucketEncryption(Encryption.@Nullable Method method, String key, boolean bucketKey, Blocked blocked) {
    /** The kinds of encryption that the bucket refuses for new objects. */
    public enum Blocked {
        NOTHING_SAID,
        NOTHING_BLOCKED,
        CUSTOMER_KEYS_BLOCKED
    }

    public ValueMessages.BucketEncryption toMessage() {
        return ValueMessages.BucketEncryption.newBuilder()
                .setMethod(Encryption.Method.toMessage(method))
                .setKey(key)
                .setBucketKey(bucketKey)
                .setBlocked(
                        switch (blocked) {
                            case NOTHING_SAID -> ValueMessages.BlockedEncryption.NOTHING_SAID;
                            case NOTHING_BLOCKED -> ValueMessages.BlockedEncryption.NOTHING_BLOCKED;
                            case CUSTOMER_KEYS_BLOCKED -> ValueMessages.BlockedEncryption.CUSTOMER_KEYS_BLOCKED;
                        })
                .build();
    }

    public static BucketEncryption fromMessage(ValueMessages.BucketEncryption m) {
        return new BucketEncryption(
                Encryption.Method.fromMessage(m.getMethod()),
                m.getKey(),
                m.getBucketKey(),
                switch (m.getBlocked()) {
                    case NOTHING_SAID -> Blocked.NOTHING_SAID;
                    case NOTHING_BLOCKED -> Blocked.NOTHING_BLOCKED;
                    case CUSTOMER_KEYS_BLOCKED -> Blocked.CUSTOMER_KEYS_BLOCKED;
                    case UNRECOGNIZED -> throw new IllegalArgumentException("unknown blocked encryption");
                });
    }
}
