package io.coffer.gateway.api.admin.quota;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.NamedBuckets;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.quota.Quotas;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes for quotas. A tenant or an account is limited from above; only a bucket can be limited by its own account. */
public final class QuotaRoutes {
    private static final Field BYTES =
            Field.amount("bytes", "The limit on the bytes of all versions and uploaded parts.");
    private static final Field OBJECTS = Field.amount("objects", "The limit on versions and uploads in progress.");
    private static final Field ENTRIES = Field.amount(
            "entries",
            "The limit on metadata entries, or 0 for the automatic one, which a new quota has by default. Without this field, a quota keeps that limit.");
    private static final Field BUCKETS = Field.amount("buckets", "The limit on buckets.");
    private static final Field SOFT =
            Field.count("softPercent", "The share of any limit, 1 to 100, from which the quota warns.");

    private final Quotas quotas;

    /** Finds the holder that a request names, and checks that the caller may reach it. */
    @FunctionalInterface
    private interface Lookup {
        QuotaHolder of(AdminRequest request) throws AdminException, RequestException;
    }

    private QuotaRoutes(Quotas quotas) {
        this.quotas = quotas;
    }

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, Quotas quotas) {
        QuotaRoutes routes = new QuotaRoutes(quotas);
        NamedBuckets buckets = new NamedBuckets(dependencies, reach);
        return Stream.of(
                        List.of(route(
                                        "ListQuotas",
                                        "GET quotas",
                                        READ_ONLY.orTenantAdmin(),
                                        "Lists quotas with their use. A tenant's administrator sees those within the tenant.")
                                .paged()
                                .lists(ListedQuota.class, routes::list)),
                        routes.level(
                                "Tenant",
                                READ_ONLY.orTenantAdmin(),
                                FULL,
                                request -> new QuotaHolder.OfTenant(reach.tenant(request, request.path("tenant"))
                                        .name()),
                                BYTES,
                                OBJECTS,
                                ENTRIES,
                                BUCKETS,
                                SOFT),
                        routes.level(
                                "Account",
                                READ_ONLY.orOwn("iam:GetAccountSummary"),
                                FULL.orTenantAdmin(),
                                request -> new QuotaHolder.OfAccount(account(request, reach)),
                                BYTES,
                                OBJECTS,
                                ENTRIES,
                                BUCKETS,
                                SOFT),
                        routes.level(
                                "Bucket",
                                READ_ONLY.orOwn("s3:ListBucket"),
                                FULL.orOwn("admin:SetBucketQuota"),
                                request -> new QuotaHolder.OfBucket(
                                        buckets.allowed(request).id()),
                                BYTES,
                                OBJECTS,
                                ENTRIES,
                                SOFT))
                .flatMap(List::stream)
                .toList();
    }

    static AccountId account(AdminRequest request, AdminScopeCheck reach) throws AdminException, RequestException {
        Account account = reach.account(request);
        if (request.scope() == Scope.ACCOUNT) {
            reach.require(request, account, "*", null);
        }
        return account.id();
    }

    private List<Route> level(String level, Access see, Access change, Lookup holders, Field... limits) {
        String noun = level.toLowerCase(Locale.ROOT);
        String path = noun + "s/{" + noun + "}/quota";
        return List.of(
                route(
                                "Get" + level + "Quota",
                                "GET " + path,
                                see,
                                "Shows the quota of one " + noun
                                        + " with its use. The answer is empty if there is none.")
                        .mayAnswer(ListedQuota.class, request -> show(holders.of(request))),
                route(
                                "Put" + level + "Quota",
                                "PUT " + path,
                                change,
                                "Replaces all limits of one " + noun + ". 403 if a higher authority has set them.")
                        .body(limits)
                        .mayAnswer(ListedQuota.class, request -> {
                            QuotaHolder holder = holders.of(request);
                            quotas.set(holder, limits(request));
                            return show(holder);
                        }),
                route(
                                "Patch" + level + "Quota",
                                "PATCH " + path,
                                change,
                                "Changes some limits of one " + noun
                                        + ", and keeps the others. Removing the last one removes the quota.")
                        .body(LimitPatch.fields(limits))
                        .mayAnswer(ListedQuota.class, request -> patch(holders.of(request), request)),
                route(
                                "Delete" + level + "Quota",
                                "DELETE " + path,
                                change,
                                "Removes the quota of one " + noun + ". 403 if a higher authority has set it.")
                        .does(request -> quotas.set(holders.of(request), QuotaLimits.none(authority(request)))));
    }

    private Optional<ListedQuota> show(QuotaHolder holder) throws RefusedException, RequestException {
        return quotas.find(holder).map(ListedQuota::of);
    }

    private Optional<ListedQuota> patch(QuotaHolder holder, AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        LimitPatch patch = new LimitPatch(request);
        boolean setsSoftLevel = request.count(SOFT.name()) > 0;
        long none = QuotaLimits.UNLIMITED;
        quotas.change(holder, old -> {
            long entries = request.has(ENTRIES.name())
                    ? entries(request)
                    : patch.value(ENTRIES, none).orElse(old.stored().entries());
            QuotaLimits limits = new QuotaLimits(
                    new Quantity(
                            patch.value(BYTES, none).orElse(old.stored().bytes()),
                            patch.value(OBJECTS, none).orElse(old.stored().objects()),
                            entries),
                    patch.value(BUCKETS, none).orElse(old.buckets()),
                    (int) patch.value(SOFT, 0).orElse(old.softPercent()),
                    authority(request));
            if (limits.isUnlimited() && setsSoftLevel) {
                throw AdminException.invalid("a soft level needs at least one limit");
            }
            if (limits.isUnlimited() && request.has(ENTRIES.name())) {
                throw AdminException.invalid(
                        "the automatic limit on entries follows a limit on bytes or objects; set one of those, or give a number");
            }
            return limits;
        });
        return show(holder);
    }

    private static QuotaLimits limits(AdminRequest request) throws AdminException {
        long none = QuotaLimits.UNLIMITED;
        QuotaLimits limits = new QuotaLimits(
                new Quantity(request.amount("bytes", none), request.amount("objects", none), entries(request)),
                request.route().body().contains(BUCKETS) ? request.amount("buckets", none) : none,
                request.count("softPercent"),
                authority(request));
        if (limits.isUnlimited()) {
            throw AdminException.invalid("a quota needs at least one limit; delete it to have none");
        }
        return limits;
    }

    private static long entries(AdminRequest request) throws AdminException {
        long entries = request.amount(ENTRIES.name(), QuotaLimits.UNSTATED);
        return entries == 0 && request.has(ENTRIES.name()) ? QuotaLimits.AUTOMATIC : entries;
    }

    public static QuotaLimits.Authority authority(AdminRequest request) {
        return switch (request.scope()) {
            case CLUSTER -> QuotaLimits.Authority.OPERATOR;
            case TENANT -> QuotaLimits.Authority.TENANT;
            case ACCOUNT -> QuotaLimits.Authority.ACCOUNT;
        };
    }

    private Page<ListedQuota> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String after = request.parameter("after");
        if (!after.matches("[0-9]{0,18}")) {
            throw AdminException.invalid("'after' must be the field next of the previous page");
        }
        String tenant = request.scope() == Scope.CLUSTER
                ? ""
                : request.caller().account().tenant();
        Quotas.Listed page = quotas.list(tenant, after.isEmpty() ? 0 : Long.parseLong(after), request.limit());
        return Page.of(
                page.quotas().stream().map(ListedQuota::of).toList(),
                page.next() == 0 ? "" : Long.toString(page.next()));
    }
}
