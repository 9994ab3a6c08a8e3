package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.LockedBodies;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.Committed;
import io.coffer.gateway.store.object.IncomingBody;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectLimits;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.payload.ExpectedDigests;
import java.io.IOException;
import java.util.Set;

/** Stores an object, or appends to one if the headers ask for that. */
public final class PutObject implements Operation {
    private static final OperationSpec SPEC =
            new OperationSpec("PutObject", Route.of("PUT", Route.Kind.OBJECT), Set.of("s3:PutObject"), BodyPolicy.DATA);

    private static final String EXTRACT = "x-amz-meta-snowball-auto-extract";

    private final ObjectService objects;
    private final Buckets buckets;
    private final NewObjects described;
    private final ExpiryHeaders expiry;
    private final Appends appends;

    public PutObject(ObjectService objects, Buckets buckets, NewObjects described, ExpiryHeaders expiry) {
        this.objects = objects;
        this.buckets = buckets;
        this.described = described;
        this.expiry = expiry;
        this.appends = new Appends(objects, buckets, described, expiry);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        Headers headers = request.headers();
        refuseArchiveToExtract(request);
        AppendForm append = AppendForm.ofPut(request);
        if (append != null) {
            return appends.append(request, append);
        }
        String key = request.key();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers);
        ObjectLimits.checkPutSize(request.body().length());
        ObjectAttributes plain = request.write().attributes();
        WriteCondition condition = request.write().condition();
        ExpectedDigests expected = ExpectedDigests.from(headers);
        Bucket bucket = buckets.of(request);
        LockedBodies.require(request, expected, "Put Object", plain, bucket);
        NewObject object = described.keeping(request, bucket, plain, condition);

        Committed<PutReply> stored =
                objects.put(object, new IncomingBody(request.body(), expected, request.notes()::hasSize));

        PutReply reply = stored.reply();
        Headers.Builder response = new Headers.Builder().add("ETag", ObjectHead.quoted(stored.etag()));
        ChecksumFields.write(stored.checksum(), 0, response);
        object.encryption().write(response);
        ObjectHead.lastModifiedOfWrite(request, reply.modifiedMillis(), response);
        VersionIds.writeMade(reply.version(), reply.nullVersion(), response);
        expiry.ofObject(bucket, key, stored.size(), object.attributes().tags(), reply.modifiedMillis(), response);
        return S3Response.empty(200, response.build());
    }

    /** Only this operation has that meaning in MinIO. In copies, multipart uploads, replicas and Swift's API the header is plain metadata. */
    private static void refuseArchiveToExtract(Request request) throws RequestException {
        if (Boolean.parseBoolean(request.headers().first(EXTRACT))
                && !request.write().isOfSwift()) {
            throw new RequestException(
                            RequestError.NOT_IMPLEMENTED,
                            "This server does not extract archives. Upload the files one by one.")
                    .with("Header", EXTRACT);
        }
    }
}
