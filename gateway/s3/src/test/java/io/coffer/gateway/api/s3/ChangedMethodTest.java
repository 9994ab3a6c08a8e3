package io.coffer.gateway.api.s3;

import static io.coffer.gateway.api.s3.PipelineFixture.mine;
import static io.coffer.gateway.api.s3.PipelineFixture.signed;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.SignedLinks;
import io.coffer.gateway.access.auth.V2Signing;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Caches turn HEAD into GET, which breaks the signature. */
final class ChangedMethodTest {
    private static final String CAUSE = "signed as HEAD and arrived as GET";
    private static final Headers HOST = Headers.of("Host", "localhost:9000");

    @AutoClose
    private final PipelineFixture fixture = new PipelineFixture();

    private String refusalOfGet(String target, Headers headers) {
        FakeExchange exchange = new FakeExchange("GET", target, headers, new byte[0]);
        fixture.service(List.of()).handle(exchange);
        assertThat(exchange.text()).contains("<Code>SignatureDoesNotMatch</Code>");
        return exchange.text();
    }

    @Test
    void theRefusalNamesTheCauseInEveryFormOfSignature() {
        Request head = PipelineFixture.toSign("HEAD", "/mine/k", HOST);
        String v4 = RequestSigner.encode(SignedLinks.presign(mine(), head, 60, PipelineFixture.NOW));
        String v2 = RequestSigner.encode(V2Signing.link(head, PipelineFixture.NOW / 1000 + 60));
        assertThat(refusalOfGet(
                        "/mine/k", signed(mine(), "HEAD", "/mine/k").head().headers()))
                .contains(CAUSE);
        assertThat(refusalOfGet("/mine/k?" + v4, HOST)).contains(CAUSE);
        assertThat(refusalOfGet("/mine/k?" + v2, HOST)).contains(CAUSE);
        assertThat(fixture.audited)
                .hasSize(3)
                .allSatisfy(event -> assertThat(event.toString()).contains(CAUSE));
    }

    @Test
    void anotherMismatchDoesNotBlameACache() {
        assertThat(refusalOfGet(
                        "/mine/other", signed(mine(), "HEAD", "/mine/k").head().headers()))
                .doesNotContain(CAUSE);
    }
}
