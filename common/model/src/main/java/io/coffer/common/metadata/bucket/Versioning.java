package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/** S3's three states of versioning. */
public enum Versioning {
    UNVERSIONED,
    ENABLED,
    SUSPENDED;

    public ValueMessages.Versioning toMessage() {
        return switch (this) {
            case UNVERSIONED -> ValueMessages.Versioning.UNVERSIONED;
            case ENABLED -> ValueMessages.Versioning.ENABLED;
            case SUSPENDED -> ValueMessages.Versioning.SUSPENDED;
        };
    }

    public static Versioning fromMessage(ValueMessages.Versioning m) {
        return switch (m) {
            case UNVERSIONED -> Versioning.UNVERSIONED;
            case ENABLED -> Versioning.ENABLED;
            case SUSPENDED -> Versioning.SUSPENDED;
            case UNRECOGNIZED -> throw new IllegalArgumentException("unknown versioning state");
        };
    }
}
