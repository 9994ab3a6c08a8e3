package io.coffer.gateway.api.s3.operation.object;

import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ExpiryHeaders;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectWriter;
import java.io.IOException;
import java.util.Set;

/**
 * Puts bytes behind an object: {@code PUT ?append} of the Kontenum and Wasabi dialect, wherever it ends, and {@code PUT ?append&position=} of
 * Ceph's, which says how long it must be.
 */
public final class AppendObject implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "AppendObject", Route.of("PUT", Route.Kind.OBJECT, "append"), Set.of("s3:PutObject"), BodyPolicy.DATA);

    private final Appends appends;

    public AppendObject(
            MetadataService metadata,
            Buckets buckets,
            AccessLists lists,
            ObjectWriter writer,
            ObjectEncryption encryption,
            ExpiryHeaders expiry) {
        appends = new Appends(metadata, buckets, lists, writer, encryption, expiry);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException, IOException {
        return appends.append(request, AppendForm.ofSubresource(request));
    }
}
