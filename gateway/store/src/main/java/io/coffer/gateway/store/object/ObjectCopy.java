package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.gateway.store.payload.DataKeys;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a whole version that its sender is allowed to make.
 *
 * @param sourceKeys null if the source is not encrypted
 * @param algorithm the algorithm of the copy's checksum; null for the source's
 */
public record ObjectCopy(
        SourceVersion source,
        @Nullable DataKeys sourceKeys,
        NewObject target,
        @Nullable ChecksumAlgorithm algorithm) {
    CopyEncryption encryption() {
        return new CopyEncryption(target.encryption(), sourceKeys);
    }

    /** The algorithm of the copy's checksum; null for none. */
    @Nullable
    ChecksumAlgorithm checksumAlgorithm() {
        if (algorithm != null) {
            return algorithm;
        }
        StoredChecksum stored = source.version().checksum();
        return stored == null ? null : stored.algorithm();
    }

    /** A checksum of the full object also holds for its copy, but a checksum of its parts does not. */
    boolean mustRead() {
        ChecksumAlgorithm wanted = checksumAlgorithm();
        StoredChecksum stored = source.version().checksum();
        return wanted != null
                && (stored == null || stored.algorithm() != wanted || stored.type() != StoredChecksum.Type.FULL_OBJECT);
    }
}
