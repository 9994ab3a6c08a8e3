package io.coffer.gateway.api.admin.usage;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.UsageFilter;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.usage.UsagePeriod;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** Reads the period and the subjects from a request for usage, and confines them to the caller's part of the cluster. */
final class UsageRequests {
    static final Access CALLERS = Access.READ_ONLY.orOwn("iam:GetAccountSummary");

    static final Field FROM = Field.text(
            "from",
            "The start: a day, a whole hour in UTC, or a duration before the end of the current hour. Default: the start of this month.");
    static final Field TO =
            Field.text("to", "The exclusive end, in the same forms. Default: the end of the current hour.");
    static final Field TENANT = Field.name("tenant", "Selects the tenants that have or had this name.");
    static final Field ACCOUNT = Field.name("account", "Selects the accounts that have or had this name or id.");
    static final Field BUCKET = Field.name("bucket", "Selects the buckets that have or had this name.");

    private final AdminScopeCheck reach;
    private final InstantSource clock;

    UsageRequests(AdminScopeCheck reach, InstantSource clock) {
        this.reach = reach;
        this.clock = clock;
    }

    /** The route must declare {@link #FROM} and {@link #TO}. */
    UsagePeriod period(AdminRequest request) throws AdminException {
        Instant hour = clock.instant().truncatedTo(ChronoUnit.HOURS);
        long month = hour.atOffset(ZoneOffset.UTC)
                .withDayOfMonth(1)
                .withHour(0)
                .toInstant()
                .toEpochMilli();
        long end = hour.toEpochMilli() + Hours.MILLIS;
        return new UsagePeriod(
                Instant.ofEpochMilli(
                        Times.past("from", request.parameter("from"), end).orElse(month)),
                Instant.ofEpochMilli(
                        Times.past("to", request.parameter("to"), end).orElse(end)));
    }

    /** The route must declare {@link #TENANT}, {@link #ACCOUNT} and {@link #BUCKET}. */
    UsageFilter filter(AdminRequest request) throws AdminException, RequestException {
        return filter(request, request.parameter("tenant"), request.parameter("account"), request.parameter("bucket"));
    }

    UsageFilter filter(AdminRequest request, String tenant, String account, String bucket)
            throws AdminException, RequestException {
        UsageSubject within = within(request);
        BucketName bucketName = BucketName.parse(bucket);
        String tenantName = EntityInfo.fold(tenant.isEmpty() ? bucketName.tenant() : tenant);
        if (!bucketName.tenant().isEmpty() && !tenantName.equals(EntityInfo.fold(bucketName.tenant()))) {
            throw AdminException.invalid("'tenant' and 'bucket' name different tenants");
        }
        if (!tenantName.isEmpty() && request.scope() != Scope.CLUSTER) {
            reach.tenant(request, tenantName);
        }
        boolean isOwn =
                account.equals(AdminScopeCheck.OWN_ACCOUNT) || (!account.isEmpty() && request.scope() == Scope.ACCOUNT);
        return new UsageFilter(
                within, tenantName, isOwn ? reach.account(request, account).id().value() : account, bucketName.name());
    }

    private UsageSubject within(AdminRequest request) throws RequestException {
        if (request.scope() == Scope.CLUSTER) {
            return UsageSubject.CLUSTER;
        }
        Account own = request.caller().account();
        UsageSubject tenant = UsageSubject.CLUSTER.child(
                own.tenant().isEmpty() ? UsageName.NONE : UsageName.of(reach.tenant(request, own.tenant())));
        if (request.scope() == Scope.TENANT) {
            return tenant;
        }
        reach.require(request, own, "*", null);
        return tenant.child(UsageName.of(own));
    }
}
