package io.coffer.gateway.api.admin.quota;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.rate.Rate;
import io.coffer.common.metadata.rate.RateLimit;
import io.coffer.common.metadata.rate.Rates;
import io.coffer.gateway.api.admin.identity.NamedEntities;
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
import io.coffer.gateway.feature.rate.RateKey;
import io.coffer.gateway.feature.rate.RateLimits;
import io.coffer.gateway.feature.rate.RateShares;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes for rate limits. A tenant or an account is limited from above; users and buckets can also be limited by their own account. */
public final class RateLimitRoutes {
    private static final Map<Rate, Field> FIELDS = new EnumMap<>(Map.of(
            Rate.READS, Field.amount("reads", "The limit on reads per second."),
            Rate.WRITES, Field.amount("writes", "The limit on writes and deletions per second."),
            Rate.LISTS, Field.amount("lists", "The limit on listings per second."),
            Rate.BYTES_IN, Field.amount("bytesIn", "The limit on uploaded bytes per second."),
            Rate.BYTES_OUT, Field.amount("bytesOut", "The limit on downloaded bytes per second.")));

    private final RateLimits limits;
    private final RateShares shares;

    private RateLimitRoutes(RateLimits rateLimits, RateShares rateShares) {
        this.limits = rateLimits;
        this.shares = rateShares;
    }

    public static List<Route> of(
            AdminDependencies dependencies, AdminScopeCheck reach, RateLimits rateLimits, RateShares rateShares) {
        RateLimitRoutes routes = new RateLimitRoutes(rateLimits, rateShares);
        NamedBuckets buckets = new NamedBuckets(dependencies, reach);
        NamedEntities entities = new NamedEntities(dependencies, reach);
        return Stream.of(
                        List.of(route(
                                        "ListRateLimits",
                                        "GET rate-limits",
                                        READ_ONLY.orTenantAdmin(),
                                        "Lists the rate limits with their use.")
                                .paged()
                                .lists(ListedRateLimit.class, routes::list)),
                        routes.level(
                                "Tenant",
                                "tenants/{tenant}",
                                READ_ONLY.orTenantAdmin(),
                                FULL,
                                request -> Subjects.ofTenant(reach.tenant(request, request.path("tenant"))
                                        .name())),
                        routes.level(
                                "Account",
                                "accounts/{account}",
                                READ_ONLY.orOwn("iam:GetAccountSummary"),
                                FULL.orTenantAdmin(),
                                request -> Subjects.ofAccount(QuotaRoutes.account(request, reach))),
                        routes.level(
                                "User",
                                "accounts/{account}/users/{user}",
                                READ_ONLY.orOwn("iam:GetUser"),
                                FULL.orOwn("admin:SetUserRateLimit"),
                                request -> Subjects.ofEntity(
                                        entities.allowed(request, User.class).id())),
                        routes.level(
                                "Bucket",
                                "buckets/{bucket}",
                                READ_ONLY.orOwn("s3:ListBucket"),
                                FULL.orOwn("admin:SetBucketRateLimit"),
                                request -> Subjects.ofBucket(
                                        buckets.allowed(request).id())))
                .flatMap(List::stream)
                .toList();
    }

    /** @param holders finds the holder that a request names, and checks that the caller may reach it */
    private List<Route> level(String level, String of, Access see, Access change, Route.Operation<String> holders) {
        String noun = level.toLowerCase(Locale.ROOT);
        String path = of + "/rate-limit";
        return List.of(
                route(
                                "Get" + level + "RateLimit",
                                "GET " + path,
                                see,
                                "Shows the rate limits of one " + noun
                                        + " with their use. The answer is empty if there are none.")
                        .mayAnswer(ListedRateLimit.class, request -> show(holders.run(request))),
                route(
                                "Put" + level + "RateLimit",
                                "PUT " + path,
                                change,
                                "Replaces all rate limits of one " + noun + ". 403 if a higher authority has set them.")
                        .body(FIELDS.values().toArray(Field[]::new))
                        .mayAnswer(ListedRateLimit.class, request -> replace(holders.run(request), request)),
                route(
                                "Patch" + level + "RateLimit",
                                "PATCH " + path,
                                change,
                                "Changes some rate limits of one " + noun
                                        + ", and keeps the others. The answer is empty if none is left.")
                        .body(LimitPatch.fields(FIELDS.values().toArray(Field[]::new)))
                        .mayAnswer(ListedRateLimit.class, request -> patch(holders.run(request), request)),
                route(
                                "Delete" + level + "RateLimit",
                                "DELETE " + path,
                                change,
                                "Removes the rate limits of one " + noun + ". 403 if a higher authority has set them.")
                        .does(request -> limits.change(
                                holders.run(request), new Rates(unlimited(), QuotaRoutes.authority(request)))));
    }

    private static Map<Rate, Long> unlimited() {
        return Stream.of(Rate.values()).collect(Collectors.toMap(rate -> rate, _ -> QuotaLimits.UNLIMITED));
    }

    private Optional<ListedRateLimit> replace(String holder, AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        Map<Rate, Long> given = new EnumMap<>(Rate.class);
        for (Map.Entry<Rate, Field> field : FIELDS.entrySet()) {
            given.put(field.getKey(), request.amount(field.getValue().name(), QuotaLimits.UNLIMITED));
        }
        if (given.equals(unlimited())) {
            throw AdminException.invalid("give at least one limit, or delete the rate limit to have none");
        }
        limits.change(holder, new Rates(given, QuotaRoutes.authority(request)));
        return show(holder);
    }

    private Optional<ListedRateLimit> patch(String holder, AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        LimitPatch patch = new LimitPatch(request);
        Map<Rate, Long> changes = new EnumMap<>(Rate.class);
        for (Map.Entry<Rate, Field> field : FIELDS.entrySet()) {
            patch.value(field.getValue(), QuotaLimits.UNLIMITED).ifPresent(value -> changes.put(field.getKey(), value));
        }
        limits.change(holder, new Rates(changes, QuotaRoutes.authority(request)));
        return show(holder);
    }

    private Optional<ListedRateLimit> show(String holder) throws RefusedException, RequestException {
        return limits.find(holder).map(limit -> ListedRateLimit.of(limit, shares.use(List.of(limit))));
    }

    private Page<ListedRateLimit> list(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String after = request.parameter("after");
        String tenant = request.caller().account().tenant();
        List<RateLimit> page = limits.list().stream()
                .filter(limit ->
                        request.scope() == Scope.CLUSTER || limit.tenant().equals(tenant))
                .filter(limit -> limit.holder().compareTo(after) > 0)
                .sorted(Comparator.comparing(RateLimit::holder))
                .limit(request.limit())
                .toList();
        Map<RateKey, Long> use = shares.use(page);
        return Page.of(
                page.stream().map(limit -> ListedRateLimit.of(limit, use)).toList(),
                page.size() < request.limit() ? "" : page.getLast().holder());
    }
}
