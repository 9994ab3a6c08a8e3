package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.s3.operation.ListParameters;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.BucketLister;
import java.util.HashSet;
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

    /** A page of versions. */
    BucketLister.Page<ObjectVersion> versions(
            BucketLister lister, Bucket bucket, String marker, @Nullable VersionSelector afterVersion)
            throws RequestException {
        return lister.versions(bucket, prefix, delimiterOrEmpty(), behind(marker), afterVersion, limit);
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
