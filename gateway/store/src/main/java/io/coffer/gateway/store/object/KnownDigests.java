package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The digests of a range that are known without reading it. They are stored for a whole object, and for each part of a multipart object.
 *
 * @param etag the MD5 of the bytes, unless their encryption has random ETags; null if it is not known
 * @param checksum a checksum of exactly these bytes; null if none is known
 */
record KnownDigests(@Nullable String etag, @Nullable StoredChecksum checksum) {
    static KnownDigests of(MetadataService metadata, SourceRange range) throws RefusedException, RequestException {
        ObjectVersion version = range.source().version();
        ObjectPart part = partAt(metadata, range);
        // Up to release 0.5.0, a copied part without a checksum has an ETag that is not its MD5.
        if (part != null && part.checksum() != null && !part.etag().equals(Replicas.PIECE_ETAG)) {
            return new KnownDigests(part.etag(), part.checksum());
        }
        if (range.length() < version.size()) {
            return new KnownDigests(null, null);
        }
        StoredChecksum stored = version.checksum();
        return new KnownDigests(
                version.parts() == 0 && version.etag().indexOf('-') < 0 ? version.etag() : null,
                stored != null && stored.type() == StoredChecksum.Type.FULL_OBJECT ? stored : null);
    }

    /** The checksum if it has this algorithm; otherwise null. */
    @Nullable
    StoredChecksum checksum(ChecksumAlgorithm algorithm) {
        return checksum != null && checksum.algorithm() == algorithm ? checksum : null;
    }

    /** The part that is exactly the range; null if there is none, or the version is gone. */
    private static @Nullable ObjectPart partAt(MetadataService metadata, SourceRange range)
            throws RefusedException, RequestException {
        try {
            return range.length() == 0 ? null : search(metadata, range);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_VERSION && e.refusal() != Refusal.NO_SUCH_PART) {
                throw e;
            }
            return null;
        }
    }

    /** A binary search, which begins where the part is if all parts have one size. */
    private static @Nullable ObjectPart search(MetadataService metadata, SourceRange range)
            throws RefusedException, RequestException {
        SourceVersion source = range.source();
        String key = source.name().key();
        VersionSelector version = new VersionSelector.Exact(source.version().version());
        int low = 1;
        int high = source.version().parts();
        for (int place = (int) Math.min(high, range.offset() / range.length() + 1);
                low <= high;
                place = (low + high) >>> 1) {
            ByteSelection selection = new ByteSelection.Part(place);
            ObjectReply found = metadata.query(
                    source.bucket(), key, partition -> new ObjectQuery.GetObject(partition, key, version, selection));
            if (found.offset() > range.offset()) {
                high = place - 1;
            } else if (found.offset() + found.length() <= range.offset()) {
                low = place + 1;
            } else if (found.offset() == range.offset() && found.length() == range.length() && found.part() > 0) {
                List<ObjectPart> parts = metadata.query(
                                source.bucket(),
                                key,
                                partition ->
                                        new UploadQuery.ListObjectParts(partition, key, version, found.part() - 1, 1))
                        .parts();
                return parts.isEmpty() ? null : parts.getFirst();
            } else {
                return null;
            }
        }
        return null;
    }
}
