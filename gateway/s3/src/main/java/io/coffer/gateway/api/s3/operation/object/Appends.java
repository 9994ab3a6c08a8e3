package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.LockedBodies;
import io.coffer.gateway.api.s3.operation.NewObjects;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ChecksumFields;
import io.coffer.gateway.core.header.UnofferedHeaders;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.object.Committed;
import io.coffer.gateway.store.object.IncomingBody;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectLimits;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.WriteEncryption;
import io.coffer.gateway.store.payload.ExpectedDigests;
import java.io.IOException;

/** Reads the headers of an append in any dialect, and writes those of its response. */
final class Appends {

    /** The header with the size of the whole object. */
    private static final String SIZE = "x-amz-object-size";

    private final ObjectService objects;
    private final Buckets buckets;
    private final NewObjects described;
    private final ExpiryHeaders expiry;

    Appends(ObjectService objects, Buckets buckets, NewObjects described, ExpiryHeaders expiry) {
        this.objects = objects;
        this.buckets = buckets;
        this.described = described;
        this.expiry = expiry;
    }

    S3Response append(Request request, AppendForm form) throws RequestException, IOException {
        request.switches().require(Switch.APPEND);
        Headers headers = request.headers();
        String key = request.key();
        PlainWrites.check(request);
        UnofferedHeaders.refuse(headers, AppendForm.OFFSET);
        long length = request.body().length();
        ObjectLimits.checkPutSize(length);
        if (length == 0) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "Request body cannot be empty when 'write offset' is specified.");
        }
        ObjectAttributes plain = form.onto(request.write().attributes());
        WriteCondition asked = request.write().condition();
        ExpectedDigests expected = ExpectedDigests.from(headers);
        Bucket bucket = buckets.of(request);
        LockedBodies.require(request, expected, "Put Object", plain, bucket);
        NewObject object = described.of(request, bucket, plain, asked);

        Committed<CompleteReply> appended =
                objects.append(object, new IncomingBody(request.body(), expected), form.rules(request.switches()));

        CompleteReply reply = appended.reply();
        Headers.Builder response = response(reply, object.encryption());
        form.answer(reply.size() - appended.size(), reply.size(), response);
        ObjectHead.lastModifiedOfWrite(request, reply.modifiedMillis(), response);
        // The object keeps its own tags, which the request does not have.
        ExpiryHeaders.Tags tags = () -> objects.lookup()
                .require(bucket, key, new VersionSelector.Exact(reply.version()))
                .attributes()
                .tags();
        expiry.ofObject(bucket, key, reply.size(), tags, reply.modifiedMillis(), response);
        return S3Response.empty(200, response.build());
    }

    /** The headers for an object that was appended to or composed. */
    static Headers.Builder response(CompleteReply reply, WriteEncryption chosen) {
        Headers.Builder response = new Headers.Builder()
                .add("ETag", ObjectHead.quoted(reply.etag()))
                .add(SIZE, Long.toString(reply.size()));
        ChecksumFields.write(reply.checksum(), 0, response);
        chosen.write(response);
        VersionIds.writeMade(reply.version(), reply.nullVersion(), response);
        return response;
    }
}
