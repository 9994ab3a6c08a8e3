package io.coffer.gateway.store.object;

import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.store.payload.DataKeys;
import org.jspecify.annotations.Nullable;

/**
 * The keys with which a copy's bytes are decrypted and encrypted.
 *
 * @param chosen the encryption of the copy
 * @param keys those of the source
 */
public record CopyEncryption(
        WriteEncryption chosen, @Nullable DataKeys keys) {
    /** Whether the source's bytes are readable as the copy's; otherwise they are sealed anew. */
    public boolean mayShare(ObjectVersion source) {
        return Encryption.mayShare(source.attributes().encryption(), chosen.encryption());
    }

    /** Whether the copy's ETag is the MD5 of bytes of which the source's ETag says nothing. */
    public boolean needsMd5(ObjectVersion source) {
        Encryption from = source.attributes().encryption();
        return chosen.hasMd5Tags() && from != null && !from.hasMd5Tags();
    }
}
