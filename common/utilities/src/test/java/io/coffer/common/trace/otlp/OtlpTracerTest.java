package io.coffer.common.trace.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.common.trace.Span;
import io.coffer.common.trace.TraceParent;
import io.coffer.common.trace.Tracing;
import io.coffer.common.trace.Work;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Suite.FEATURES)
class OtlpTracerTest {
    private static final TraceParent SAMPLED = new TraceParent(1, 2, 3, true);
    private static final TraceParent UNSAMPLED = new TraceParent(1, 2, 3, false);

    private static OtlpTracer tracer(String endpoint, double sample) {
        return new OtlpTracer(
                new OtlpTracer.Settings(URI.create(endpoint), sample, "coffer-test", "one", "1", Map::of, null));
    }

    @Test
    @Tag(Suite.CI)
    void aTraceIsAsItsFirstProcessWantsIt() {
        try (OtlpTracer never = tracer("http://127.0.0.1:1", 0);
                OtlpTracer always = tracer("http://127.0.0.1:1", 1)) {
            assertThat(never.begin(Span.Kind.SERVER, "a", null)).isSameAs(Span.NONE);
            assertThat(always.begin(Span.Kind.SERVER, "a", UNSAMPLED)).isSameAs(Span.NONE);
            assertThat(always.begin(Span.Kind.SERVER, "a", null).link()).isNotNull();
            TraceParent inside = never.begin(Span.Kind.SERVER, "a", SAMPLED).link();
            assertThat(inside).isNotNull();
            assertThat(inside.traceId()).isEqualTo(SAMPLED.traceId());
            assertThat(inside.spanId()).isNotEqualTo(SAMPLED.spanId());
            assertThat(inside.sampled()).isTrue();
        }
    }

    @Test
    void nothingIsTracedUntilATracerIsThereNorOutsideOfATrace() {
        assertThat(Tracing.begin("a", SAMPLED)).isSameAs(Span.NONE);
        try (OtlpTracer tracer = tracer("http://127.0.0.1:1", 1)) {
            Tracing.install(tracer);
            try {
                assertThat(Tracing.call("a")).as("nobody's work").isSameAs(Span.NONE);
                assertThat(Tracing.serve("a", null)).isSameAs(Span.NONE);
                Span first = Tracing.begin("a", null);
                try (Work.Scope scope = new Work("R").in(first).enter()) {
                    Span call = Tracing.call("b");
                    assertThat(call.link()).isNotNull();
                    assertThat(call.link().traceId()).isEqualTo(first.link().traceId());
                }
            } finally {
                Tracing.remove(tracer);
            }
        }
        assertThat(Tracing.isOn()).isFalse();
    }

    /** The endpoint is the base of OTLP's paths, as its specification says. */
    @ParameterizedTest
    @CsvSource({
        "'', /v1/traces",
        "/, /v1/traces",
        "/otlp, /otlp/v1/traces",
        "/otlp/, /otlp/v1/traces",
        "/otlp?tenant=a, /otlp/v1/traces?tenant=a",
        "/otlp/v1/traces, /otlp/v1/traces",
        "/api/v0.2/traces, /api/v0.2/traces"
    })
    void tracesGoWhereTheCollectorTakesThem(String configured, String asked) throws Exception {
        BlockingQueue<String> paths = new LinkedBlockingQueue<>();
        HttpServer collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/", exchange -> {
            paths.add(exchange.getRequestURI().toString());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.start();
        try (OtlpTracer tracer =
                tracer("http://127.0.0.1:" + collector.getAddress().getPort() + configured, 1)) {
            tracer.begin(Span.Kind.SERVER, "a", null).end();
            assertThat(paths.poll(30, TimeUnit.SECONDS)).isEqualTo(asked);
        } finally {
            collector.stop(0);
        }
    }

    /**
     * It takes connections and never answers; ten times as many spans as fit into the queue end meanwhile. If they waited for room, the timeouts
     * of their batches would add up to six minutes.
     */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aCollectorThatHangsHoldsNobodyUp() throws Exception {
        try (ServerSocket hanging = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                OtlpTracer tracer = tracer("http://127.0.0.1:" + hanging.getLocalPort(), 1)) {
            for (int i = 0; i < 40_960; i++) {
                tracer.begin(Span.Kind.SERVER, "a", null).end();
            }
        }
    }
}
