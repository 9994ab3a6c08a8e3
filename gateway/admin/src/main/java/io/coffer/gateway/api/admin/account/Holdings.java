package io.coffer.gateway.api.admin.account;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.quota.Quotas;
import io.coffer.gateway.feature.usage.UsagePeriod;
import io.coffer.gateway.feature.usage.UsageReports;
import io.coffer.gateway.feature.usage.UsageRow;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.QuotaUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the sizes and quotas for a list of tenants or accounts, without a query for each row. Thread-safe. */
record Holdings(AdminDependencies dependencies, Quotas quotas, UsageReports usage) {
    static final String STORED =
            "With details: the bytes as quotas count them. Without a quota, it is the last recorded size.";
    static final String QUOTA = "With details: the limit on bytes of its own quota, if there is one.";
    static final String STATE = "With details: OK, WARNING or FULL, if it has a quota.";

    record Holding(
            @Nullable Long storedBytes,
            @Nullable Long quotaBytes,
            @Nullable String quotaState) {
        static final Holding UNKNOWN = new Holding(null, null, null);
    }

    /**
     * Call it after all other reads, because a group that does not answer uses up the request's time.
     *
     * @param tenant one that the caller reaches; empty for the whole cluster
     * @param rows either tenants or accounts
     */
    Function<QuotaHolder, Holding> read(AdminRequest request, String tenant, List<? extends QuotaHolder> rows)
            throws AdminException, RequestException {
        if (!request.switchedOn("details")
                || rows.isEmpty()
                || Scope.isDenied(request.caller(), "GetUsageReport")
                || Scope.isDenied(request.caller(), "ListQuotas")) {
            return _ -> Holding.UNKNOWN;
        }
        try {
            return read(
                    tenant,
                    Set.copyOf(rows),
                    rows.getFirst() instanceof QuotaHolder.OfTenant ? UsageReports.By.TENANT : UsageReports.By.ACCOUNT);
        } catch (RefusedException | RequestException _) {
            // Quotas span bucket groups, whose failure must not keep an operator from the tenants and accounts.
            return _ -> Holding.UNKNOWN;
        }
    }

    private Function<QuotaHolder, Holding> read(String tenant, Set<QuotaHolder> rows, UsageReports.By by)
            throws RefusedException, RequestException {
        int hour = Hours.of(dependencies.clock().millis());
        UsagePeriod now = new UsagePeriod(Hours.start(hour), Hours.start(hour + 1));
        UsageFilter filter = new UsageFilter(UsageSubject.CLUSTER, tenant, "", "");
        Map<QuotaHolder, Long> sizes = new HashMap<>();
        for (UsageRow row : Pages.all(after -> usage.report(now, filter, by, after, AdminRequest.MAX_LIMIT))) {
            QuotaHolder holder = by == UsageReports.By.TENANT
                    ? new QuotaHolder.OfTenant(row.tenant())
                    : new QuotaHolder.OfAccount(new AccountId(row.accountId()));
            sizes.merge(holder, row.storedBytes(), Long::sum);
        }
        Map<QuotaHolder, Holding> limited = new HashMap<>();
        long next = 0;
        do {
            Quotas.Listed page = quotas.list(tenant, next, AdminRequest.MAX_LIMIT, rows::contains);
            for (QuotaUse use : page.quotas()) {
                long limit = use.quota().limits().stored().bytes();
                limited.put(
                        use.quota().holder(),
                        new Holding(use.used().bytes(), limit == QuotaLimits.UNLIMITED ? null : limit, use.state()));
            }
            next = page.next();
        } while (next != 0);
        return holder -> limited.getOrDefault(holder, new Holding(sizes.getOrDefault(holder, 0L), null, null));
    }
}
