package io.coffer.gateway.api.admin.usage;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.usage.UsageReports;
import java.util.List;

/** Distinguishes a wrong name from a subject without usage. A name outside the caller's reach gets the same answer as an unknown one. */
final class SubjectCheck {
    private final AdminDependencies dependencies;
    private final UsageReports usage;
    private final AdminScopeCheck reach;

    SubjectCheck(AdminDependencies dependencies, AdminScopeCheck reach, UsageReports usage) {
        this.dependencies = dependencies;
        this.usage = usage;
        this.reach = reach;
    }

    /** Refuses a filter unless its subject exists, or has left records before it was deleted or moved. */
    void requireKnown(AdminRequest request, UsageFilter filter)
            throws AdminException, RefusedException, RequestException {
        try {
            requireExisting(request, filter);
        } catch (AdminException | RequestException e) {
            if (!usage.hasRecords(filter)) {
                throw e;
            }
        }
    }

    private void requireExisting(AdminRequest request, UsageFilter filter) throws AdminException, RequestException {
        String tenant = request.caller().account().tenant();
        String place = "";
        if (!filter.tenant().isEmpty()) {
            tenant = reach.tenant(request, filter.tenant()).name();
            place = " in the tenant '" + tenant + "'";
        }
        if (!filter.account().isEmpty()) {
            Account account = reach.account(request, filter.account());
            if (!selects(filter, account)) {
                throw new AdminException(
                        404, "NoSuchAccount", "there is no account '" + filter.account() + "'" + place);
            }
            tenant = account.tenant();
            place = " in the account '" + account.name() + "'";
        }
        if (!filter.bucket().isEmpty() && !hasBucket(request, filter, tenant)) {
            throw new AdminException(404, "NoSuchBucket", "there is no bucket '" + filter.bucket() + "'" + place);
        }
    }

    private boolean hasBucket(AdminRequest request, UsageFilter filter, String tenant) throws RequestException {
        Bucket bucket =
                dependencies.metadata().findBucket(filter.bucket(), tenant).orElse(null);
        return bucket != null
                && bucket.name().equals(filter.bucket())
                && reach.owner(request, bucket.owner())
                        .filter(owner -> selects(filter, owner))
                        .isPresent();
    }

    private static boolean selects(UsageFilter filter, Account account) {
        return List.of("", account.tenant()).contains(filter.tenant())
                && List.of("", account.name(), account.id().value()).contains(filter.account());
    }
}
