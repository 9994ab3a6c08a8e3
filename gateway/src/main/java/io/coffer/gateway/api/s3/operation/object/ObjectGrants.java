package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;

/** The grants of versions, which change without making another version. Thread-safe. */
final class ObjectGrants {
    private final MetadataService metadata;

    ObjectGrants(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** The version that was decided about. */
    ObjectVersion find(Bucket bucket, Request request, VersionSelector asked) throws RequestException {
        try {
            ObjectVersion found = metadata.query(
                            bucket,
                            request.key(),
                            partition -> new ObjectQuery.GetObject(partition, request.key(), asked, Window.NONE))
                    .version();
            if (found.deleteMarker()) {
                throw ObjectErrors.deleteMarker(found, asked, request.method());
            }
            request.permit().check(found);
            return found;
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, request.key(), asked);
        }
    }

    void set(Bucket bucket, Request request, VersionSelector version, AccessControlList acl) throws RequestException {
        try {
            metadata.submit(
                    bucket,
                    request.key(),
                    partition -> new ObjectCommand.ChangeVersion(
                            partition, request.key(), version, new VersionChange.Grants(acl)));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, request.key(), version);
        }
    }
}
