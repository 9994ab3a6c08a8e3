package io.coffer.gateway.feature.verify;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.Upload;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Something that has bytes and gets a verdict: a version of an object, or a part of an upload in progress.
 *
 * @param version null for a part
 * @param nullVersion whether S3 shows the version's id as {@code null}
 * @param upload null for a version
 * @param part the part's number; 0 for a version, and for the place before an upload's first part
 * @param size in bytes, or {@link #NO_BYTES}
 * @param removedMicros null unless it is a version that a recovery window keeps
 */
public record Subject(
        String key,
        @Nullable VersionId version,
        boolean nullVersion,
        @Nullable UploadId upload,
        int part,
        long size,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long removedMicros) {
    /** The size of what only marks a place in a listing: a delete marker, or the place before an upload's first part. */
    static final long NO_BYTES = -1;

    public Subject {
        Objects.requireNonNull(key);
        if ((version == null) == (upload == null) || (upload != null && removedMicros != null)) {
            throw new IllegalArgumentException("either a version or an upload");
        }
    }

    static Subject of(ObjectVersion version, @Nullable Long removedMicros) {
        return new Subject(
                version.key(),
                version.version(),
                version.nullVersion(),
                null,
                0,
                version.deleteMarker() ? NO_BYTES : version.size(),
                removedMicros);
    }

    /** The bucket in which it can be read: for a kept version, that of the last moment before its removal. */
    Bucket in(Bucket bucket) {
        return removedMicros == null ? bucket : bucket.at(removedMicros - 1);
    }

    static Subject beforeParts(Upload upload) {
        return new Subject(upload.key(), null, false, upload.id(), 0, NO_BYTES, null);
    }

    Subject withPart(ObjectPart other) {
        return new Subject(key, null, false, upload, other.number(), other.size(), null);
    }
}
