package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.BucketNames;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.feature.recovery.BucketPast;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the bucket that a request names among the existing and the deleted ones, for callers who may do the route's action on it. {@code NAME~ID} means
 * one bucket, whether it is deleted or not. Thread-safe.
 */
final class RecoverableBuckets {
    private static final Pattern WITH_ID = Pattern.compile(".+~([1-9][0-9]{0,17})");
    private static final int NAMED_CANDIDATES = 10;

    private final AdminDependencies dependencies;
    private final AdminScopeCheck reach;
    private final RecoveryWindows windows;

    RecoverableBuckets(AdminDependencies dependencies, AdminScopeCheck reach) {
        this.dependencies = dependencies;
        this.reach = reach;
        this.windows = new RecoveryWindows(dependencies.metadata(), dependencies.buckets());
    }

    /** The name that means this bucket before and after its deletion. */
    static String exactName(Bucket bucket) {
        return new BucketName(
                        bucket.tenant(),
                        Bucket.deletedPrefix(bucket.resourceName())
                                + bucket.id().value())
                .toString();
    }

    /** The name that it has while it is not deleted. */
    static String liveName(Bucket bucket) {
        return new BucketName(bucket.tenant(), bucket.resourceName()).toString();
    }

    /** The existing bucket, or else the only deleted one. */
    Bucket named(AdminRequest request) throws AdminException, RequestException {
        List<Bucket> all = candidates(request);
        return only(all.stream().filter(Bucket::isLive).toList(), all);
    }

    /** The only bucket that is deleted or being deleted, or else the existing one. */
    Bucket deleted(AdminRequest request) throws AdminException, RequestException {
        List<Bucket> all = candidates(request);
        return only(
                all.stream().filter(one -> one.state() != Bucket.State.ACTIVE).toList(), all);
    }

    /** The bucket that had the name at a moment. */
    Bucket at(AdminRequest request, long micros) throws AdminException, RefusedException, RequestException {
        long millis = TimeUnit.MICROSECONDS.toMillis(micros);
        List<Bucket> all = candidates(request);
        List<Bucket> then = new ArrayList<>();
        for (Bucket one : all) {
            if (one.createdMillis() <= millis
                    && (one.isLive()
                            || millis
                                    <= windows.state(one.id())
                                            .windows()
                                            .getFirst()
                                            .state()
                                            .deletedMillis())) {
                then.add(one);
            }
        }
        return only(then, all);
    }

    BucketPast pastOf(Bucket bucket) throws RefusedException, RequestException {
        return BucketPast.read(windows, bucket, dependencies.clock());
    }

    static Bucket only(List<Bucket> fitting, List<Bucket> all) throws AdminException {
        List<Bucket> choice = fitting.isEmpty() ? all : fitting;
        if (choice.size() == 1) {
            return choice.getFirst();
        }
        String names = choice.stream()
                .sorted(Comparator.comparingLong(Bucket::createdMillis))
                .limit(NAMED_CANDIDATES)
                .map(one -> exactName(one) + " (created " + Times.text(one.createdMillis()) + ")")
                .collect(Collectors.joining(", "));
        throw new AdminException(
                409, "AmbiguousBucket", choice.size() + " buckets have had this name; name one of them: " + names);
    }

    /** Returns at least one. The deleted buckets of others are treated as missing. */
    List<Bucket> candidates(AdminRequest request) throws AdminException, RequestException {
        List<Bucket> allowed = new ArrayList<>();
        String refusal = "";
        for (Bucket one : withName(request)) {
            String why = refusal(request, one);
            if (why.isEmpty()) {
                allowed.add(one);
            } else if (one.isLive()
                    || one.owner().equals(request.caller().account().id())) {
                refusal = why;
            }
        }
        if (!allowed.isEmpty()) {
            return allowed;
        }
        if (!refusal.isEmpty()) {
            throw AdminException.denied(refusal);
        }
        // This explains the name of a view.
        new NamedBuckets(dependencies, reach).visible(request);
        throw NamedBuckets.missing(request);
    }

    private List<Bucket> withName(AdminRequest request) throws RequestException {
        BucketName asked = BucketName.parse(request.path("bucket"));
        List<String> tenants = asked.tenant().isEmpty()
                ? Stream.of("", request.caller().account().tenant()).distinct().toList()
                : List.of(asked.tenant());
        List<Bucket> found = new ArrayList<>();
        Matcher exact = WITH_ID.matcher(asked.name());
        if (exact.matches()) {
            dependencies
                    .buckets()
                    .findEvenDeleted(new BucketId(Long.parseLong(exact.group(1))))
                    .filter(one -> (one.isLive() ? one.asDeleted() : one).isNamed(asked.name()))
                    .ifPresent(found::add);
        } else {
            for (String tenant : tenants) {
                dependencies
                        .buckets()
                        .find(new BucketName(tenant, asked.name()))
                        .filter(one -> one.isNamed(asked.name()))
                        .ifPresent(found::add);
            }
            BucketsReply page = null;
            while (page == null || page.truncated()) {
                page = dependencies
                        .buckets()
                        .listWithDeleted(
                                null,
                                Bucket.deletedPrefix(asked.name()),
                                page == null ? "" : page.buckets().getLast().qualifiedName(),
                                Query.MAX_PAGE);
                found.addAll(page.buckets());
            }
        }
        return found.stream()
                .filter(one -> tenants.contains(one.tenant())
                        && one.state() != Bucket.State.CREATING
                        && !NamedBuckets.isHidden(request, one))
                .toList();
    }

    /** The reason why the caller may not do the route's action; empty if it may. A bucket policy cannot grant it, because a key with {@code s3:*} could write one. */
    String refusal(AdminRequest request, Bucket bucket) throws RequestException {
        if (request.scope() != Scope.CLUSTER
                && reach.owner(request, bucket.owner()).isEmpty()) {
            return "the bucket belongs to another account";
        }
        return refusal(request.caller(), request.scope(), request.route(), bucket);
    }

    /** The names of the routes that a caller who already sees the bucket may call on it. */
    List<String> openRoutes(Caller caller, Bucket bucket, List<Route> routes) throws RequestException {
        List<String> open = new ArrayList<>();
        for (Route route : routes) {
            Scope scope;
            try {
                scope = Scope.of(route, caller);
            } catch (AdminException | RequestException _) {
                continue;
            }
            boolean reaches = scope != Scope.ACCOUNT
                    || bucket.owner().equals(caller.account().id());
            if (reaches && refusal(caller, scope, route, bucket).isEmpty()) {
                open.add(route.name());
            }
        }
        return open;
    }

    private String refusal(Caller caller, Scope scope, Route route, Bucket bucket) throws RequestException {
        String action = route.access().action();
        Verdict verdict = caller.ownVerdict(action, bucket, null);
        if (scope != Scope.ACCOUNT) {
            return verdict.outcome() == Verdict.Outcome.EXPLICIT_DENY ? verdict.why() : "";
        }
        if (verdict.isAllowed()) {
            verdict = caller.verdictOn(bucket, null, action, dependencies.resources());
        }
        return verdict.isAllowed() ? "" : verdict.why();
    }

    /** Checks the name of a view or a new bucket by the rules of the bucket's account. */
    void checkName(Bucket beside, String name) throws RequestException {
        Optional<String> broken = BucketNames.brokenRule(
                name, dependencies.switches().ofAccountNow(beside.owner()).get(Switch.BUCKET_NAMING));
        if (broken.isPresent()) {
            throw new RequestException(RequestError.INVALID_BUCKET_NAME, "The new name is not valid. " + broken.get());
        }
    }
}
