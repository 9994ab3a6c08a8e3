package io.coffer.gateway.api.admin.recovery;

import static io.coffer.gateway.api.admin.recovery.RecoveryErrors.translated;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.recovery.RollbackDependencies;
import io.coffer.gateway.feature.recovery.Rollbacks;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The routes for rollbacks, and their answers. */
public final class RollbackRoutes {
    private static final Access ROLLING_BACK = Access.FULL.orOwn("admin:RollBackBucket");

    static final String KEEPS_DATES = "Whether restored objects have their earlier dates. False with newDates.";

    public record PlannedChange(
            String key,

            @Meaning("missing, changed, added, missing-version or altered.")
            String kind,

            long sizeBytes) {}

    public record RollbackPlan(
            String bucket,

            @Meaning("NAME~ID, which means this bucket whether it is deleted or not.")
            String exactName,

            String to,

            @Meaning("Whether the bucket is brought back first.")
            boolean undeletes,

            @Meaning("The deleted objects that return, or those that a new bucket receives.")
            long missing,

            @Meaning("The overwritten objects that get their old content.")
            long changed,

            @Meaning("The later objects that are deleted.") long added,

            @Meaning("The noncurrent versions and delete markers that return.")
            long missingVersions,

            @Meaning(
                    "The versions whose tags, ACL or metadata were changed in place, or whose lock was weakened. That is not rolled back.")
            long altered,

            long restoredBytes,

            @Meaning("Empty for a caller who may not list the keys.")
            List<PlannedChange> examples,

            @Meaning(
                    "The settings that were changed after the moment, and for a deleted bucket also within a window's length before it. They are not rolled back.")
            List<String> changedSettings,

            @Meaning("The lifecycle rules that are disabled first.")
            List<String> disabledRules,

            @Meaning(
                    "Whether a deleted bucket returns with public access blocked, because such a change may have made it public.")
            boolean blocksPublicAccess,

            @Meaning(KEEPS_DATES) boolean keepsDates,

            @Meaning(
                    "Whether later uploads are aborted, and later versions are removed when their locks end, as in a whole backup target.")
            boolean removesLaterVersions,

            @Meaning(
                    "Empty unless a wrong clock has misdated changes, a changed setting may have made the bucket public, or it was emptied before its deletion.")
            String warning,

            @Meaning("The value of after for the counts of the following keys; null if there are none.") @Nullable
            String next) {}

    public record RollbackStatus(
            String bucket,

            @Meaning("NAME~ID, which means this bucket whether it is deleted or not.")
            String exactName,

            @Meaning("running, done, cancelled or failed. One that is done may have left keys.")
            String state,

            @Meaning("It also identifies the rollback.") String started,
            String to,
            String prefix,
            String key,
            String into,

            @Meaning("The changes so far, without those of a step that was interrupted.")
            long changes,

            long restoredBytes,

            @Meaning("The keys that were left because clients wrote them during the rollback.")
            long overtaken,

            @Meaning("The first of them, for a caller who may list them.")
            List<String> overtakenKeys,

            @Meaning("The changes that could not be made, because their bytes cannot be read or a lock forbids them.")
            long failed,

            List<String> failedKeys,

            @Meaning("The versions that keep tags, an ACL, metadata or a weaker lock from after the moment.")
            long altered,

            List<String> alteredKeys,

            @Meaning("A rollback to this moment undoes this one. Empty for a new bucket, and before the first change.")
            String undoTo,

            @Meaning("The reason why it waits or has failed.")
            String problem,

            @Meaning(KEEPS_DATES) boolean keepsDates,

            @Meaning("Whether it disables lifecycle rules.") boolean disablesLifecycle,

            @Meaning("Whether it has blocked the bucket's public access.")
            boolean blocksPublicAccess,

            @Meaning("The part of its result that it has not checked; empty if it has restored no bytes.")
            String warning) {
        static RollbackStatus of(Bucket bucket, Rollback rollback, boolean withKeys) {
            RollbackOrder order = rollback.order();
            RollbackProgress done = rollback.progress();
            return new RollbackStatus(
                    bucket.qualifiedName(),
                    RecoverableBuckets.exactName(bucket),
                    label(rollback.state()),
                    Times.moment(rollback.id()),
                    Times.moment(order.momentMicros()),
                    order.oneKey() ? "" : order.prefix(),
                    order.oneKey() ? order.prefix() : "",
                    order.intoName(),
                    done.changes(),
                    done.bytes(),
                    done.overtaken().count(),
                    withKeys ? done.overtaken().examples() : List.of(),
                    done.failed().count(),
                    withKeys ? done.failed().examples() : List.of(),
                    done.alteredOrNone().count(),
                    withKeys ? done.alteredOrNone().examples() : List.of(),
                    done.undoMicros() == 0 ? "" : Times.moment(done.undoMicros()),
                    rollback.problem(),
                    order.keepsDates(),
                    order.disablesLifecycle(),
                    order.blocksPublicAccess(),
                    done.bytes() == 0
                            ? ""
                            : "None of the restored bytes are known to be damaged, but the rollback has not checked them by reading them.");
        }
    }

    private RollbackRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            Rollbacks rollbacks,
            AccessCheck access,
            NewBuckets defaults,
            DeliveryAccess delivery,
            Sealer sealer) {
        RollbackDependencies services = new RollbackDependencies(
                rollbacks,
                dependencies.metadata(),
                dependencies.buckets(),
                dependencies.protections(),
                access,
                dependencies.resources(),
                dependencies.profiles(),
                defaults,
                delivery,
                dependencies.clock());
        RollbackOperations operations = new RollbackOperations(dependencies, reach, services, sealer);
        Field[] scope = {
            Field.name(
                    "prefix",
                    "Only the keys that begin with this prefix. 404 NoSuchKey if none does, now or at the moment."),
            Field.name("key", "Only this key."),
            Field.name(
                    "into",
                    "The name of a new bucket for the objects of the moment. The bucket itself then stays as it is.")
        };
        Field[] choices = {
            Field.flag("keepLifecycle", "Disables no lifecycle rule, even if the rules were changed after the moment."),
            Field.flag("keepPublic", "Lets a deleted bucket return as public as it was at its deletion."),
            Field.flag("newDates", "Gives overwritten and hidden objects the date of the rollback.")
        };
        return List.of(
                Route.route(
                                "PlanRollback",
                                "POST buckets/{bucket}/rollback/plan",
                                ROLLING_BACK,
                                "Counts the changes of a rollback. A large bucket takes several calls, whose counts add up.")
                        .changingNothing()
                        .body(Field.name("to", "The moment, in RFC 3339. Only an undeletion has none."))
                        .body(Field.flag("undelete", "Plans the undeletion of the bucket."))
                        .body(scope)
                        .body(choices)
                        .body(Field.text("after", "The field next of the previous answer."))
                        .answers(RollbackPlan.class, translated(operations::plan)),
                Route.route(
                                "StartRollback",
                                "POST buckets/{bucket}/rollback",
                                ROLLING_BACK,
                                "Starts a rollback. 409 RollbackRunning if the bucket has one.")
                        .body(Field.name("to", "The moment, in RFC 3339.").needed())
                        .body(scope)
                        .body(choices)
                        .answers(RollbackStatus.class, translated(operations::start)),
                Route.route(
                                "GetRollback",
                                "GET buckets/{bucket}/rollback",
                                WindowRoutes.SHOWING,
                                "Shows the last rollback of a bucket. 404 NoSuchRollback.")
                        .answers(RollbackStatus.class, operations::show),
                Route.route(
                                "CancelRollback",
                                "DELETE buckets/{bucket}/rollback",
                                ROLLING_BACK,
                                "Stops the running rollback. Its changes stay.")
                        .answers(RollbackStatus.class, translated(operations::cancel)),
                Route.route(
                                "UndeleteBucket",
                                "POST buckets/{bucket}/undelete",
                                ROLLING_BACK,
                                "Brings a deleted bucket back with its settings, and starts a rollback to the moment before its deletion.")
                        .body(choices)
                        .answers(RollbackStatus.class, translated(operations::undelete)));
    }

    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
