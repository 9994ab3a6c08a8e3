package io.coffer.gateway.feature.price;

import io.coffer.gateway.core.header.Revisions;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Currency;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The prices that apply from one month until the next list begins.
 *
 * @param prices an item without a price is free
 * @param policies the prices of storage that differ from the default, by protection policy
 */
public record PriceList(
        YearMonth from,
        Currency currency,
        SizeUnit unit,
        Map<Item, BigDecimal> prices,
        Map<String, BigDecimal> policies) {
    private static final int REQUESTS_PER_UNIT = 1000;
    private static final int QUANTITY_DECIMALS = 6;

    public PriceList {
        prices = Map.copyOf(prices);
        policies = Map.copyOf(policies);
    }

    public BigDecimal price(Item item) {
        return prices.getOrDefault(item, BigDecimal.ZERO);
    }

    /**
     * Prices the usage of a month. Unused items get no line.
     *
     * @param byteHours by protection policy
     * @param counts the requests or bytes of all items but storage
     */
    public List<Charge> charges(YearMonth month, Map<String, BigInteger> byteHours, Map<Item, Long> counts) {
        List<Charge> charges = new ArrayList<>();
        new TreeMap<>(byteHours).forEach((policy, used) -> add(charges, month, Item.STORAGE, policy, used));
        new TreeMap<>(counts).forEach((item, used) -> add(charges, month, item, "", BigInteger.valueOf(used)));
        return charges;
    }

    /** The amount follows from the rounded quantity, so that a reader can check each line. */
    private void add(List<Charge> charges, YearMonth month, Item item, String policy, BigInteger used) {
        if (used.signum() == 0) {
            return;
        }
        Measure measure = measure(item, month);
        BigDecimal quantity = new BigDecimal(used)
                .divide(BigDecimal.valueOf(measure.size()), QUANTITY_DECIMALS, RoundingMode.HALF_UP);
        BigDecimal price = policies.getOrDefault(policy, price(item));
        charges.add(new Charge(item, policy, quantity, measure.name(), price, money(quantity.multiply(price))));
    }

    private record Measure(String name, long size) {}

    private Measure measure(Item item, YearMonth month) {
        return switch (item) {
            case STORAGE -> new Measure(unit + "-month", unit.bytes * 24 * month.lengthOfMonth());
            case READS, WRITES, LISTS, DELETES -> new Measure("thousand requests", REQUESTS_PER_UNIT);
            case BYTES_IN, BYTES_OUT -> new Measure(unit.toString(), unit.bytes);
        };
    }

    public BigDecimal total(List<Charge> charges) {
        return money(charges.stream().map(Charge::amount).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private BigDecimal money(BigDecimal exact) {
        return exact.setScale(currency.getDefaultFractionDigits(), RoundingMode.HALF_UP);
    }

    /** One line of the stored value: see {@code docs/internals/formats/documents.md}. */
    public String revision() {
        return Revisions.of(toLine());
    }

    String toLine() {
        StringJoiner line = new StringJoiner("\t", "", "\n");
        line.add(from.toString()).add(currency.getCurrencyCode()).add(unit.toString());
        for (Item item : Item.values()) {
            line.add(price(item).toPlainString());
        }
        new TreeMap<>(policies).forEach((policy, price) -> line.add(policy).add(price.toPlainString()));
        return line.toString();
    }

    static PriceList fromLine(String line) {
        var fields = List.of(line.split("\t", -1)).iterator();
        YearMonth from = YearMonth.parse(fields.next());
        Currency currency = Currency.getInstance(fields.next());
        SizeUnit unit = SizeUnit.parse(fields.next());
        Map<Item, BigDecimal> prices = new EnumMap<>(Item.class);
        for (Item item : Item.values()) {
            prices.put(item, new BigDecimal(fields.next()));
        }
        Map<String, BigDecimal> policies = new HashMap<>();
        while (fields.hasNext()) {
            policies.put(fields.next(), new BigDecimal(fields.next()));
        }
        return new PriceList(from, currency, unit, prices, policies);
    }
}
