package io.coffer.gateway.core.http;

/** A protocol that shares its address with others. It answers the requests that it recognises and leaves the rest. */
@FunctionalInterface
public interface FrontEnd {
    /** Answers the request as an {@link ExchangeHandler} does, or returns false without an answer. */
    boolean answer(Exchange exchange);

    /** Offers a request to each front end in this order, until one answers. */
    static FrontEnd firstOf(FrontEnd... frontEnds) {
        return exchange -> {
            for (FrontEnd frontEnd : frontEnds) {
                if (frontEnd.answer(exchange)) {
                    return true;
                }
            }
            return false;
        };
    }

    /** Returns a handler that passes the remaining requests to {@code fallback}. */
    default ExchangeHandler before(ExchangeHandler fallback) {
        return exchange -> {
            if (!answer(exchange)) {
                fallback.handle(exchange);
            }
        };
    }
}
