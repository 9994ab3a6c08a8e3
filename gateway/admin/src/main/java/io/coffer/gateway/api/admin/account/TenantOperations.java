package io.coffer.gateway.api.admin.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.gateway.access.identity.Tenants;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.Pages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tenants in the admin interface. Thread-safe. */
public final class TenantOperations {
    private final Tenants tenants;
    private final Holdings holdings;
    private final AdminScopeCheck reach;

    TenantOperations(AdminDependencies dependencies, AdminScopeCheck reach, Holdings holdings) {
        this.holdings = holdings;
        this.tenants = dependencies.identities().tenants();
        this.reach = reach;
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ListedTenant(
            String name,
            String description,
            boolean enabled,
            String created,

            @Meaning("With details: the number of its accounts.") @Nullable
            Integer accounts,

            @Meaning(Holdings.STORED) @Nullable Long storedBytes,
            @Meaning(Holdings.QUOTA) @Nullable Long quotaBytes,
            @Meaning(Holdings.STATE) @Nullable String quotaState) {
        static ListedTenant of(Tenant tenant) {
            return of(tenant, null, Holdings.Holding.UNKNOWN);
        }

        static ListedTenant of(Tenant tenant, @Nullable Integer accounts, Holdings.Holding held) {
            return new ListedTenant(
                    tenant.name(),
                    tenant.description(),
                    tenant.enabled(),
                    Times.text(tenant.createdMillis()),
                    accounts,
                    held.storedBytes(),
                    held.quotaBytes(),
                    held.quotaState());
        }
    }

    Page<ListedTenant> list(AdminRequest request) throws AdminException, RequestException {
        String own = request.scope() == Scope.CLUSTER
                ? ""
                : request.caller().account().tenant();
        Page<Tenant> page = request.scope() == Scope.CLUSTER
                ? Page.of(tenants.list(request.parameter("after"), request.limit()), tenant -> tenant)
                : Page.all(List.of(reach.tenant(request, own)));
        boolean counts = request.switchedOn("details") && !Scope.isDenied(request.caller(), "ListAccounts");
        Map<String, Integer> accounts = new HashMap<>();
        if (counts) {
            Pages.forEach(
                    after -> tenants.accounts(own, after, AdminRequest.MAX_LIMIT),
                    account -> accounts.merge(account.tenant(), 1, Integer::sum));
        }
        var held = holdings.read(
                request,
                own,
                page.items().stream()
                        .map(tenant -> new QuotaHolder.OfTenant(tenant.name()))
                        .toList());
        List<ListedTenant> rows = page.items().stream()
                .map(tenant -> ListedTenant.of(
                        tenant,
                        counts ? accounts.getOrDefault(tenant.name(), 0) : null,
                        held.apply(new QuotaHolder.OfTenant(tenant.name()))))
                .toList();
        return new Page<>(rows, page.next());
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
