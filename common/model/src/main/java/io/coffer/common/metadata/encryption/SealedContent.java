package io.coffer.common.metadata.encryption;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The rows that make up one version, upload or piece, together with their encryption context, which the rows themselves
 * do not store.
 *
 * @param prefix the prefix of the row keys
 * @param encryption null for rows within a piece, which have the encryption of the version that contains the piece
 */
public record SealedContent(
        SealTable table, ByteBuffer prefix, @Nullable Encryption encryption) {
    public SealedContent {
        prefix = prefix.asReadOnlyBuffer();
    }
}
