package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.proto.metadata.RateMessages;
import java.util.EnumMap;
import java.util.Map;

/**
 * The rate limits of one holder.
 *
 * @param setBy the lowest authority that may change them
 */
public record Rates(Map<Rate, Long> perSecond, QuotaLimits.Authority setBy) {
    public Rates {
        perSecond = Map.copyOf(perSecond);
    }

    public RateMessages.Rates toMessage() {
        RateMessages.Rates.Builder m = RateMessages.Rates.newBuilder().setSetBy(setBy.toMessage());
        perSecond.forEach((rate, limit) -> {
            switch (rate) {
                case READS -> m.setReads(limit);
                case WRITES -> m.setWrites(limit);
                case LISTS -> m.setLists(limit);
                case BYTES_IN -> m.setBytesIn(limit);
                case BYTES_OUT -> m.setBytesOut(limit);
            }
        });
        return m.build();
    }

    public static Rates fromMessage(RateMessages.Rates m) {
        Map<Rate, Long> limits = new EnumMap<>(Rate.class);
        if (m.hasReads()) {
            limits.put(Rate.READS, m.getReads());
        }
        if (m.hasWrites()) {
            limits.put(Rate.WRITES, m.getWrites());
        }
        if (m.hasLists()) {
            limits.put(Rate.LISTS, m.getLists());
        }
        if (m.hasBytesIn()) {
            limits.put(Rate.BYTES_IN, m.getBytesIn());
        }
        if (m.hasBytesOut()) {
            limits.put(Rate.BYTES_OUT, m.getBytesOut());
        }
        return new Rates(limits, QuotaLimits.Authority.fromMessage(m.getSetBy()));
    }
}
