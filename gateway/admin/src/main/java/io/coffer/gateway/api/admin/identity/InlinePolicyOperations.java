package io.coffer.gateway.api.admin.identity;

import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.PolicyHolder;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import java.util.Map;
import java.util.Optional;

/** The inline policies of users, groups and roles in the admin interface. Thread-safe. */
final class InlinePolicyOperations {
    private final Entities entities;
    private final NamedEntities named;

    InlinePolicyOperations(AdminDependencies dependencies, NamedEntities named) {
        this.entities = dependencies.identities().entities();
        this.named = named;
    }

    EntityJson.InlinePolicy show(AdminRequest request, Class<? extends PolicyHolder> type)
            throws AdminException, RequestException {
        Map.Entry<String, String> policy = find(named.allowed(request, type), request.path("policy"));
        return new EntityJson.InlinePolicy(
                policy.getKey(), EntityJson.document(policy.getValue()), Revisions.of(policy.getValue()));
    }

    void put(AdminRequest request, Class<? extends PolicyHolder> type) throws AdminException, RequestException {
        String document = request.document("document");
        PolicyHolder holder = named.allowed(request, type);
        entities.change(request.caller(), holder, stored -> {
            requireRevision(request, stored);
            return stored.withPermissions(stored.permissions().withInline(request.path("policy"), document));
        });
    }

    void delete(AdminRequest request, Class<? extends PolicyHolder> type) throws AdminException, RequestException {
        PolicyHolder holder = named.allowed(request, type);
        entities.change(request.caller(), holder, stored -> {
            String name = find(stored, request.path("policy")).getKey();
            requireRevision(request, stored);
            return stored.withPermissions(stored.permissions().withInline(name, null));
        });
    }

    private static void requireRevision(AdminRequest request, PolicyHolder stored) throws RequestException {
        String document =
                lookUp(stored, request.path("policy")).map(Map.Entry::getValue).orElse("");
        request.expectedRevision().require(Revisions.of(document));
    }

    private static Map.Entry<String, String> find(PolicyHolder holder, String name) throws RequestException {
        return lookUp(holder, name).orElseThrow(() -> Entities.missing(EntityKind.POLICY, name));
    }

    private static Optional<Map.Entry<String, String>> lookUp(PolicyHolder holder, String name) {
        return holder.permissions().inline().entrySet().stream()
                .filter(policy -> policy.getKey().equalsIgnoreCase(name))
                .findFirst();
    }
}
