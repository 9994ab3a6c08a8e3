package io.coffer.gateway.api.admin.storage;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.auth.BucketAccess;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.Protections;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the buckets that a caller can use. An operator's role does not count, because it does not count in S3. Thread-safe. */
public final class OwnBuckets {
    private final BucketService buckets;
    private final Protections protections;
    private final BucketAccess access;
    private final ResourceFacts resources;
    private final Supplier<BucketSurvey> surveys;

    OwnBuckets(AdminDependencies dependencies, DeliveryDependencies delivery, Supplier<BucketSurvey> surveys) {
        this.surveys = surveys;
        this.resources = dependencies.resources();
        this.buckets = dependencies.buckets();
        this.protections = dependencies.protections();
        this.access = new BucketAccess(delivery.access(), dependencies.resources());
    }

    public record OwnBucket(
            String name,
            String region,
            String protection,
            String created,

            @Meaning("Whether it is being deleted.") boolean deleting,

            @Meaning(
                    "The prefixes that the caller may list, or else read or write. The empty prefix is the top of the bucket.")
            List<String> prefixes,

            @Meaning("Null unless usage was requested and the caller may list all keys.") @Nullable
            Long objects,

            @Meaning("The size of all versions. If there are noncurrent ones, it also requires s3:ListBucketVersions.")
            @Nullable
            Long bytes,

            @Meaning("The further bytes that its recovery window keeps; null if bytes is.") @Nullable
            Long keptBytes,

            @Meaning("Null unless usage was requested. Each member is null unless the caller may read that setting.")
            BucketSurvey.@Nullable BucketStatus status,

            @Meaning(
                    "The least room under the quotas of the bucket, its account and its tenant. Null if it is unlimited or unknown, and unless usage was requested and the caller may upload.")
            @Nullable
            Long roomBytes) {}

    /** Reads on until the page is full, because the cursor must not name a hidden bucket. */
    Page<OwnBucket> list(AdminRequest request) throws AdminException, RequestException {
        Request sender = request.signed();
        boolean seesAll = access.seesAllBuckets(sender);
        BucketSurvey survey = request.switchedOn("usage") ? surveys.get() : null;
        String part = request.parameter("contains").toLowerCase(Locale.ROOT);
        int limit = request.limit();
        List<OwnBucket> items = new ArrayList<>();
        String lastRead = request.parameter("after");
        String lastShown = "";
        BucketsReply page;
        do {
            page = buckets.list(
                    request.caller().account().id(), request.parameter("prefix"), lastRead, "", AdminRequest.MAX_LIMIT);
            for (Bucket bucket : page.buckets()) {
                lastRead = bucket.qualifiedName();
                if (bucket.state() == Bucket.State.CREATING
                        || !bucket.name().toLowerCase(Locale.ROOT).contains(part)) {
                    continue;
                }
                List<String> prefixes = access.prefixes(sender, bucket);
                if (seesAll || !prefixes.isEmpty()) {
                    if (items.size() == limit) {
                        return Page.of(items, lastShown);
                    }
                    items.add(describe(request, bucket, prefixes, survey));
                    lastShown = lastRead;
                }
            }
        } while (page.truncated());
        return Page.all(items);
    }

    private OwnBucket describe(
            AdminRequest request, Bucket bucket, List<String> prefixes, @Nullable BucketSurvey survey)
            throws RequestException {
        Request sender = request.signed();
        boolean deleting = bucket.state() == Bucket.State.DELETING;
        Long objects = null;
        Long bytes = null;
        Long keptBytes = null;
        if (survey != null && !deleting && access.listsAllKeys(sender, bucket)) {
            List<UsageReply> usage = buckets.usage(bucket);
            objects = usage.stream().mapToLong(UsageReply::objects).sum();
            boolean onlyCurrent = usage.stream().allMatch(part -> part.versions() == part.objects());
            if (onlyCurrent || access.listsAllVersions(sender, bucket)) {
                bytes = usage.stream().mapToLong(UsageReply::bytes).sum();
                keptBytes = usage.stream().mapToLong(UsageReply::keptBytes).sum();
            }
        }
        return new OwnBucket(
                bucket.name(),
                bucket.region(),
                protections.nameOf(bucket),
                Times.text(bucket.createdMillis()),
                deleting,
                prefixes,
                objects,
                bytes,
                keptBytes,
                survey == null || deleting
                        ? null
                        : survey.status(bucket, action -> sees(request.caller(), bucket, action)),
                survey == null || bucket.quotas().isEmpty() || !access.writes(sender, bucket)
                        ? null
                        : survey.roomBytes(bucket));
    }

    /** A role counts for the settings that only the admin API has. */
    private boolean sees(Caller caller, Bucket bucket, String action) throws RequestException {
        Verdict verdict = caller.verdictOn(bucket, null, action, resources);
        return verdict.isAllowed()
                || (action.startsWith("admin:")
                        && caller.operator() != OperatorRole.NONE
                        && verdict.outcome() != Verdict.Outcome.EXPLICIT_DENY
                        && !Scope.isDenied(caller, action.substring("admin:".length())));
    }
}
