package io.coffer.deploy.cli.admin.usage;

import io.coffer.common.cluster.PolicyNames;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.core.header.Revisions;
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
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin price}. */
@Command(
        name = "price",
        description = "Price lists, from which monthly statements are computed.",
        synopsisSubcommandLabel = "COMMAND")
public final class PriceCommand extends Noun {
    private static final String FORCE = "Accept that the statements of past months change.";
    private static final List<String> PRICES_OF_SIZES = List.of("storage", "bytesIn", "bytesOut");
    private static final List<String> PRICES =
            List.of("storage", "reads", "writes", "lists", "deletes", "bytesIn", "bytesOut");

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
        return list(
                "prices",
                List.of(
                        "from",
                        "currency",
                        "unit",
                        "storage",
                        "reads",
                        "writes",
                        "lists",
                        "deletes",
                        "bytesIn",
                        "bytesOut",
                        "policies"));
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
        NavigableMap<String, JsonNode> lists = listsByMonth(client);
        Map.Entry<String, JsonNode> applying = lists.floorEntry(month);
        if (applying == null && options.currency.isEmpty()) {
            throw misuse("No price list applies to " + month
                    + " yet, so give all prices and a currency, such as --currency EUR");
        }
        JsonNode before = applying == null ? JsonMapper.shared().missingNode() : applying.getValue();
        requireNoReinterpretation(before, options);
        Map<String, Object> list = options.fields();
        before.forEachEntry(list::putIfAbsent);
        list.remove("from");
        list.remove("revision");
        list.put("policies", changed(before.path("policies"), options.policies));
        list.put("force", force);
        String revision = lists.containsKey(month) ? before.path("revision").asString("") : Revisions.NONE;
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

    /** A kept number would be another price in another currency or unit. */
    private void requireNoReinterpretation(JsonNode before, PriceOptions options) {
        boolean otherCurrency = differs(before.path("currency"), options.currency);
        if (!otherCurrency && !differs(before.path("unit"), options.unit)) {
            return;
        }
        List<String> missing = new ArrayList<>();
        for (String price : otherCurrency ? PRICES : PRICES_OF_SIZES) {
            if (before.path(price).asString("").matches(".*[1-9].*")
                    && !options.fields().containsKey(price)) {
                missing.add("--" + price.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT));
            }
        }
        for (String policy : before.path("policies").propertyNames()) {
            if (options.policies.keySet().stream().noneMatch(policy::equalsIgnoreCase)) {
                missing.add("--policy " + policy + "=PRICE");
            }
        }
        if (!missing.isEmpty()) {
            throw misuse(
                    "Prices are not converted to another currency or unit, so also give " + String.join(", ", missing));
        }
    }

    private static boolean differs(JsonNode before, String given) {
        return !given.isEmpty() && !given.strip().equalsIgnoreCase(before.asString(""));
    }

    private static NavigableMap<String, JsonNode> listsByMonth(AdminClient client) throws AdminFailure {
        NavigableMap<String, JsonNode> lists = new TreeMap<>();
        client.list(Map.of(), "prices")
                .forEach(list -> lists.put(list.path("from").asString(), list));
        return lists;
    }

    private Map<String, String> changed(JsonNode before, Map<String, String> changes) {
        Map<String, String> policies = new LinkedHashMap<>();
        before.forEachEntry((policy, price) -> policies.put(policy, price.asString()));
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
