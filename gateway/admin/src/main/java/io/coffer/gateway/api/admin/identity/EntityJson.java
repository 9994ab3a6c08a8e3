package io.coffer.gateway.api.admin.identity;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.Group;
import io.coffer.common.metadata.identity.ManagedPolicy;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.json.JsonReader;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The answers of the admin interface about users, groups, roles and policies. */
public final class EntityJson {
    static final String INLINE = "The names of its inline policies.";
    static final String SIGN_IN =
            "The last time that its password was accepted at this site, even if a second factor then failed; empty if none is recorded.";
    static final String BOUNDARY = "The name of the policy that limits all others; empty for none.";
    static final String CHANGED = "The time of its last change or its creation; empty for a built-in policy.";

    private EntityJson() {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ListedUser(
            String name,
            String arn,
            String description,
            boolean enabled,
            OperatorRole operator,
            boolean hasPassword,
            String created,
            @Meaning(CHANGED) String changed,
            @Meaning(SIGN_IN) String lastSignIn,
            @Nullable UserDetails details) {
        static ListedUser of(User user) {
            return of(user, null);
        }

        static ListedUser of(User user, @Nullable UserDetails details) {
            return new ListedUser(
                    user.name(),
                    user.arn(),
                    user.info().description(),
                    user.enabled(),
                    user.operator(),
                    user.password() != null,
                    Times.text(user.info().createdMillis()),
                    EntityJson.changed(user),
                    EntityJson.lastSignIn(user),
                    details);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FoundUser(
            String name,
            String account,
            @Meaning("Empty for none.") String tenant,
            String description,
            boolean enabled,
            OperatorRole operator,
            boolean hasPassword,
            String created,
            @Meaning(CHANGED) String changed,
            @Meaning(SIGN_IN) String lastSignIn,
            @Nullable UserDetails details) {
        static FoundUser of(Account account, User user, @Nullable UserDetails details) {
            return new FoundUser(
                    user.name(),
                    account.name(),
                    account.tenant(),
                    user.info().description(),
                    user.enabled(),
                    user.operator(),
                    user.password() != null,
                    Times.text(user.info().createdMillis()),
                    EntityJson.changed(user),
                    EntityJson.lastSignIn(user),
                    details);
        }
    }

    public record UserDetails(
            List<String> groups,
            @Meaning("Attached, inline and from groups.") List<String> policies,

            @Meaning("Null if the caller may not list them.") @Nullable
            Integer keys,

            @Meaning("Empty for a local user.") String origin) {}

    /** A policy that a user has through a group which the caller may see. */
    public record GroupPolicy(String name, String group, boolean inline) {}

    public record PolicyUse(@Meaning("user, group or role.") String kind, String name, boolean boundary) {}

    public record ShownUser(
            String name,
            String arn,
            String userId,
            String description,
            boolean enabled,
            OperatorRole operator,
            boolean hasPassword,

            @Meaning("Its identity in a directory or at an identity provider; empty for a local user.")
            String origin,

            String created,
            @Meaning(SIGN_IN) String lastSignIn,
            List<String> groups,
            List<GroupPolicy> groupPolicies,
            List<String> policies,
            @Meaning(INLINE) List<String> inlinePolicies,
            @Meaning(BOUNDARY) String boundary) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ListedUserGroup(
            String name,
            String arn,
            String description,
            boolean enabled,
            String created,
            @Meaning(CHANGED) String changed,
            @Nullable GroupDetails details) {
        static ListedUserGroup of(Group group, @Nullable GroupDetails details) {
            return new ListedUserGroup(
                    group.name(),
                    group.arn(),
                    group.info().description(),
                    group.enabled(),
                    Times.text(group.info().createdMillis()),
                    EntityJson.changed(group),
                    details);
        }
    }

    public record GroupDetails(
            long members, @Meaning("Attached and inline.") List<String> policies) {}

    public record ShownGroup(
            String name,
            String arn,
            String description,
            boolean enabled,
            String created,
            long members,
            List<String> policies,
            @Meaning(INLINE) List<String> inlinePolicies) {}

    public record ListedRole(
            String name,
            String arn,
            String description,
            int maxSessionSeconds,
            String created,
            @Meaning(CHANGED) String changed) {
        static ListedRole of(Role role) {
            return new ListedRole(
                    role.name(),
                    role.arn(),
                    role.info().description(),
                    role.maxSessionSeconds(),
                    Times.text(role.info().createdMillis()),
                    EntityJson.changed(role));
        }
    }

    public record ShownRole(
            String name,
            String arn,
            String description,
            int maxSessionSeconds,
            String created,
            JsonNode trustPolicy,
            @Meaning("The revision of the trust policy.") String revision,
            List<String> policies,
            @Meaning(INLINE) List<String> inlinePolicies,
            @Meaning(BOUNDARY) String boundary) {}

    public record ListedPolicy(
            String name,
            String arn,
            String description,
            boolean builtIn,
            @Meaning(CHANGED) String changed) {
        static ListedPolicy of(ManagedPolicy policy) {
            return new ListedPolicy(
                    policy.name(),
                    policy.arn(),
                    policy.info().description(),
                    ManagedPolicy.isBuiltIn(policy.id()),
                    EntityJson.changed(policy));
        }
    }

    public record ShownPolicy(
            String name,
            String arn,
            String description,
            boolean builtIn,

            @Meaning("How many users, groups and roles of the account have it, attached or as their boundary.")
            long attachments,

            @Meaning("The first 100 of each kind. Empty without iam:ListEntitiesForPolicy.")
            List<PolicyUse> attachedTo,

            JsonNode document,
            @Meaning("The revision of the document.") String revision) {}

    record InlinePolicy(
            String name,
            JsonNode document,
            @Meaning(Meaning.REVISION) String revision) {}

    public record CheckedPolicy(
            boolean valid,

            @Meaning("The first fault; empty if the document is valid.")
            String fault,

            @Meaning("Sentences about actions that match nothing. They do not keep the document from being stored.")
            List<String> hints) {}

    static String changed(Entity entity) {
        return Times.textOrNever(entity.info().changedMillis());
    }

    static String lastSignIn(User user) {
        return Times.textOrNever(user.password() == null ? 0 : user.password().lastUsedMillis());
    }

    static List<String> inline(PolicyHolder holder) {
        return List.copyOf(holder.permissions().inline().keySet());
    }

    /** A stored policy was checked when it was given, so it is JSON. */
    static JsonNode document(String policy) {
        return JsonReader.checkedTree(policy);
    }
}
