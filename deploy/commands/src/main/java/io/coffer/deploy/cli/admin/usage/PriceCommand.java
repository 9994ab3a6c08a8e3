package io.coffer.deploy.cli.admin.usage;

import io.coffer.common.cluster.PolicyNames;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.gateway.api.admin.price.ListedPrices;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.feature.price.Item;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin price}. */
@Command(
        name = "price",
        description = "Price lists, from which monthly statements are computed.",
        synopsisSubcommandLabel = "COMMAND")
public final class PriceCommand extends Noun {
    private static final String FORCE = "Accept that the statements of past months change.";
    private static final List<Item> PRICED_BY_SIZE = List.of(Item.STORAGE, Item.BYTES_IN, Item.BYTES_OUT);

    private static final Columns<ListedPrices> COLUMNS = Columns.of(ListedPrices.class)
            .add("from", ListedPrices::from)
            .add("currency", ListedPrices::currency)
            .add("unit", ListedPrices::unit)
            .add("storage", ListedPrices::storage)
            .add("reads", ListedPrices::reads)
            .add("writes", ListedPrices::writes)
            .add("lists", ListedPrices::lists)
            .add("deletes", ListedPrices::deletes)
            .add("bytes in", ListedPrices::bytesIn)
            .add("bytes out", ListedPrices::bytesOut)
            .add("policies", list -> Table.json(list.policies()));

    /** The fields of a price list. */
    static final class PriceOptions {
        @Option(
                names = "--currency",
                paramLabel = "CODE",
                description = "A code of ISO 4217, such as EUR. The first list needs it.")
        String currency = "";

        @Option(
                names = "--unit",
                paramLabel = "UNIT",
                description = "The unit of storage and traffic: GB, GiB, TB or TiB. The first list has GiB by default.")
        String unit = "";

        @Option(
                names = "--storage",
                paramLabel = "PRICE",
                description = "The price of storing one unit for a month, such as 0.02.")
        String storage = "";

        @Option(
                names = "--policy",
                paramLabel = "NAME=PRICE",
                description = "Another price of storage for a protection policy. The price 'default' removes it.")
        Map<String, String> policies = new LinkedHashMap<>();

        @Option(names = "--reads", paramLabel = "PRICE", description = "The price of 1000 reads.")
        String reads = "";

        @Option(names = "--writes", paramLabel = "PRICE", description = "The price of 1000 writes.")
        String writes = "";

        @Option(names = "--lists", paramLabel = "PRICE", description = "The price of 1000 listings.")
        String lists = "";

        @Option(names = "--deletes", paramLabel = "PRICE", description = "The price of 1000 deletions.")
        String deletes = "";

        @Option(names = "--bytes-in", paramLabel = "PRICE", description = "The price of one unit of incoming traffic.")
        String bytesIn = "";

        @Option(names = "--bytes-out", paramLabel = "PRICE", description = "The price of one unit of outgoing traffic.")
        String bytesOut = "";

        Map<String, Object> fields() {
            return given(
                    "currency",
                    currency,
                    "unit",
                    unit,
                    "storage",
                    storage,
                    "reads",
                    reads,
                    "writes",
                    writes,
                    "lists",
                    lists,
                    "deletes",
                    deletes,
                    "bytesIn",
                    bytesIn,
                    "bytesOut",
                    bytesOut);
        }
    }

    @Command(name = "list", description = "List the price lists. Each applies until the next one begins.")
    int list() throws AdminFailure {
        return list("prices", COLUMNS);
    }

    @Command(name = "set", description = "Set prices from a month on, and keep the others that apply to it.")
    int set(
            @Option(
                            names = "--from",
                            paramLabel = "MONTH",
                            defaultValue = "this",
                            description = "The first month, such as 2030-01, 'this' or 'next'. Default: this")
                    String from,
            @Mixin PriceOptions options,
            @Option(names = "--force", description = FORCE) boolean force)
            throws AdminFailure {
        if (options.fields().isEmpty() && options.policies.isEmpty()) {
            throw misuse("Give at least one price, such as --storage 0.02");
        }
        String month = month(from);
        try (AdminClient client = admin.client()) {
            client.edit(() -> store(client, month, options, force));
        }
        return 0;
    }

    private void store(AdminClient client, String month, PriceOptions options, boolean force) throws AdminFailure {
        NavigableMap<String, ListedPrices> lists = listsByMonth(client);
        Map.Entry<String, ListedPrices> applying = lists.floorEntry(month);
        if (applying == null && options.currency.isEmpty()) {
            throw misuse("No price list applies to " + month
                    + " yet, so give all prices and a currency, such as --currency EUR");
        }
        Map<String, Object> list = options.fields();
        Map<String, String> policies = Map.of();
        if (applying != null) {
            ListedPrices before = applying.getValue();
            requireNoReinterpretation(before, options);
            fieldsOf(before).forEach(list::putIfAbsent);
            policies = before.policies();
        }
        list.put("policies", changed(policies, options.policies));
        list.put("force", force);
        ListedPrices replaced = lists.get(month);
        String revision = replaced == null ? Revisions.NONE : replaced.revision();
        JsonNode stored = client.replace(revision, list, "prices", month);
        if (stored != null) {
            admin.print(stored);
        }
        String next = lists.higherKey(month);
        if (next != null && !admin.printsJson()) {
            admin.print("\nThese prices end when the list of " + next + " begins. Change that list with --from " + next
                    + ".");
        }
    }

    /** The request fields that repeat a stored list, without its prices for protection policies. */
    private static Map<String, Object> fieldsOf(ListedPrices list) {
        Map<String, Object> fields = given("currency", list.currency(), "unit", list.unit());
        for (Item item : Item.values()) {
            fields.putAll(given(item.toString(), price(list, item)));
        }
        return fields;
    }

    private static String price(ListedPrices list, Item item) {
        return switch (item) {
            case STORAGE -> list.storage();
            case READS -> list.reads();
            case WRITES -> list.writes();
            case LISTS -> list.lists();
            case DELETES -> list.deletes();
            case BYTES_IN -> list.bytesIn();
            case BYTES_OUT -> list.bytesOut();
        };
    }

    /** Refuses a new currency or unit unless all affected prices are given too, because the old numbers would then mean other prices. */
    private void requireNoReinterpretation(ListedPrices before, PriceOptions options) {
        boolean otherCurrency = differs(before.currency(), options.currency);
        if (!otherCurrency && !differs(before.unit(), options.unit)) {
            return;
        }
        List<String> missing = new ArrayList<>();
        for (Item item : otherCurrency ? List.of(Item.values()) : PRICED_BY_SIZE) {
            String field = item.toString();
            if (price(before, item).matches(".*[1-9].*") && !options.fields().containsKey(field)) {
                missing.add("--" + field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
            }
        }
        for (String policy : before.policies().keySet()) {
            if (options.policies.keySet().stream().noneMatch(policy::equalsIgnoreCase)) {
                missing.add("--policy " + policy + "=PRICE");
            }
        }
        if (!missing.isEmpty()) {
            throw misuse(
                    "Prices are not converted to another currency or unit, so also give " + String.join(", ", missing));
        }
    }

    private static boolean differs(String before, String given) {
        return !given.isEmpty() && !given.strip().equalsIgnoreCase(before);
    }

    private static NavigableMap<String, ListedPrices> listsByMonth(AdminClient client) throws AdminFailure {
        NavigableMap<String, ListedPrices> lists = new TreeMap<>();
        client.list(ListedPrices.class, Map.of(), "prices").forEach(list -> lists.put(list.from(), list));
        return lists;
    }

    private Map<String, String> changed(Map<String, String> before, Map<String, String> changes) {
        Map<String, String> policies = new LinkedHashMap<>(before);
        try {
            changes.forEach((policy, price) -> policies.put(PolicyNames.normalize(policy), price));
        } catch (IllegalArgumentException e) {
            throw misuse(String.valueOf(e.getMessage()));
        }
        policies.values().removeIf("default"::equalsIgnoreCase);
        return policies;
    }

    @Command(name = "delete", description = "Remove a price list. The one before it then applies.")
    int remove(
            @Option(
                            names = "--from",
                            paramLabel = "MONTH",
                            required = true,
                            description = "The first month of the list.")
                    String from,
            @Option(names = "--force", description = FORCE) boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the price list of " + month(from) + "?");
        return delete(force, "prices", month(from));
    }
}
