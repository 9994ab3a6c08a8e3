package io.coffer.gateway.api.admin;

import io.coffer.gateway.api.admin.cluster.ClusterRoutes;
import io.coffer.gateway.api.admin.cluster.SplitRoutes;
import io.coffer.gateway.api.admin.delivery.DeliveryRoutes;
import io.coffer.gateway.api.admin.event.EventRoutes;
import io.coffer.gateway.api.admin.host.HostRoutes;
import io.coffer.gateway.api.admin.identity.IdentityRoutes;
import io.coffer.gateway.api.admin.inspect.InspectionRoutes;
import io.coffer.gateway.api.admin.inspect.SupportRoutes;
import io.coffer.gateway.api.admin.inventory.InventoryRoutes;
import io.coffer.gateway.api.admin.monitoring.MonitoringRoutes;
import io.coffer.gateway.api.admin.pair.PairRoutes;
import io.coffer.gateway.api.admin.price.PriceRoutes;
import io.coffer.gateway.api.admin.profile.ProfileRoutes;
import io.coffer.gateway.api.admin.quota.QuotaRoutes;
import io.coffer.gateway.api.admin.quota.RateLimitRoutes;
import io.coffer.gateway.api.admin.remote.AdoptionRoutes;
import io.coffer.gateway.api.admin.remote.DestinationRoutes;
import io.coffer.gateway.api.admin.remote.RemoteRoutes;
import io.coffer.gateway.api.admin.remote.ReplicationRoutes;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminParts;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.OpenApi;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.RouteTable;
import io.coffer.gateway.api.admin.search.SearchRoutes;
import io.coffer.gateway.api.admin.session.SessionRoutes;
import io.coffer.gateway.api.admin.storage.AccessLogRoutes;
import io.coffer.gateway.api.admin.storage.StorageRoutes;
import io.coffer.gateway.api.admin.storage.TierRoutes;
import io.coffer.gateway.api.admin.usage.StatementRoutes;
import io.coffer.gateway.api.admin.usage.UsageRoutes;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The table of all routes under {@code /v1}. */
final class AdminRoutes {
    private AdminRoutes() {}

    static RouteTable of(AdminParts parts) {
        AdminScopeCheck reach = new AdminScopeCheck(parts);
        List<Route> routes = new ArrayList<>();
        routes.addAll(IdentityRoutes.of(parts, reach));
        routes.addAll(SessionRoutes.of(parts, routes));
        routes.addAll(StorageRoutes.of(parts, reach));
        routes.addAll(ProfileRoutes.of(parts, reach));
        routes.addAll(RateLimitRoutes.of(parts, reach));
        routes.addAll(QuotaRoutes.of(parts, reach));
        routes.addAll(UsageRoutes.of(parts, reach));
        routes.addAll(InventoryRoutes.of(parts, reach));
        routes.addAll(AccessLogRoutes.of(parts, reach));
        routes.addAll(SearchRoutes.of(parts, reach));
        routes.addAll(HostRoutes.of(parts));
        routes.addAll(EventRoutes.of(parts, reach));
        routes.addAll(RemoteRoutes.of(parts, reach));
        routes.addAll(DestinationRoutes.of(parts, reach));
        routes.addAll(ReplicationRoutes.of(parts, reach));
        routes.addAll(AdoptionRoutes.of(parts, reach));
        routes.addAll(TierRoutes.of(parts, reach));
        routes.addAll(PairRoutes.of(parts));
        routes.addAll(InspectionRoutes.of(parts, reach));
        routes.addAll(SupportRoutes.of(parts, routes));
        routes.addAll(ClusterRoutes.of(parts));
        routes.addAll(SplitRoutes.of(parts, reach));
        routes.addAll(MonitoringRoutes.of(parts));
        routes.addAll(PriceRoutes.of(parts));
        routes.addAll(StatementRoutes.of(parts, reach));
        routes.addAll(DeliveryRoutes.of(parts, reach));
        routes.add(Route.route(
                        "GetOpenApi", "GET openapi.json", Access.UNSIGNED, "Returns the OpenAPI document of this API.")
                .answers(JsonNode.class, _ -> OpenApi.of(routes, parts.version())));
        return new RouteTable(routes);
    }
}
