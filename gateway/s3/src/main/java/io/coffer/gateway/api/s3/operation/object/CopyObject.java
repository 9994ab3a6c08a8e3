package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.CopySources;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.SlowCopy;
import io.coffer.gateway.api.s3.operation.XmlStyles;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.CustomerKey;
import io.coffer.gateway.core.header.Keep;
import io.coffer.gateway.core.header.StorageClasses;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.CopyResult;
import io.coffer.gateway.store.object.Committed;
import io.coffer.gateway.store.object.Copied;
import io.coffer.gateway.store.object.CopyEncryption;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectCopy;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.Replan;
import io.coffer.gateway.store.object.SourceVersion;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object, with its attributes and tags or with those of the request. A copy that must read the bytes may take long, so its response can
 * begin before it ends.
 */
public final class CopyObject implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "CopyObject",
            Route.of("PUT", Route.Kind.OBJECT).withHeader(CopySource.HEADER),
            Set.of("s3:PutObject"),
            BodyPolicy.NONE);

    private static final String METADATA_DIRECTIVE = "x-amz-metadata-directive";
    private static final String TAGGING_DIRECTIVE = "x-amz-tagging-directive";

    private final ObjectService objects;
    private final Buckets buckets;

    private final CopySources sources;
    private final NewObjects described;
    private final ExpiryHeaders expiry;

    public CopyObject(
            ObjectService objects, Buckets buckets, CopySources sources, NewObjects described, ExpiryHeaders expiry) {

        this.objects = objects;
        this.buckets = buckets;

        this.sources = sources;
        this.described = described;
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
        boolean replaceTags = isReplace(headers, TAGGING_DIRECTIVE, "Unknown tagging directive.")
                || request.write().keep() != null;
        ObjectAttributes attributes = request.write().attributes();
        ChecksumAlgorithm algorithm = ChecksumRequest.algorithm(headers);
        WriteCondition condition = request.write().condition();
        Bucket bucket = buckets.of(request);
        AccessLists.Written written = described.lists().ofWrite(request, bucket);
        Change change = new Change(replace, replaceTags, attributes, written, algorithm, condition);
        ObjectCopy plan = plan(request, bucket, change);
        checkChangesAnything(request, plan, change);
        Replan<ObjectCopy> replan = () -> plan(request, bucket, change);
        Optional<Copied<ObjectCopy, PutReply>> shared = objects.share(plan, replan);
        if (shared.isPresent()) {
            return response(request, shared.get());
        }

        // These headers are sent even if the copy takes so long that the response must begin first.
        Headers.Builder known = new Headers.Builder();
        plan.target().encryption().write(known);
        SlowCopy slow = new SlowCopy(plan.source(), objects.takesVersionId(bucket));
        Replan<ObjectCopy> restart = () -> {
            ObjectCopy next = replan.again();
            slow.restartFrom(next.source());
            return next.withVersionId(slow::beginCommit);
        };
        return new S3Response(
                200,
                known.build(),
                new S3Response.Content.Slow(
                        () -> response(request, objects.copy(plan.withVersionId(slow::beginCommit), restart)),
                        slow::announce));
    }

    /** The differences between the source and its copy that the request asks for. */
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
    }

    /** Finds and authorises the source, and chooses the encryption. */
    private ObjectCopy plan(Request request, Bucket bucket, Change change) throws RequestException {
        SourceVersion source = change.replacesTags() ? sources.open(request) : sources.openWithTags(request, bucket);

        ObjectAttributes attributes =
                ContentHeaders.withManifestOf(source.version().attributes(), change.attributesOf(source.version()));
        boolean ontoItself = !source.bucket().isView()
                && source.bucket().id().equals(bucket.id())
                && source.name().key().equals(request.key());
        if (!ontoItself || request.write().keep() == Keep.ALL) {
            ContentHeaders.refuseManifest(source.version().attributes());
        }
        if (request.write().keep() != null) {
            return new ObjectCopy(
                    source,
                    described.encryption().ofRead(request, source.version(), CustomerKey.Place.SOURCE),
                    described.keeping(
                            request,
                            bucket,
                            attributes,
                            change.condition(),
                            ontoItself ? source.version().version() : null),
                    change.algorithm());
        }
        CopyEncryption encrypted = described.encryption().ofCopy(request, bucket, source.version());
        NewObject target = new NewObject(
                bucket,
                request.key(),
                change.written().owner(),
                described.classes().assign(request, bucket, attributes),
                encrypted.chosen(),
                change.condition(),
                request.switches());
        return new ObjectCopy(source, encrypted.keys(), target, change.algorithm());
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

    private static void checkChangesAnything(Request request, ObjectCopy plan, Change change) throws RequestException {
        SourceVersion source = plan.source();
        boolean same = !source.bucket().isView()
                && source.bucket().id().equals(plan.target().bucket().id())
                && source.name().key().equals(request.key())
                && source.version().latest();
        boolean changes = change.replacesAttributes()
                || change.algorithm() != null
                || request.write().asksForEncryption()
                || !Objects.equals(
                        source.version().attributes().encryption(),
                        plan.target().encryption().encryption())
                || request.headers().contains(StorageClasses.HEADER)
                || request.headers().contains(ContentHeaders.WEBSITE_REDIRECT);
        if (same && !changes) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "This copy request is illegal because it is trying to copy an object to itself without changing the"
                            + " object's metadata, storage class, website redirect location or encryption attributes.");
        }
    }

    private S3Response response(Request request, Copied<ObjectCopy, PutReply> copied) throws RequestException {
        NewObject target = copied.plan().target();
        Bucket bucket = target.bucket();
        Committed<PutReply> written = copied.written();
        PutReply reply = written.reply();
        Headers.Builder response = new Headers.Builder();
        copied.plan().source().writeVersion(response);
        target.encryption().write(response);
        VersionIds.write(bucket, reply.version(), reply.nullVersion(), response);
        expiry.ofObject(
                bucket, target.key(), written.size(), target.attributes().tags(), reply.modifiedMillis(), response);
        CopyResult result = new CopyResult(written.etag(), reply.modifiedMillis(), written.checksum());
        return S3Response.xml(200, response.build(), result.objectToXml(XmlStyles.of(request)));
    }
}
