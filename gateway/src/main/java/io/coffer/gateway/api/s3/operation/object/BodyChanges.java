package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.object.ObjectService;

/** Authorises and makes a change of a version that is described in the request's body, where policies may examine it. */
final class BodyChanges {
    private final Buckets buckets;
    private final AccessCheck access;
    private final ObjectVersions versions;

    BodyChanges(ObjectService objects, Buckets buckets, AccessCheck access) {
        this.buckets = buckets;
        this.access = access;
        this.versions = new ObjectVersions(objects, buckets);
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
        request.notes().chargeDeferred();
        return versions.change(request.with(permit), version, change);
    }
}
