package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.id.UploadId;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.UploadIds;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;

/** Ends an upload without an object, and frees the space of its parts. */
public final class AbortMultipartUpload implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "AbortMultipartUpload",
            Route.of("DELETE", Route.Kind.OBJECT).withQuery(UploadIds.PARAMETER, ""),
            Set.of("s3:AbortMultipartUpload"),
            BodyPolicy.NONE);

    private static final int NO_CONTENT = 204;

    private final ObjectService objects;
    private final Buckets buckets;

    public AbortMultipartUpload(ObjectService objects, Buckets buckets) {
        this.objects = objects;
        this.buckets = buckets;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        String key = request.key();
        Keys.check(key);
        UploadId id = UploadIds.of(request.query());
        objects.uploads().abort(buckets.of(request), key, id);
        return S3Response.empty(NO_CONTENT, Headers.EMPTY);
    }
}
