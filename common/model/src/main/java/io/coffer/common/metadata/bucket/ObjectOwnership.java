package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/** Decides who owns an object that another account writes, and whether access control lists apply. */
public enum ObjectOwnership {
    /** The bucket's owner; access control lists don't count. */
    BUCKET_OWNER_ENFORCED,
    /** The bucket's owner, if the writer grants it full control. */
    BUCKET_OWNER_PREFERRED,
    /** The writer. */
    OBJECT_WRITER;

    /** The name of the setting in S3's documents. */
    public String text() {
        return switch (this) {
            case BUCKET_OWNER_ENFORCED -> "BucketOwnerEnforced";
            case BUCKET_OWNER_PREFERRED -> "BucketOwnerPreferred";
            case OBJECT_WRITER -> "ObjectWriter";
        };
    }

    public static ValueMessages.ObjectOwnership toMessage(@Nullable ObjectOwnership ownership) {
        return switch (ownership) {
            case null -> ValueMessages.ObjectOwnership.NO_OWNERSHIP_CONTROLS;
            case BUCKET_OWNER_ENFORCED -> ValueMessages.ObjectOwnership.BUCKET_OWNER_ENFORCED;
            case BUCKET_OWNER_PREFERRED -> ValueMessages.ObjectOwnership.BUCKET_OWNER_PREFERRED;
            case OBJECT_WRITER -> ValueMessages.ObjectOwnership.OBJECT_WRITER;
        };
    }

    public static @Nullable ObjectOwnership fromMessage(ValueMessages.ObjectOwnership m) {
        return switch (m) {
            case NO_OWNERSHIP_CONTROLS -> null;
            case BUCKET_OWNER_ENFORCED -> ObjectOwnership.BUCKET_OWNER_ENFORCED;
            case BUCKET_OWNER_PREFERRED -> ObjectOwnership.BUCKET_OWNER_PREFERRED;
            case OBJECT_WRITER -> ObjectOwnership.OBJECT_WRITER;
            case UNRECOGNIZED -> throw new IllegalArgumentException("unknown object ownership");
        };
    }
}
