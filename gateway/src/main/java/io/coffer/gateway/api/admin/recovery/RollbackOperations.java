package io.coffer.gateway.api.admin.recovery;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.recovery.KeyDifference.Kind;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.PublicBlocks;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.PlannedChange;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.RollbackPlan;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.RollbackStatus;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.recovery.LifecycleThreats;
import io.coffer.gateway.feature.recovery.Rollbacks;
import io.coffer.gateway.store.object.RecoveryWindows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Plans, starts, shows and cancels rollbacks. Thread-safe. */
final class RollbackOperations {
    private static final int PAGES_PER_PLAN = 20;
    private static final int EXAMPLES_PER_KIND = 3;
    private static final int MAX_KEY_BYTES = 1024;

    private final AdminParts parts;
    private final AdminScopeCheck reach;
    private final Rollbacks rollbacks;
    private final AccessCheck access;
    private final NewBuckets defaults;
    private final PlanTokens tokens;
    private final RecoverableBuckets buckets;
    private final RecoveryWindows windows;

    /** An order that has passed all checks. */
    private record Checked(BucketPast past, RollbackOrder order, List<String> disabledRules) {}

    RollbackOperations(
            AdminParts parts,
            AdminScopeCheck reach,
            Rollbacks rollbacks,
            AccessCheck access,
            NewBuckets defaults,
            Sealer sealer) {
        this.tokens = new PlanTokens(sealer);
        this.parts = parts;
        this.reach = reach;
        this.rollbacks = rollbacks;
        this.access = access;
        this.defaults = defaults;
        this.buckets = new RecoverableBuckets(parts, reach);
        this.windows = new RecoveryWindows(parts.metadata(), parts.buckets());
    }

    RollbackPlan plan(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Checked checked = read(request);
        Bucket bucket = checked.past().bucket();
        RollbackOrder order = checked.order();

        boolean withKeys = rights(request, bucket).seesKeys(order.prefix());
        if (request.scope() != Scope.CLUSTER) {
            request.charge(bucket, RequestClass.LIST);
        }
        Map<Kind, Long> counts = new EnumMap<>(Kind.class);
        List<PlannedChange> examples = new ArrayList<>();
        long bytes = 0;
        DifferencesPage page = tokens.open(request.optional("after"));
        int pages = 0;
        do {
            page = rollbacks.changes(bucket, order, page.nextKey(), page.below());
            for (KeyDifference one : page.differences()) {
                bytes += one.restoredBytes();
                if (counts.merge(one.kind(), 1L, Long::sum) <= EXAMPLES_PER_KIND && withKeys) {
                    examples.add(new PlannedChange(one.key(), RollbackRoutes.label(one.kind()), one.size()));
                }
            }
        } while (!page.nextKey().isEmpty() && ++pages < PAGES_PER_PLAN);
        return new RollbackPlan(
                bucket.qualifiedName(),
                RecoverableBuckets.exactName(bucket),
                Times.moment(order.momentMicros()),
                order.isInPlace() && bucket.state() != Bucket.State.ACTIVE,
                counts.getOrDefault(Kind.MISSING, 0L),
                counts.getOrDefault(Kind.CHANGED, 0L),
                counts.getOrDefault(Kind.ADDED, 0L),
                counts.getOrDefault(Kind.MISSING_VERSION, 0L),
                bytes,
                examples,
                checked.past().state().changedSince(order.momentMicros()),
                checked.disabledRules(),
                checked.past().warning(),
                tokens.after(page));
    }

    RollbackStatus start(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Checked checked = read(request);
        request.note("disabledRules", String.join(", ", checked.disabledRules()));
        return start(request, checked.past(), checked.order());
    }

    RollbackStatus undelete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        BucketPast past = buckets.pastOf(buckets.deleted(request));
        if (past.bucket().state() == Bucket.State.ACTIVE) {
            throw new AdminException(
                    409,
                    "BucketNotDeleted",
                    "the bucket exists; 'coffer admin bucket rollback' brings its objects back");
        }
        long moment = Math.min(past.history().openUntilMicros(), past.history().clockMicros());
        RollbackOrder order = new RollbackOrder(
                moment, "", false, 0, "", rights(request, past.bucket()).author(), false, true);
        check(request, past, order);
        request.note("to", Times.moment(moment));
        return start(request, past, order);
    }

    RollbackStatus show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return status(request, buckets.named(request));
    }

    RollbackStatus cancel(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = buckets.named(request);
        Rollback running =
                windows.state(bucket.id()).windows().getFirst().state().running();
        if (running == null) {
            throw new AdminException(404, "NoSuchRollback", "no rollback of the bucket is running");
        }
        if (running.order().isOfOperator() && request.scope() != Scope.CLUSTER) {
            throw AdminException.denied("an operator has started this rollback, and only an operator can cancel it");
        }
        if (running.order().momentMicros() < buckets.pastOf(bucket).earliestMicros()) {
            request.check().protect(Act.GIVE_UP_DATA, bucket, running.id());
        }
        return status(request, windows.change(new WindowCommand.CancelRollback(bucket.id(), running.id())));
    }

    private Checked read(AdminRequest request) throws AdminException, RefusedException, RequestException {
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
        boolean distrustsRules = !request.flag("keepLifecycle") && into.isEmpty() && hasSuspectRules(past, moment);
        List<String> rules =
                distrustsRules ? new LifecycleThreats(parts.buckets()).find(past.bucket(), prefix, oneKey) : List.of();
        RollbackOrder order = new RollbackOrder(
                moment, prefix, oneKey, 0, into, rights(request, past.bucket()).author(), !rules.isEmpty(), false);
        check(request, past, order);
        return new Checked(past, order, rules);
    }

    /** A rule deletes some time after it was added, so the moment before the losses is later than the change that has caused them. */
    private boolean hasSuspectRules(BucketPast past, long moment) throws RefusedException, RequestException {
        if (past.state().changedSince(moment).contains(WindowState.SettingChange.LIFECYCLE)) {
            return true;
        }
        long from = BucketActivity.minuteOf(moment);
        long to = BucketActivity.minuteOf(past.latestMicros()) + 1;
        return from < to
                && past.state().changedSince(past.earliestMicros()).contains(WindowState.SettingChange.LIFECYCLE)
                && windows.activity(past.bucket(), from, to, to - from).stream()
                        .anyMatch(one -> one.actor().equals(BucketActivity.LIFECYCLE) && one.lastLossMicros() > moment);
    }

    private void check(AdminRequest request, BucketPast past, RollbackOrder order)
            throws AdminException, RequestException {
        Bucket bucket = past.bucket();
        if (!order.isInPlace()) {
            buckets.checkName(bucket, order.intoName());
        }
        rights(request, bucket).require(order);
        if (!past.state().hasViewAt(order.momentMicros())) {
            past.require(order.momentMicros());
        }
        if (order.isInPlace() && bucket.isLive() && !past.hasWindow()) {
            throw new AdminException(
                    409,
                    "NoRecoveryWindow",
                    "the recovery window has ended, so this rollback could not be undone: set a window first, or roll back into a new bucket");
        }
        if (!order.isInPlace() && exists(bucket, order.intoName())) {
            throw RecoverableBuckets.taken(order.intoName());
        }
        if (order.isInPlace() && !bucket.isLive() && exists(bucket, bucket.resourceName())) {
            throw displaced(bucket);
        }
    }

    private boolean exists(Bucket beside, String name) throws RequestException {
        return parts.buckets()
                .find(new BucketName(beside.tenant(), name))
                .filter(found -> found.state() != Bucket.State.CREATING)
                .isPresent();
    }

    private RollbackStatus start(AdminRequest request, BucketPast past, RollbackOrder order)
            throws AdminException, RefusedException, RequestException {
        Bucket bucket = past.bucket();
        request.note("exactName", RecoverableBuckets.exactName(bucket));
        if (past.state().running() != null) {
            throw running();
        }
        Bucket target = order.isInPlace() ? null : createBeside(bucket, order.intoName());
        try {
            windows.change(new WindowCommand.StartRollback(bucket.id(), target == null ? order : order.into(target)));
        } catch (RefusedException e) {
            if (target != null) {
                parts.buckets().delete(target);
            }
            throw switch (e.refusal()) {
                case OUTSIDE_WINDOW -> buckets.pastOf(bucket).outside(order.momentMicros());
                case BUCKET_EXISTS -> displaced(bucket);
                case PRECONDITION_FAILED -> running();
                default -> AdminException.of(e);
            };
        }
        return status(request, bucket);
    }

    /** The new bucket has the protection and the profile settings of the old one, so that the objects stay in their sites and under their access mode. */
    private Bucket createBeside(Bucket bucket, String name) throws RequestException {
        BucketSettings settings = BucketSettings.UNSET
                .with(new BucketSetting.PublicAccess(PublicBlocks.EVERYTHING))
                .with(new BucketSetting.Encrypted(bucket.settings().encryption()))
                .withWindow(defaults.window(bucket.owner()));

        Bucket created = parts.buckets()
                .create(
                        new BucketName(bucket.tenant(), name),
                        bucket.anyCase(),
                        bucket.owner(),
                        bucket.region(),
                        bucket.policy(),
                        settings);
        try {
            parts.profiles().copy(bucket, created);
        } catch (RequestException e) {
            parts.buckets().delete(created);
            throw e;
        }
        return created;
    }

    private RollbackStatus status(AdminRequest request, Bucket bucket)
            throws AdminException, RefusedException, RequestException {
        WindowsReply.BucketWindow now = windows.state(bucket.id()).windows().getFirst();
        Rollback last = now.state().rollback();
        if (last == null) {
            throw new AdminException(404, "NoSuchRollback", "the bucket has never been rolled back");
        }
        return RollbackStatus.of(
                now.bucket(),
                last,
                rights(request, now.bucket()).seesKeys(last.order().prefix()));
    }

    private RollbackRights rights(AdminRequest request, Bucket bucket) throws AdminException, RequestException {
        return new RollbackRights(parts, reach, access, request, bucket);
    }

    private static AdminException running() {
        return new AdminException(
                409, "RollbackRunning", "a rollback of the bucket is running: wait for it, or cancel it");
    }

    private static AdminException displaced(Bucket deleted) {
        return new AdminException(
                409,
                "BucketAlreadyExists",
                "another bucket or a view has taken the name %s: delete it, or roll %s back into a new bucket"
                        .formatted(deleted.resourceName(), deleted.qualifiedName()));
    }
}
