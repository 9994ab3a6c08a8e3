package io.coffer.deploy.declared;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.gateway.access.rights.BuiltInPolicies;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import io.coffer.gateway.api.admin.account.TenantOperations.ListedTenant;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownGroup;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownPolicy;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownUser;
import io.coffer.gateway.core.json.JsonReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The items of tenants and accounts, and of the policies, groups and users of one account. */
final class IdentityItems {
    private final Items items;
    private final String account;

    /** Reads the names of the groups or policies that a user or group has now. */
    @FunctionalInterface
    private interface Links {
        List<String> in(Store store) throws IOException;
    }

    IdentityItems(Items items, String account) {
        this.items = items;
        this.account = account;
    }

    static void addTenant(Items items, Declaration.Tenant tenant) {
        String path = "tenants/" + tenant.name();
        Item item = items.add(Item.thing(
                "tenant " + tenant.name(),
                List.of(),
                store -> store.find(ListedTenant.class, path).isEmpty()
                        ? Finding.create(
                                () -> store.send("POST", "tenants", described(tenant.name(), tenant.description())))
                        : Finding.SAME));
        tenant.quota().ifPresent(quota -> items.add(quota.item(item, _ -> path)));
        tenant.rateLimit().ifPresent(rates -> items.add(rates.item(item, _ -> path)));
    }

    static void addAccount(Items items, Declaration.Account account) {
        String path = "accounts/" + account.name();
        List<Item> needs = items.declared("tenant " + account.tenant().orElse(""));
        Item item = items.add(
                Item.thing(Items.account(account.name()), needs, store -> compare(store, account, !needs.isEmpty())));
        account.quota().ifPresent(quota -> items.add(quota.item(item, _ -> path)));
        account.rateLimit().ifPresent(rates -> items.add(rates.item(item, _ -> path)));
    }

    private static Finding compare(Store store, Declaration.Account account, boolean tenantIsDeclared)
            throws IOException {
        // An account may not read its own entry, and a tenant's administrator creates accounts in its tenant.
        String tenant = account.tenant().orElse(store.ownTenant());
        String present = store.ownTenant();
        if (!account.name().equals(store.ownAccount())) {
            Optional<ListedAccount> found = store.account(account.name());
            if (found.isEmpty()) {
                if (!tenant.isEmpty() && !tenantIsDeclared && !store.mayExist("tenants/" + tenant)) {
                    return Finding.conflict("neither the file nor the store has the tenant " + tenant);
                }
                Map<String, String> fields = new HashMap<>(Map.of("name", account.name()));
                account.email().ifPresent(email -> fields.put("email", email));
                account.tenant().ifPresent(name -> fields.put("tenant", name));
                return Finding.create(() -> store.send("POST", "accounts", fields));
            }
            present = found.get().tenant();
        }
        return present.equals(tenant)
                ? Finding.SAME
                : Finding.conflict("an account of this name belongs to "
                        + (present.isEmpty() ? "no tenant" : "the tenant " + present));
    }

    void add(Declaration.Account declared) {
        declared.policies().forEach(this::addPolicy);
        for (Declaration.Group group : declared.groups()) {
            String path = path("groups", group.name());
            Map<String, Object> fields = described(group.name(), group.description());
            Item item = addEntity("group", "groups", group.name(), fields, ShownGroup.class);
            Links attached = links(ShownGroup.class, path, ShownGroup::policies);
            group.policies().forEach(policy -> attach(item, path, attached, policy));
        }
        declared.users().forEach(this::addUser);
    }

    private void addPolicy(Declaration.Policy policy) {
        String path = path("policies", policy.name());
        JsonNode document = JsonReader.checkedTree(policy.document());
        Map<String, Object> fields = described(policy.name(), policy.description());
        fields.put("document", document);
        Item item = addEntity("policy", "policies", policy.name(), fields, ShownPolicy.class);
        items.add(item.part("document", document.toString(), store -> {
            if (!store.exists(item)) {
                return Finding.SAME;
            }
            Optional<ShownPolicy> stored = store.find(ShownPolicy.class, path);
            JsonNode present = stored.map(ShownPolicy::document).orElse(MissingNode.getInstance());
            String revision = stored.map(ShownPolicy::revision).orElse("");
            return present.equals(document)
                    ? Finding.SAME
                    : Finding.set(
                            present.toString(),
                            document.toString(),
                            () -> store.replace(path, Map.of("document", document), revision));
        }));
    }

    private void addUser(Declaration.User user) {
        String path = path("users", user.name());
        Map<String, Object> fields = described(user.name(), user.description());
        Item item = addEntity("user", "users", user.name(), fields, ShownUser.class);
        Links groups = links(ShownUser.class, path, ShownUser::groups);
        for (String group : user.groups()) {
            link(item, groups, "group", "groups", group, path("groups", group) + "/members/" + user.name());
        }
        Links attached = links(ShownUser.class, path, ShownUser::policies);
        user.policies().forEach(policy -> attach(item, path, attached, policy));
        user.operator()
                .ifPresent(role -> items.add(item.part("operator role", role.name(), store -> {
                    String present = store.exists(item)
                            ? store.find(ShownUser.class, path)
                                    .map(found -> found.operator().name())
                                    .orElse("")
                            : OperatorRole.NONE.name();
                    return present.equals(role.name())
                            ? Finding.SAME
                            : Finding.set(
                                    present,
                                    role.name(),
                                    () -> store.send("PUT", path + "/operator", Map.of("role", role.name())));
                })));
        user.rateLimit().ifPresent(rates -> items.add(rates.item(item, _ -> path)));
    }

    private <T extends Record> Item addEntity(
            String kind, String collection, String name, Map<String, Object> fields, Class<T> type) {
        return items.add(Item.thing(
                Items.entity(kind, account, name), items.declared(Items.account(account)), store -> {
                    Optional<T> found = store.find(type, path(collection, name));
                    if (found.isEmpty()) {
                        String shown = fields.containsKey("document") ? String.valueOf(fields.get("document")) : "";
                        return Finding.set(
                                "", shown, () -> store.send("POST", "accounts/" + account + "/" + collection, fields));
                    }
                    return found.get() instanceof ShownUser user
                                    && !user.origin().isEmpty()
                            ? Finding.conflict("the name belongs to a person of a directory or an identity provider")
                            : Finding.SAME;
                }));
    }

    private static <T extends Record> Links links(Class<T> type, String holderPath, Function<T, List<String>> names) {
        return store -> store.find(type, holderPath).map(names).orElse(List.of());
    }

    private void attach(Item holder, String holderPath, Links attached, String policy) {
        link(holder, attached, "policy", "policies", policy, holderPath + "/policies/" + policy);
    }

    /** Adds the item that joins a user to a group, or a policy to a user or group. */
    private void link(Item holder, Links present, String kind, String collection, String name, String linkPath) {
        List<Item> other = items.declared(Items.entity(kind, account, name));
        boolean known = !other.isEmpty()
                || (kind.equals("policy") && BuiltInPolicies.named(name).isPresent());
        List<Item> needs = Stream.concat(Stream.of(holder), other.stream()).toList();
        items.add(Item.thing(kind + " " + name + " of " + holder.name(), needs, store -> {
            if (store.exists(holder) && present.in(store).stream().anyMatch(name::equalsIgnoreCase)) {
                return Finding.SAME;
            }
            return known || store.mayExist(path(collection, name))
                    ? Finding.create(() -> store.send("PUT", linkPath, Map.of()))
                    : Finding.conflict("neither the file nor the account has this " + kind);
        }));
    }

    private String path(String collection, String name) {
        return "accounts/" + account + "/" + collection + "/" + name;
    }

    private static Map<String, Object> described(String name, Optional<String> description) {
        Map<String, Object> fields = new HashMap<>(Map.of("name", name));
        description.ifPresent(text -> fields.put("description", text));
        return fields;
    }
}
