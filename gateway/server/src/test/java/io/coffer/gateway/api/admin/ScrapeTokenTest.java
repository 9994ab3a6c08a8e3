package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.feature.inspect.ScrapeToken;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScrapeTokenTest extends AdminFixture {
    private FakeExchange get(String path, String token) {
        FakeExchange exchange = new FakeExchange(
                "GET", path, Headers.of("Host", "localhost:9001", "Authorization", "Bearer " + token), new byte[0]);
        service.handle(exchange);
        return exchange;
    }

    private String token(String body) {
        return ok("POST", "/v1/scrape-config", body).path("token").asString();
    }

    @Test
    void theTokenOpensOnlyMetrics() {
        String token = token("{}");

        for (String path : List.of(ScrapeService.HOST, ScrapeService.TARGETS)) {
            assertThat(get(path, token).status()).isEqualTo(200);
            refused(unsigned("GET", path), 403, "AccessDenied");
            refused(get(path, token + "x"), 403, "AccessDenied");
            refused(get(path, "9" + token), 403, "AccessDenied");
        }
        assertThat(get("/v1/status", token).status()).isBetween(400, 403);
    }

    @Test
    void aNewTokenRevokesTheOldOneAtEveryGatewayAndWorksWithoutMetadata() {
        ScrapeToken other = new ScrapeToken(metadata, sealer.sealer(), clock);
        String old = token("{}");

        String next = token("{\"newToken\": true}");

        assertThat(token("{}")).isEqualTo(next);
        await().until(() -> other.accepts(next) && !other.accepts(old));
        group.intercept(Interceptor.silent());
        assertThat(other.accepts(next)).isTrue();
    }

    @Test
    void aGatewayThatKnowsNothingOfRevocationsAcceptsNoToken() {
        String token = token("{}");
        group.intercept(Interceptor.unavailable());

        assertThat(new ScrapeToken(metadata, sealer.sealer(), clock).accepts(token))
                .isFalse();
    }
}
