package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExpectedAttributes;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.VersionRevisions;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.object.ObjectErrors;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.VersionChanges;
import io.coffer.gateway.store.object.VersionCheck;
import org.jspecify.annotations.Nullable;

/** Reads the attributes of the version that a request names, and changes its tags and its lock. */
final class ObjectVersions {
    private final ObjectService objects;
    private final Buckets buckets;

    ObjectVersions(ObjectService objects, Buckets buckets) {
        this.objects = objects;
        this.buckets = buckets;
    }

    /** Which version a request is about; what can't be a version is refused before anything else is looked at. */
    static VersionSelector version(Request request) throws RequestException {
        Keys.check(request.key());
        return VersionIds.of(request.query().first(VersionIds.PARAMETER));
    }

    /** Changes a version, and returns the headers that name it. */
    Headers change(Request request, VersionSelector version, VersionChange change) throws RequestException {
        ExpectedAttributes expected = expected(request, version, change);
        Bucket bucket = buckets.of(request);
        VersionCheck check = new PermittedVersion(request);
        if (request.permit() instanceof Permit.Nothing) {
            // This always refuses, with the error for a missing version or for one that was written meanwhile.
            objects.head(bucket, request.key(), version, check);
        }
        PutReply changed = objects.changes()
                .change(
                        bucket,
                        request.key(),
                        version,
                        request.permit().selector(version),
                        change,
                        check,
                        new VersionChanges.Conditions(false, expected));
        Headers.Builder response = new Headers.Builder();
        VersionIds.write(bucket, changed.version(), changed.nullVersion(), response);
        return response.build();
    }

    /**
     * The attributes that have the revision which a change of the tags or the retention expects; null if it expects none. PreconditionFailed if another
     * revision is stored.
     */
    @Nullable
    ExpectedAttributes expected(Request request, VersionSelector version, VersionChange change)
            throws RequestException {
        ExpectedRevision revision = ExpectedRevision.of(request.headers());
        boolean tags = change instanceof VersionChange.Tags;
        if (!revision.isGiven() || !(tags || change instanceof VersionChange.Retention)) {
            return null;
        }
        ObjectAttributes stored = get(request, version).attributes();
        revision.require(tags ? VersionRevisions.ofTags(stored) : VersionRevisions.ofRetention(stored));
        return ExpectedAttributes.of(stored);
    }

    /** The version, and the headers that name it. */
    Found get(Request request, VersionSelector version) throws RequestException {
        Bucket bucket = buckets.of(request);
        ObjectVersion found = objects.head(bucket, request.key(), version, new PermittedVersion(request));
        Headers.Builder response = new Headers.Builder();
        ObjectHead.versionId(bucket, found, response);
        return new Found(bucket, found.owner(), found.attributes(), response.build());
    }

    record Found(Bucket bucket, AccountId owner, ObjectAttributes attributes, Headers headers) {
        Headers headersWith(String revision) {
            return new Headers.Builder()
                    .addAll(headers)
                    .add(Revisions.HEADER, revision)
                    .build();
        }

        /** InvalidRequest in a bucket whose versions can't be locked. */
        void requireLocks() throws RequestException {
            if (!bucket.settings().partition().lock().enabled()) {
                throw ObjectErrors.noLocks();
            }
        }
    }
}
