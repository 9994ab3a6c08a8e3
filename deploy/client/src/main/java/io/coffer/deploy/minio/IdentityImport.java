package io.coffer.deploy.minio;

import io.coffer.deploy.client.StoreClient;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Imports the users, groups, policies and service accounts of one export.
 *
 * <p>Nobody may have more rights here than in MinIO, not even when the import breaks off. So a new user is disabled until its groups and
 * policies are in place, and stays disabled if a policy that denies it something could not be taken.
 */
final class IdentityImport {
    private static final String USER = "user";
    private static final String GROUP = "group";
    private static final String MEMBERSHIP = "membership";
    private static final String ENABLED = "enabled";
    private static final String DISABLED = "disabled";

    private final StoreClient store;
    private final MinioExport export;
    private final String minioRoot;
    private final ImportReport report;
    private final PolicyImport policies;

    private final Set<String> takenUsers = new HashSet<>();
    private final Set<String> lackingADenial = new HashSet<>();

    IdentityImport(StoreClient store, MinioExport export, String minioRoot, ImportReport report) {
        this.store = store;
        this.export = export;
        this.minioRoot = minioRoot;
        this.report = report;
        this.policies = new PolicyImport(store, export, report);
    }

    void run() throws IOException {
        NavigableMap<String, JsonNode> users = export.entries(MinioExport.USERS);
        policies.createAll();
        for (Map.Entry<String, JsonNode> user : users.entrySet()) {
            createUser(user.getKey(), user.getValue());
        }
        createGroups();
        for (Map.Entry<String, JsonNode> mapping :
                export.entries(MinioExport.USER_POLICIES).entrySet()) {
            if (!takenUsers.contains(mapping.getKey())) {
                policies.skip(USER, mapping.getKey(), mapping.getValue(), "The user was not taken.");
            } else if (!policies.attach(USER, mapping.getKey(), mapping.getValue())) {
                lackingADenial.add(mapping.getKey());
            }
        }
        export.entries(MinioExport.DIRECTORY_USER_POLICIES)
                .forEach((name, mapping) ->
                        policies.skip(USER, name, mapping, "People of a directory or provider are not imported."));
        new KeyImport(store, takenUsers, minioRoot, report).run(export);
        for (Map.Entry<String, JsonNode> user : users.entrySet()) {
            if (takenUsers.contains(user.getKey())) {
                finishUser(user.getKey(), user.getValue());
            }
        }
    }

    private void createUser(String name, JsonNode user) throws IOException {
        Map<String, String> query = Map.of("accessKey", name);
        // A user from an earlier import keeps its status, so that it can go on working.
        StoreClient.Answer existing = store.admin("GET", "user-info", query);
        String status = existing.isOk() ? store.json(existing).path("status").asString(DISABLED) : DISABLED;
        Map<String, String> body = Map.of("secretKey", user.path("secretKey").asString(""), "status", status);
        if (report.note(USER, name, store.sealed("PUT", "add-user", query, body))) {
            takenUsers.add(name);
        }
    }

    private void finishUser(String name, JsonNode user) throws IOException {
        boolean enabled = user.path("status").asString("").equals(ENABLED);
        if (enabled && lackingADenial.contains(name)) {
            report.left(
                    "status", name, "The user is disabled, because a policy that denies it something was not taken.");
            enabled = false;
        }
        StoreClient.Answer answer = store.admin(
                "PUT", "set-user-status", Map.of("accessKey", name, "status", enabled ? ENABLED : DISABLED));
        if (!answer.isOk()) {
            report.left("status", name, answer.reason());
        }
    }

    private void createGroups() throws IOException {
        NavigableMap<String, JsonNode> mappings = export.entries(MinioExport.GROUP_POLICIES);
        for (Map.Entry<String, JsonNode> group :
                export.entries(MinioExport.GROUPS).entrySet()) {
            JsonNode mapping = mappings.remove(group.getKey());
            createGroup(group.getKey(), group.getValue(), mapping == null ? MissingNode.getInstance() : mapping);
        }
        mappings.forEach((name, mapping) ->
                policies.skip(GROUP, name, mapping, "The export has no such group; it may be one of a directory."));
    }

    private void createGroup(String name, JsonNode group, JsonNode mapping) throws IOException {
        List<String> members =
                group.path("members").valueStream().map(one -> one.asString("")).toList();
        boolean enabled = !group.path("status").asString("").equals(DISABLED);
        boolean denies = enabled && policies.denies(mapping);
        StoreClient.Answer answer = addMembers(name, List.of());
        if (answer.isOk()) {
            answer = store.admin(
                    "PUT", "set-group-status", Map.of("group", name, "status", enabled ? ENABLED : DISABLED));
        }
        if (!report.note(GROUP, name, answer)) {
            policies.skip(GROUP, name, mapping, "The group was not taken.");
            if (denies) {
                lackingADenial.addAll(members);
            }
            return;
        }
        if (!policies.attach(GROUP, name, mapping) && enabled) {
            lackingADenial.addAll(members);
        }
        for (String member : members) {
            String what = member + " in " + name;
            if (!takenUsers.contains(member)) {
                report.left(MEMBERSHIP, what, "The user was not taken.");
            } else if (!report.note(MEMBERSHIP, what, addMembers(name, List.of(member))) && denies) {
                lackingADenial.add(member);
            }
        }
    }

    private StoreClient.Answer addMembers(String group, List<String> members) throws IOException {
        return store.admin("PUT", "update-group-members", Map.of(), Map.of("group", group, "members", members));
    }
}
