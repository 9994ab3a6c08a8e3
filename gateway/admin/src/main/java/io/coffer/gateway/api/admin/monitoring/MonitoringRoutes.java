package io.coffer.gateway.api.admin.monitoring;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.alert.AlarmDelivery;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.history.MetricHistory;
import java.util.List;

/** The routes for alarms, the history and certificates. */
public final class MonitoringRoutes {
    private MonitoringRoutes() {}

    public static List<Route> of(
            AdminDependencies dependencies,
            AlarmDelivery alarmDelivery,
            ClusterHealth clusterHealth,
            MetricHistory recorded) {
        HealthOperations health = new HealthOperations(dependencies, clusterHealth);
        HistoryOperations history = new HistoryOperations(recorded);
        DestinationOperations destinations = new DestinationOperations(alarmDelivery);
        return List.of(
                route(
                                "GetHealth",
                                "GET health",
                                READ_ONLY,
                                "Shows the alarms, the failures that the cluster tolerates now, and its capacity with a forecast.")
                        .answers(HealthOperations.HealthReport.class, health::show),
                route(
                                "ListAlarmDestinations",
                                "GET alarm-destinations",
                                READ_ONLY,
                                "Lists the destinations of alarm messages on all gateways.")
                        .answers(DestinationOperations.AlarmDestinationList.class, destinations::list),
                route(
                                "TestAlarmDestinations",
                                "POST alarm-destinations/test",
                                OPERATIONS,
                                "Sends a test message to the destinations of this gateway, and returns the outcomes.")
                        .answers(DestinationOperations.AlarmDestinationList.class, destinations::test),
                route(
                                "GetHistory",
                                "GET history",
                                READ_ONLY,
                                "Shows requests, errors, bytes, latency and capacity over time.")
                        .query(
                                Field.text("last", "The length of the range, which ends now, up to 397d. Default: 1h."),
                                Field.text(
                                        "step",
                                        "The length of an interval: whole minutes for a range of up to a day, otherwise whole hours. Default: the shortest."))
                        .answers(HistoryOperations.HistoryRange.class, history::show),
                route(
                                "ListCertificates",
                                "GET certificates",
                                READ_ONLY,
                                "Lists the known certificates by their expiry.")
                        .lists(HealthOperations.ListedCertificate.class, health::certificates),
                route(
                                "RenewCertificate",
                                "POST certificates/renew",
                                FULL,
                                "Makes a certificate from ACME due now, and ends the waiting time after a failed order.")
                        .body(Field.name("name", "Its host name or wildcard.").needed())
                        .does(health::renewCertificate));
    }
}
