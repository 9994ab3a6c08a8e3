package io.coffer.gateway.api.admin.quota;

import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.rate.Rate;
import io.coffer.common.metadata.rate.RateLimit;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.feature.rate.RateKey;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A holder's rate limits with their use. */
public record ListedRateLimit(
        @Meaning("tenant, account, user or bucket.") String kind,
        @Meaning("For a user, account/user.") String name,

        @Meaning("The limit on reads per second; null for none.") @Nullable
        Long reads,

        @Meaning(USE) @Nullable Long usedReads,

        @Meaning("The limit on writes per second; null for none.") @Nullable
        Long writes,

        @Meaning(USE) @Nullable Long usedWrites,

        @Meaning("The limit on lists per second; null for none.") @Nullable
        Long lists,

        @Meaning(USE) @Nullable Long usedLists,

        @Meaning("The limit on bytes in per second; null for none.") @Nullable
        Long bytesIn,

        @Meaning(USE) @Nullable Long usedBytesIn,

        @Meaning("The limit on bytes out per second; null for none.") @Nullable
        Long bytesOut,

        @Meaning(USE) @Nullable Long usedBytesOut,

        @Meaning("The lowest authority that may change the limits.")
        QuotaLimits.Authority setBy) {
    static final String USE = "The use per second during the last few seconds; null if it is not limited, or unknown.";

    static ListedRateLimit of(RateLimit limit, Map<RateKey, Long> use) {
        Map<Rate, Long> limits = limit.rates().perSecond();
        Function<Rate, @Nullable Long> used = rate -> use.get(new RateKey(limit.holder(), rate));
        return new ListedRateLimit(
                limit.kind(),
                limit.name(),
                limits.get(Rate.READS),
                used.apply(Rate.READS),
                limits.get(Rate.WRITES),
                used.apply(Rate.WRITES),
                limits.get(Rate.LISTS),
                used.apply(Rate.LISTS),
                limits.get(Rate.BYTES_IN),
                used.apply(Rate.BYTES_IN),
                limits.get(Rate.BYTES_OUT),
                used.apply(Rate.BYTES_OUT),
                limit.rates().setBy());
    }
}
