package io.coffer.common.metadata.usage;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.proto.metadata.UsageMessages;

/**
 * The traffic that a gateway has counted for one bucket in one hour.
 *
 * @param bucket {@link UsageName#NONE} for requests without a bucket
 * @param hour by the gateway's clock; {@link #UNDATED} for the hour of delivery
 */
public record TrafficEntry(AccountId account, UsageName bucket, int hour, Traffic traffic) {
    public static final int UNDATED = 0;

    UsageMessages.TrafficEntry toMessage() {
        return UsageMessages.TrafficEntry.newBuilder()
                .setAccount(IdCodec.encode(account))
                .setBucket(bucket.toMessage())
                .setHour(hour)
                .setTraffic(traffic.toMessage())
                .build();
    }

    static TrafficEntry fromMessage(UsageMessages.TrafficEntry m) {
        return new TrafficEntry(
                IdCodec.account(m.getAccount()),
                UsageName.fromMessage(m.getBucket()),
                m.getHour(),
                Traffic.fromMessage(m.getTraffic()));
    }
}
