package io.coffer.gateway.api.admin.identity;

import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.access.identity.Tenants;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;

/** Tenants in the admin interface. Thread-safe. */
final class TenantOperations {
    private final Tenants tenants;
    private final AdminScopeCheck reach;

    TenantOperations(AdminParts parts, AdminScopeCheck reach) {
        this.tenants = parts.identities().tenants();
        this.reach = reach;
    }

    record ListedTenant(String name, String description, boolean enabled, String created) {
        static ListedTenant of(Tenant tenant) {
            return new ListedTenant(
                    tenant.name(), tenant.description(), tenant.enabled(), Times.text(tenant.createdMillis()));
        }
    }

    Page<ListedTenant> list(AdminRequest request) throws AdminException, RequestException {
        if (request.scope() == Scope.CLUSTER) {
            return Page.of(tenants.list(request.parameter("after"), request.limit()), ListedTenant::of);
        }
        return Page.all(List.of(
                ListedTenant.of(reach.tenant(request, request.caller().account().tenant()))));
    }

    ListedTenant create(AdminRequest request) throws AdminException, RequestException {
        return ListedTenant.of(tenants.create(request.required("name"), request.optional("description")));
    }

    ListedTenant show(AdminRequest request) throws RequestException {
        return ListedTenant.of(reach.tenant(request, request.path("tenant")));
    }

    void disable(AdminRequest request) throws RequestException {
        tenants.setEnabled(request.path("tenant"), false);
    }

    void enable(AdminRequest request) throws RequestException {
        tenants.setEnabled(request.path("tenant"), true);
    }

    void delete(AdminRequest request) throws RequestException {
        tenants.delete(request.path("tenant"));
    }
}
