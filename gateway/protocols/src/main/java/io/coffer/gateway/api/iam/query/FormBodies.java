package io.coffer.gateway.api.iam.query;

import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.store.payload.ShortBodies;
import java.io.IOException;

/** Reads the bodies of requests. They come before anybody is authenticated, so their memory is counted for the client's address. */
final class FormBodies {
    /** Room for the longest policies, of which nearly every character may be percent-encoded. */
    static final int MAX_BODY_BYTES = 256 * 1024;

    private FormBodies() {}

    static byte[] read(Exchange exchange, Ticket ticket) throws RequestException, IOException {
        RequestBody body = exchange.body();
        if (body.length() > MAX_BODY_BYTES) {
            throw tooLong();
        }
        Party client = Party.at(exchange.peer().address().getAddress(), "");
        ticket.expectBody(client);
        return ShortBodies.read(body::read, MAX_BODY_BYTES, bytes -> ticket.received(client, bytes))
                .orElseThrow(FormBodies::tooLong);
    }

    private static RequestException tooLong() {
        return new RequestException(
                RequestError.VALIDATION_ERROR, "The body of a request has at most " + MAX_BODY_BYTES + " bytes.");
    }
}
