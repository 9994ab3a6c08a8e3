package io.coffer.gateway.api.admin.usage;

import static io.coffer.gateway.api.admin.usage.UsageRequests.ACCOUNT;
import static io.coffer.gateway.api.admin.usage.UsageRequests.CALLERS;
import static io.coffer.gateway.api.admin.usage.UsageRequests.TENANT;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.unit.Months;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Csv;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.price.PriceList;
import io.coffer.gateway.feature.price.StoredPrices;
import io.coffer.gateway.feature.usage.UsagePeriod;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.usage.UsageRow;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;

/** The routes for monthly statements, which are computed from the usage and the prices whenever they are read. */
public final class StatementRoutes {
    private static final Field MONTH =
            Field.name("month", "A month in UTC, such as 2030-01. Default: the current one.");

    /** Begins a cursor that has passed all tenants. No cursor of a report contains a dot. */
    private static final String AMONG_ACCOUNTS = "accounts.";

    private static final UsageSubject NO_TENANT = UsageSubject.CLUSTER.child(UsageName.NONE);

    private final AdminDependencies dependencies;
    private final UsageReports usage;
    private final AdminScopeCheck reach;
    private final UsageRequests requests;
    private final StoredPrices prices;

    /** All pages of an export use the same month and prices. */
    private record Selection(UsageFilter filter, YearMonth month, PriceList prices) {}

    private StatementRoutes(AdminDependencies dependencies, AdminScopeCheck reach, UsageReports usage) {
        this.dependencies = dependencies;
        this.usage = usage;
        this.reach = reach;
        this.requests = new UsageRequests(reach, dependencies.clock());
        this.prices = new StoredPrices(dependencies.metadata());
    }

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, UsageReports usage) {
        StatementRoutes routes = new StatementRoutes(dependencies, reach, usage);
        return List.of(
                Route.route(
                                "ListStatements",
                                "GET statements",
                                CALLERS,
                                "Lists a month's statements of tenants, and then of accounts without a tenant.")
                        .query(MONTH, TENANT, ACCOUNT)
                        .paged()
                        .lists(
                                MonthlyStatement.class,
                                request -> routes.page(
                                        request, routes.select(request), request.parameter("after"), request.limit())),
                Route.route(
                                "ExportStatements",
                                "GET statements.csv",
                                CALLERS,
                                "Returns the lines of a month's statements as CSV.")
                        .query(MONTH, TENANT, ACCOUNT)
                        .exports(routes::export));
    }

    private Csv export(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Selection selection = select(request);
        Csv table = new Csv(MonthlyStatement.CSV_HEADINGS);
        for (String after = ""; after != null; ) {
            Page<MonthlyStatement> page = page(request, selection, after, AdminRequest.MAX_LIMIT);
            for (MonthlyStatement statement : page.items()) {
                statement.addTo(table);
            }
            after = page.next();
        }
        return table;
    }

    private Selection select(AdminRequest request) throws AdminException, RequestException {
        if (request.scope() == Scope.ACCOUNT
                && !request.caller().account().tenant().isEmpty()) {
            throw AdminException.denied("only the administrators of this account's tenant see its statement");
        }
        UsageFilter filter = requests.filter(request, request.parameter("tenant"), request.parameter("account"), "");
        if (!filter.account().isEmpty()
                && (request.scope() == Scope.TENANT || !filter.tenant().isEmpty())) {
            throw billedToTenant();
        }
        YearMonth month = Times.month(request.parameter("month"), dependencies.clock());
        return new Selection(
                filter,
                month,
                prices.applyingTo(month)
                        .orElseThrow(() -> new AdminException(
                                404,
                                "NoSuchPriceList",
                                "no price list applies to " + month
                                        + "; an operator sets one with 'coffer admin price set --from " + month
                                        + "'")));
    }

    private Page<MonthlyStatement> page(AdminRequest request, Selection selection, String after, int limit)
            throws AdminException, RefusedException, RequestException {
        YearMonth month = selection.month();
        UsagePeriod period = new UsagePeriod(Months.start(month), Months.start(month.plusMonths(1)));
        Page<UsageRow> rows = rows(period, selection.filter(), after, limit);
        if (rows.items().isEmpty() && after.isEmpty()) {
            refuseWrongNames(request, selection.filter());
        }
        Instant now = dependencies.clock().instant();
        return new Page<>(
                rows.items().stream()
                        .map(row -> MonthlyStatement.of(month, row, selection.prices(), now))
                        .toList(),
                rows.next());
    }

    private Page<UsageRow> rows(UsagePeriod period, UsageFilter filter, String after, int limit)
            throws RefusedException, RequestException {
        boolean pastTenants = filter.depth() == 0 && after.startsWith(AMONG_ACCOUNTS);
        if (pastTenants || filter.depth() == UsageSubject.ACCOUNT) {
            UsageSubject within = filter.within().equals(UsageSubject.CLUSTER) ? NO_TENANT : filter.within();
            var accounts = usage.report(
                    period,
                    new UsageFilter(within, "", filter.account(), ""),
                    UsageReports.By.ACCOUNT,
                    after.replace(AMONG_ACCOUNTS, ""),
                    limit);
            return Page.of(accounts.items(), accounts.isLast() ? "" : AMONG_ACCOUNTS + accounts.next());
        }
        var tenants = usage.report(period, filter, UsageReports.By.TENANT, after, limit);
        return Page.of(
                tenants.items().stream().filter(row -> !row.tenant().isEmpty()).toList(),
                tenants.isLast() && filter.depth() == 0 ? AMONG_ACCOUNTS : tenants.next());
    }

    /** Deleted tenants and accounts keep their statements, so a name is checked only if it has none. */
    private void refuseWrongNames(AdminRequest request, UsageFilter filter)
            throws AdminException, RefusedException, RequestException {
        new SubjectCheck(dependencies, reach, usage).requireKnown(request, filter);
        if (!filter.account().isEmpty()
                && !reach.account(request, filter.account()).tenant().isEmpty()) {
            throw billedToTenant();
        }
    }

    private static AdminException billedToTenant() {
        return AdminException.invalid("an account in a tenant has no statement of its own; ask for that of the tenant");
    }
}
