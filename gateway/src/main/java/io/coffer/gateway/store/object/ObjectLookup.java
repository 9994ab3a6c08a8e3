package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.tier.Restores;
import org.jspecify.annotations.Nullable;

/** Finds versions and uploads. This part of {@link ObjectService} needs nothing but the metadata. Thread-safe; blocks. */
public final class ObjectLookup {
    private final MetadataService metadata;

    public ObjectLookup(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** Tells whether clients may read an archived version. The store itself reads every version. */
    public Restores restores() {
        return new Restores(metadata);
    }

    /** A version or delete marker, with the location of the bytes in a window. */
    ObjectReply locate(Bucket bucket, String key, VersionSelector version, Window window)
            throws RefusedException, RequestException {
        requireKnown(metadata, version);
        return metadata.query(bucket, key, partition -> new ObjectQuery.GetObject(partition, key, version, window));
    }

    /** A metaserver of an earlier release cannot read the id of another store, and no version has one yet. */
    static void requireKnown(MetadataService metadata, @Nullable VersionSelector version) throws RequestException {
        if (version instanceof VersionSelector.Foreign(String id) && !metadata.hasReached(KnownVersions.DISK_FAULTS)) {
            throw VersionIds.invalid(id);
        }
    }

    /** A version or delete marker. NoSuchKey or NoSuchVersion if there is none. */
    public ObjectVersion require(Bucket bucket, String key, VersionSelector version) throws RequestException {
        try {
            return locate(bucket, key, version, Window.NONE).version();
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, version);
        }
    }

    /** A version; null if the key is missing or the version is a delete marker. NoSuchVersion if a named version is missing. */
    public @Nullable ObjectVersion find(Bucket bucket, String key, VersionSelector version) throws RequestException {
        try {
            ObjectVersion found = locate(bucket, key, version, Window.NONE).version();
            return found.deleteMarker() ? null : found;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_KEY) {
                return null;
            }
            throw Refusals.toS3(e);
        }
    }

    /** The parts of a multipart object whose numbers are above {@code after}. */
    public PartsPage parts(Bucket bucket, String key, VersionSelector version, int after, int limit)
            throws RequestException {
        try {
            return metadata.query(
                    bucket, key, partition -> new UploadQuery.ListObjectParts(partition, key, version, after, limit));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, version);
        }
    }

    /** An upload in progress. NoSuchUpload if there is none. */
    public Upload requireUpload(Bucket bucket, String key, UploadId id) throws RequestException {
        Upload upload = findUpload(bucket, key, id);
        if (upload == null) {
            throw ObjectErrors.noSuchUpload(id.toString());
        }
        return upload;
    }

    /** An upload in progress, or null. */
    public @Nullable Upload findUpload(Bucket bucket, String key, UploadId id) throws RequestException {
        Upload upload = findAnyUpload(bucket, key, id);
        return upload == null || upload.attributes().headers().containsKey(Replicas.UPLOAD_HEADER) ? null : upload;
    }

    /** The same, including the uploads of replicas. */
    @Nullable
    Upload findAnyUpload(Bucket bucket, String key, UploadId id) throws RequestException {
        try {
            return metadata.query(bucket, key, partition -> new UploadQuery.GetUpload(partition, key, id))
                    .upload();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_UPLOAD) {
                return null;
            }
            throw Refusals.toS3(e);
        }
    }

    /** The parts of an upload in progress whose numbers are above {@code after}. */
    public PartsPage uploadedParts(Bucket bucket, String key, UploadId id, int after, int limit)
            throws RequestException {
        try {
            return metadata.query(
                    bucket, key, partition -> new UploadQuery.ListParts(partition, key, id, after, limit));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, id.toString());
        }
    }
}
