package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.minio.ExportedPolicy;
import io.coffer.deploy.minio.MinioExport;
import io.coffer.deploy.minio.PolicyImport;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedPolicy;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUserGroup;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownGroup;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownPolicy;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownUser;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.core.policy.MinioDialect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds the users, groups and policies of an account that have the name of an exported one, but do not stem from an earlier import of it.
 * An import would merge the two, and each side would gain the rights of the other. The search changes nothing.
 */
public final class Namesakes {
    private final AdminClient client;
    private final StoreClient.Target admin;
    private final String account;
    private final Map<String, String> secrets = new HashMap<>();
    private final List<String> found = new ArrayList<>();

    private Namesakes(AdminClient client, StoreClient.Target admin, String account) {
        this.client = client;
        this.admin = admin;
        this.account = account;
    }

    /**
     * Returns the conflicts, such as "the user ann".
     *
     * @param admin the address of the admin API
     */
    public static List<String> find(
            List<MinioExport> exports, AdminClient client, StoreClient.Target admin, String account)
            throws AdminFailure {
        Namesakes search = new Namesakes(
                client,
                admin,
                client.get(ListedAccount.class, "accounts", account).accountId());
        for (MinioExport export : exports) {
            search.compare(export);
        }
        return search.found.stream().distinct().toList();
    }

    private void compare(MinioExport export) throws AdminFailure {
        NavigableMap<String, JsonNode> users = export.entries(MinioExport.USERS);
        Side exported = new Side(export);
        users.forEach((name, user) -> {
            String secret = user.path("secretKey").asString("");
            if (!secrets.computeIfAbsent(name, _ -> secret).equals(secret)) {
                found.add("the user " + name + " of another file");
            }
        });
        Set<String> importedGroups = new HashSet<>();
        for (Map.Entry<String, JsonNode> entry :
                existing("users", ListedUser.class, ListedUser::name, users).entrySet()) {
            String name = entry.getKey();
            ShownUser user = client.get(ShownUser.class, "accounts", account, "users", name);
            if (isImported(user, entry.getValue().path("secretKey").asString(""), exported)) {
                user.groups().stream().filter(exported.groupsOf(name)::contains).forEach(importedGroups::add);
            } else {
                found.add("the user " + name);
            }
        }
        for (String name : existing("groups", ListedUserGroup.class, ListedUserGroup::name, exported.groups)
                .keySet()) {
            ShownGroup group = client.get(ShownGroup.class, "accounts", account, "groups", name);
            if (!importedGroups.contains(name)
                    && (group.members() > 0
                            || !group.inlinePolicies().isEmpty()
                            || !exported.policiesOf("group", name).containsAll(group.policies()))) {
                found.add("the group " + name);
            }
        }
        NavigableMap<String, JsonNode> policies = export.entries(MinioExport.POLICIES);
        Map<String, JsonNode> documents = new HashMap<>();
        policies.forEach((name, document) -> documents.put(PolicyImport.nameIfChanged(name), document));
        for (Map.Entry<String, JsonNode> policy : existing(
                        "policies", ListedPolicy.class, ListedPolicy::name, documents)
                .entrySet()) {
            ShownPolicy present = client.get(ShownPolicy.class, "accounts", account, "policies", policy.getKey());
            if (isOfOthers(present, policy.getValue(), exported)) {
                found.add("the policy " + policy.getKey());
            }
        }
    }

    /** The exported entries whose names are in use in the account. */
    private <T extends Record> Map<String, JsonNode> existing(
            String kind, Class<T> type, Function<T, String> name, Map<String, JsonNode> entries) throws AdminFailure {
        Map<String, JsonNode> both = new TreeMap<>(entries);
        if (!both.isEmpty()) {
            both.keySet()
                    .retainAll(client.list(type, Map.of(), "accounts", account, kind).stream()
                            .map(name)
                            .collect(Collectors.toSet()));
        }
        return both;
    }

    /**
     * Whether an earlier import has created the user, which the exported secret proves. The secret of a disabled user cannot be tried, so such a
     * user must have nothing that the export lacks.
     */
    private boolean isImported(ShownUser user, String secret, Side exported) throws AdminFailure {
        String name = user.name();
        if (!hasKeyOfItsName(name)) {
            return false;
        }
        if (user.enabled()) {
            return signs(name, secret);
        }
        return user.inlinePolicies().isEmpty()
                && exported.policiesOf("user", name).containsAll(user.policies())
                && exported.groupsOf(name).containsAll(user.groups())
                && user.operator() == OperatorRole.NONE
                && !user.hasPassword();
    }

    private boolean hasKeyOfItsName(String user) throws AdminFailure {
        return client.list(ListedKey.class, Map.of("account", account, "user", user), "keys").stream()
                .anyMatch(key -> key.accessKey().equals(user));
    }

    private boolean signs(String key, String secret) throws AdminFailure {
        try (StoreClient asUser = new StoreClient(admin.withKey(key, secret))) {
            StoreClient.Answer answer = asUser.whoAmI();
            if (answer.status() >= 500) {
                throw new IOException(answer.reason());
            }
            return answer.isOk();
        } catch (IOException e) {
            throw new AdminFailure("could not compare the user " + key + " with the export: " + e.getMessage());
        }
    }

    /** Whether the export would change a policy that is in use, but by none of the holders that it has in the export. */
    private static boolean isOfOthers(ShownPolicy policy, JsonNode document, Side exported) {
        return policy.attachments() > 0
                && !MinioDialect.asWritten(policy.document())
                        .equals(ExportedPolicy.ofIdentity(document).document())
                && policy.attachedTo().stream()
                        .noneMatch(use ->
                                exported.policiesOf(use.kind(), use.name()).contains(policy.name()));
    }

    /** The memberships and attachments of an export. */
    private static final class Side {
        final NavigableMap<String, JsonNode> groups;
        private final Map<String, Set<String>> groupsOfUsers = new HashMap<>();
        private final Map<String, Map<String, JsonNode>> mappings;

        Side(MinioExport export) {
            groups = export.entries(MinioExport.GROUPS);
            groups.forEach((group, entry) -> entry.path("members")
                    .forEach(member -> groupsOfUsers
                            .computeIfAbsent(member.asString(""), _ -> new HashSet<>())
                            .add(group)));
            mappings = Map.of(
                    "user", export.entries(MinioExport.USER_POLICIES),
                    "group", export.entries(MinioExport.GROUP_POLICIES));
        }

        Set<String> groupsOf(String user) {
            return groupsOfUsers.getOrDefault(user, Set.of());
        }

        /** The names that the policies of a user or group may have here. */
        Set<String> policiesOf(String kind, String name) {
            JsonNode mapping = mappings.getOrDefault(kind, Map.of()).getOrDefault(name, MissingNode.getInstance());
            return PolicyImport.named(mapping).stream()
                    .flatMap(policy -> Stream.of(policy, PolicyImport.nameIfChanged(policy)))
                    .collect(Collectors.toSet());
        }
    }
}
