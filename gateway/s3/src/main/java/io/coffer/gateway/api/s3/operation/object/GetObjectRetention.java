package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.VersionRevisions;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.RetentionXml;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;

/** Returns the retention of a version. */
public final class GetObjectRetention implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetObjectRetention",
            Route.of("GET", Route.Kind.OBJECT, "retention"),
            Set.of("s3:GetObjectRetention"),
            BodyPolicy.NONE);

    private final ObjectVersions versions;

    public GetObjectRetention(ObjectService objects, Buckets buckets) {
        this.versions = new ObjectVersions(objects, buckets);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        VersionSelector version = ObjectVersions.version(request);
        ObjectVersions.Found found = versions.get(request, version);
        found.requireLocks();
        VersionLock lock = found.attributes().lock();
        RetentionMode mode = lock.mode();
        if (mode == null) {
            throw new RequestException(RequestError.NO_SUCH_OBJECT_LOCK_CONFIGURATION);
        }
        return S3Response.xml(
                200,
                found.headersWith(VersionRevisions.ofRetention(found.attributes())),
                RetentionXml.retention(mode, lock.retainedUntil(request.nowMillis()), lock.eventHold()));
    }
}
