package io.coffer.gateway.api.s3.operation.object;

import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;

/** Sends an object, a range of it, or one of its parts. */
public final class GetObject implements Operation {
    private static final OperationSpec SPEC =
            new OperationSpec("GetObject", Route.of("GET", Route.Kind.OBJECT), Set.of("s3:GetObject"), BodyPolicy.NONE);

    private final ObjectService objects;
    private final ObjectRead reads;

    public GetObject(
            ObjectService objects,
            Buckets buckets,
            AccessCheck access,
            ObjectEncryption encryption,
            ExpiryHeaders expiry) {
        this.objects = objects;
        this.reads = new ObjectRead(objects, buckets, access, encryption, expiry);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        ObjectRead.Found found = reads.find(request, true);
        if (!found.hasBody() || found.length() == 0) {
            return S3Response.empty(found.status(), found.headers());
        }
        if (!objects.isElsewhere(found.reply())) {
            request.notes().awaitTransfer(found.length());
        }
        S3Response.Body body = objects.open(found.bucket(), request.key(), found.reply(), found.keys());
        return new S3Response(found.status(), found.headers(), new S3Response.Content.Stream(found.length(), body));
    }
}
