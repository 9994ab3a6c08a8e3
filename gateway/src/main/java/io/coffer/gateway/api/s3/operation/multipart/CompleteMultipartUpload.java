package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.Documents;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.Limits;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.XmlStyles;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.CompleteRequest;
import io.coffer.gateway.core.xml.CompleteUploadResult;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes an object of an upload's parts; the parts stay where they are. Repeating it answers the same for as long as the object is there. The
 * answer may take a while, and is announced with white space while it does.
 */
public final class CompleteMultipartUpload implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "CompleteMultipartUpload",
            Route.of("POST", Route.Kind.OBJECT).withQuery(UploadIds.PARAMETER, ""),
            Set.of("s3:PutObject"),
            BodyPolicy.document(Limits.MAX_LONG_DOCUMENT_BYTES));

    /** Bytes that every part but the last must have. */
    private static final long MIN_PART_BYTES = 5L << 20;

    private static final String OBJECT_SIZE = "x-amz-mp-object-size";
    private static final long NO_SIZE = -1;

    private final MetadataService metadata;
    private final Buckets buckets;
    private final ObjectEncryption encryption;
    private final ExpiryHeaders expiry;

    public CompleteMultipartUpload(
            MetadataService metadata, Buckets buckets, ObjectEncryption encryption, ExpiryHeaders expiry) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.encryption = encryption;
        this.expiry = expiry;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    /**
     * What is to be completed.
     *
     * @param upload null when it isn't there any more, which it may rightly not be when this is a repetition
     */
    private record Assembly(
            Request request,
            Bucket bucket,
            UploadId id,
            @Nullable Upload upload,
            NamedParts parts,
            @Nullable StoredChecksum expectedChecksum,
            long expectedSize,
            WriteCondition condition) {}

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        Keys.check(request.key());
        UnofferedHeaders.refuse(headers);
        UploadId id = UploadIds.of(request.query());
        WriteCondition condition = request.write().condition();
        long expectedSize = expectedSize(headers);
        StoredChecksum.Type type = ChecksumRequest.type(headers);
        // The checksum headers are about the object, not about this document.
        NamedParts parts = new NamedParts(
                CompleteRequest.parse(Documents.readUnverified(request)).parts());
        parts.check(id);
        Bucket bucket = buckets.of(request);
        Upload upload = find(bucket, request.key(), id).orElse(null);
        if (upload != null) {
            checkType(upload, type);
            parts.checkAgainst(upload);
            encryption.checkCompletion(request, upload);
        }
        Assembly assembly = new Assembly(
                request, bucket, id, upload, parts, expectedChecksum(headers, upload), expectedSize, condition);
        Headers.Builder known = new Headers.Builder();
        if (upload != null) {
            EncryptionHeaders.write(upload.attributes().encryption(), known);
        }
        return new S3Response(200, known.build(), new S3Response.Content.Slow(() -> complete(assembly)));
    }

    private static long expectedSize(Headers headers) throws RequestException {
        String text = headers.first(OBJECT_SIZE);
        if (text == null) {
            return NO_SIZE;
        }
        try {
            long size = Long.parseLong(text);
            if (size >= 0) {
                return size;
            }
        } catch (NumberFormatException e) {
            // refused below
        }
        throw new RequestException(RequestError.INVALID_REQUEST, "Value for " + OBJECT_SIZE + " header is invalid.");
    }

    private Optional<Upload> find(Bucket bucket, String key, UploadId id) throws RequestException {
        try {
            return Optional.of(metadata.query(bucket, key, partition -> new UploadQuery.GetUpload(partition, key, id))
                    .upload());
        } catch (RefusedException e) {
            return switch (e.refusal()) {
                case NO_SUCH_UPLOAD -> Optional.empty();
                default -> throw ObjectErrors.refused(e, key, id.toString());
            };
        }
    }

    private static void checkType(Upload upload, StoredChecksum.@Nullable Type asked) throws RequestException {
        if (asked != null && asked != upload.checksumType()) {
            String type = upload.checksumType() == null
                    ? "null"
                    : upload.checksumType().name();
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The upload was created using the " + type
                            + " checksum mode. The complete request must use the same checksum mode.");
        }
    }

    /** The checksum that the client says the object has; of a composite one without the number of parts. */
    private @Nullable StoredChecksum expectedChecksum(Headers headers, @Nullable Upload upload)
            throws RequestException {
        StoredChecksum expected = null;
        for (ChecksumAlgorithm algorithm : ChecksumAlgorithm.values()) {
            String value = headers.first(algorithm.headerName());
            if (value == null) {
                continue;
            }
            if (expected != null) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST,
                        "Expecting a single x-amz-checksum- header. Multiple checksum Types are not allowed.");
            }
            ChecksumRequest.requireStorable(algorithm, metadata);
            int dash = value.indexOf('-');
            StoredChecksum.Type type = upload == null || upload.checksumType() == null
                    ? dash < 0 ? StoredChecksum.Type.FULL_OBJECT : StoredChecksum.Type.COMPOSITE
                    : upload.checksumType();
            String bare = dash < 0 ? value : value.substring(0, dash);
            if (algorithm.decode(bare).isEmpty()) {
                throw new RequestException(
                        RequestError.INVALID_REQUEST, "Value for " + algorithm.headerName() + " header is invalid.");
            }
            expected = new StoredChecksum(algorithm, type, bare);
        }
        return expected;
    }

    private S3Response complete(Assembly assembly) throws RequestException {
        Request request = assembly.request();
        String key = request.key();
        List<PartName> names = assembly.parts().names(assembly.upload());
        checkUndisturbed(assembly);
        CompleteReply reply;
        try {
            reply = metadata.submit(
                    assembly.bucket(),
                    key,
                    partition -> new UploadCommand.CompleteUpload(
                            partition,
                            key,
                            assembly.id(),
                            names,
                            assembly.expectedSize(),
                            assembly.expectedChecksum(),
                            assembly.condition(),
                            assembly.bucket().versioning()));
        } catch (RefusedException e) {
            throw refused(e, assembly);
        }
        // The metaserver answers whatever is asked of an upload that was completed before as it answered then.
        boolean same = reply.etag().equals(assembly.parts().etag());
        if (!same || assembly.upload() == null && !isThere(assembly, reply.version())) {
            throw ObjectErrors.noSuchUpload(assembly.id().toString());
        }
        request.notes().hasSize(reply.size());
        Headers.Builder response = new Headers.Builder();
        if (assembly.upload() != null) {
            EncryptionHeaders.write(assembly.upload().attributes().encryption(), response);
        }
        VersionIds.writeMade(reply.version(), reply.nullVersion(), response);
        if (assembly.upload() != null) {
            expiry.ofObject(
                    assembly.bucket(),
                    key,
                    reply.size(),
                    assembly.upload().attributes().tags(),
                    reply.modifiedMillis(),
                    response);
        }
        return S3Response.xml(
                200,
                response.build(),
                new CompleteUploadResult(
                                request.location(), request.bucket(), key, reply.etag(), reply.checksum(), names.size())
                        .toXml(XmlStyles.of(request)));
    }

    /**
     * A condition covers the whole time of the upload, so a version or delete marker that is newer than the upload is a conflict. An object that was
     * deleted without leaving a marker is noticed by the metaserver.
     */
    private void checkUndisturbed(Assembly assembly) throws RequestException {
        Upload upload = assembly.upload();
        if (upload == null || assembly.condition().equals(WriteCondition.NONE)) {
            return;
        }
        String key = assembly.request().key();
        ObjectVersion current;
        try {
            current = metadata.query(
                            assembly.bucket(),
                            key,
                            partition -> new ObjectQuery.GetObject(partition, key, VersionSelector.LATEST, Window.NONE))
                    .version();
        } catch (RefusedException e) {
            // Whether that matters is for the completion to decide.
            return;
        }
        boolean holds = current.deleteMarker()
                ? assembly.condition().ifMatch().isEmpty()
                : assembly.condition().ifMatch().contains(current.etag());
        if (holds && current.modifiedMillis() > upload.initiatedMillis()) {
            throw conflict(assembly);
        }
    }

    private static RequestException conflict(Assembly assembly) {
        return new RequestException(RequestError.CONDITIONAL_REQUEST_CONFLICT)
                .with("Condition", WriteConditions.named(assembly.condition()))
                .with("Key", assembly.request().key());
    }

    private boolean isThere(Assembly assembly, VersionId version) throws RequestException {
        String key = assembly.request().key();
        try {
            metadata.query(
                    assembly.bucket(),
                    key,
                    partition ->
                            new ObjectQuery.GetObject(partition, key, new VersionSelector.Exact(version), Window.NONE));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_VERSION) {
                return false;
            }
            throw ObjectErrors.refused(e, key, assembly.id().toString());
        }
    }

    private RequestException refused(RefusedException e, Assembly assembly) throws RequestException {
        String id = assembly.id().toString();
        return switch (e.refusal()) {
            case PRECONDITION_FAILED -> WriteConditions.failed(assembly.condition());
            case DELETED_MEANWHILE -> conflict(assembly);
            case INVALID_PART -> {
                RequestException error = Refusals.toS3(e).with("UploadId", id);
                yield assembly.parts()
                        .numbered(e.detail())
                        .map(part -> error.with("PartNumber", Integer.toString(part.number()))
                                .with("ETag", part.etag()))
                        .orElse(error);
            }
            case INVALID_PART_ORDER -> Refusals.toS3(e).with("UploadId", id);
            case ENTITY_TOO_SMALL -> tooSmall(assembly, e);
            case SIZE_MISMATCH ->
                new RequestException(
                        RequestError.INVALID_REQUEST,
                        "The provided 'x-amz-mp-object-size' header value " + assembly.expectedSize()
                                + " does not match what was computed: " + e.detail());
            case CHECKSUM_MISMATCH ->
                new RequestException(
                        RequestError.BAD_DIGEST,
                        "The "
                                + ChecksumRequest.lower(
                                        assembly.expectedChecksum() == null
                                                ? null
                                                : assembly.expectedChecksum().algorithm())
                                + " you specified did not match the calculated checksum.");
            default -> ObjectErrors.refused(e, assembly.request().key(), id);
        };
    }

    private RequestException tooSmall(Assembly assembly, RefusedException e) throws RequestException {
        RequestException error = Refusals.toS3(e);
        Optional<CompleteRequest.Part> named = assembly.parts().numbered(e.detail());
        if (named.isEmpty()) {
            return error;
        }
        int number = named.get().number();
        String key = assembly.request().key();
        try {
            var found = metadata.query(
                            assembly.bucket(),
                            key,
                            partition -> new UploadQuery.ListParts(partition, key, assembly.id(), number - 1, 1))
                    .parts();
            return found.isEmpty()
                    ? error
                    : error.with("ProposedSize", Long.toString(found.getFirst().size()))
                            .with("MinSizeAllowed", Long.toString(MIN_PART_BYTES))
                            .with("PartNumber", Integer.toString(number))
                            .with("ETag", named.get().etag());
        } catch (RefusedException gone) {
            return error;
        }
    }
}
