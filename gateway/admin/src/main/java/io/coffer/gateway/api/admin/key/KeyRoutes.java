package io.coffer.gateway.api.admin.key;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import java.util.List;

/** The routes for access keys. */
public final class KeyRoutes {
    private KeyRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach) {
        KeyOperations keys = new KeyOperations(dependencies, reach);
        KeyLists lists = new KeyLists(dependencies, reach);
        Field account = Field.name("account", "Only the keys of this account.");
        Field[] settings = {
            Field.name("name", "A text for human readers."),
            Field.text("description", "A text for human readers."),
            Field.document("policy", "Limits the key to what this policy allows."),
            Field.name(
                    "purpose",
                    "Sets the policy for one of these: " + KeyPurposes.names(List.of(KeyPurpose.values())) + "."),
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
                        .answers(KeyJson.CreatedKey.class, keys::create),
                route("GetAccessKey", "GET keys/{accessKey}", see, "Shows a key with its last use.")
                        .answers(KeyJson.ListedKey.class, keys::show),
                route(
                                "UpdateAccessKey",
                                "PATCH keys/{accessKey}",
                                update,
                                "Changes only the given fields of a key. An empty string clears a field.")
                        .body(settings)
                        .takingRevision()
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
