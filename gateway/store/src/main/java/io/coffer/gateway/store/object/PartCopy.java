package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.gateway.store.payload.DataKeys;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a range into a part that its sender is allowed to make.
 *
 * @param sourceKeys the keys that open the source
 */
public record PartCopy(SourceRange range, @Nullable DataKeys sourceKeys, NewPart target) {
    CopyEncryption encryption() {
        return new CopyEncryption(target.encryption(), sourceKeys);
    }

    /** If the upload names no algorithm, a checksum alone is not worth reading the bytes. */
    boolean mustRead(KnownDigests known) {
        ChecksumAlgorithm wanted = target.upload().checksumAlgorithm();
        return wanted != null && known.checksum(wanted) == null
                || target.encryption().hasMd5Tags() && known.etag() == null
                || encryption().needsMd5(range.source().version());
    }
}
