package io.coffer.gateway.api.admin.price;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.PolicyNames;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.unit.Months;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.price.Item;
import io.coffer.gateway.feature.price.PriceList;
import io.coffer.gateway.feature.price.SizeUnit;
import io.coffer.gateway.feature.price.StoredPrices;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.Currency;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The routes for price lists. */
public final class PriceRoutes {
    private static final Field FORCE = Field.flag("force", "Accepts that the statements of past months change.");
    private static final Pattern PRICE = Pattern.compile("[0-9]{1,12}|[0-9]{0,12}\\.[0-9]{1,12}");

    private final AdminDependencies dependencies;
    private final StoredPrices stored;

    private PriceRoutes(AdminDependencies dependencies) {
        this.dependencies = dependencies;
        this.stored = new StoredPrices(dependencies.metadata());
    }

    public static List<Route> of(AdminDependencies dependencies) {
        PriceRoutes routes = new PriceRoutes(dependencies);
        return List.of(
                route("ListPrices", "GET prices", READ_ONLY, "Lists the price lists, the earliest first.")
                        .lists(
                                ListedPrices.class,
                                _ -> Page.all(routes.stored.all().stream()
                                        .map(ListedPrices::of)
                                        .toList())),
                route(
                                "PutPrices",
                                "PUT prices/{month}",
                                FULL,
                                "Sets all prices from a month until the next list begins. An omitted price is 0.")
                        .body(
                                Field.name("currency", "A code of ISO 4217, such as EUR.")
                                        .needed(),
                                Field.name(
                                        "unit", "The unit of storage and traffic: GB, GiB, TB or TiB. Default: GiB."),
                                Field.name("storage", "The price of storing one unit for a month, such as \"0.02\"."),
                                Field.texts("policies", "Other prices of storage, by protection policy."),
                                Field.name("reads", "The price of 1000 reads."),
                                Field.name("writes", "The price of 1000 writes."),
                                Field.name("lists", "The price of 1000 listings."),
                                Field.name("deletes", "The price of 1000 deletions."),
                                Field.name("bytesIn", "The price of one unit of incoming traffic."),
                                Field.name("bytesOut", "The price of one unit of outgoing traffic."),
                                FORCE)
                        .takingRevision()
                        .answers(ListedPrices.class, routes::put),
                route(
                                "DeletePrices",
                                "DELETE prices/{month}",
                                FULL,
                                "Removes the price list that begins in a month. The one before it then applies.")
                        .query(FORCE)
                        .does(routes::delete));
    }

    private ListedPrices put(AdminRequest request) throws AdminException, RefusedException, RequestException {
        YearMonth from = Times.month(request.path("month"), dependencies.clock());
        PriceList list;
        try {
            Map<Item, BigDecimal> prices = new EnumMap<>(Item.class);
            for (Item item : Item.values()) {
                String name = item.toString();
                prices.put(item, request.has(name) ? price(name, request.optional(name)) : BigDecimal.ZERO);
            }
            SizeUnit unit = request.has("unit") ? SizeUnit.parse(request.optional("unit")) : SizeUnit.GIB;
            list = new PriceList(from, currency(request.required("currency")), unit, prices, policies(request));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
        // A script may repeat its call in a later month.
        if (!stored.all().contains(list)) {
            protectThePast(from, request.flag("force"));
            stored.put(list, request.expectedRevision());
        }
        return ListedPrices.of(list);
    }

    private void delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        YearMonth from = Times.month(request.path("month"), dependencies.clock());
        if (stored.all().stream().noneMatch(list -> list.from().equals(from))) {
            throw new AdminException(404, "NoSuchPriceList", "no price list begins in " + from);
        }
        protectThePast(from, request.switchedOn("force"));
        stored.remove(from);
    }

    private void protectThePast(YearMonth from, boolean forced) throws AdminException {
        if (!forced && from.isBefore(Months.current(dependencies.clock()))) {
            throw new AdminException(
                    409,
                    "MonthEnded",
                    from + " has ended, and its statements would change: use --force if that is intended");
        }
    }

    /** A misspelt policy would silently get the default price. A deleted policy may keep the price that it has. */
    private Map<String, BigDecimal> policies(AdminRequest request) throws AdminException, RequestException {
        ClusterMap map = dependencies.protections().currentMap();
        List<PriceList> lists = stored.all();
        Map<String, BigDecimal> prices = new HashMap<>();
        for (Map.Entry<String, String> given : request.texts("policies").entrySet()) {
            String policy = PolicyNames.normalize(given.getKey());
            if (map.policy(policy).isEmpty()
                    && lists.stream().noneMatch(list -> list.policies().containsKey(policy))) {
                throw AdminException.noSuchPolicy(policy);
            }
            if (prices.put(policy, price(policy, given.getValue())) != null) {
                throw AdminException.invalid("the policy '" + policy + "' has two prices");
            }
        }
        return prices;
    }

    private static BigDecimal price(String name, String text) throws AdminException {
        if (!PRICE.matcher(text.strip()).matches()) {
            throw AdminException.invalid("the price of '" + name
                    + "' must be a number such as 0.02, with at most 12 digits on each side of the point");
        }
        return new BigDecimal(text.strip());
    }

    private static Currency currency(String code) throws AdminException {
        return Currency.availableCurrencies()
                .filter(currency -> currency.getCurrencyCode().equalsIgnoreCase(code.strip()))
                .filter(currency -> currency.getDefaultFractionDigits() >= 0)
                .findAny()
                .orElseThrow(() -> AdminException.invalid("'currency' must be a code of ISO 4217, such as EUR or USD"));
    }
}
