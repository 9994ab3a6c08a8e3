package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.AccessControlPolicy;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Set;

/** Tells who may do what with a version of an object beside what policies say. */
public final class GetObjectAcl implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetObjectAcl", Route.of("GET", Route.Kind.OBJECT, "acl"), Set.of("s3:GetObjectAcl"), BodyPolicy.NONE);

    private final Buckets buckets;
    private final AccessLists lists;
    private final ObjectGrants grants;

    public GetObjectAcl(MetadataService metadata, Buckets buckets, AccessLists lists) {
        this.buckets = buckets;
        this.lists = lists;
        this.grants = new ObjectGrants(metadata);
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        VersionSelector asked = ObjectVersions.version(request);
        Bucket bucket = buckets.of(request);
        ObjectVersion found = grants.find(bucket, request, asked);
        Headers.Builder response = new Headers.Builder();
        ObjectHead.versionId(bucket, found, response);
        AccessControlPolicy list =
                lists.of(bucket, found.owner(), found.attributes().acl(), request);
        return S3Response.xml(200, response.build(), list.toXml());
    }
}
