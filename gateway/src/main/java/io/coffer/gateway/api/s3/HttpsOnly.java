package io.coffer.gateway.api.s3;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchSource;

/**
 * Keeps plain HTTP from the protocols that share the S3 address, such as IAM, if the cluster takes HTTPS only. Such a request goes to the
 * S3 service, which refuses it like any other.
 */
public record HttpsOnly(SwitchSource switches, S3Service s3, ExchangeHandler protocols) implements ExchangeHandler {
    @Override
    public void handle(Exchange exchange) {
        (exchange.peer().secure() || takesPlainHttp() ? protocols : s3).handle(exchange);
    }

    private boolean takesPlainHttp() {
        try {
            return switches.ofCluster().get(Switch.TRANSPORT) == Choices.Transport.BOTH;
        } catch (RequestException e) {
            return switches.lastOfCluster().get(Switch.TRANSPORT) == Choices.Transport.BOTH;
        }
    }
}
