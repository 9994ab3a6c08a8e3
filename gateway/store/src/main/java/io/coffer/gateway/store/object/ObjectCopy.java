package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.gateway.store.payload.DataKeys;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a whole version that its sender is allowed to make.
 *
 * @param sourceKeys the keys that open the source
 * @param algorithm the algorithm of the copy's checksum; null for the source's
 */
public record ObjectCopy(
        SourceVersion source,
        @Nullable DataKeys sourceKeys,
        NewObject target,
        @Nullable ChecksumAlgorithm algorithm) {
    /** See {@link NewObject#versionId}. */
    public ObjectCopy withVersionId(Supplier<String> id) {
        return new ObjectCopy(source, sourceKeys, target.with(target.encryption(), id), algorithm);
    }

    CopyEncryption encryption() {
        return new CopyEncryption(target.encryption(), sourceKeys);
    }

    /**
     * The copy as it is if it shares the source's bytes. It may share plaintext unless its encryption was asked for. It then has no encryption, until
     * the job for old objects has encrypted both.
     */
    ObjectCopy ifShared() {
        if (source.version().attributes().encryption() != null
                || !target.encryption().isImplied()) {
            return this;
        }
        NewObject plain = target.with(target.encryption().undeclared(), target.versionId());
        return new ObjectCopy(source, sourceKeys, plain, algorithm);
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
