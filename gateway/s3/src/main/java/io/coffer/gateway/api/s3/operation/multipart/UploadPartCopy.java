package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.CopySources;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.PartNumbers;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.SlowCopy;
import io.coffer.gateway.api.s3.operation.XmlStyles;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.CopyResult;
import io.coffer.gateway.store.object.Committed;
import io.coffer.gateway.store.object.Copied;
import io.coffer.gateway.store.object.CopyEncryption;
import io.coffer.gateway.store.object.NewPart;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.PartCopy;
import io.coffer.gateway.store.object.Replan;
import io.coffer.gateway.store.object.SourceRange;
import io.coffer.gateway.store.object.SourceVersion;
import java.io.IOException;
import java.util.Set;

/** Makes a part of an existing object or a range of it, with the ETag and the checksum that an upload of the same bytes has. */
public final class UploadPartCopy implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "UploadPartCopy",
            Route.of("PUT", Route.Kind.OBJECT)
                    .withQuery("partNumber", "")
                    .withQuery(UploadIds.PARAMETER, "")
                    .withHeader(CopySource.HEADER),
            Set.of("s3:PutObject"),
            BodyPolicy.NONE);

    private final ObjectService objects;
    private final Buckets buckets;
    private final CopySources sources;
    private final ObjectEncryption encryption;

    public UploadPartCopy(ObjectService objects, Buckets buckets, CopySources sources, ObjectEncryption encryption) {
        this.objects = objects;
        this.buckets = buckets;
        this.sources = sources;
        this.encryption = encryption;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        request.requireSigned("Anonymous users cannot copy objects. Please authenticate.");
        Keys.check(request.key());
        UnofferedHeaders.refuse(request.headers());
        int number = PartNumbers.ofUpload(request);
        UploadId id = UploadIds.of(request.query());
        Bucket bucket = buckets.of(request);
        Upload upload = objects.lookup().requireUpload(bucket, request.key(), id);
        Replan<PartCopy> planner = () -> plan(request, bucket, upload, number);
        PartCopy plan = planner.again();
        return objects.uploads()
                .sharePart(plan, planner)
                .map(copied -> response(request, copied))
                .orElseGet(() -> slowly(request, plan, planner));
    }

    private S3Response slowly(Request request, PartCopy plan, Replan<PartCopy> planner) {
        SlowCopy slow = new SlowCopy(plan.range().source(), false);
        Replan<PartCopy> restart = () -> {
            PartCopy next = planner.again();
            slow.restartFrom(next.range().source());
            return next;
        };
        Headers.Builder known = new Headers.Builder();
        plan.target().encryption().write(known);
        return new S3Response(
                200,
                known.build(),
                new S3Response.Content.Slow(
                        () -> response(request, objects.uploads().copyPart(plan, restart)), slow::announce));
    }

    /** Finds and authorises the source, and chooses the encryption. */
    private PartCopy plan(Request request, Bucket bucket, Upload upload, int number) throws RequestException {
        SourceVersion source = sources.open(request);
        ContentHeaders.refuseManifest(source.version().attributes());
        SourceRange range = range(request, source);
        CopyEncryption encrypted = encryption.ofPartCopy(request, upload, source.version());
        return new PartCopy(
                range, encrypted.keys(), new NewPart(bucket, upload, number, encrypted.chosen(), request.switches()));
    }

    private static SourceRange range(Request request, SourceVersion source) throws RequestException {
        long size = source.version().size();
        String header = request.headers().first(CopySource.Range.RANGE_HEADER);
        if (header == null) {
            return SourceRange.of(source, 0, size);
        }
        CopySource.Range range = CopySource.Range.parse(header);
        if (range.first() >= size) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "The specified copy range is invalid for the source object size");
        }
        if (range.last() >= size) {
            throw RequestException.invalidArgument(
                    "Range specified is not valid for source object of size: " + size,
                    CopySource.Range.RANGE_HEADER,
                    header);
        }
        return SourceRange.of(source, range.first(), range.length());
    }

    private static S3Response response(Request request, Copied<PartCopy, PartReply> copied) {

        Committed<PartReply> written = copied.written();
        Headers.Builder response = new Headers.Builder();
        copied.plan().range().source().writeVersion(response);
        copied.plan().target().encryption().write(response);
        CopyResult result = new CopyResult(written.etag(), written.reply().modifiedMillis(), written.checksum());
        return S3Response.xml(200, response.build(), result.partToXml(XmlStyles.of(request)));
    }
}
