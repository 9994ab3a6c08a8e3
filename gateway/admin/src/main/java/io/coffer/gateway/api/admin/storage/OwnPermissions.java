package io.coffer.gateway.api.admin.storage;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.auth.BucketAccess;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.IdentityAccess;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.policy.Prospects;
import io.coffer.gateway.core.policy.Resource;
import io.coffer.gateway.core.policy.S3Actions;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells which actions of S3 a page should offer to a caller. Each request is still decided for itself. Thread-safe. */
final class OwnPermissions {
    private static final Map<String, Switch<Boolean>> FEATURES = Map.of(
            "s3:ForceDeleteBucket",
            Switch.FORCE_DELETE,
            "s3:PutBucketLogging",
            Switch.LOGGING,
            "s3:PutBucketVersioning",
            Switch.VERSIONING,
            "s3:PutBucketWebsite",
            Switch.WEBSITE,
            "s3:PutObjectTagging",
            Switch.TAGGING,
            "s3:PutObjectVersionTagging",
            Switch.TAGGING);

    private final AdminDependencies dependencies;
    private final BucketAccess access;
    private final List<Route> routes;

    OwnPermissions(AdminDependencies dependencies, DeliveryDependencies delivery, List<Route> routes) {
        this.routes = routes;
        this.dependencies = dependencies;
        this.access = new BucketAccess(delivery.access(), dependencies.resources());
    }

    record S3Permissions(
            @Meaning(
                    "Such as s3:PutObject. Locks, quotas and conditions on headers or tags may still refuse a request.")
            List<String> actions,

            @Meaning("The admin routes that the caller's role or policies open for this bucket as a whole.")
            List<String> routes) {}

    Route route() {
        return Route.route(
                        "GetOwnPermissions",
                        "GET own-permissions",
                        Access.SIGNED,
                        "Lists the actions of S3 that are not certain to be refused to the caller.")
                .query(
                        Field.text("bucket", "Default: a new bucket."),
                        Field.text(
                                "key", "An object, or a folder with its final slash. Default: the top of the bucket."),
                        Field.flag(
                                "subfolders",
                                "Also counts the objects in the folder's subfolders, or without a bucket those of any bucket."))
                .answers(S3Permissions.class, this::show);
    }

    private S3Permissions show(AdminRequest request) throws AdminException, RequestException {
        Caller caller = request.caller();
        String name = request.parameter("bucket");
        String key = request.parameter("key");
        if (name.length() > Keys.MAX_BYTES || key.length() > Keys.MAX_BYTES) {
            throw AdminException.invalid("'bucket' and 'key' have at most " + Keys.MAX_BYTES + " characters");
        }
        Bucket bucket = name.isEmpty() ? null : known(request, name);
        Prospects prospects = new Prospects(
                caller.identity().principal(),
                caller.identity().rights(),
                caller.facts(),
                bucket == null ? null : dependencies.resources().policy(bucket),
                bucket == null ? caller.account().id() : bucket.owner());
        Resource.InS3 object = bucket == null
                ? new Resource.InS3(name, key)
                : Resource.InS3.of(bucket, key, caller.account().tenant());
        Set<Resource> objects = key.isEmpty() || key.endsWith("/")
                ? prospects.objectsIn(object, request.switchedOn("subfolders"))
                : Set.of(object);
        if (name.isEmpty() && request.switchedOn("subfolders")) {
            objects = prospects.objectsAnywhere();
        }
        Set<Resource> buckets = name.isEmpty()
                ? prospects.newBuckets()
                : Set.of(new Resource.InS3(object.bucket(), null, object.anyCase()));
        Switches switches = bucket == null
                ? dependencies.switches().ofAccount(caller.account().id())
                : dependencies.resources().switches(bucket);
        boolean onlyReads = dependencies.identities().safeguards().lacksSecondFactor(caller.identity());
        List<String> actions = new ArrayList<>();
        for (String action : S3Actions.all()) {
            Set<Resource> samples = switch (Objects.requireNonNull(S3Actions.scope(action))) {
                case SERVICE -> Set.of(Resource.InS3.ALL_BUCKETS);
                case BUCKET -> buckets;
                case OBJECT -> objects;
            };
            boolean offered = isOffered(action, switches, bucket) && (!onlyReads || S3Actions.onlyReads(action));
            if (offered
                    && (prospects.mayAllow(action, samples)
                            || (bucket != null && access.allowsWithoutPolicy(request.signed(), action, bucket)))) {
                actions.add(action);
            }
        }
        List<String> open = new ArrayList<>();
        for (Route route : routes) {
            if (!name.isEmpty() && route.pattern().contains("{bucket}") && opens(route, caller, bucket)) {
                open.add(route.name());
            }
        }
        return new S3Permissions(actions, open);
    }

    private boolean opens(Route route, Caller caller, @Nullable Bucket bucket) throws RequestException {
        String action = route.access().action();
        try {
            return Scope.of(route, caller) != Scope.ACCOUNT
                    || action.isEmpty()
                    || (bucket != null
                            && bucket.owner().equals(caller.account().id())
                            && caller.verdictOn(bucket, null, action, dependencies.resources())
                                    .isAllowed());
        } catch (AdminException _) {
            return false;
        }
    }

    /** Another account's bucket counts as missing unless the caller oversees it or can work in it, so that strangers learn nothing about its policy. */
    private @Nullable Bucket known(AdminRequest request, String name) throws RequestException {
        Account account = request.caller().account();
        Bucket bucket = dependencies.resources().bucket(name, account.tenant());
        return bucket != null
                        && (bucket.owner().equals(account.id())
                                || oversees(request.caller(), bucket)
                                || !access.prefixes(request.signed(), bucket).isEmpty())
                ? bucket
                : null;
    }

    private boolean oversees(Caller caller, Bucket bucket) throws RequestException {
        return caller.operator().isOfCluster()
                || dependencies
                        .identities()
                        .tenants()
                        .findAccount(bucket.owner().value())
                        .filter(owner -> IdentityAccess.administers(caller, owner))
                        .isPresent();
    }

    private static boolean isOffered(String action, Switches switches, @Nullable Bucket bucket) {
        Switch<Boolean> feature = FEATURES.get(action);
        return switch (action) {
            case "s3:PutLifecycleConfiguration" -> switches.get(Switch.LIFECYCLE) != Choices.LifecycleRules.OFF;
            case "s3:PutBucketObjectLockConfiguration" ->
                switches.get(Switch.OBJECT_LOCK)
                        || (bucket != null
                                && bucket.settings().partition().lock().enabled());
            default -> feature == null || switches.get(feature);
        };
    }
}
