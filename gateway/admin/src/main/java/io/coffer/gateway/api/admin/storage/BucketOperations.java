package io.coffer.gateway.api.admin.storage;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.gateway.access.auth.ResourceFacts;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Suspensions;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.BucketNames;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.Protections;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Buckets and their usage in the admin interface. Thread-safe. */
final class BucketOperations {

    private final AdminScopeCheck reach;
    private final NamedBuckets named;
    private final Suspensions suspensions;
    private final ResourceFacts resources;
    private final AccessCheck access;
    private final BucketService buckets;
    private final RecoveryWindows windows;
    private final Protections protections;
    private final ProfileChanges profiles;
    private final Supplier<BucketSurvey> surveys;

    BucketOperations(
            AdminDependencies dependencies, AdminScopeCheck reach, Supplier<BucketSurvey> surveys, AccessCheck access) {
        this.resources = dependencies.resources();
        this.access = access;
        this.surveys = surveys;

        this.reach = reach;
        this.named = new NamedBuckets(dependencies, reach);
        this.suspensions = new Suspensions(dependencies);
        this.profiles = dependencies.profiles();
        this.protections = dependencies.protections();
        this.buckets = dependencies.buckets();
        this.windows = new RecoveryWindows(dependencies.metadata(), buckets);
    }

    Page<BucketJson.ListedBucket> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Page<Bucket> page = buckets(request, false);
        Map<AccountId, String> names =
                reach.names(request, page.items().stream().map(Bucket::owner));
        boolean onlyMisnamed = request.switchedOn("misnamed");
        List<BucketJson.ListedBucket> items = new ArrayList<>();
        for (Bucket bucket : page.items()) {
            Optional<String> broken = BucketNames.brokenRule(
                    bucket.name(), profiles.ofAccount(bucket.owner()).get(Switch.BUCKET_NAMING));
            if (!onlyMisnamed || broken.isPresent()) {
                items.add(BucketJson.ListedBucket.of(bucket, names, protections.nameOf(bucket), broken.orElse("")));
            }
        }
        return new Page<>(items, page.next());
    }

    /** Nothing when the bucket is gone; the purge when there was something in it that is being deleted. */
    Optional<BucketJson.ListedPurge> delete(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        Bucket bucket = named.visible(request);
        if (request.scope() != Scope.CLUSTER
                && reach.owner(request, bucket.owner()).isEmpty()) {
            throw AdminException.denied("the bucket belongs to another tenant");
        }
        suspensions.requireDeletable(bucket.owner(), request.scope());
        boolean force = request.switchedOn("force");
        try {
            buckets.delete(bucket);
            return Optional.empty();
        } catch (RequestException e) {
            if (e.error() != RequestError.BUCKET_NOT_EMPTY) {
                throw e;
            }
            if (!force) {
                throw new AdminException(
                        409,
                        e.error().code(),
                        "the bucket isn't empty: it takes --force (force=true) to delete what is in it");
            }
        }
        if (request.scope() != Scope.CLUSTER) {
            profiles.show(new Holder.OfBucket(bucket)).switches().require(Switch.FORCE_DELETE);
        }
        if (!buckets.isBeingPurged(bucket)) {
            // Nobody can change the policy of a suspended customer, which must not keep its data in the store for ever.
            if (!resources.isSuspended(bucket.owner())) {
                access.requirePurgeNotDenied(request.signed().with(resources.switches(bucket)), bucket);
            }
            request.check().protect(Act.FORCE_DELETE_BUCKET, bucket);
            buckets.purge(bucket);
        }
        return buckets.purges().stream()
                .filter(purge -> purge.bucket().id().equals(bucket.id()))
                .findFirst()
                .map(BucketJson.ListedPurge::of);
    }

    Page<BucketJson.ListedPurge> purges(AdminRequest request) throws RefusedException, RequestException {
        List<Purge> purges = buckets.purges();
        Map<AccountId, String> owners =
                reach.names(request, purges.stream().map(purge -> purge.bucket().owner()));
        return Page.all(purges.stream()
                .filter(purge -> request.scope() == Scope.CLUSTER
                        || owners.containsKey(purge.bucket().owner()))
                .map(BucketJson.ListedPurge::of)
                .toList());
    }

    Page<BucketJson.BucketUsage> usage(AdminRequest request) throws AdminException, RefusedException, RequestException {
        BucketSurvey survey = request.switchedOn("status") ? surveys.get() : null;
        Page<Bucket> page = buckets(request, true);
        Map<AccountId, String> names =
                reach.names(request, page.items().stream().map(Bucket::owner));
        List<BucketJson.BucketUsage> items = new ArrayList<>();
        for (Bucket bucket : page.items()) {
            if (bucket.state() == Bucket.State.ACTIVE) {
                items.add(BucketJson.BucketUsage.of(
                        bucket, names, protections.nameOf(bucket), buckets.usage(bucket), survey));
            } else if (bucket.state() == Bucket.State.DELETED) {
                HistoryReply kept = windows.history(bucket);
                items.add(BucketJson.BucketUsage.of(
                        bucket,
                        names,
                        protections.nameOf(bucket),
                        List.of(new UsageReply(0, 0, 0, 0, 0, kept.keptVersions(), kept.keptBytes(), 0L)),
                        null));
            }
        }
        return new Page<>(items, page.next());
    }

    private Page<Bucket> buckets(AdminRequest request, boolean withDeleted)
            throws AdminException, RefusedException, RequestException {
        String prefix = request.parameter("prefix");
        String owner = request.parameter("account");
        String tenant = request.parameter("tenant");
        if (!owner.isEmpty() && !tenant.isEmpty()) {
            throw AdminException.invalid("give either 'account' or 'tenant'");
        }
        if (!tenant.isEmpty() || (owner.isEmpty() && request.scope() == Scope.TENANT)) {
            return reach.acrossTenant(
                    request,
                    tenant,
                    request.parameter("after"),
                    (account, after, limit) -> buckets(account.id(), prefix, after, limit, withDeleted));
        }
        return buckets(
                owner.isEmpty() ? null : reach.account(request, owner).id(),
                prefix,
                request.parameter("after"),
                request.limit(),
                withDeleted);
    }

    private Page<Bucket> buckets(@Nullable AccountId owner, String prefix, String after, int limit, boolean withDeleted)
            throws RefusedException, RequestException {
        BucketsReply page = withDeleted
                ? buckets.listWithDeleted(owner, prefix, after, limit)
                : buckets.list(owner, prefix, after, "", limit);
        return Page.of(page.buckets(), page.next());
    }
}
