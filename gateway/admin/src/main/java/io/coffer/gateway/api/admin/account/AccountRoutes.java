package io.coffer.gateway.api.admin.account;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.usage.UsageReports;
import java.util.List;
import java.util.stream.Stream;

/** The routes for tenants and accounts. */
public final class AccountRoutes {
    private static final Access SEE = READ_ONLY.orTenantAdmin();
    private static final Access MANAGE = FULL.orTenantAdmin();
    private static final Field DETAILS =
            Field.flag("details", "Adds sizes and quotas, unless a policy denies them or they cannot be read.");

    private AccountRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            Federation federation,
            NewBuckets newBuckets,
            Quotas quotas,
            UsageReports usage) {
        Holdings holdings = new Holdings(dependencies, quotas, usage);
        return Stream.of(
                        tenants(new TenantOperations(dependencies, reach, holdings)),
                        accounts(new AccountOperations(dependencies, reach, federation, holdings)),
                        accountSettings(
                                new AccountBlockOperations(reach, dependencies),
                                new AccountOwnershipOperations(reach, newBuckets)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> tenants(TenantOperations tenants) {
        return List.of(
                route("ListTenants", "GET tenants", SEE, "Lists the tenants by name.")
                        .paged()
                        .query(DETAILS)
                        .lists(TenantOperations.ListedTenant.class, tenants::list),
                route("CreateTenant", "POST tenants", FULL, "Creates a tenant.")
                        .body(
                                Field.name("name", "The name of the tenant.").needed(),
                                Field.text("description", "A text for human readers."))
                        .answers(TenantOperations.ListedTenant.class, tenants::create),
                route("GetTenant", "GET tenants/{tenant}", SEE, "Shows a tenant.")
                        .answers(TenantOperations.ListedTenant.class, tenants::show),
                route(
                                "DisableTenant",
                                "POST tenants/{tenant}/disable",
                                FULL,
                                "Refuses all keys of its accounts, and closes their buckets to everybody, within two seconds.")
                        .does(tenants::disable),
                route("EnableTenant", "POST tenants/{tenant}/enable", FULL, "Enables a tenant.")
                        .does(tenants::enable),
                route(
                                "DeleteTenant",
                                "DELETE tenants/{tenant}",
                                FULL,
                                "Deletes a tenant. 409 DeleteConflict while it has accounts.")
                        .does(tenants::delete));
    }

    private static List<Route> accounts(AccountOperations accounts) {
        return List.of(
                route(
                                "ListAccounts",
                                "GET accounts",
                                SEE,
                                "Lists the accounts by name. Without limit and after, there is only one page.")
                        .paged()
                        .query(Field.name("tenant", "Only the accounts of this tenant."), DETAILS)
                        .lists(AccountJson.ListedAccount.class, accounts::list),
                route(
                                "CreateAccount",
                                "POST accounts",
                                MANAGE,
                                "Creates an account. 409 AccountExists if any tenant has one of that name.")
                        .body(
                                Field.name("name", "1 to 64 letters, digits and _.@+-")
                                        .needed(),
                                Field.text("email", "An e-mail address, by which grants can name the account."),
                                Field.name("tenant", "Default: none, or that of a tenant's administrator."))
                        .answers(AccountJson.CreatedAccount.class, accounts::create),
                route("GetAccount", "GET accounts/{account}", SEE, "Shows an account.")
                        .answers(AccountJson.ListedAccount.class, accounts::show),
                route(
                                "DisableAccount",
                                "POST accounts/{account}/disable",
                                MANAGE,
                                "Refuses all its keys and those of its users, and closes its buckets to everybody, within two seconds.")
                        .does(accounts::disable),
                route(
                                "EnableAccount",
                                "POST accounts/{account}/enable",
                                MANAGE,
                                "Enables an account. 403 for a tenant's administrator if an operator has disabled the account.")
                        .does(accounts::enable),
                route(
                                "MoveAccount",
                                "PUT accounts/{account}/tenant",
                                FULL,
                                "Moves an account into a tenant. 409 HasAdministrators while one of its users administers a tenant.")
                        .body(Field.name("tenant", "Empty for none.").needed())
                        .does(accounts::move),
                route(
                                "DeleteAccount",
                                "DELETE accounts/{account}",
                                MANAGE,
                                "Deletes an account and its keys. 409 AccountNotEmpty while it owns a bucket or, without force, has users, groups, roles or policies.")
                        .query(Field.flag(
                                "force", "Also deletes its users, groups, roles, policies and identity providers."))
                        .does(accounts::delete));
    }

    private static List<Route> accountSettings(AccountBlockOperations blocks, AccountOwnershipOperations ownerships) {
        String block = " accounts/{account}/public-access-block";
        return List.of(
                route(
                                "GetAccountBlock",
                                "GET" + block,
                                SEE,
                                "Shows the public-access block of an account, which covers all its buckets.")
                        .answers(AccountJson.AccountBlock.class, blocks::get),
                route(
                                "PutAccountBlock",
                                "PUT" + block,
                                MANAGE,
                                "Sets the public-access block of an account within a second. Omitted flags are false.")
                        .body(
                                Field.flag("blockPublicAcls", "As in S3."),
                                Field.flag("ignorePublicAcls", "As in S3."),
                                Field.flag("blockPublicPolicy", "As in S3."),
                                Field.flag("restrictPublicBuckets", "As in S3."))
                        .takingRevision()
                        .does(blocks::put),
                route("DeleteAccountBlock", "DELETE" + block, MANAGE, "Removes the public-access block of an account.")
                        .takingRevision()
                        .does(blocks::delete),
                route(
                                "GetAccountOwnership",
                                "GET accounts/{account}/ownership",
                                SEE,
                                "Shows the object ownership of an account's new buckets.")
                        .answers(AccountOwnershipOperations.AccountOwnership.class, ownerships::get),
                route(
                                "PutAccountOwnership",
                                "PUT accounts/{account}/ownership",
                                MANAGE,
                                "Sets the default object ownership of an account's new buckets.")
                        .body(Field.name(
                                        "ownership",
                                        "ObjectWriter, BucketOwnerPreferred, BucketOwnerEnforced, or default for the gateways' s3.ownership.")
                                .needed())
                        .does(ownerships::put));
    }
}
