package io.coffer.common.metadata.usage;

import io.coffer.common.id.AccountId;

/**
 * The traffic that a gateway has counted for one bucket in one hour.
 *
 * @param bucket {@link UsageName#NONE} for requests without a bucket
 * @param hour by the gateway's clock; {@link #UNDATED} for the hour of delivery
 */
public record TrafficEntry(AccountId account, UsageName bucket, int hour, Traffic traffic) {
    public static final int UNDATED = 0;
}
