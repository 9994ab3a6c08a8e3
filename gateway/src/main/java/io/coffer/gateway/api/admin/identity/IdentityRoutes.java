package io.coffer.gateway.api.admin.identity;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.settings.NewBuckets;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.usage.UsageReports;
import java.util.List;
import java.util.stream.Stream;

/** The routes for tenants, accounts and keys, and for questions about rights. {@link EntityRoutes} has those for what is inside an account. */
public final class IdentityRoutes {
    private static final Access SEE = READ_ONLY.orTenantAdmin();
    private static final Access MANAGE = FULL.orTenantAdmin();
    private static final Field DETAILS =
            Field.flag("details", "Adds sizes and quotas, unless a policy denies them or they cannot be read.");

    private IdentityRoutes() {}

    public static List<Route> of(
            AdminParts parts,
            AdminScopeCheck reach,
            Federation federation,
            BrowserSessions browsers,
            NewBuckets newBuckets,
            Quotas quotas,
            UsageReports usage) {
        Holdings holdings = new Holdings(parts, quotas, usage);
        return Stream.of(
                        rights(new RightsOperations(parts, reach)),
                        tenants(new TenantOperations(parts, reach, holdings)),
                        accounts(new AccountOperations(parts, reach, federation, holdings)),
                        accountSettings(
                                new AccountBlockOperations(reach, parts),
                                new AccountOwnershipOperations(reach, newBuckets)),
                        new PasswordRoutes(parts, reach, browsers).routes(),
                        new SecondFactorRoutes(parts, reach, browsers).routes(),
                        EntityRoutes.of(parts, reach, federation),
                        keys(new KeyOperations(parts, reach), new KeyLists(parts, reach)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> rights(RightsOperations rights) {
        return List.of(
                route("WhoAmI", "GET whoami", SIGNED, "Identifies the owner of the signing key.")
                        .answers(Sender.class, rights::whoami),
                route(
                                "Explain",
                                "POST explain",
                                READ_ONLY.orOwn("iam:SimulatePrincipalPolicy"),
                                "Shows whether a request would be allowed, and the deciding policy. Users may ask about themselves and their keys.")
                        .changingNothing()
                        .body(
                                Field.name("action", "Such as s3:GetObject.").needed(),
                                Field.name("resource", "An ARN, BUCKET, BUCKET/KEY, or *.")
                                        .needed(),
                                Field.text(
                                        "accessKey",
                                        "Evaluates the request for the holder of this key. Default: the caller."),
                                Field.name("account", "Evaluates the request for this account, or its user or role."),
                                Field.name("user", "Evaluates the request for this user."),
                                Field.name("role", "Evaluates the request for a session of this role."),
                                Field.texts("context", "Values for conditions by their keys, such as aws:SourceIp."))
                        .answers(RightsOperations.Explanation.class, rights::explain));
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
                        .lenient()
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
                        .lenient()
                        .does(blocks::put),
                route("DeleteAccountBlock", "DELETE" + block, MANAGE, "Removes the public-access block of an account.")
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
                        .lenient()
                        .does(ownerships::put));
    }

    private static List<Route> keys(KeyOperations keys, KeyLists lists) {
        Field account = Field.name("account", "Only the keys of this account.");
        Field[] settings = {
            Field.name("name", "A text for human readers."),
            Field.text("description", "A text for human readers."),
            Field.document("policy", "Limits the key to what this policy allows."),
            Field.name(
                    "purpose",
                    "Sets the policy for one of these: " + KeyPurpose.names(List.of(KeyPurpose.values())) + "."),
            Field.names("buckets", "The buckets of the purpose. They need not exist yet."),
            Field.name("expires", "A time such as 2030-01-31T12:00:00Z, a day, or a duration such as 90d.")
        };
        Access see = READ_ONLY.orOwn("iam:ListAccessKeys");
        Access update = FULL.orOwn("iam:UpdateAccessKey");
        return List.of(
                route(
                                "ListAccessKeys",
                                "GET keys",
                                see,
                                "Lists the keys that the caller may see. Without user, users, limit and after, the accounts' own keys all come in one page.")
                        .paged()
                        .query(
                                account,
                                Field.name("user", "Only the keys of this user of the account."),
                                Field.flag("users", "Also the keys of users."))
                        .lists(KeyJson.ListedKey.class, lists::list),
                route(
                                "CreateAccessKey",
                                "POST keys",
                                FULL.orOwn("iam:CreateAccessKey"),
                                "Creates a key, and shows its secret once.")
                        .body(
                                Field.name("account", "The account that owns the key.")
                                        .needed(),
                                Field.name(
                                        "user",
                                        "A user of that account. Default: the account itself, with all its rights."))
                        .body(settings)
                        .lenient()
                        .answers(KeyJson.CreatedKey.class, keys::create),
                route("GetAccessKey", "GET keys/{accessKey}", see, "Shows a key with its last use.")
                        .answers(KeyJson.ListedKey.class, keys::show),
                route(
                                "UpdateAccessKey",
                                "PATCH keys/{accessKey}",
                                update,
                                "Changes only the given fields of a key. An empty string clears a field.")
                        .body(settings)
                        .answers(KeyJson.ListedKey.class, keys::update),
                route(
                                "RotateAccessKey",
                                "POST keys/{accessKey}/rotate",
                                update,
                                "Gives a key a new secret, and shows it once. Another user's key also requires iam:CreateAccessKey.")
                        .body(Field.name(
                                "overlap", "How long the old secret stays valid, such as 1h. Default: it ends now."))
                        .answers(KeyJson.CreatedKey.class, keys::rotate),
                route(
                                "DisableAccessKey",
                                "POST keys/{accessKey}/disable",
                                update,
                                "Refuses a key within two seconds. 409 KeyInUse for the signing key.")
                        .does(keys::disable),
                route("EnableAccessKey", "POST keys/{accessKey}/enable", update, "Enables a key.")
                        .does(keys::enable),
                route(
                                "DeleteAccessKey",
                                "DELETE keys/{accessKey}",
                                FULL.orOwn("iam:DeleteAccessKey"),
                                "Deletes a key. 409 KeyInUse for the signing key.")
                        .does(keys::delete),
                route(
                                "ReportAccessKeys",
                                "GET key-report",
                                see,
                                "Lists the enabled keys that are unused, old or overprivileged. A page may be empty although more follow.")
                        .paged()
                        .query(
                                account,
                                Field.name("unusedFor", "A key is unused after this time. Default: 90d."),
                                Field.name("olderThan", "A secret is old after this time. Default: 365d."))
                        .lists(KeyJson.ReportedKey.class, lists::report));
    }
}
