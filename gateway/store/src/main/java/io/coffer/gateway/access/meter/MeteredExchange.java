package io.coffer.gateway.access.meter;

import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.http.BodyTransfer;
import io.coffer.gateway.core.http.DelegatingExchange;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.RequestBody;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An exchange whose bodies are counted and paced while they flow, once its {@link #charge} has admitted it. Used by the request's thread. */
public final class MeteredExchange implements DelegatingExchange, AutoCloseable {
    private final Exchange exchange;
    private final Charge charge;
    private final MeteredBody body;

    MeteredExchange(Exchange exchange, Charge charge) {
        this.exchange = exchange;
        this.charge = charge;
        this.body = new MeteredBody(exchange.body(), exchange.transfer(), charge);
    }

    public Charge charge() {
        return charge;
    }

    @Override
    public Exchange exchange() {
        return exchange;
    }

    @Override
    public RequestBody body() {
        return body;
    }

    @Override
    public BodyTransfer transfer() {
        return body;
    }

    @Override
    public void respond(ResponseHead head, ByteBuffer document) throws IOException {
        if (document.hasRemaining()) {
            charge.sent(document.remaining());
        }
        if (document.remaining() > SHORT_BODY_BYTES) {
            charge.endTurn();
        }
        try (Work.Scope _ = charge.waitingFor(Timing.Phase.CLIENT)) {
            exchange.respond(head, document);
        }
    }

    @Override
    public ResponseSink begin(ResponseHead head, long length) throws IOException {
        return new MeteredSink(exchange.begin(head, length), charge);
    }

    @Override
    public void close() {
        charge.endTurn();
    }
}
