package io.coffer.gateway.api.admin.inspect;

import io.coffer.common.metadata.identity.Tenant;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditFilter;
import io.coffer.gateway.core.audit.AuditRecord;
import io.coffer.gateway.core.audit.Series;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.inspect.AuditSearch;
import io.coffer.gateway.feature.inspect.Inspection;
import io.coffer.gateway.feature.inspect.RecentRequest;
import io.coffer.gateway.feature.inspect.RecentRequests;
import io.coffer.gateway.feature.inspect.load.Load;
import io.coffer.gateway.feature.inspect.load.LoadRow;
import io.coffer.gateway.store.peer.Omission;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Searches the audit log, and lists and ranks recent requests. Thread-safe. */
public final class InspectionOperations {
    private static final int MAX_TEXT = 1200;

    private final Inspection inspection;
    private final Load load;
    private final AdminScopeCheck reach;
    private final InstantSource clock;

    InspectionOperations(AdminDependencies dependencies, AdminScopeCheck reach, Inspection inspection, Load load) {
        this.load = load;
        this.inspection = inspection;
        this.reach = reach;
        this.clock = dependencies.clock();
    }

    public record AuditPage(
            List<AuditRecord> items,

            @Meaning("The value of after for the next page; null on the last page.") @Nullable
            String next,

            @Meaning("The nodes whose records are missing from this page on. Later pages do not repeat them.")
            List<Omission> omissions) {}

    public record RequestList(
            List<RecentRequest> items,

            @Meaning("The gateways whose requests are missing.")
            List<Omission> omissions) {}

    AuditPage searchAudit(AdminRequest request) throws AdminException, RequestException {
        long now = clock.millis();
        long since =
                Times.past("since", request.parameter("since").strip(), now).orElse(0);
        Set<Series> series =
                request.choice("series", Series.class).map(EnumSet::of).orElse(EnumSet.allOf(Series.class));
        String tenant = "";
        if (request.scope() != Scope.CLUSTER) {
            Tenant own = reach.tenant(request, request.caller().account().tenant());
            tenant = own.name();
            // Older records belong to a deleted tenant of the same name.
            since = Math.max(since, own.createdMillis());
            series.remove(Series.STRANGERS);
        }
        AuditFilter filter = new AuditFilter(
                tenant,
                since,
                Times.past("until", request.parameter("until").strip(), now).orElse(Long.MAX_VALUE),
                text(request, "account"),
                text(request, "principal"),
                text(request, "operation"),
                text(request, "target"),
                request.choice("outcome", AuditEvent.Outcome.class)
                        .map(Enum::name)
                        .orElse(""),
                text(request, "request"),
                text(request, "text"));
        try {
            AuditSearch.Result result =
                    inspection.audit().search(filter, series, request.parameter("after"), request.limit());
            return new AuditPage(result.records(), result.next().isEmpty() ? null : result.next(), result.omissions());
        } catch (GeneralSecurityException e) {
            throw AdminException.invalid("'after' must be the field next of the previous page");
        }
    }

    RequestList listRequests(AdminRequest request) throws AdminException {
        RecentRequests.Kind kind =
                request.choice("kind", RecentRequests.Kind.class).orElse(RecentRequests.Kind.RECENT);
        RecentRequests.Result result = inspection.requests().list(kind, text(request, "text"), request.limit());
        return new RequestList(result.requests(), result.omissions());
    }

    Load.Top top(AdminRequest request) throws AdminException, RequestException {
        String tenant = request.scope() == Scope.CLUSTER
                ? ""
                : reach.tenant(request, request.caller().account().tenant()).name();
        LoadRow.Order order = request.choice("sort", LoadRow.Order.class).orElse(LoadRow.Order.REQUESTS);
        int limit = request.limit(Load.MAX_ROWS);
        return load.top(tenant, order, limit);
    }

    static String text(AdminRequest request, String name) throws AdminException {
        String text = request.parameter(name);
        if (text.length() > MAX_TEXT) {
            throw AdminException.invalid("'" + name + "' has at most " + MAX_TEXT + " characters");
        }
        return text;
    }
}
