package io.coffer.gateway.api.admin.identity;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.SIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.federation.Federation;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.policy.KnownActions;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes for the users, groups, roles and policies of an account. Each needs the action that IAM's call for the same thing needs. */
final class EntityRoutes {
    private static final String IN = " accounts/{account}/";
    private static final Field NAME =
            Field.name("name", "Unique in the account, without regard to case.").needed();
    private static final Field PATH = Field.name("path", "Part of its ARN. Default: /");
    private static final Field DESCRIPTION = Field.text("description", "A text for human readers.");
    private static final Field PREFIX =
            Field.text("prefix", "Only names that begin with this text, in any letter case.");
    private static final Field OPERATORS = Field.flag("operators", "Only those with an operator's role.");
    private static final Field DETAILS =
            Field.flag("details", "Adds the groups, policies and keys that the caller may see.");
    private static final Field DOCUMENT =
            Field.document("document", "In the language of IAM's policies.").needed();
    private static final Field TRUST_POLICY = Field.document(
                    "trustPolicy", "The policy that names the principals that may assume the role.")
            .needed();

    private EntityRoutes() {}

    static List<Route> of(
            AdminDependencies dependencies,
            AdminScopeCheck reach,
            Federation federation,
            Supplier<KnownActions> known) {
        NamedEntities named = new NamedEntities(dependencies, reach);
        PolicyOperations policies = new PolicyOperations(dependencies, named);
        InlinePolicyOperations inline = new InlinePolicyOperations(dependencies, named);
        return Stream.of(
                        users(new UserOperations(dependencies, named, reach, federation)),
                        new SshKeyRoutes(dependencies, named).routes(),
                        groups(new GroupOperations(dependencies, named)),
                        roles(new RoleOperations(dependencies, named)),
                        policies(policies, known),
                        attachments(policies, User.class),
                        attachments(policies, Group.class),
                        attachments(policies, Role.class),
                        inlinePolicies(inline, User.class),
                        inlinePolicies(inline, Group.class),
                        inlinePolicies(inline, Role.class),
                        boundaries(policies, User.class),
                        boundaries(policies, Role.class))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> users(UserOperations users) {
        String user = IN + "users/{user}";
        return List.of(
                route("ListUsers", "GET" + IN + "users", READ_ONLY.orOwn("iam:ListUsers"), "Lists the users by name.")
                        .paged()
                        .query(PREFIX, OPERATORS, DETAILS)
                        .lists(EntityJson.ListedUser.class, users::list),
                route(
                                "SearchUsers",
                                "GET users",
                                READ_ONLY.orTenantAdmin(),
                                "Lists the users of all accounts that the caller reaches, by account. A page may be empty although more follow.")
                        .paged()
                        .query(PREFIX, OPERATORS, DETAILS, Field.name("tenant", "Only the users of this tenant."))
                        .lists(EntityJson.FoundUser.class, users::search),
                route(
                                "CreateUser",
                                "POST" + IN + "users",
                                FULL.orOwn("iam:CreateUser"),
                                "Creates a user without any permissions.")
                        .body(NAME, PATH, DESCRIPTION)
                        .answers(EntityJson.ListedUser.class, users::create),
                route(
                                "GetUser",
                                "GET" + user,
                                READ_ONLY.orOwn("iam:GetUser"),
                                "Shows a user with the names of its groups and policies.")
                        .answers(EntityJson.ShownUser.class, users::show),
                route(
                                "DisableUser",
                                "POST" + user + "/disable",
                                FULL.orOwn("iam:UpdateUser"),
                                "Refuses its keys, sessions and password within two seconds.")
                        .does(users::disable),
                route("EnableUser", "POST" + user + "/enable", FULL.orOwn("iam:UpdateUser"), "Enables a user.")
                        .does(users::enable),
                route(
                                "DeleteUser",
                                "DELETE" + user,
                                FULL.orOwn("iam:DeleteUser"),
                                "Deletes a user. 409 DeleteConflict while it has keys, without force.")
                        .query(Field.flag("force", "Also deletes its keys."))
                        .does(users::delete),
                route(
                                "PutPassword",
                                "PUT" + user + "/password",
                                FULL.orOwn("iam:UpdateLoginProfile"),
                                "Sets the password of a user.")
                        .body(
                                Field.text("password", "The new password.").needed(),
                                Field.flag("temporary", "The user must replace it at the next sign-in."),
                                Field.text(
                                        "oldPassword",
                                        "With it, users change their own password and need no policy for that."))
                        .does(users::setPassword),
                route(
                                "DeletePassword",
                                "DELETE" + user + "/password",
                                FULL.orOwn("iam:DeleteLoginProfile"),
                                "Removes the password of a user.")
                        .does(users::removePassword),
                route(
                                "PutOperatorRole",
                                "PUT" + user + "/operator",
                                FULL.orTenantAdmin(),
                                "Gives a user an operator's role. TENANT_ADMIN is for users in a tenant, and the other roles are for users of the root account.")
                        .body(Field.name("role", "FULL, OPERATIONS, READ_ONLY, TENANT_ADMIN or NONE.")
                                .needed())
                        .takingRevision()
                        .does(users::setOperator),
                route(
                                "RevokeUserSessions",
                                "POST" + user + "/revoke-sessions",
                                FULL.orOwn("iam:UpdateUser"),
                                "Ends all current sessions of a user.")
                        .does(users::revokeSessions),
                route(
                                "RebindUsers",
                                "POST directory/rebind",
                                FULL,
                                "Binds users whose LDAP entries are gone to the entries that have their names now.")
                        .body(
                                Field.name("user", "One user of the directory's account."),
                                Field.flag("all", "All its enabled users."))
                        .answers(UserOperations.Rebound.class, users::rebind));
    }

    private static List<Route> groups(GroupOperations groups) {
        String group = IN + "groups/{group}";
        return List.of(
                route(
                                "ListGroups",
                                "GET" + IN + "groups",
                                READ_ONLY.orOwn("iam:ListGroups"),
                                "Lists the groups by name.")
                        .paged()
                        .query(
                                PREFIX,
                                Field.flag(
                                        "details",
                                        "Adds the number of members and the policies, if the caller may see them."))
                        .lists(EntityJson.ListedUserGroup.class, groups::list),
                route("CreateGroup", "POST" + IN + "groups", FULL.orOwn("iam:CreateGroup"), "Creates a group.")
                        .body(NAME, PATH, DESCRIPTION)
                        .answers(EntityJson.ListedUserGroup.class, groups::create),
                route(
                                "GetGroup",
                                "GET" + group,
                                READ_ONLY.orOwn("iam:GetGroup"),
                                "Shows a group with the names of its policies.")
                        .answers(EntityJson.ShownGroup.class, groups::show),
                route(
                                "DeleteGroup",
                                "DELETE" + group,
                                FULL.orOwn("iam:DeleteGroup"),
                                "Deletes a group. 409 DeleteConflict while it has members.")
                        .does(groups::delete),
                route(
                                "ListGroupMembers",
                                "GET" + group + "/members",
                                READ_ONLY.orOwn("iam:GetGroup"),
                                "Lists the members of a group.")
                        .paged()
                        .lists(EntityJson.ListedUser.class, groups::members),
                route(
                                "AddUserToGroup",
                                "PUT" + group + "/members/{user}",
                                FULL.orOwn("iam:AddUserToGroup"),
                                "Adds a user to a group.")
                        .does(groups::add),
                route(
                                "RemoveUserFromGroup",
                                "DELETE" + group + "/members/{user}",
                                FULL.orOwn("iam:RemoveUserFromGroup"),
                                "Removes a user from a group.")
                        .does(groups::remove));
    }

    private static List<Route> roles(RoleOperations roles) {
        String role = IN + "roles/{role}";
        return List.of(
                route("ListRoles", "GET" + IN + "roles", READ_ONLY.orOwn("iam:ListRoles"), "Lists the roles by name.")
                        .paged()
                        .query(PREFIX)
                        .lists(EntityJson.ListedRole.class, roles::list),
                route("CreateRole", "POST" + IN + "roles", FULL.orOwn("iam:CreateRole"), "Creates a role.")
                        .body(NAME, PATH, DESCRIPTION, TRUST_POLICY, Field.count("maxSessionSeconds", "Default: 3600."))
                        .answers(EntityJson.ListedRole.class, roles::create),
                route(
                                "GetRole",
                                "GET" + role,
                                READ_ONLY.orOwn("iam:GetRole"),
                                "Shows a role with its trust policy and the names of its policies.")
                        .answers(EntityJson.ShownRole.class, roles::show),
                route(
                                "PutTrustPolicy",
                                "PUT" + role + "/trust-policy",
                                FULL.orOwn("iam:UpdateAssumeRolePolicy"),
                                "Replaces the trust policy of a role. Current sessions continue.")
                        .body(TRUST_POLICY)
                        .takingRevision()
                        .does(roles::setTrustPolicy),
                route(
                                "RevokeRoleSessions",
                                "POST" + role + "/revoke-sessions",
                                FULL.orOwn("iam:UpdateRole"),
                                "Ends all current sessions of a role.")
                        .does(roles::revokeSessions),
                route(
                                "DeleteRole",
                                "DELETE" + role,
                                FULL.orOwn("iam:DeleteRole"),
                                "Deletes a role, which ends its sessions.")
                        .does(roles::delete));
    }

    private static List<Route> policies(PolicyOperations policies, Supplier<KnownActions> known) {
        String policy = IN + "policies/{policy}";
        return List.of(
                route(
                                "ListPolicies",
                                "GET" + IN + "policies",
                                READ_ONLY.orOwn("iam:ListPolicies"),
                                "Lists the managed policies by name.")
                        .paged()
                        .query(Field.flag(
                                "builtIn", "Lists the built-in policies, in one page, instead of the account's own."))
                        .query(PREFIX)
                        .lists(EntityJson.ListedPolicy.class, policies::list),
                route(
                                "CheckPolicy",
                                "POST policies/check",
                                SIGNED,
                                "Checks the document of a policy without storing it, and names its first fault or its unknown actions.")
                        .changingNothing()
                        .body(DOCUMENT, Field.flag("trust", "Checks it as the trust policy of a role."))
                        .answers(
                                EntityJson.CheckedPolicy.class,
                                request -> PolicyOperations.check(request, known.get())),
                route(
                                "CreatePolicy",
                                "POST" + IN + "policies",
                                FULL.orOwn("iam:CreatePolicy"),
                                "Creates a managed policy.")
                        .body(NAME, PATH, DESCRIPTION, DOCUMENT)
                        .answers(EntityJson.ListedPolicy.class, policies::create),
                route(
                                "GetPolicy",
                                "GET" + policy,
                                READ_ONLY.orOwn("iam:GetPolicyVersion"),
                                "Shows a policy with its current document.")
                        .answers(EntityJson.ShownPolicy.class, policies::show),
                route(
                                "UpdatePolicy",
                                "PUT" + policy,
                                FULL.orOwn("iam:CreatePolicyVersion"),
                                "Replaces the current document of a policy.")
                        .body(DOCUMENT)
                        .takingRevision()
                        .does(policies::update),
                route(
                                "DeletePolicy",
                                "DELETE" + policy,
                                FULL.orOwn("iam:DeletePolicy"),
                                "Deletes a policy. 409 DeleteConflict while it is attached.")
                        .does(policies::delete));
    }

    private static List<Route> attachments(PolicyOperations policies, Class<? extends PolicyHolder> type) {
        EntityKind kind = Entities.kindOf(type);
        String noun = type.getSimpleName();
        String path = pathOf(kind) + "/policies/{policy}";
        String attach = "Attach" + noun + "Policy";
        String detach = "Detach" + noun + "Policy";
        return List.of(
                route(
                                attach,
                                "PUT" + path,
                                FULL.orOwn("iam:" + attach),
                                "Attaches a managed policy to a " + kind.word() + ".")
                        .does(request -> policies.attach(request, type)),
                route(
                                detach,
                                "DELETE" + path,
                                FULL.orOwn("iam:" + detach),
                                "Detaches a managed policy from a " + kind.word() + ".")
                        .does(request -> policies.detach(request, type)));
    }

    private static List<Route> inlinePolicies(InlinePolicyOperations inline, Class<? extends PolicyHolder> type) {
        EntityKind kind = Entities.kindOf(type);
        String noun = type.getSimpleName() + "Policy";
        String path = pathOf(kind) + "/inline-policies/{policy}";
        String policy = " an inline policy of a " + kind.word() + ".";
        return List.of(
                route("Get" + noun, "GET" + path, READ_ONLY.orOwn("iam:Get" + noun), "Shows" + policy)
                        .answers(EntityJson.InlinePolicy.class, request -> inline.show(request, type)),
                route("Put" + noun, "PUT" + path, FULL.orOwn("iam:Put" + noun), "Creates or replaces" + policy)
                        .body(DOCUMENT)
                        .takingRevision()
                        .does(request -> inline.put(request, type)),
                route("Delete" + noun, "DELETE" + path, FULL.orOwn("iam:Delete" + noun), "Deletes" + policy)
                        .takingRevision()
                        .does(request -> inline.delete(request, type)));
    }

    private static List<Route> boundaries(PolicyOperations policies, Class<? extends PolicyHolder> type) {
        EntityKind kind = Entities.kindOf(type);
        String noun = type.getSimpleName() + "PermissionsBoundary";
        String path = pathOf(kind) + "/boundary";
        String boundary = " the permissions boundary of a " + kind.word() + ".";
        return List.of(
                route(
                                "Put" + noun,
                                "PUT" + path + "/{policy}",
                                FULL.orOwn("iam:Put" + noun),
                                "Makes a managed policy" + boundary)
                        .takingRevision()
                        .does(request -> policies.setBoundary(request, type)),
                route("Delete" + noun, "DELETE" + path, FULL.orOwn("iam:Delete" + noun), "Removes" + boundary)
                        .does(request -> policies.removeBoundary(request, type)));
    }

    private static String pathOf(EntityKind kind) {
        return IN + kind.word() + "s/{" + kind.word() + "}";
    }
}
