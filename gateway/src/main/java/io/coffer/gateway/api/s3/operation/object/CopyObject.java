package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.CopySources;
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
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.CopyResult;
import io.coffer.gateway.store.compression.Compressibility;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.CopyEncryption;
import io.coffer.gateway.store.object.ObjectCopier;
import io.coffer.gateway.store.object.SourceVersion;
import io.coffer.gateway.store.object.StoredBody;
import io.coffer.gateway.store.payload.BodyDigests;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object, where that is possible without copying its bytes: the new version shares the source's extents. The bytes are read
 * when the copy needs a checksum that the source doesn't have, and written anew where nothing can be shared.
 *
 * <p>A copy keeps its source's ETag, also that of a multipart object, unless it needs such a checksum; then it is the bytes' MD5. Where
 * the bytes are is not to be seen in it. Where ETags are no MD5, because of a key, a copy with other encryption has one of its own.
 */
public final class CopyObject implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "CopyObject",
            Route.of("PUT", Route.Kind.OBJECT).withHeader(CopySource.HEADER),
            Set.of("s3:PutObject"),
            BodyPolicy.NONE);

    /** How often a copy starts again because its source was replaced meanwhile. */
    private static final int MAX_ATTEMPTS = 4;

    /**
     * A copy of an object that was appended to more often is written anew, so that more can be appended to the copy, as Amazon's TooManyParts
     * advises. Others share their pieces, and the limit of 10,000 with them.
     */
    private static final int MAX_SHARED_PIECES = 1000;

    private static final String METADATA_DIRECTIVE = "x-amz-metadata-directive";
    private static final String TAGGING_DIRECTIVE = "x-amz-tagging-directive";

    private final MetadataService metadata;
    private final Buckets buckets;
    private final AccessLists lists;
    private final CopySources sources;
    private final ObjectCopier copier;
    private final ObjectEncryption encryption;
    private final EarlyCondition early;
    private final ExpiryHeaders expiry;

    public CopyObject(
            MetadataService metadata,
            Buckets buckets,
            AccessLists lists,
            CopySources sources,
            ObjectCopier copier,
            ObjectEncryption encryption,
            ExpiryHeaders expiry) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.lists = lists;
        this.sources = sources;
        this.copier = copier;
        this.encryption = encryption;
        this.early = new EarlyCondition(metadata);
        this.expiry = expiry;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        request.requireSigned("Anonymous users cannot copy objects. Please authenticate.");
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers);
        PartialWrites.refuseAppend(headers);
        String range = headers.first("Range");
        if (range != null) {
            throw RequestException.invalidArgument("RANGE is not supported in Copy!", "Range", range);
        }
        boolean replace = isReplace(headers, METADATA_DIRECTIVE, "Unknown metadata directive.");
        boolean replaceTags = isReplace(headers, TAGGING_DIRECTIVE, "Unknown tagging directive.");
        ObjectAttributes attributes = request.write().attributes();
        ChecksumAlgorithm algorithm = ChecksumRequest.algorithm(headers);
        ChecksumRequest.requireStorable(algorithm, metadata);
        WriteCondition condition = request.write().condition();
        Bucket bucket = buckets.of(request);
        AccessLists.Written written = lists.ofWrite(request, bucket);
        Change change = new Change(replace, replaceTags, attributes, written, algorithm, condition);
        SourceVersion source = open(request, bucket, change);
        CopyEncryption encrypted = encryption.ofCopy(request, bucket, source.version());
        checkChangesAnything(request, source, bucket, change, encrypted);
        if (change.mustRead(source.version()) || !copier.shares(source, bucket, request.key(), encrypted)) {
            early.check(bucket, request.key(), change.condition());
            return new S3Response(
                    200, known(encrypted), new S3Response.Content.Slow(() -> copy(request, bucket, source, change)));
        }
        return copy(request, bucket, source, change);
    }

    /** What a client is told even if the copy takes so long that the answer has to begin before. */
    private static Headers known(CopyEncryption encrypted) {
        Headers.Builder known = new Headers.Builder();
        encrypted.chosen().write(known);
        return known.build();
    }

    /** What the request wants of the copy. */
    private record Change(
            boolean replacesAttributes,
            boolean replacesTags,
            ObjectAttributes attributes,
            AccessLists.Written written,
            @Nullable ChecksumAlgorithm algorithm,
            WriteCondition condition) {

        ObjectAttributes attributesOf(ObjectVersion source) {
            ObjectAttributes kept =
                    replacesAttributes ? attributes : ContentHeaders.copied(source.attributes(), attributes);
            return written.onto(kept.withTags(
                    replacesTags ? attributes.tags() : source.attributes().tags()));
        }

        /** The algorithm of the copy's checksum; null for none. */
        @Nullable
        ChecksumAlgorithm checksumOf(ObjectVersion source) {
            if (algorithm != null) {
                return algorithm;
            }
            return source.checksum() == null ? null : source.checksum().algorithm();
        }

        /** A checksum of the whole object stays true of its copy; that of its parts does not. */
        boolean mustRead(ObjectVersion source) {
            if (isScattered(source)) {
                return true;
            }
            ChecksumAlgorithm wanted = checksumOf(source);
            StoredChecksum there = source.checksum();
            return wanted != null
                    && (there == null
                            || there.algorithm() != wanted
                            || there.type() != StoredChecksum.Type.FULL_OBJECT);
        }
    }

    private SourceVersion open(Request request, Bucket bucket, Change change) throws RequestException {
        return change.replacesTags() ? sources.open(request) : sources.openWithTags(request, bucket);
    }

    /** Whether it consists of very many pieces and can be written anew. */
    private static boolean isScattered(ObjectVersion source) {
        return source.pieces() > MAX_SHARED_PIECES && source.size() <= Limits.MAX_PUT_BYTES;
    }

    private static boolean isReplace(Headers headers, String header, String message) throws RequestException {
        String directive = headers.first(header);
        return switch (directive) {
            case null -> false;
            case "COPY" -> false;
            case "REPLACE" -> true;
            default -> throw RequestException.invalidArgument(message, header, directive);
        };
    }

    private static void checkChangesAnything(
            Request request, SourceVersion source, Bucket target, Change change, CopyEncryption encrypted)
            throws RequestException {
        boolean same = source.bucket().id().equals(target.id())
                && source.name().key().equals(request.key())
                && source.version().latest();
        boolean changes = change.replacesAttributes()
                || change.algorithm() != null
                || request.write().asksForEncryption()
                || !Objects.equals(
                        source.version().attributes().encryption(),
                        encrypted.chosen().encryption())
                || request.headers().contains(StorageClasses.HEADER)
                || request.headers().contains(ContentHeaders.WEBSITE_REDIRECT);
        if (same && !changes) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "This copy request is illegal because it is trying to copy an object to itself without changing the"
                            + " object's metadata, storage class, website redirect location or encryption attributes.");
        }
    }

    private S3Response copy(Request request, Bucket bucket, SourceVersion first, Change change)
            throws RequestException, IOException {
        SourceVersion source = first;
        for (int attempt = 1; ; attempt++) {
            try {
                return commit(request, bucket, source, change);
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.SOURCE_CHANGED || attempt == MAX_ATTEMPTS) {
                    throw ObjectErrors.refused(e, request.key(), change.condition());
                }
                source = open(request, bucket, change);
            }
        }
    }

    private S3Response commit(Request request, Bucket bucket, SourceVersion source, Change change)
            throws RefusedException, RequestException, IOException {
        String key = request.key();
        ObjectVersion version = source.version();
        CopyEncryption encrypted = encryption.ofCopy(request, bucket, version);
        boolean shares = copier.shares(source, bucket, key, encrypted);
        long size = version.size();
        if (size > Limits.MAX_PUT_BYTES && !shares) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The specified copy source is larger than the maximum allowable size for a copy source: "
                            + Limits.MAX_PUT_BYTES);
        }
        boolean scattered = isScattered(version);
        ChecksumAlgorithm wanted = change.checksumOf(version);
        if (scattered && wanted == null) {
            wanted = ChecksumAlgorithm.DEFAULT;
        }
        ObjectAttributes attributes =
                change.attributesOf(version).withEncryption(encrypted.chosen().encryption());
        ObjectCopier.Target target = new ObjectCopier.Target(
                bucket, key, Compressibility.isWorthTrying(request.switches(), attributes, metadata));
        try (BodyDigests digests = change.mustRead(version) || encrypted.needsMd5(version)
                        ? new BodyDigests(
                                size, encrypted.chosen().hasMd5Tags(), wanted == null ? Set.of() : Set.of(wanted))
                        : null;
                StoredBody stored = scattered && digests != null
                        ? copier.gather(source, target, encrypted, digests)
                        : copier.take(source, 0, size, target, encrypted, digests)) {
            String etag = etag(version, encrypted, shares && !scattered, digests);
            StoredChecksum checksum = digests == null || wanted == null ? version.checksum() : digests.stored(wanted);
            PutReply reply = stored.commit(() -> metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.PutObject(
                            partition,
                            key,
                            change.written().owner(),
                            etag,
                            size,
                            checksum,
                            attributes,
                            stored.payload(),
                            change.condition(),
                            bucket.versioning())));
            Headers.Builder response = new Headers.Builder();
            source.writeVersion(response);
            encrypted.chosen().write(response);
            VersionIds.write(bucket, reply.version(), reply.nullVersion(), response);
            expiry.ofObject(bucket, key, size, attributes.tags(), reply.modifiedMillis(), response);
            return S3Response.xml(
                    200,
                    response.build(),
                    new CopyResult(etag, reply.modifiedMillis(), checksum).objectToXml(XmlStyles.of(request)));
        }
    }

    private static String etag(
            ObjectVersion source, CopyEncryption encrypted, boolean shares, @Nullable BodyDigests digests) {
        if (!encrypted.chosen().hasMd5Tags()) {
            return shares ? source.etag() : encrypted.chosen().randomTag();
        }
        return digests == null ? source.etag() : digests.md5Hex();
    }
}
