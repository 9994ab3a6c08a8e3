package io.coffer.gateway.s3.operation.object;

import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.client.MetadataService;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.header.VersionIds;
import io.coffer.gateway.http.Headers;
import io.coffer.gateway.request.AccessCheck;
import io.coffer.gateway.request.AccessQuestion;
import io.coffer.gateway.request.Permit;
import io.coffer.gateway.request.Request;
import io.coffer.gateway.s3.operation.Buckets;
import io.coffer.gateway.s3.operation.OperationSpec;

/** Changes of versions that stand in bodies, and which policies may allow or deny for what they are. */
final class BodyChanges {
    private final Buckets buckets;
    private final AccessCheck access;
    private final ObjectVersions versions;

    BodyChanges(MetadataService metadata, Buckets buckets, AccessCheck access) {
        this.buckets = buckets;
        this.access = access;
        this.versions = new ObjectVersions(metadata, buckets);
    }

    /** Makes the change if it is allowed; the headers name the version. */
    Headers make(Request request, OperationSpec spec, VersionSelector version, VersionChange change)
            throws RequestException {
        Permit permit = access.require(new AccessQuestion(
                request,
                spec.actions(),
                request.target(),
                buckets.of(request),
                request.query().first(VersionIds.PARAMETER),
                change));
        return versions.change(request.with(permit), version, change);
    }
}
