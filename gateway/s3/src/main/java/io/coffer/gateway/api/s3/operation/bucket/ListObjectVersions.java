package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.grants.Owners;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.Buckets;
import io.coffer.gateway.api.s3.operation.ListParameters;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.OperationSpec.BodyPolicy;
import io.coffer.gateway.api.s3.operation.Route;
import io.coffer.gateway.api.s3.operation.XmlStyles;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.ListVersionsResult;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.BucketLister;
import io.coffer.gateway.store.object.ObjectService;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lists versions and delete markers: by key, then newest first. */
public final class ListObjectVersions implements Operation {
    private static final OperationSpec SPEC = new OperationSpec(
            "ListObjectVersions",
            Route.of("GET", Route.Kind.BUCKET, "versions"),
            Set.of("s3:ListBucketVersions"),
            BodyPolicy.NONE);

    private static final String VERSION_MARKER = "version-id-marker";

    private final MetadataService metadata;
    private final Buckets buckets;
    private final ObjectService objects;
    private final AccessCheck access;

    public ListObjectVersions(MetadataService metadata, Buckets buckets, ObjectService objects, AccessCheck access) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.objects = objects;
        this.access = access;
    }

    @Override
    public OperationSpec spec() {
        return SPEC;
    }

    @Override
    public S3Response handle(Request request) throws RequestException {
        ObjectListing listing = ObjectListing.of(request);
        String keyMarker = ListParameters.text(request, "key-marker");
        String versionMarker = ListParameters.text(request, VERSION_MARKER);
        VersionSelector afterVersion = afterVersion(keyMarker, versionMarker);
        Bucket bucket = buckets.of(request);
        ObjectListing.Listed listed = listing.versions(
                objects, bucket, keyMarker, afterVersion, ObjectListing.disclosure(request, bucket, access));
        BucketLister.Page<ObjectVersion> page = listed.page();
        Owners owners = Owners.ofObjects(metadata, request.identity(), bucket, ObjectListing.owners(page));
        return S3Response.xml(
                200,
                Headers.EMPTY,
                new ListVersionsResult(
                                request.bucket(),
                                listing.prefix(),
                                listing.delimiter(),
                                keyMarker,
                                versionMarker,
                                page.truncated() ? ObjectListing.last(page) : null,
                                page.truncated() ? lastVersion(page) : null,
                                listing.limit(),
                                listing.urlEncoded(),
                                page.truncated(),
                                page.entries(),
                                owners::canonicalId)
                        .toXml(XmlStyles.of(request), listed.restores()));
    }

    private static @Nullable VersionSelector afterVersion(String keyMarker, String versionMarker)
            throws RequestException {
        if (versionMarker.isEmpty()) {
            return null;
        }
        if (keyMarker.isEmpty()) {
            throw RequestException.invalidArgument(
                    "A version-id marker cannot be specified without a key marker.", VERSION_MARKER, versionMarker);
        }
        try {
            return VersionIds.parse(versionMarker);
        } catch (RequestException e) {
            throw RequestException.invalidArgument("Invalid version id specified", VERSION_MARKER, versionMarker);
        }
    }

    /** Names the version by its sequence, because an id of another form gives no position once the version is deleted. */
    private static @Nullable String lastVersion(BucketLister.Page<ObjectVersion> page) {
        return switch (page.entries().getLast()) {
            case Entry.Item<ObjectVersion>(ObjectVersion version) ->
                VersionIds.text(new VersionId(version.version().sequence()), version.nullVersion());
            case Entry.CommonPrefix<ObjectVersion>(String common) -> null;
        };
    }
}
