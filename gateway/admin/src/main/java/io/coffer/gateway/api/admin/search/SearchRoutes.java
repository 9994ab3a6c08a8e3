package io.coffer.gateway.api.admin.search;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.search.Search;
import io.coffer.common.metadata.search.SearchIndexState;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.api.admin.delivery.Callers;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.search.SearchParameters;
import io.coffer.gateway.feature.search.Searches;
import io.coffer.gateway.store.bucket.BucketService;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The routes for searches and search indexes. An index takes the permissions of Amazon's metadata tables, which serve the same purpose. Thread-safe. */
public final class SearchRoutes {
    private static final Access SWITCHING_ON = Access.OPERATIONS.orOwn("s3:CreateBucketMetadataTableConfiguration");

    private final Searches searches;
    private final BucketService buckets;
    private final NamedBuckets named;
    private final Callers callers;

    record SearchIndex(
            String bucket,
            @Meaning("off, building, ready or removing.") String state,
            @Meaning("The current objects of the bucket.") long objects,
            @Meaning("The objects in the index.") long indexedObjects,

            @Meaning("The changes that the index has not followed yet.")
            long waitingChanges,

            @Meaning("The reason why the index is not kept up to date; empty while it is.")
            String failure) {}

    public record FoundObject(
            String key,
            long sizeBytes,
            String modified,
            String etag,
            @Meaning("Empty without s3:GetObjectTagging.") Map<String, String> tags,

            @Meaning("The user metadata; empty without s3:GetObject.")
            Map<String, String> metadata) {
        static FoundObject of(ObjectVersion object) {
            return new FoundObject(
                    object.key(),
                    object.size(),
                    Times.text(object.modifiedMillis()),
                    object.etag(),
                    new TreeMap<>(object.attributes().tags()),
                    new TreeMap<>(object.attributes().userMetadata()));
        }
    }

    private SearchRoutes(AdminDependencies dependencies, AdminScopeCheck reach, Searches searches, Callers callers) {
        this.searches = searches;
        buckets = dependencies.buckets();
        named = new NamedBuckets(dependencies, reach);
        this.callers = callers;
    }

    public static List<Route> of(
            AdminDependencies dependencies, AdminScopeCheck reach, Searches searches, Callers callers) {
        SearchRoutes routes = new SearchRoutes(dependencies, reach, searches, callers);
        return List.of(
                Route.route(
                                "SearchBucket",
                                "GET buckets/{bucket}/search",
                                Access.FULL.orOwn("s3:ListBucket"),
                                "Finds the current objects that meet all conditions. A page may be empty before the last. 409 InvalidBucketState if the order needs an index.")
                        .query(
                                Field.name("prefix", "Only the keys that begin with this prefix."),
                                Field.name("name", "The last segment of the key in any case, with * for any text."),
                                Field.names(
                                        "tag",
                                        "NAME or NAME=VALUE, with * for any text. It needs s3:GetObjectTagging for the whole prefix."),
                                Field.names(
                                        "metadata",
                                        "The same for user metadata. It needs s3:GetObject for the whole prefix."),
                                Field.name("minSize", "The least size, such as 10MiB."),
                                Field.name("maxSize", "The greatest size."),
                                Field.name("modifiedSince", "A time, a day or an age such as 7d."),
                                Field.name("modifiedBefore", "A time, a day or an age."),
                                Field.name("sort", "key, newest or largest. Default: key."))
                        .paged()
                        .lists(FoundObject.class, routes::find),
                Route.route(
                                "GetSearchIndex",
                                "GET buckets/{bucket}/search-index",
                                Access.READ_ONLY.orOwn("s3:GetBucketMetadataTableConfiguration"),
                                "Shows the state of the bucket's search index.")
                        .answers(SearchIndex.class, request -> routes.show(routes.named.allowed(request))),
                Route.route(
                                "EnableSearchIndex",
                                "PUT buckets/{bucket}/search-index",
                                SWITCHING_ON,
                                "Switches the bucket's search index on. It is built in the background.")
                        .answers(SearchIndex.class, request -> routes.switchOn(request, false)),
                Route.route(
                                "RebuildSearchIndex",
                                "POST buckets/{bucket}/search-index/rebuild",
                                SWITCHING_ON,
                                "Builds the bucket's search index again, or switches it on.")
                        .answers(SearchIndex.class, request -> routes.switchOn(request, true)),
                Route.route(
                                "DisableSearchIndex",
                                "DELETE buckets/{bucket}/search-index",
                                Access.OPERATIONS.orOwn("s3:DeleteBucketMetadataTableConfiguration"),
                                "Switches the bucket's search index off. Its rows are deleted in the background.")
                        .does(request -> routes.searches.switchOff(routes.named.allowed(request))));
    }

    private Page<FoundObject> find(AdminRequest request) throws AdminException, RequestException {
        Callers.Call call = callers.ofLister(request, request.parameter("prefix"));
        Search search = SearchParameters.ofAdmin(request.signed());
        request.charge(call.bucket(), RequestClass.LIST);
        Searches.Found found =
                searches.find(call.bucket(), search, request.parameter("after"), request.limit(), call.disclosure());
        return Page.of(found.objects().stream().map(FoundObject::of).toList(), found.next());
    }

    private SearchIndex switchOn(AdminRequest request, boolean rebuild) throws AdminException, RequestException {
        Bucket bucket = named.allowed(request);
        searches.switchOn(bucket, rebuild);
        return show(bucket);
    }

    private SearchIndex show(Bucket bucket) throws RequestException {
        SearchIndexState index = searches.state(bucket);
        String state = index.on() ? (index.complete() ? "ready" : "building") : (index.walking() ? "removing" : "off");
        long objects =
                buckets.usage(bucket).stream().mapToLong(UsageReply::objects).sum();
        return new SearchIndex(
                bucket.qualifiedName(), state, objects, index.objects(), index.waiting(), searches.stop(bucket));
    }
}
