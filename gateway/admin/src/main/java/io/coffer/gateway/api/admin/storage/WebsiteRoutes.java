package io.coffer.gateway.api.admin.storage;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.delivery.ObjectServer;
import io.coffer.gateway.feature.website.AnonymousVisitors;
import io.coffer.gateway.feature.website.SiteCheck;
import io.coffer.gateway.feature.website.SiteRules;
import io.coffer.gateway.feature.website.WrongTypes;
import io.coffer.gateway.store.object.ObjectService;
import java.util.List;

/** The routes that tell why a website is not seen. They name objects, so the lesser operators may not call them. */
final class WebsiteRoutes {
    private final AdminDependencies dependencies;
    private final ObjectService objects;
    private final DeliveryDependencies delivery;
    private final NamedBuckets buckets;

    WebsiteRoutes(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            ObjectService objects,
            DeliveryDependencies delivery) {
        this.dependencies = dependencies;
        this.objects = objects;
        this.delivery = delivery;
        this.buckets = new NamedBuckets(dependencies, reach);
    }

    List<Route> all() {
        return List.of(
                route(
                                "CheckWebsite",
                                "GET buckets/{bucket}/website",
                                FULL.orOwn("s3:GetBucketWebsite"),
                                "Shows the host names of a bucket's website, and any problems for visitors.")
                        .answers(SiteCheck.Report.class, this::check),
                route(
                                "ListWrongTypes",
                                "GET buckets/{bucket}/website/types",
                                FULL.orOwn("s3:ListBucket"),
                                "Lists the files whose content type does not fit their name. A page may be empty although more follow.")
                        .paged()
                        .lists(WrongTypes.WrongType.class, request -> types(request, false)),
                route(
                                "CorrectTypes",
                                "POST buckets/{bucket}/website/types",
                                FULL.orOwn("s3:PutBucketPolicy"),
                                "Corrects the content types of one page of such files, by copying each onto itself.")
                        .paged()
                        .lists(WrongTypes.WrongType.class, request -> types(request, true)));
    }

    private SiteCheck.Report check(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        SiteRules rules = new SiteRules(
                delivery.documents(),
                delivery.openness(),
                new AnonymousVisitors(delivery.access(), delivery.openness()));
        return new SiteCheck(rules, new ObjectServer(delivery.objects()), delivery.addresses())
                .of(
                        bucket,
                        dependencies.resources().switches(bucket),
                        dependencies.clock().millis());
    }

    private Page<WrongTypes.WrongType> types(AdminRequest request, boolean correct)
            throws AdminException, RequestException {
        Bucket bucket = buckets.allowed(request);
        if (request.scope() != Scope.CLUSTER && dependencies.resources().isSuspended(bucket.owner())) {
            throw AdminException.denied("the account that owns the bucket is disabled");
        }
        WrongTypes.Found found =
                new WrongTypes(objects).search(bucket, request.parameter("after"), request.limit(), correct);
        return Page.of(found.files(), found.next());
    }
}
