package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.bucket.Bucket;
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

/** Authorises and makes a change of a version that is described in the request's body, where policies may examine it. */
final class BodyChanges {
    private final Buckets buckets;
    private final AccessCheck access;
    private final ObjectVersions versions;
    private final LockOverrides overrides;

    BodyChanges(LockOverrides overrides, Buckets buckets, AccessCheck access) {
        this.buckets = buckets;
        this.access = access;
        this.versions = new ObjectVersions(overrides.objects(), buckets);
        this.overrides = overrides;
    }

    /** Makes the change if it is allowed; the headers name the version. */
    Headers make(Request request, OperationSpec spec, VersionSelector version, VersionChange change)
            throws RequestException {
        Bucket bucket = buckets.of(request);
        Permit permit = access.require(new AccessQuestion(
                request,
                spec.actions(),
                request.target(),
                bucket,
                request.query().first(VersionIds.PARAMETER),
                change));
        request.notes().chargeDeferred();
        Request permitted = request.with(permit);
        return overrides.concerns(bucket, change)
                ? overrides.change(
                        spec.name(), permitted, bucket, version, change, versions.expected(permitted, version, change))
                : versions.change(permitted, version, change);
    }
}
