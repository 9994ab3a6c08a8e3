package io.coffer.gateway.api.admin.usage;

import static io.coffer.gateway.api.admin.usage.UsageRequests.ACCOUNT;
import static io.coffer.gateway.api.admin.usage.UsageRequests.BUCKET;
import static io.coffer.gateway.api.admin.usage.UsageRequests.CALLERS;
import static io.coffer.gateway.api.admin.usage.UsageRequests.FROM;
import static io.coffer.gateway.api.admin.usage.UsageRequests.TENANT;
import static io.coffer.gateway.api.admin.usage.UsageRequests.TO;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.gateway.access.share.AnswerMemory;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Csv;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.usage.UsagePeriod;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.usage.UsageRow;
import java.util.List;

/** The routes that read recorded usage. */
public final class UsageRoutes {
    private static final Field BY = Field.text("by", "tenant, account or bucket. Default: bucket.");
    private static final Field TOP =
            Field.count("top", "Returns only this many of the highest rows, 1 to 1000, in one page.");
    private static final Field ORDER =
            Field.text("order", "The figure for top: stored, requests or traffic. Default: stored.");
    private static final Field STEP = Field.text("step", "hour or day. Default: day.");

    private final UsageReports reports;
    private final UsageRequests requests;
    private final SubjectCheck subjects;
    private final AnswerMemory answers;

    private UsageRoutes(UsageReports reports, UsageRequests requests, SubjectCheck subjects, AnswerMemory answers) {
        this.answers = answers;
        this.reports = reports;
        this.requests = requests;
        this.subjects = subjects;
    }

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, UsageReports usage) {
        UsageRoutes routes = new UsageRoutes(
                usage,
                new UsageRequests(reach, dependencies.clock()),
                new SubjectCheck(dependencies, reach, usage),
                dependencies.identities().shares().answers());
        return List.of(
                Route.route(
                                "GetUsageReport",
                                "GET usage/report",
                                CALLERS,
                                "Lists the usage of each tenant, account or bucket in a period.")
                        .query(FROM, TO, BY, TENANT, ACCOUNT, BUCKET, TOP, ORDER)
                        .paged()
                        .lists(UsageRow.class, routes::report),
                Route.route(
                                "ExportUsageReport",
                                "GET usage/report.csv",
                                CALLERS,
                                "Returns a whole usage report as CSV.")
                        .query(FROM, TO, BY, TENANT, ACCOUNT, BUCKET, TOP, ORDER)
                        .exports(routes::exportReport),
                Route.route(
                                "GetUsageSeries",
                                "GET usage/series",
                                CALLERS,
                                "Lists the usage in each hour or day of a period.")
                        .query(FROM, TO, STEP, TENANT, ACCOUNT, BUCKET)
                        .lists(UsageRow.class, routes::series),
                Route.route("ExportUsageSeries", "GET usage/series.csv", CALLERS, "Returns a usage series as CSV.")
                        .query(FROM, TO, STEP, TENANT, ACCOUNT, BUCKET)
                        .exports(request ->
                                UsageCsv.series(routes.series(request).items())));
    }

    private Page<UsageRow> report(AdminRequest request) throws AdminException, RefusedException, RequestException {
        return page(request, filter(request), requests.period(request), request.parameter("after"), request.limit());
    }

    private Csv exportReport(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UsageFilter filter = filter(request);
        UsagePeriod period = requests.period(request);
        Csv table = UsageCsv.emptyReport();
        // Deleted buckets keep their rows, so a customer decides how long its table grows.
        MemoryLease held = MemoryLease.NONE;
        try {
            for (String after = ""; after != null; ) {
                Page<UsageRow> page = page(request, filter, period, after, AdminRequest.MAX_LIMIT);
                UsageCsv.addToReport(table, period, page.items());
                if (request.scope() != Scope.CLUSTER) {
                    held.close();
                    held = MemoryLease.NONE;
                    held = answers.hold(Party.of(request.caller().identity()), table.heldBytes());
                }
                after = page.next();
            }
        } finally {
            held.close();
        }
        return table;
    }

    private Page<UsageRow> page(AdminRequest request, UsageFilter filter, UsagePeriod period, String after, int limit)
            throws AdminException, RefusedException, RequestException {
        UsageReports.By by = request.choice("by", UsageReports.By.class).orElse(UsageReports.By.BUCKET);
        String top = request.parameter("top");
        if (top.isEmpty()) {
            if (!request.parameter("order").isEmpty()) {
                throw AdminException.invalid("'order' needs 'top'");
            }
            return Page.of(reports.report(period, filter, by, after, limit), row -> row);
        }
        if (!top.matches("[1-9][0-9]{0,2}|1000")) {
            throw AdminException.invalid("'top' must be 1 to 1000");
        }
        return Page.all(reports.top(
                period,
                filter,
                by,
                request.choice("order", UsageReports.Order.class).orElse(UsageReports.Order.STORED),
                Integer.parseInt(top)));
    }

    private Page<UsageRow> series(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UsageFilter filter = filter(request);
        return Page.all(reports.series(
                requests.period(request),
                filter,
                request.choice("step", UsageReports.Interval.class).orElse(UsageReports.Interval.DAY)));
    }

    private UsageFilter filter(AdminRequest request) throws AdminException, RefusedException, RequestException {
        UsageFilter filter = requests.filter(request);
        subjects.requireKnown(request, filter);
        return filter;
    }
}
