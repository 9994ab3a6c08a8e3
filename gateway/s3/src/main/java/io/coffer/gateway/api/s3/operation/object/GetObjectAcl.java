package io.coffer.gateway.api.s3.operation.object;

import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.AccessControlPolicy;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;

/** Returns the ACL of a version. */
public final class GetObjectAcl implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetObjectAcl", Route.of("GET", Route.Kind.OBJECT, "acl"), Set.of("s3:GetObjectAcl"), BodyPolicy.NONE);

    private final ObjectVersions versions;
    private final AccessLists lists;

    public GetObjectAcl(ObjectService objects, Buckets buckets, AccessLists lists) {
        this.versions = new ObjectVersions(objects, buckets);
        this.lists = lists;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        ObjectVersions.Found found = versions.get(request, ObjectVersions.version(request));
        AccessControlPolicy list =
                lists.of(found.bucket(), found.owner(), found.attributes().acl(), request);
        return S3Response.xml(200, found.headers(), list.toXml());
    }
}
