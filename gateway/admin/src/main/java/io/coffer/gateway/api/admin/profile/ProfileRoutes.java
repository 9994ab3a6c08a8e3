package io.coffer.gateway.api.admin.profile;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.account.Account;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The routes for profiles and switches. A level is changed by those who stand above it; only a bucket is changed by its own account. */
public final class ProfileRoutes {
    private static final Field SWITCHES =
            Field.texts("switches", "Profile settings by name, such as {\"s3.checksums\": \"ignore\"}.");

    private ProfileRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach) {
        NamedBuckets buckets = new NamedBuckets(dependencies, reach);
        ProfileChanges changes = dependencies.profiles();
        return Stream.of(
                        definitions(new ProfileOperations(changes.own())),
                        level("Cluster", "profile", READ_ONLY, FULL, new LevelOperations(changes, _ -> Holder.CLUSTER)),
                        level(
                                "Tenant",
                                "tenants/{tenant}/profile",
                                READ_ONLY.orTenantAdmin(),
                                FULL,
                                new LevelOperations(
                                        changes,
                                        request -> new Holder.OfTenant(reach.tenant(request, request.path("tenant"))))),
                        level(
                                "Account",
                                "accounts/{account}/profile",
                                READ_ONLY.orOwn("iam:GetAccountSummary"),
                                FULL.orTenantAdmin(),
                                new LevelOperations(changes, request -> account(request, reach))),
                        level(
                                "Bucket",
                                "buckets/{bucket}/profile",
                                READ_ONLY.orOwn("s3:GetBucketPolicy"),
                                FULL.orOwn("s3:PutBucketPolicy"),
                                new LevelOperations(changes, request -> new Holder.OfBucket(buckets.allowed(request)))))
                .flatMap(List::stream)
                .toList();
    }

    private static Holder account(AdminRequest request, AdminScopeCheck reach) throws AdminException, RequestException {
        Account account = reach.account(request);
        if (request.scope() == Scope.ACCOUNT) {
            reach.require(request, account, "*", null);
        }
        return new Holder.OfAccount(account.id());
    }

    private static List<Route> definitions(ProfileOperations profiles) {
        return List.of(
                route(
                                "ListSwitches",
                                "GET switches",
                                SIGNED,
                                "Lists all profile settings (switches) with their values and meanings.")
                        .lists(ProfileOperations.ListedSwitch.class, _ -> ProfileOperations.switches()),
                route(
                                "ListProfiles",
                                "GET profiles",
                                READ_ONLY.orTenantAdmin(),
                                "Lists the newest version of each profile that is not retired. A tenant's administrator sees the built-in ones and those that apply to its account.")
                        .lists(ProfileOperations.ListedProfile.class, profiles::list),
                route(
                                "GetProfile",
                                "GET profiles/{profile}",
                                READ_ONLY.orTenantAdmin(),
                                "Shows the newest version of a profile, or a given one such as nhn@1.")
                        .answers(ProfileOperations.ListedProfile.class, profiles::show),
                route(
                                "PutProfile",
                                "PUT profiles/{profile}",
                                FULL,
                                "Defines the next version of a profile. Levels that name it without a version follow.")
                        .body(Field.name("from", "A profile whose present values it begins with."), SWITCHES)
                        .takingRevision()
                        .answers(ProfileOperations.ListedProfile.class, profiles::define),
                route(
                                "RetireProfile",
                                "DELETE profiles/{profile}",
                                FULL,
                                "Retires a profile, which prevents new uses and leaves existing ones.")
                        .does(profiles::retire));
    }

    private static List<Route> level(String level, String path, Access see, Access change, LevelOperations operations) {
        String noun = level.equals("Cluster") ? "the cluster" : "one " + level.toLowerCase(Locale.ROOT);
        return List.of(
                route(
                                "Get" + level + "Profile",
                                "GET " + path,
                                see,
                                "Shows the profile and the settings of " + noun + ", with the origin of each value.")
                        .answers(LevelOperations.LevelSwitches.class, operations::show),
                route(
                                "Put" + level + "Profile",
                                "PUT " + path,
                                change,
                                "Replaces the profile and all settings of " + noun + ".")
                        .body(Field.name("profile", "Its name, with or without a version."), SWITCHES)
                        .answers(LevelOperations.LevelSwitches.class, operations::replace),
                route(
                                "Patch" + level + "Profile",
                                "PATCH " + path,
                                change,
                                "Changes the profile or some settings of " + noun + ", and leaves the others.")
                        .body(
                                Field.name(
                                        "profile",
                                        "Its name, with or without a version. Empty takes the profile away."),
                                SWITCHES,
                                Field.name(
                                        "unset", "A comma-separated list of the settings to remove from this level."))
                        .takingRevision()
                        .answers(LevelOperations.LevelSwitches.class, operations::change));
    }
}
