package io.coffer.gateway.api.admin.monitoring;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Access.UNSIGNED;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.branding.Branding;
import io.coffer.gateway.feature.branding.StoredBranding;
import io.coffer.gateway.feature.domain.DomainException;
import io.coffer.gateway.feature.domain.DomainName;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The routes for branding. A tenant's administrator chooses its look, which only its own people see. Strangers see it only at host names that a FULL
 * operator has given to the tenant, because nothing proves who owns a name. Thread-safe.
 */
public final class BrandingRoutes {
    private final AdminScopeCheck reach;
    private final StoredBranding stored;

    public record ClusterBranding(
            String name,
            String accent,
            String logo,
            @Meaning(Meaning.REVISION) String revision) {
        static ClusterBranding of(Branding branding) {
            return new ClusterBranding(branding.name(), branding.accent(), branding.logo(), branding.revision());
        }
    }

    record TenantBranding(
            String name,
            String accent,
            String logo,
            @Meaning("The revision of these three.") String revision,

            @Meaning("The host names at which visitors see it before they sign in.")
            List<String> hosts,

            @Meaning("The revision of the host names.") String hostsRevision) {}

    private BrandingRoutes(AdminScopeCheck reach, StoredBranding stored) {
        this.reach = reach;
        this.stored = stored;
    }

    public static List<Route> of(AdminScopeCheck reach, StoredBranding stored) {
        BrandingRoutes own = new BrandingRoutes(reach, stored);
        Field[] parts = {
            Field.name("name", "The product name, of at most 40 characters."),
            Field.name("accent", "A colour such as #0b7285."),
            Field.text("logo", "A PNG, JPEG, WebP or SVG image of at most 44 KiB, as a data URL in Base64.")
        };
        return List.of(
                route(
                                "GetBranding",
                                "GET branding",
                                UNSIGNED,
                                "Shows the product name, accent colour and logo of the cluster.")
                        .answers(ClusterBranding.class, _ -> ClusterBranding.of(stored.get())),
                route(
                                "PutBranding",
                                "PUT branding",
                                FULL,
                                "Replaces the branding of the cluster. An omitted or empty field stands for the default.")
                        .body(parts)
                        .takingRevision()
                        .does(request -> stored.set(given(request), request.expectedRevision())),
                route(
                                "GetHostBranding",
                                "GET branding/host",
                                UNSIGNED,
                                "Shows the branding of the sign-in page at the host name that was called.")
                        .answers(
                                Branding.class,
                                request -> stored.atHostOf(request.signed().headers())),
                route(
                                "GetTenantBranding",
                                "GET tenants/{tenant}/branding",
                                READ_ONLY.orTenantAdmin(),
                                "Shows the branding of a tenant, and its host names.")
                        .answers(TenantBranding.class, own::show),
                route(
                                "PutTenantBranding",
                                "PUT tenants/{tenant}/branding",
                                FULL.orTenantAdmin(),
                                "Replaces the branding of a tenant. An omitted or empty field stands for the cluster's.")
                        .body(parts)
                        .takingRevision()
                        .does(request -> stored.set(own.tenant(request), given(request), request.expectedRevision())),
                route(
                                "PutTenantHosts",
                                "PUT tenants/{tenant}/branding/hosts",
                                FULL,
                                "Replaces the host names that show a tenant's branding to visitors. 409 HostTaken if another tenant has one.")
                        .body(Field.name(
                                "hosts", "Names such as console.example.com, separated by commas. Empty for none."))
                        .takingRevision()
                        .does(own::replaceHosts));
    }

    private Tenant tenant(AdminRequest request) throws RequestException {
        return reach.tenant(request, request.path("tenant"));
    }

    private TenantBranding show(AdminRequest request) throws RequestException {
        Tenant tenant = tenant(request);
        Branding own = stored.get(tenant);
        List<String> hosts = stored.hostsOf(tenant);
        return new TenantBranding(own.name(), own.accent(), own.logo(), own.revision(), hosts, Revisions.of(hosts));
    }

    private static Branding given(AdminRequest request) throws AdminException {
        Branding branding = AdminException.validated(
                () -> Branding.checked(request.optional("name"), request.optional("accent"), request.optional("logo")));
        request.note("logo", branding.logo().isEmpty() ? "default" : "custom");
        return branding;
    }

    private void replaceHosts(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Tenant tenant = tenant(request);
        Set<String> names = new TreeSet<>();
        try {
            for (String typed : request.optional("hosts").split(",", -1)) {
                if (!typed.isBlank()) {
                    names.add(DomainName.of(typed));
                }
            }
            stored.setHosts(tenant, names, request.expectedRevision());
        } catch (DomainException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        } catch (StoredBranding.HostsRefused e) {
            throw new AdminException(409, e.taken ? "HostTaken" : "TooManyHosts", String.valueOf(e.getMessage()));
        }
    }
}
