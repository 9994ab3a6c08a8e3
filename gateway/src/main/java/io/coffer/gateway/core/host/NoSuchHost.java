package io.coffer.gateway.core.host;

import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.ResponseHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The answer at a host name where nothing is served. */
final class NoSuchHost {
    private static final Logger LOG = LoggerFactory.getLogger(NoSuchHost.class);

    private static final byte[] TEXT = "Nothing is served at this host name.\n".getBytes(StandardCharsets.US_ASCII);
    private static final ResponseHead HEAD =
            new ResponseHead(404, Headers.of("Content-Type", "text/plain", "Cache-Control", "no-store"));

    private NoSuchHost() {}

    static void answer(Exchange exchange) {
        try {
            if (exchange.head().method().equals("HEAD")) {
                exchange.respondHead(HEAD, TEXT.length);
            } else {
                exchange.respond(HEAD, ByteBuffer.wrap(TEXT));
            }
        } catch (IOException e) {
            LOG.debug("the answer at an unknown host broke off", e);
        }
    }
}
