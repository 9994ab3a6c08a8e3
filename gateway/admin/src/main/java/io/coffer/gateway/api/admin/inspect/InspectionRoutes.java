package io.coffer.gateway.api.admin.inspect;

import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.load.Load;
import java.util.List;

/** The routes that collect records from all nodes. */
public final class InspectionRoutes {
    private InspectionRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies, AdminScopeCheck reach, Inspection inspection, Load load) {
        InspectionOperations operations = new InspectionOperations(dependencies, reach, inspection, load);
        return List.of(
                route(
                                "SearchAuditLog",
                                "GET audit",
                                READ_ONLY.orTenantAdmin(),
                                "Searches the audit files of all nodes, newest first. A tenant's administrator finds only the records of its tenant's senders.")
                        .query(
                                Field.text("since", "A time, a day in UTC, or a duration before now such as 2h."),
                                Field.text("until", "The same, exclusive."),
                                Field.text("series", "changes, sessions, refusals, strangers or deletions."),
                                Field.text("account", "The name of the sender's account."),
                                Field.text("principal", "A part of the sender's ARN."),
                                Field.text("operation", "Such as DeleteBucket."),
                                Field.text("target", "A part of the target, or of the path of a deleted key."),
                                Field.text("outcome", "succeeded, refused or failed."),
                                Field.text("request", "A request id."),
                                Field.text("text", "A part of any name, id, address, reason or detail."))
                        .paged()
                        .answers(InspectionOperations.AuditPage.class, operations::searchAudit),
                route(
                                "ListRequests",
                                "GET requests",
                                READ_ONLY,
                                "Lists the last S3 requests of all gateways, newest first.")
                        .query(
                                Field.text("kind", "recent, which is the default, slow or refused."),
                                Field.text("text", "A part of any name, id, address, status or reason."),
                                Field.count("limit", "The maximum number of requests, 1 to 1000."))
                        .answers(InspectionOperations.RequestList.class, operations::listRequests),
                route(
                                "GetTop",
                                "GET top",
                                READ_ONLY.orTenantAdmin(),
                                "Ranks the keys, addresses, buckets and disks of the last minute at all gateways. A tenant's administrator gets only its tenant's senders and buckets.")
                        .query(
                                Field.text("sort", "requests, which is the default, bytes, errors or latency."),
                                Field.count("limit", "The most rows of each ranking, 1 to 100."))
                        .answers(Load.Top.class, operations::top));
    }
}
