package io.coffer.gateway.api.admin.usage;

import io.coffer.common.unit.Months;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.Csv;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.feature.price.Charge;
import io.coffer.gateway.feature.price.Item;
import io.coffer.gateway.feature.price.PriceList;
import io.coffer.gateway.feature.usage.UsageRow;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;

/** The charges of a tenant, or of an account without a tenant, for one month. Numbers are decimal strings, which no client rounds. */
public record MonthlyStatement(
        String month,
        String tenant,

        @Meaning("Distinguishes a tenant from a deleted one of the same name.")
        String tenantId,

        @Meaning("Empty in the statement of a tenant.") String account,
        String accountId,

        @Meaning("True until one hour after the end of the month.")
        boolean provisional,

        @Meaning("The first month of the price list.") String pricesFrom,
        String currency,
        String sizeUnit,
        List<StatementLine> lines,
        @Meaning("The sum of the amounts of all lines.") String total,

        @Meaning("The share of the storage that recovery windows have kept, in percent.")
        String keptPercent) {
    static final List<String> CSV_HEADINGS = List.of(
            "month",
            "tenant",
            "tenantId",
            "account",
            "accountId",
            "provisional",
            "item",
            "policy",
            "quantity",
            "unit",
            "price",
            "amount",
            "currency");

    /** The last usage of a month arrives shortly after its end. */
    private static final Duration SETTLING = Duration.ofHours(1);

    public record StatementLine(Item item, String policy, String quantity, String unit, String price, String amount) {
        static StatementLine of(Charge charge) {
            return new StatementLine(
                    charge.item(),
                    charge.policy(),
                    charge.quantity().stripTrailingZeros().toPlainString(),
                    charge.unit(),
                    charge.price().toPlainString(),
                    charge.amount().toPlainString());
        }
    }

    static MonthlyStatement of(YearMonth month, UsageRow usage, PriceList prices, Instant now) {
        List<Charge> charges = prices.charges(
                month,
                usage.byteHours(),
                Map.of(
                        Item.READS, usage.reads(),
                        Item.WRITES, usage.writes(),
                        Item.LISTS, usage.lists(),
                        Item.DELETES, usage.deletes(),
                        Item.BYTES_IN, usage.bytesIn(),
                        Item.BYTES_OUT, usage.bytesOut()));
        return new MonthlyStatement(
                month.toString(),
                usage.tenant(),
                usage.tenantId(),
                usage.account(),
                usage.accountId(),
                now.isBefore(Months.start(month.plusMonths(1)).plus(SETTLING)),
                prices.from().toString(),
                prices.currency().getCurrencyCode(),
                prices.unit().toString(),
                charges.stream().map(StatementLine::of).toList(),
                prices.total(charges).toPlainString(),
                keptPercent(usage));
    }

    private static String keptPercent(UsageRow usage) {
        BigInteger all = usage.byteHours().values().stream()
                .reduce(BigInteger.ZERO, BigInteger::add)
                .max(BigInteger.ONE);
        return new BigDecimal(usage.keptByteHours())
                .movePointRight(2)
                .divide(new BigDecimal(all), 1, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** The total gets no row, because a sum of the column would then count everything twice. */
    void addTo(Csv table) throws AdminException {
        for (StatementLine line : lines) {
            table.add(List.of(
                    YearMonth.parse(month),
                    tenant,
                    tenantId,
                    account,
                    accountId,
                    provisional,
                    line.item(),
                    line.policy(),
                    new BigDecimal(line.quantity()),
                    line.unit(),
                    new BigDecimal(line.price()),
                    new BigDecimal(line.amount()),
                    currency));
        }
    }
}
