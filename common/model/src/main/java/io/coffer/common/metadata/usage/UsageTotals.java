package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.quota.Quantity;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The running totals of a subject, or an addition to them. The usage of a period is the difference between the totals at its ends.
 *
 * @param storage sorted by policy
 */
public record UsageTotals(Traffic traffic, List<PolicyStorage> storage) {
    public static final UsageTotals NONE = of(Traffic.NONE);

    public static UsageTotals of(Traffic traffic) {
        return new UsageTotals(traffic, List.of());
    }

    public static UsageTotals ofChange(String policy, Quantity change, int hour) {
        return new UsageTotals(Traffic.NONE, List.of(PolicyStorage.ofChange(policy, change, hour)));
    }

    public UsageTotals plus(UsageTotals other) {
        if (other.storage.isEmpty()) {
            return new UsageTotals(traffic.plus(other.traffic), storage);
        }
        Map<String, PolicyStorage> sums = new TreeMap<>();
        storage.forEach(part -> sums.put(part.policy(), part));
        other.storage.forEach(part -> sums.merge(part.policy(), part, PolicyStorage::plus));
        return new UsageTotals(traffic.plus(other.traffic), List.copyOf(sums.values()));
    }

    /** The byte-hours of kept data under all policies, before an hour that is later than all changes. */
    public BigInteger keptByteHoursBefore(int hour) {
        return storage.stream().map(part -> part.keptByteHoursBefore(hour)).reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** The size under all policies. */
    public Quantity size() {
        return storage.stream().map(PolicyStorage::size).reduce(Quantity.ZERO, Quantity::plus);
    }
}
