package io.coffer.gateway.access.meter;

import io.coffer.gateway.access.share.Overload;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.access.share.TransferQueue;
import io.coffer.gateway.core.http.Exchange;
import java.time.Duration;

/**
 * The meters and limits of a gateway, which all front ends share.
 *
 * @param patience the longest time for which rate limits delay the start of a request
 */
public record Metering(
        Meter.Source meters,
        Throttle.Source throttles,
        Overload overload,
        TransferQueue transfers,
        RequestPlaces.Owners owners,
        Duration patience) {
    /** The most impatient SDKs wait 30 seconds for an answer. */
    public static final Duration PATIENCE = Duration.ofSeconds(20);

    public MeteredExchange open(Exchange exchange) {
        return new MeteredExchange(exchange, new Charge(this));
    }
}
