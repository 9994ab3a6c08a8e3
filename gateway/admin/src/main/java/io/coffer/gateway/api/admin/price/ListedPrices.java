package io.coffer.gateway.api.admin.price;

import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.feature.price.Item;
import io.coffer.gateway.feature.price.PriceList;
import java.util.Map;
import java.util.TreeMap;

/** A price list in the admin API. Prices are decimal strings, which no client rounds. */
public record ListedPrices(
        @Meaning("The first month to which the list applies.")
        String from,

        String currency,
        String unit,
        String storage,
        Map<String, String> policies,
        String reads,
        String writes,
        String lists,
        String deletes,
        String bytesIn,
        String bytesOut,
        @Meaning(Meaning.REVISION) String revision) {
    static ListedPrices of(PriceList list) {
        Map<String, String> policies = new TreeMap<>();
        list.policies().forEach((policy, price) -> policies.put(policy, price.toPlainString()));
        return new ListedPrices(
                list.from().toString(),
                list.currency().getCurrencyCode(),
                list.unit().toString(),
                list.price(Item.STORAGE).toPlainString(),
                policies,
                list.price(Item.READS).toPlainString(),
                list.price(Item.WRITES).toPlainString(),
                list.price(Item.LISTS).toPlainString(),
                list.price(Item.DELETES).toPlainString(),
                list.price(Item.BYTES_IN).toPlainString(),
                list.price(Item.BYTES_OUT).toPlainString(),
                list.revision());
    }
}
