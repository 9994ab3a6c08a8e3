package io.coffer.gateway.store.object;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.PartsPage;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.tier.Restores;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds versions and uploads. This part of {@link ObjectService} needs nothing but the metadata. Thread-safe; blocks. */
public final class ObjectLookup {
    /** Covers the longest version whose bytes are stored in its metadata. */
    private static final ByteSelection INLINE_BYTES = new ByteSelection.Range(0, 1 << 20);

    private final MetadataService metadata;

    private final AdoptedVersions adopted;

    /** A lookup that knows only the versions that the bucket has, and none of a store that it adopts. */
    public ObjectLookup(MetadataService metadata) {
        this(metadata, new AdoptedVersions());
    }

    ObjectLookup(MetadataService metadata, AdoptedVersions adopted) {
        this.adopted = adopted;
        this.metadata = metadata;
    }

    /** Tells whether clients may read an archived version. The store itself reads every version outside a remote archive. */
    public Restores restores() {
        return new Restores(metadata);
    }

    /** Looks a version up once and checks it. The result is never a delete marker. */
    ObjectReply checked(Bucket bucket, String key, VersionSelector version, ByteSelection selection, VersionCheck check)
            throws RequestException {
        ObjectReply reply;
        try {
            reply = locate(bucket, key, version, selection);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_PART && selection instanceof ByteSelection.Part(int number)) {
                int parts = require(bucket, key, version).parts();
                throw new RequestException(RequestError.INVALID_PART_NUMBER)
                        .with("ActualPartCount", Integer.toString(Math.max(1, parts)))
                        .with("PartNumberRequested", Integer.toString(number));
            }
            throw ObjectErrors.refused(e, key, version);
        }
        if (reply.version().deleteMarker()) {
            throw check.deleteMarker(reply.version(), version);
        }
        check.require(reply.version());
        return reply;
    }

    /** A version or delete marker, with the location of the bytes in a selection. */
    ObjectReply locate(Bucket bucket, String key, VersionSelector version, ByteSelection selection)
            throws RefusedException, RequestException {
        requireKnown(metadata, bucket, version);
        if (mayHaveAbsent(bucket, key) && selection instanceof ByteSelection.Part(int number)) {
            ObjectVersion found = ask(bucket, key, version, ByteSelection.NONE).version();
            if (found.provenance().absent() && found.parts() > 0) {
                return adopted.part(bucket, found, number);
            }
        }
        return ask(bucket, key, version, selection);
    }

    /** Learns the key. A view learns nothing, but shows the versions that its bucket has learnt. */
    private boolean mayHaveAbsent(Bucket bucket, String key) throws RequestException {
        return adopted.learn(bucket, List.of(key)) || bucket.isView();
    }

    /** InvalidBucketState while a listing of the bucket's own metadata lacks versions of a store that it adopts. */
    public void requireAllKnown(Bucket bucket) throws RequestException {
        if (!adopted.knowsAll(bucket)) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_STATE,
                    "The bucket is moving in from another store, and does not know all its objects yet. 'coffer admin adopt status' shows the progress.");
        }
    }

    /** Makes the bucket know the versions that an adopted store has of a key. */
    void learn(Bucket bucket, String key) throws RequestException {
        adopted.learn(bucket, List.of(key));
    }

    /** Returns a version with its bytes in this cluster, so that they can be shared. They may have to be copied from an adopted store first. */
    public ObjectVersion withBytes(Bucket bucket, ObjectVersion version) throws RequestException {
        if (!version.provenance().absent()) {
            return version;
        }
        adopted.fill(bucket, version);
        return require(bucket, version.key(), new VersionSelector.Exact(version.version()));
    }

    /** The same for a version that may be missing. */
    void fetch(Bucket bucket, String key, VersionSelector version) throws RequestException {
        try {
            if (mayHaveAbsent(bucket, key)) {
                withBytes(bucket, ask(bucket, key, version, ByteSelection.NONE).version());
            }
        } catch (RefusedException e) {
            // The command that needs the version reports that it is missing.
        }
    }

    private ObjectReply ask(Bucket bucket, String key, VersionSelector version, ByteSelection selection)
            throws RefusedException, RequestException {
        return metadata.query(bucket, key, partition -> new ObjectQuery.GetObject(partition, key, version, selection));
    }

    /** Refuses the id of another store where no version can have one. */
    static void requireKnown(MetadataService metadata, Bucket bucket, @Nullable VersionSelector version)
            throws RequestException {
        if (version instanceof VersionSelector.Foreign(String id)
                && bucket.versioning() == Versioning.UNVERSIONED
                && metadata.again(bucket).versioning() == Versioning.UNVERSIONED) {
            throw VersionIds.invalid(id);
        }
    }

    /** A version or delete marker. NoSuchKey or NoSuchVersion if there is none. */
    public ObjectVersion require(Bucket bucket, String key, VersionSelector version) throws RequestException {
        return require(bucket, key, version, ByteSelection.NONE).version();
    }

    /** The same for the source of a copy, with the bytes that {@link SourceVersion} keeps. */
    public ObjectReply requireSource(Bucket bucket, String key, VersionSelector version) throws RequestException {
        return require(bucket, key, version, INLINE_BYTES);
    }

    private ObjectReply require(Bucket bucket, String key, VersionSelector version, ByteSelection selection)
            throws RequestException {
        try {
            return locate(bucket, key, version, selection);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, version);
        }
    }

    /** A version; null if the key is missing or the version is a delete marker. NoSuchVersion if a named version is missing. */
    public @Nullable ObjectVersion find(Bucket bucket, String key, VersionSelector version) throws RequestException {
        try {
            ObjectVersion found =
                    locate(bucket, key, version, ByteSelection.NONE).version();
            return found.deleteMarker() ? null : found;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_KEY) {
                return null;
            }
            throw Refusals.toS3(e);
        }
    }

    /** The lock of a version. A missing one has none. */
    public VersionLock lockOf(Bucket bucket, String key, VersionSelector version) throws RequestException {
        try {
            return locate(bucket, key, version, ByteSelection.NONE)
                    .version()
                    .attributes()
                    .lock();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_KEY || e.refusal() == Refusal.NO_SUCH_VERSION) {
                return VersionLock.NONE;
            }
            throw Refusals.toS3(e);
        }
    }

    /** The parts of a multipart object whose numbers are above {@code after}. */
    public PartsPage parts(Bucket bucket, String key, VersionSelector version, int after, int limit)
            throws RequestException {
        fetch(bucket, key, version);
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

    /** All parts that have arrived in an upload. NoSuchUpload. */
    public List<ObjectPart> uploadedParts(Bucket bucket, Upload upload) throws RequestException {
        List<ObjectPart> parts = new ArrayList<>();
        PartsPage page;
        do {
            page = uploadedParts(
                    bucket,
                    upload.key(),
                    upload.id(),
                    parts.isEmpty() ? 0 : parts.getLast().number(),
                    Query.MAX_PAGE);
            parts.addAll(page.parts());
        } while (page.truncated());
        return parts;
    }
}
