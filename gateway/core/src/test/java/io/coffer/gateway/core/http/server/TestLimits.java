package io.coffer.gateway.core.http.server;

import static io.coffer.gateway.core.http.server.HttpLimits.DEFAULT;

import java.time.Duration;

/** The default limits with one part replaced. */
final class TestLimits {
    private TestLimits() {}

    static HttpLimits withIdle(Duration idle) {
        return new HttpLimits(DEFAULT.maxConnections(), idle, DEFAULT.head(), DEFAULT.body(), DEFAULT.response());
    }

    static HttpLimits withHead(HttpLimits.Head head) {
        return new HttpLimits(DEFAULT.maxConnections(), DEFAULT.idle(), head, DEFAULT.body(), DEFAULT.response());
    }

    static HttpLimits withBody(HttpLimits.Body body) {
        return new HttpLimits(DEFAULT.maxConnections(), DEFAULT.idle(), DEFAULT.head(), body, DEFAULT.response());
    }

    static HttpLimits withResponse(HttpLimits.Response response) {
        return new HttpLimits(DEFAULT.maxConnections(), DEFAULT.idle(), DEFAULT.head(), DEFAULT.body(), response);
    }
}
