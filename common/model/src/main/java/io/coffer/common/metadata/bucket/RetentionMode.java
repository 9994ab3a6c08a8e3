package io.coffer.common.metadata.bucket;

import io.coffer.proto.metadata.ValueMessages;

/**
 * Decides whether a retention can end early: in governance mode with the permission to bypass it, in compliance mode
 * never.
 */
public enum RetentionMode {
    GOVERNANCE,
    COMPLIANCE;

    public ValueMessages.RetentionMode toMessage() {
        return switch (this) {
            case GOVERNANCE -> ValueMessages.RetentionMode.GOVERNANCE;
            case COMPLIANCE -> ValueMessages.RetentionMode.COMPLIANCE;
        };
    }

    public static RetentionMode fromMessage(ValueMessages.RetentionMode m) {
        return switch (m) {
            case GOVERNANCE -> RetentionMode.GOVERNANCE;
            case COMPLIANCE -> RetentionMode.COMPLIANCE;
            case UNRECOGNIZED -> throw new IllegalArgumentException("unknown retention mode");
        };
    }
}
