package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Map;
import java.util.Set;

/** Removes all tags from a version, if it has any. */
public final class DeleteObjectTagging implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "DeleteObjectTagging",
            Route.of("DELETE", Route.Kind.OBJECT, "tagging"),
            Set.of("s3:DeleteObjectTagging"),
            BodyPolicy.NONE);

    private static final int NO_CONTENT = 204;

    private final ObjectVersions versions;

    public DeleteObjectTagging(ObjectService objects, Buckets buckets) {
        this.versions = new ObjectVersions(objects, buckets);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        VersionSelector version = ObjectVersions.version(request);
        VersionChange removal = new VersionChange.Tags(Map.of());
        return S3Response.empty(NO_CONTENT, versions.change(request, version, removal));
    }
}
