package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.metadata.MetadataService;

/** What is kept beside the bytes of a version, and changes without another version: its tags and its lock. */
final class ObjectVersions {
    private final MetadataService metadata;
    private final Buckets buckets;

    ObjectVersions(MetadataService metadata, Buckets buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /** Which version a request is about; what can't be a version is refused before anything else is looked at. */
    static VersionSelector version(Request request) throws RequestException {
        Keys.check(request.key());
        return VersionIds.of(request.query().first(VersionIds.PARAMETER));
    }

    /** Changes a version; the headers name it. */
    Headers change(Request request, VersionSelector version, VersionChange change) throws RequestException {
        Bucket bucket = buckets.of(request);
        if (request.permit() instanceof Permit.Nothing) {
            find(bucket, request, version);
        }
        try {
            PutReply changed = metadata.submit(
                    bucket,
                    request.key(),
                    partition -> new ObjectCommand.ChangeVersion(
                            partition, request.key(), request.permit().selector(version), change));
            Headers.Builder response = new Headers.Builder();
            VersionIds.write(bucket, changed.version(), changed.nullVersion(), response);
            return response.build();
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_KEY || e.refusal() == Refusal.NO_SUCH_VERSION) {
                // A delete marker is refused like nothing at all, but told apart.
                find(bucket, request, version);
            }
            throw ObjectErrors.refused(e, request.key(), version);
        }
    }

    /** The version, and the headers that name it. */
    Found get(Request request, VersionSelector version) throws RequestException {
        Bucket bucket = buckets.of(request);
        ObjectVersion found = find(bucket, request, version);
        Headers.Builder response = new Headers.Builder();
        ObjectHead.versionId(bucket, found, response);
        return new Found(bucket, found.attributes(), response.build());
    }

    record Found(Bucket bucket, ObjectAttributes attributes, Headers headers) {
        /** InvalidRequest in a bucket whose versions can't be locked. */
        void requireLocks() throws RequestException {
            if (!bucket.settings().partition().lock().enabled()) {
                throw ObjectErrors.noLocks();
            }
        }
    }

    private ObjectVersion find(Bucket bucket, Request request, VersionSelector version) throws RequestException {
        try {
            ObjectVersion found = metadata.query(
                            bucket,
                            request.key(),
                            partition -> new ObjectQuery.GetObject(partition, request.key(), version, Window.NONE))
                    .version();
            if (found.deleteMarker()) {
                throw ObjectErrors.deleteMarker(found, version, request.method());
            }
            request.permit().check(found);
            return found;
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, request.key(), version);
        }
    }
}
