package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.ListParameters;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.search.Disclosure;
import io.coffer.gateway.store.object.BucketLister;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parameters that the three listings of objects share. */
record ObjectListing(String prefix, @Nullable String delimiter, boolean urlEncoded, int limit) {

    static ObjectListing of(Request request) throws RequestException {
        return new ObjectListing(
                ListParameters.text(request, "prefix"),
                ListParameters.delimiter(request),
                ListParameters.urlEncoded(request),
                ListParameters.limit(request, "max-keys"));
    }

    /** Where a page goes on behind the name of an object or of a common prefix. */
    String behind(String marker) {
        return ListParameters.behind(marker, prefix, delimiter);
    }

    /** A page of current objects. */
    BucketLister.Page<ObjectVersion> page(BucketLister lister, Bucket bucket, String after) throws RequestException {
        return lister.objects(bucket, prefix, delimiterOrEmpty(), after, limit);
    }

    /** The same, with the tags and metadata that a disclosure allows if there is one. */
    BucketLister.Page<ObjectVersion> page(
            BucketLister lister, Bucket bucket, String after, @Nullable Disclosure disclosure) throws RequestException {
        return disclosed(
                lister.objects(bucket, prefix, delimiterOrEmpty(), after, limit, disclosure != null),
                disclosure,
                false);
    }

    /** A page of versions. */
    BucketLister.Page<ObjectVersion> versions(
            BucketLister lister,
            Bucket bucket,
            String marker,
            @Nullable VersionSelector afterVersion,
            @Nullable Disclosure disclosure)
            throws RequestException {
        return disclosed(
                lister.versions(
                        bucket, prefix, delimiterOrEmpty(), behind(marker), afterVersion, limit, disclosure != null),
                disclosure,
                true);
    }

    /** Null unless the request asks for tags and metadata, as MinIO's clients do. */
    static @Nullable Disclosure disclosure(Request request, Bucket bucket, AccessCheck access) {
        return "true".equals(request.query().first("metadata")) ? Disclosure.to(request, bucket, access) : null;
    }

    private static BucketLister.Page<ObjectVersion> disclosed(
            BucketLister.Page<ObjectVersion> page, @Nullable Disclosure disclosure, boolean versions)
            throws RequestException {
        if (disclosure == null) {
            return page;
        }
        List<Entry<ObjectVersion>> entries = new ArrayList<>();
        for (Entry<ObjectVersion> entry : page.entries()) {
            entries.add(
                    entry instanceof Entry.Item<ObjectVersion>(ObjectVersion version)
                            ? new Entry.Item<>(disclosure.visible(
                                    version,
                                    versions ? VersionIds.text(version.version(), version.nullVersion()) : null))
                            : entry);
        }
        return new BucketLister.Page<>(entries, page.truncated());
    }

    private String delimiterOrEmpty() {
        return delimiter == null ? "" : delimiter;
    }

    /** Where the next page begins: behind the last object or prefix. */
    static String last(BucketLister.Page<ObjectVersion> page) {
        return switch (page.entries().getLast()) {
            case Entry.Item<ObjectVersion>(ObjectVersion object) -> object.key();
            case Entry.CommonPrefix<ObjectVersion>(String common) -> common;
        };
    }

    static Set<AccountId> owners(BucketLister.Page<ObjectVersion> page) {
        Set<AccountId> owners = new HashSet<>();
        for (Entry<ObjectVersion> entry : page.entries()) {
            if (entry instanceof Entry.Item<ObjectVersion>(ObjectVersion object)) {
                owners.add(object.owner());
            }
        }
        return owners;
    }
}
