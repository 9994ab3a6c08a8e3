package io.coffer.gateway.api.admin.identity;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Role;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;

/** Roles in the admin interface. Thread-safe. */
final class RoleOperations {
    private final Entities entities;
    private final NamedEntities named;

    RoleOperations(AdminDependencies dependencies, NamedEntities named) {
        this.entities = dependencies.identities().entities();
        this.named = named;
    }

    Page<EntityJson.ListedRole> list(AdminRequest request) throws AdminException, RequestException {
        AccountId account = named.listable(request, EntityKind.ROLE);
        return Page.of(
                entities.startingWith(
                        Role.class, account, request.parameter("prefix"), request.parameter("after"), request.limit()),
                EntityJson.ListedRole::of);
    }

    EntityJson.ListedRole create(AdminRequest request) throws AdminException, RequestException {
        Role plain = new Role(named.newInfo(request, EntityKind.ROLE), request.document("trustPolicy"));
        Role role = request.has("maxSessionSeconds")
                ? plain.withMaxSessionSeconds(request.count("maxSessionSeconds"))
                : plain;
        return EntityJson.ListedRole.of(entities.create(request.caller(), role));
    }

    void delete(AdminRequest request) throws AdminException, RequestException {
        entities.deleteWithAll(request.caller(), named.allowed(request, Role.class));
    }

    EntityJson.ShownRole show(AdminRequest request) throws AdminException, RequestException {
        Role role = named.allowed(request, Role.class);
        return new EntityJson.ShownRole(
                role.name(),
                role.arn(),
                role.info().description(),
                role.maxSessionSeconds(),
                Times.text(role.info().createdMillis()),
                EntityJson.document(role.trustPolicy()),
                Revisions.of(role.trustPolicy()),
                named.names(role.permissions().attached()),
                EntityJson.inline(role),
                named.boundary(role));
    }

    void setTrustPolicy(AdminRequest request) throws AdminException, RequestException {
        String document = request.document("trustPolicy");
        entities.change(request.caller(), named.allowed(request, Role.class), role -> {
            request.expectedRevision().require(Revisions.of(role.trustPolicy()));
            return role.withTrustPolicy(document);
        });
    }

    void revokeSessions(AdminRequest request) throws AdminException, RequestException {
        entities.change(request.caller(), named.allowed(request, Role.class), Role::withoutSessions);
    }
}
