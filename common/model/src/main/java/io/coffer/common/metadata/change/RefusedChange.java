package io.coffer.common.metadata.change;

import java.nio.ByteBuffer;

/**
 * An entry of a change log that a consumer has set aside. It outlasts the entry itself.
 *
 * @param key the object's key, which decides the group that keeps it after a cut; empty if both keep it
 * @param content the consumer's own record of it
 */
public record RefusedChange(long number, String key, ByteBuffer content) {
    public RefusedChange {
        content = content.asReadOnlyBuffer();
    }
}
