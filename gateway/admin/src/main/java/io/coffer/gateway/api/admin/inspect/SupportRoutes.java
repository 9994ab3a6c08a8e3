package io.coffer.gateway.api.admin.inspect;

import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.inspect.Inspection;
import java.util.List;

/** The routes for troubleshooting: live requests, log levels and the support bundle. */
public final class SupportRoutes {
    private static final Field NODE = Field.name("node", "The name or id of one node. Default: all nodes.");

    private SupportRoutes() {}

    /** @param all the routes of the API, whose answers the bundle includes */
    public static List<Route> of(
            AdminDependencies dependencies, List<Route> all, Inspection inspection, String version) {
        TraceOperations traces = new TraceOperations(dependencies, inspection);
        LogLevelOperations levels = new LogLevelOperations(inspection.processes());
        return List.of(
                route("StartTrace", "POST trace", READ_ONLY, "Starts to follow the S3 requests of all gateways.")
                        .answers(TraceOperations.TraceStart.class, traces::start),
                route(
                                "GetTrace",
                                "GET trace",
                                READ_ONLY,
                                "Lists the S3 requests that have ended since a cursor, oldest first.")
                        .query(
                                Field.text("after", "The field next of the previous answer.")
                                        .needed(),
                                Field.text("bucket", "Only the requests for this bucket."),
                                Field.flag("errors", "Only the requests that were refused or have failed."),
                                Field.text(
                                        "slow", "Only the requests that took at least this duration, such as 500ms."),
                                Field.text("text", "A part of any name, id, address, status or reason."))
                        .answers(TraceOperations.TraceBatch.class, traces::next),
                route("ListLogLevels", "GET log-levels", READ_ONLY, "Lists the changed log levels of all nodes.")
                        .answers(LogLevelOperations.LogLevelList.class, levels::list),
                route("SetLogLevel", "POST log-levels", OPERATIONS, "Changes the level of a logger for a limited time.")
                        .body(
                                Field.name("level", "error, warn, info or debug.")
                                        .needed(),
                                Field.name("logger", "A class or a package. Default: io.coffer."),
                                NODE,
                                Field.name("duration", "At most 1d. Default: 15min."))
                        .answers(LogLevelOperations.LogLevelList.class, levels::set),
                route(
                                "ResetLogLevels",
                                "DELETE log-levels",
                                OPERATIONS,
                                "Ends changes of log levels early, and lists them.")
                        .query(Field.name("logger", "Default: all loggers."), NODE)
                        .answers(LogLevelOperations.LogLevelList.class, levels::reset),
                route(
                                "GetSupportBundle",
                                "GET support-bundle",
                                OPERATIONS,
                                "Returns a ZIP file with the state of the cluster and the settings, logs, threads and metrics of its nodes, without secrets.")
                        .query(NODE)
                        .archives(new SupportBundle(dependencies, all, inspection, version)::make));
    }
}
