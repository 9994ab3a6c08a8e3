package io.coffer.gateway.api.admin.storage;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.DeliveryDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.rewrap.KeyRewraps;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.tier.Tiers;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes for what is stored, and how. Only FULL operators change the key store, which decides who can read encrypted objects. */
public final class StorageRoutes {
    private StorageRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            ObjectService objects,
            KeyStore keys,
            KeyRewraps rewraps,
            DeliveryDependencies delivery,
            Tiers tiers,
            ClusterHealth health,
            List<Route> all) {
        Supplier<BucketSurvey> surveys = () -> new BucketSurvey(dependencies, delivery.openness(), keys);
        return Stream.of(
                        buckets(new BucketOperations(dependencies, reach, surveys, delivery.access())),
                        own(new OwnBuckets(dependencies, delivery, surveys), new BucketChoices(dependencies)),
                        new SizeRoutes(dependencies, reach, objects, delivery).all(),
                        new WebsiteRoutes(dependencies, reach, objects, delivery).all(),
                        new ConversionRoutes(dependencies, reach, tiers).all(),
                        List.of(new OwnPermissions(dependencies, delivery, all).route()),
                        protection(
                                new ProtectionOperations(dependencies, reach, tiers),
                                new PlanOperations(dependencies.protections(), dependencies.disks(), health)),
                        keyStore(new MasterKeyOperations(reach, keys, rewraps)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> buckets(BucketOperations buckets) {
        Field[] narrowing = {
            Field.text("prefix", "Only buckets whose names begin with this prefix."),
            Field.name("account", "Only the buckets of this account."),
            Field.name("tenant", "Only the buckets of this tenant, by account and name.")
        };
        return List.of(
                route(
                                "ListBuckets",
                                "GET buckets",
                                READ_ONLY.orTenantAdmin(),
                                "Lists the buckets by name, or for a tenant's administrator by account and name.")
                        .paged()
                        .query(narrowing)
                        .query(
                                Field.flag(
                                        "misnamed",
                                        "Only buckets whose names break the rules that now apply to their owners. A page may be empty before the last."))
                        .lists(BucketJson.ListedBucket.class, buckets::list),
                route("GetUsage", "GET usage", READ_ONLY.orTenantAdmin(), "Lists the usage of each bucket.")
                        .paged()
                        .query(narrowing)
                        .query(Field.flag("status", "Adds the main settings and the quota of each bucket."))
                        .lists(BucketJson.BucketUsage.class, buckets::usage),
                route(
                                "DeleteBucket",
                                "DELETE buckets/{bucket}",
                                FULL.orTenantAdmin(),
                                "Deletes a bucket of any account. 409 BucketNotEmpty without force. Returns the purge while one is running.")
                        .query(Field.flag(
                                "force", "Also deletes its contents in the background, except for locked versions."))
                        .mayAnswer(BucketJson.ListedPurge.class, buckets::delete),
                route(
                                "ListPurges",
                                "GET purges",
                                READ_ONLY.orTenantAdmin(),
                                "Lists the buckets that are being deleted with their contents.")
                        .lists(BucketJson.ListedPurge.class, buckets::purges));
    }

    private static List<Route> own(OwnBuckets buckets, BucketChoices choices) {
        return List.of(
                route(
                                "ListOwnBuckets",
                                "GET own-buckets",
                                SIGNED,
                                "Lists the buckets of the caller's account that it may see or use through S3, with the prefixes that are open to it.")
                        .paged()
                        .query(
                                Field.text("prefix", "Only buckets whose names begin with this prefix."),
                                Field.text("contains", "Only buckets whose names contain this text, in any case."),
                                Field.flag(
                                        "usage",
                                        "Adds the status, and the usage where the caller may list the whole bucket."))
                        .lists(OwnBuckets.OwnBucket.class, buckets::list),
                route(
                                "GetBucketOptions",
                                "GET bucket-options",
                                SIGNED,
                                "Shows the naming rules, features, regions and protection policies for new buckets of the caller's account.")
                        .answers(BucketChoices.BucketOptions.class, choices::show));
    }

    private static List<Route> protection(ProtectionOperations protection, PlanOperations plans) {
        Field[] definition = {
            Field.name("large", "The scheme of large objects, such as ec-4+2 or uk:3,us:2:async."),
            Field.name("small", "The scheme of small objects."),
            Field.name("smallBelow", "The size below which an object is small."),
            Field.name("largeClass", "The class of the disks for large objects; default if it is left out."),
            Field.name(
                    "smallClass",
                    "The class of the disks for small objects; that of the large ones if it is left out."),
            Field.name("across", "The failure domain across which members are spread."),
            Field.name("sites", "A comma-separated list of the sites that may store its objects."),
            Field.name(
                    "onSiteLoss",
                    "For a scheme for each site: whether writes stop (the default) or continue while a site is absent.")
        };
        Field account = Field.name("account", "The default of this account, and not of the cluster.");
        return List.of(
                route(
                                "ListProtectionPolicies",
                                "GET protection/policies",
                                READ_ONLY,
                                "Lists the configured scheme, the defined policies, and the schemes that buckets or defaults have named.")
                        .lists(ProtectionOperations.ListedProtection.class, protection::list),
                route(
                                "CreateProtectionPolicy",
                                "POST protection/policies",
                                OPERATIONS,
                                "Defines a protection policy. 409 PolicyExists if the name has another definition, 409 ClusterTooSmall with the shortfall.")
                        .body(Field.name("name", "The name of the policy.").needed())
                        .body(definition)
                        .answers(ProtectionOperations.ListedProtection.class, protection::create),
                route(
                                "GetProtectionPolicy",
                                "GET protection/policies/{policy}",
                                READ_ONLY,
                                "Shows a protection policy. Write the + of a scheme as %2B.")
                        .answers(ProtectionOperations.ListedProtection.class, protection::show),
                route(
                                "DeleteProtectionPolicy",
                                "DELETE protection/policies/{policy}",
                                OPERATIONS,
                                "Deletes a protection policy. 409 PolicyInUse while a bucket, a default or the configuration names it.")
                        .does(protection::delete),
                route(
                                "GetProtectionPlan",
                                "GET protection/policies/{policy}/plan",
                                READ_ONLY,
                                "Shows the capacity and fault tolerance of a protection policy in this cluster.")
                        .answers(PlanOperations.Plan.class, plans::ofName),
                route(
                                "PlanProtection",
                                "POST protection/plan",
                                READ_ONLY,
                                "Shows the capacity and fault tolerance of a protection policy without defining it.")
                        .changingNothing()
                        .body(Field.name("name", "It is ignored."))
                        .body(definition)
                        .answers(PlanOperations.Plan.class, plans::ofDefinition),
                route(
                                "GetDefaultProtection",
                                "GET protection/default",
                                READ_ONLY,
                                "Shows the default protection policies of new buckets.")
                        .answers(ProtectionOperations.Defaults.class, protection::defaults),
                route(
                                "PutDefaultProtection",
                                "PUT protection/default",
                                OPERATIONS,
                                "Sets the protection policy of new buckets.")
                        .body(
                                Field.name("policy", "A protection policy or a scheme.")
                                        .needed(),
                                account)
                        .takingRevision()
                        .does(protection::setDefault),
                route(
                                "DeleteDefaultProtection",
                                "DELETE protection/default",
                                OPERATIONS,
                                "Removes a default protection policy.")
                        .query(account)
                        .does(protection::unsetDefault));
    }

    private static List<Route> keyStore(MasterKeyOperations keys) {
        return List.of(
                route(
                                "ListMasterKeys",
                                "GET kms/keys",
                                READ_ONLY,
                                "Lists the keys of the key store, without their material.")
                        .answers(MasterKeyOperations.MasterKeys.class, keys::list),
                route(
                                "CreateMasterKey",
                                "POST kms/keys",
                                FULL,
                                "Creates a key in the key store. 409 NoRootKey where none is configured.")
                        .body(
                                Field.name("alias", "Another name for it."),
                                Field.text("description", "A text for human readers."),
                                Field.name("account", "Its owner. Default: the caller's account."))
                        .answers(MasterKeyOperations.ListedMasterKey.class, keys::create),
                route("RotateMasterKey", "POST kms/keys/{keyId}/rotate", FULL, "Adds a new version to a key.")
                        .answers(MasterKeyOperations.ListedMasterKey.class, keys::rotate),
                route(
                                "ShareMasterKey",
                                "POST kms/keys/{keyId}/share",
                                FULL,
                                "Replaces the list of other accounts that may use a key. 409 BuiltInKey for the key of SSE-S3.")
                        .body(Field.name(
                                "users", "Accounts with commas between them, every-account, anybody, or nothing."))
                        .takingRevision()
                        .answers(MasterKeyOperations.ListedMasterKey.class, keys::share),
                route("EnableMasterKey", "POST kms/keys/{keyId}/enable", FULL, "Enables a key.")
                        .does(keys::enable),
                route(
                                "DisableMasterKey",
                                "POST kms/keys/{keyId}/disable",
                                FULL,
                                "Disables a key, which makes its objects unreadable within a second. 409 BuiltInKey for built-in keys.")
                        .does(keys::disable),
                route(
                                "RewrapDataKeys",
                                "POST kms/keys/{keyId}/rewrap",
                                FULL,
                                "Starts to rewrap the data keys that use earlier versions of a key. 400 for a key that is disabled or has one version.")
                        .answers(MasterKeyOperations.Rewrap.class, keys::rewrapData),
                route("ListRewraps", "GET kms/rewraps", READ_ONLY, "Shows the progress of rewrapping data keys.")
                        .lists(MasterKeyOperations.Rewrap.class, keys::rewraps),
                route(
                                "RewrapMasterKeys",
                                "POST kms/rewrap",
                                FULL,
                                "Wraps all keys with the current encryption key. 503 RootKeyUnavailable while a gateway lacks it or Vault does not answer.")
                        .answers(MasterKeyOperations.Rewrapped.class, keys::rewrap));
    }
}
