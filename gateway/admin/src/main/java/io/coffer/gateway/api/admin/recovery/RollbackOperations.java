package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.KeyDifference.Kind;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.PlannedChange;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.RollbackPlan;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.RollbackStatus;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.recovery.Abandonments;
import io.coffer.gateway.feature.recovery.BucketPast;
import io.coffer.gateway.feature.recovery.RecoveryException;
import io.coffer.gateway.feature.recovery.Requester;
import io.coffer.gateway.feature.recovery.RollbackDependencies;
import io.coffer.gateway.feature.recovery.RollbackOrders;
import io.coffer.gateway.feature.recovery.RollbackPlanner;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Rollbacks and undeletions in the admin interface. Thread-safe. */
final class RollbackOperations {
    private static final int MAX_KEY_BYTES = 1024;

    private final AdminScopeCheck reach;
    private final RollbackDependencies dependencies;
    private final RollbackOrders orders;
    private final PlanTokens tokens;
    private final RecoverableBuckets buckets;
    private final RecoveryWindows windows;

    /** An order that has passed all checks. */
    private record Checked(RollbackPlanner planner, BucketPast past, RollbackOrder order, List<String> disabledRules) {}

    RollbackOperations(
            AdminDependencies admin, AdminScopeCheck reach, RollbackDependencies dependencies, Sealer sealer) {
        this.reach = reach;
        this.dependencies = dependencies;
        this.orders = new RollbackOrders(dependencies);
        this.tokens = new PlanTokens(sealer);
        this.buckets = new RecoverableBuckets(admin, reach);
        this.windows = new RecoveryWindows(admin.metadata(), admin.buckets());
    }

    RollbackPlan plan(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        boolean undeletes = request.flag("undelete");
        if (undeletes && Stream.of("to", "prefix", "key", "into").anyMatch(request::has)) {
            throw AdminException.invalid("an undeletion takes neither 'to', 'prefix', 'key' nor 'into'");
        }
        Checked checked = undeletes ? readUndeletion(request) : read(request);
        Bucket bucket = checked.past().bucket();
        RollbackOrder order = checked.order();

        boolean withKeys = checked.planner().seesKeys(order);
        if (request.scope() != Scope.CLUSTER) {
            request.charge(bucket, RequestClass.LIST);
        }
        RollbackPlanner.Preview preview =
                checked.planner().preview(order, tokens.open(request.optional("after")), withKeys);
        return new RollbackPlan(
                bucket.qualifiedName(),
                RecoverableBuckets.exactName(bucket),
                Times.moment(order.momentMicros()),
                order.isInPlace() && bucket.state() != Bucket.State.ACTIVE,
                preview.count(Kind.MISSING),
                preview.count(Kind.CHANGED),
                preview.count(Kind.ADDED),
                preview.count(Kind.MISSING_VERSION),
                preview.count(Kind.ALTERED),
                preview.restoredBytes(),
                preview.examples().stream()
                        .map(one -> new PlannedChange(one.key(), RollbackRoutes.label(one.kind()), one.size()))
                        .toList(),
                preview.changedSettings(),
                checked.disabledRules(),
                order.blocksPublicAccess(),
                order.keepsDates(),
                Abandonments.follow(bucket, order),
                preview.warning(),
                tokens.after(preview.last()));
    }

    RollbackStatus start(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        return start(request, read(request));
    }

    RollbackStatus undelete(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        Checked checked = readUndeletion(request);
        request.note("to", Times.moment(checked.order().momentMicros()));
        return start(request, checked);
    }

    RollbackStatus show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return status(request, buckets.named(request));
    }

    RollbackStatus cancel(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        Bucket bucket = buckets.named(request);
        Bucket stopped = orders.cancel(bucket, request.scope() == Scope.CLUSTER, request.check());
        return status(request, stopped);
    }

    private Checked read(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        long moment = Times.moment("to", request.required("to"));
        // An empty key or name must not turn into a rollback of the whole bucket.
        boolean oneKey = request.has("key");
        String prefix = oneKey ? request.required("key") : request.optional("prefix");
        String into = request.has("into") ? request.required("into") : "";
        if (oneKey && !request.optional("prefix").isEmpty()) {
            throw AdminException.invalid("give either 'prefix' or 'key'");
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(prefix)
                || prefix.getBytes(StandardCharsets.UTF_8).length > MAX_KEY_BYTES) {
            throw AdminException.invalid("a key or prefix has at most " + MAX_KEY_BYTES + " bytes of valid UTF-8");
        }
        BucketPast past = buckets.pastOf(buckets.at(request, moment));
        Checked checked = guarded(
                request, past, new RollbackOrder(moment, prefix, oneKey, 0, into, "", false, false, false, false));
        checked.planner().requireMatch(checked.order());
        return checked;
    }

    private Checked readUndeletion(AdminRequest request)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        BucketPast past = buckets.pastOf(buckets.deleted(request));
        return guarded(request, past, RollbackPlanner.undeletion(past));
    }

    /** Checks the scope of an order, and completes it with its author and the guards that the request does not waive. */
    private Checked guarded(AdminRequest request, BucketPast past, RollbackOrder scope)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        if (!scope.isInPlace()) {
            buckets.checkName(past.bucket(), scope.intoName());
        }
        RollbackPlanner planner = new RollbackPlanner(dependencies, requester(request, past.bucket()), past);
        planner.check(scope);
        List<String> rules =
                scope.isInPlace() && !request.flag("keepLifecycle") ? planner.rulesToDisable(scope) : List.of();
        boolean blocks = scope.isInPlace() && !request.flag("keepPublic") && planner.blocksPublicAccess(scope);
        RollbackOrder order = new RollbackOrder(
                scope.momentMicros(),
                scope.prefix(),
                scope.oneKey(),
                0,
                scope.intoName(),
                planner.author(),
                !rules.isEmpty(),
                scope.undeletes(),
                !request.flag("newDates"),
                blocks);
        return new Checked(planner, past, order, rules);
    }

    private RollbackStatus start(AdminRequest request, Checked checked)
            throws AdminException, RecoveryException, RefusedException, RequestException {
        BucketPast past = checked.past();
        RollbackOrder order = checked.order();
        Bucket bucket = past.bucket();
        request.note("disabledRules", String.join(", ", checked.disabledRules()));
        request.note("exactName", RecoverableBuckets.exactName(bucket));
        orders.start(past, order);
        return status(request, bucket);
    }

    private RollbackStatus status(AdminRequest request, Bucket bucket)
            throws AdminException, RefusedException, RequestException {
        WindowsReply.BucketWindow now = windows.state(bucket.id()).windows().getFirst();
        Rollback last = now.state().rollback();
        if (last == null) {
            throw new AdminException(404, "NoSuchRollback", "the bucket has never been rolled back");
        }
        return RollbackStatus.of(
                now.bucket(), last, orders.seesKeys(requester(request, now.bucket()), now.bucket(), last.order()));
    }

    private Requester requester(AdminRequest request, Bucket bucket) throws AdminException, RequestException {
        return new Requester(
                request.caller(),
                request.signed(),
                request.scope() == Scope.CLUSTER,
                request.scope() == Scope.TENANT
                        ? reach.account(request, bucket.owner().value())
                        : null);
    }
}
