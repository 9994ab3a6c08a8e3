package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.payload.ChecksumNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The part of {@link ObjectService} that starts, fills, completes and aborts multipart uploads. Thread-safe; blocks. */
public final class MultipartUploads {
    /** The least length of every part but the last, in bytes. */
    private static final long MIN_PART_BYTES = 5L << 20;

    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final BodyIngest ingest;
    private final Copies copies;
    private final Supplier<RandomGenerator> random;

    MultipartUploads(
            MetadataService metadata,
            ObjectLookup lookup,
            BodyIngest ingest,
            Copies copies,
            Supplier<RandomGenerator> random) {
        this.metadata = metadata;
        this.lookup = lookup;
        this.ingest = ingest;
        this.copies = copies;
        this.random = random;
    }

    /** Starts an upload, and returns it with the time of its id. The object's condition is not used: the completion has its own. */
    public Upload create(
            NewObject object,
            AccountId initiator,
            @Nullable ChecksumAlgorithm algorithm,
            StoredChecksum.@Nullable Type type)
            throws RequestException {
        ingest.locks.require(object.bucket(), object.attributes());
        ingest.names.applyTo(object.bucket(), object.key(), object.attributes().encryption());
        String key = object.key();
        UploadId id = UploadId.create(metadata.idClock().millis(), random.get());
        try {
            metadata.submit(
                    object.bucket(),
                    key,
                    partition -> new UploadCommand.CreateUpload(
                            partition, key, id, object.owner(), initiator, object.attributes(), algorithm, type));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, id.toString());
        }
        return new Upload(key, id, object.owner(), initiator, id.birthMillis(), object.attributes(), algorithm, type);
    }

    /**
     * Fails unless the metadata of a key take writes. Only a command meets a full, read-only or hanging disk of their group. This one is a part of an
     * upload that does not exist, so it changes nothing.
     */
    void requireWritable(Bucket bucket, String key) throws RequestException {
        UploadId none = UploadId.create(metadata.idClock().millis(), random.get());
        Payload empty = new Payload.Inline(ByteBuffer.allocate(0));
        try {
            metadata.submit(
                    bucket,
                    key,
                    partition ->
                            new UploadCommand.PutPart(partition, key, none, 1, Replicas.PIECE_ETAG, 0, null, empty));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_UPLOAD) {
                throw Refusals.toS3(e);
            }
        }
    }

    /** Stores a part. The result has its checksum in the client's algorithm if the client names one, and otherwise the stored checksum. */
    public Committed<PartReply> putPart(NewPart part, IncomingBody body) throws RequestException, IOException {
        Upload upload = part.upload();
        Optional<ChecksumAlgorithm> named = body.expected().algorithm();
        ChecksumAlgorithm algorithm = partAlgorithm(upload, named.orElse(null));
        try {
            return ingest.receive(
                    ingest.admit(part, BodyIngest.Addition.of(body)),
                    body,
                    part.encryption(),
                    (stored, digests) -> {
                        String etag = part.encryption().etag(digests);
                        PartReply reply = ingest.commitPart(
                                        part, stored, etag, stored.size(), digests.stored(algorithm))
                                .reply();
                        return new Committed<>(reply, etag, stored.size(), digests.stored(named.orElse(algorithm)));
                    },
                    algorithm);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, upload.key(), upload.id().toString());
        }
    }

    /**
     * The upload's algorithm, or the default if it has none. The object's checksum is computed from the checksums of its parts.
     *
     * @param given the client's algorithm for the part; it may be null only if the upload's checksum covers the full object
     */
    private static ChecksumAlgorithm partAlgorithm(Upload upload, @Nullable ChecksumAlgorithm given)
            throws RequestException {
        ChecksumAlgorithm wanted = upload.checksumAlgorithm();
        if (wanted == null) {
            return ChecksumAlgorithm.DEFAULT;
        }
        boolean fits = given == wanted || given == null && upload.checksumType() == StoredChecksum.Type.FULL_OBJECT;
        if (!fits) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "Checksum Type mismatch occurred, expected checksum Type: " + ChecksumNames.lower(wanted)
                            + ", actual checksum Type: " + ChecksumNames.lower(given));
        }
        return wanted;
    }

    /** Like {@link #copyPart}, but the result is empty if the copy has to read the source's bytes, and so may take long. */
    public Optional<Copied<PartCopy, PartReply>> sharePart(PartCopy copy, Replan<PartCopy> replan)
            throws RequestException, IOException {
        return copies.copy(copy, replan, true);
    }

    /** Makes a part of a range of an object, sharing its bytes where possible. */
    public Copied<PartCopy, PartReply> copyPart(PartCopy copy, Replan<PartCopy> replan)
            throws RequestException, IOException {
        return copies.copy(copy, replan, false).orElseThrow();
    }

    /** Ends an upload without an object, and frees the space of its parts. */
    public void abort(Bucket bucket, String key, UploadId id) throws RequestException {
        try {
            metadata.submit(bucket, key, partition -> new UploadCommand.AbortUpload(partition, key, id));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, id.toString());
        }
    }

    /** Makes an object of all the parts that an upload has; null if it has none. A repetition gives the same result. */
    public @Nullable CompleteReply completeWithAllParts(Bucket bucket, String key, UploadId id)
            throws RequestException {
        try {
            return metadata.submit(
                    bucket,
                    key,
                    partition -> UploadCommand.CompleteUpload.ofAllParts(partition, key, id, bucket.versioning()));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.INVALID_ARGUMENT) {
                return null;
            }
            throw ObjectErrors.refused(e, key, id.toString());
        }
    }

    /** Whether {@link #complete} reads the parts, which may take long. Otherwise it only changes metadata. */
    public boolean readsParts(Completion completion) throws RequestException {
        return ingest.names.applyTo(completion.bucket(), completion.key());
    }

    /** Makes an object of the named parts, which stay where they are. A repetition gives the same result as long as the object exists. */
    public CompleteReply complete(Completion completion) throws RequestException {
        lookup.learn(completion.bucket(), completion.key());
        checkUndisturbed(completion);
        if (completion.upload() != null) {
            ingest.names.verifyParts(completion.bucket(), completion.upload(), completion.parts());
        } else if (lookup.findAnyUpload(completion.bucket(), completion.key(), completion.id()) != null) {
            throw ObjectErrors.noSuchUpload(completion.id().toString());
        }
        CompleteReply reply;
        try {
            reply = metadata.submit(
                    completion.bucket(),
                    completion.key(),
                    partition -> new UploadCommand.CompleteUpload(
                                    partition,
                                    completion.key(),
                                    completion.id(),
                                    completion.parts(),
                                    completion.expectedSize(),
                                    completion.expectedChecksum(),
                                    completion.condition(),
                                    completion.bucket().versioning())
                            .withFileTime(completion.fileTime()));
        } catch (RefusedException e) {
            throw refused(e, completion);
        }
        // For an upload that is complete already, the metaserver repeats its first reply whichever parts are named.
        boolean same = reply.etag().equals(completion.etag());
        if (!same || completion.upload() == null && !exists(completion, reply.version())) {
            throw ObjectErrors.noSuchUpload(completion.id().toString());
        }
        return reply;
    }

    /**
     * A condition covers the whole time of the upload, so a version or delete marker that is newer than the upload is a conflict. The metaserver
     * notices an object that was deleted without a marker.
     */
    private void checkUndisturbed(Completion completion) throws RequestException {
        Upload upload = completion.upload();
        WriteCondition condition = completion.condition();
        if (upload == null || condition.equals(WriteCondition.NONE)) {
            return;
        }
        ObjectVersion current;
        try {
            current = lookup.locate(completion.bucket(), completion.key(), VersionSelector.LATEST, ByteSelection.NONE)
                    .version();
        } catch (RefusedException e) {
            // The commit decides whether that matters.
            return;
        }
        boolean holds = current.deleteMarker()
                ? condition.ifMatch().isEmpty()
                : condition.ifMatch().contains(current.etag());
        if (holds && current.sequenceMillis() > upload.id().birthMillis()) {
            throw conflict(completion);
        }
    }

    private static RequestException conflict(Completion completion) {
        return new RequestException(RequestError.CONDITIONAL_REQUEST_CONFLICT)
                .with("Condition", WriteConditions.named(completion.condition()))
                .with("Key", completion.key());
    }

    private boolean exists(Completion completion, VersionId version) throws RequestException {
        try {
            lookup.locate(
                    completion.bucket(), completion.key(), new VersionSelector.Exact(version), ByteSelection.NONE);
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_VERSION) {
                return false;
            }
            throw ObjectErrors.refused(e, completion.key(), completion.id().toString());
        }
    }

    private RequestException refused(RefusedException e, Completion completion) throws RequestException {
        String id = completion.id().toString();
        StoredChecksum expected = completion.expectedChecksum();
        return switch (e.refusal()) {
            case PRECONDITION_FAILED -> WriteConditions.failed(completion.condition());
            case DELETED_MEANWHILE -> conflict(completion);
            case INVALID_PART -> {
                RequestException error = Refusals.toS3(e).with("UploadId", id);
                yield completion
                        .numbered(e.detail())
                        .map(part -> naming(part, error))
                        .orElse(error);
            }
            case INVALID_PART_ORDER -> Refusals.toS3(e).with("UploadId", id);
            case ENTITY_TOO_SMALL -> tooSmall(completion, e);
            case SIZE_MISMATCH ->
                new RequestException(
                        RequestError.INVALID_REQUEST,
                        "The provided 'x-amz-mp-object-size' header value " + completion.expectedSize()
                                + " does not match what was computed: " + e.detail());
            case CHECKSUM_MISMATCH ->
                new RequestException(
                        RequestError.BAD_DIGEST,
                        "The " + ChecksumNames.lower(expected == null ? null : expected.algorithm())
                                + " you specified did not match the calculated checksum.");
            default -> ObjectErrors.refused(e, completion.key(), id);
        };
    }

    private RequestException tooSmall(Completion completion, RefusedException e) throws RequestException {
        RequestException error = Refusals.toS3(e);
        PartName named = completion.numbered(e.detail()).orElse(null);
        if (named == null) {
            return error;
        }
        List<ObjectPart> found;
        try {
            found = metadata.query(
                            completion.bucket(),
                            completion.key(),
                            partition -> new UploadQuery.ListParts(
                                    partition, completion.key(), completion.id(), named.number() - 1, 1))
                    .parts();
        } catch (RefusedException gone) {
            return error;
        }
        return found.isEmpty()
                ? error
                : naming(
                        named,
                        error.with(
                                        "ProposedSize",
                                        Long.toString(found.getFirst().size()))
                                .with("MinSizeAllowed", Long.toString(MIN_PART_BYTES)));
    }

    private static RequestException naming(PartName part, RequestException error) {
        return error.with("PartNumber", Integer.toString(part.number())).with("ETag", part.etag());
    }
}
