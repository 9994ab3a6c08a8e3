package io.coffer.gateway.api.admin.storage;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import io.coffer.gateway.feature.accesslog.LogConfigurations;
import java.util.List;

/** The route for the state of an access log. Logs are configured through S3. */
public final class AccessLogRoutes {
    record AccessLogState(
            String bucket,

            @Meaning("The bucket that takes the log; empty while logging is off.")
            String target,

            @Meaning("The reason why no line is delivered; empty while the target takes them.")
            String failure) {}

    private AccessLogRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, LogConfigurations logging) {
        NamedBuckets named = new NamedBuckets(dependencies, reach);
        return List.of(Route.route(
                        "GetAccessLog",
                        "GET buckets/{bucket}/access-log",
                        Access.READ_ONLY.orOwn("s3:GetBucketLogging"),
                        "Shows whether the access log of a bucket is delivered.")
                .answers(AccessLogState.class, request -> show(logging, named.allowed(request))));
    }

    private static AccessLogState show(LogConfigurations configurations, Bucket bucket) throws RequestException {
        BucketLoggingStatus.Stored logging = configurations.find(bucket);
        return logging == null
                ? new AccessLogState(bucket.qualifiedName(), "", "")
                : new AccessLogState(bucket.qualifiedName(), logging.target(), configurations.failure(bucket, logging));
    }
}
