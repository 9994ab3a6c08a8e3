package io.coffer.gateway.api.admin.key;

import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.core.policy.KnownActions;
import java.util.List;
import java.util.function.Supplier;

/** The routes that tell callers who they are, and what a key may do. */
public final class RightsRoutes {
    private RightsRoutes() {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, Supplier<KnownActions> known) {
        RightsOperations rights = new RightsOperations(dependencies, reach, known);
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
                                Field.name(
                                                "action",
                                                "An action such as s3:GetObject, or an operation of S3 such as HeadObject.")
                                        .needed(),
                                Field.name("resource", "An ARN, BUCKET, BUCKET/KEY, or *.")
                                        .needed(),
                                Field.text(
                                        "accessKey",
                                        "Evaluates the request for the holder of this key. Default: the caller."),
                                Field.name("account", "Evaluates the request for this account, or its user or role."),
                                Field.name(
                                        "user",
                                        "Evaluates the request for this user, which may be given as NAME@ACCOUNT or an ARN."),
                                Field.name("role", "Evaluates the request for a session of this role."),
                                Field.texts("context", "Values for conditions by their keys, such as aws:SourceIp."))
                        .answers(RightsOperations.Explanation.class, rights::explain));
    }
}
