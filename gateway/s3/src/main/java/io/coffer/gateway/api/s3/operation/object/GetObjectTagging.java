package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.VersionRevisions;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.TagSet;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.Tagging;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;
import java.util.TreeMap;

/** Returns the tags of a version, sorted by key. */
public final class GetObjectTagging implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "GetObjectTagging",
            Route.of("GET", Route.Kind.OBJECT, "tagging"),
            Set.of("s3:GetObjectTagging"),
            BodyPolicy.NONE);

    private final ObjectVersions versions;

    public GetObjectTagging(ObjectService objects, Buckets buckets) {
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
        Tagging tagging =
                new Tagging(new TagSet(new TreeMap<>(found.attributes().tags())));
        return S3Response.xml(200, found.headersWith(VersionRevisions.ofTags(found.attributes())), tagging.toXml());
    }
}
