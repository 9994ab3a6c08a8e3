package io.coffer.common.trace.otlp;

import io.coffer.common.trace.Span;
import io.coffer.common.trace.TraceParent;
import io.coffer.common.trace.Tracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporterBuilder;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Sends spans to a collector over OTLP (protobuf over HTTP). They wait in a bounded queue, from which one thread sends them; when it is
 * full they are dropped, so that a slow collector, or none, costs requests nothing. Thread-safe.
 */
public final class OtlpTracer implements Tracer, AutoCloseable {
    /** The most spans that wait to be sent. Each takes about a kilobyte. */
    private static final int QUEUE_SPANS = 4096;

    /** The most spans that are sent in one request. */
    private static final int BATCH_SPANS = 512;

    /** The longest attribute value, which may come from a client; the rest is cut off. */
    private static final int VALUE_CHARS = 256;

    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The path for traces below the endpoint. */
    private static final String PATH = "/v1/traces";

    /** The suffix of an endpoint that already includes its path for traces, such as {@code /api/v0.2/traces}. */
    private static final String LAST = "/traces";

    private final SdkTracerProvider provider;
    private final io.opentelemetry.api.trace.Tracer tracer;

    /**
     * The collector that receives the spans, and the identity of this process.
     *
     * @param endpoint the collector's OTLP base address, such as {@code http://collector:4318}, to which the path for
     *     traces is appended. One that ends in {@code /traces} is the whole address.
     * @param sample the sampled fraction of the traces that begin here, 0 to 1; a trace that a client began follows the
     *     client's sampling decision
     * @param service the kind of this process
     * @param instance the name of this process among those of its kind
     * @param headers returns the HTTP headers, and is called for each batch
     * @param authorities the trusted authorities; null for those of the Java runtime
     */
    public record Settings(
            URI endpoint,
            double sample,
            String service,
            String instance,
            String version,
            Supplier<Map<String, String>> headers,
            @Nullable X509TrustManager authorities) {}

    public OtlpTracer(Settings settings) {
        Resource resource = Resource.create(Attributes.of(
                AttributeKey.stringKey("service.name"), settings.service(),
                AttributeKey.stringKey("service.instance.id"), settings.instance(),
                AttributeKey.stringKey("service.version"), settings.version()));
        OtlpHttpSpanExporterBuilder exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(withPath(settings.endpoint()))
                .setTimeout(TIMEOUT)
                .setConnectTimeout(TIMEOUT)
                .setHeaders(settings.headers());
        X509TrustManager authorities = settings.authorities();
        if (authorities != null) {
            exporter.setSslContext(contextOf(authorities), authorities);
        }
        this.provider = SdkTracerProvider.builder()
                .setResource(resource)
                .setSpanLimits(SpanLimits.builder()
                        .setMaxAttributeValueLength(VALUE_CHARS)
                        .build())
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(settings.sample())))
                .addSpanProcessor(BatchSpanProcessor.builder(exporter.build())
                        .setMaxQueueSize(QUEUE_SPANS)
                        .setMaxExportBatchSize(BATCH_SPANS)
                        .setScheduleDelay(DELAY)
                        .setExporterTimeout(TIMEOUT)
                        .build())
                .build();
        this.tracer = provider.get("io.coffer");
    }

    private static SSLContext contextOf(X509TrustManager authorities) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {authorities}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the Java runtime has no TLS", e);
        }
    }

    private static String withPath(URI endpoint) {
        String text = endpoint.toString();
        String path = String.valueOf(endpoint.getRawPath());
        if (path.endsWith(LAST)) {
            return text;
        }
        String query = endpoint.getRawQuery();
        String base = query == null ? text : text.substring(0, text.length() - query.length() - 1);
        return (base.endsWith("/") ? base.substring(0, base.length() - 1) : base)
                + PATH
                + (query == null ? "" : "?" + query);
    }

    @Override
    public Span begin(Span.Kind kind, String name, @Nullable TraceParent parent) {
        SpanBuilder builder = tracer.spanBuilder(name).setSpanKind(kind(kind));
        if (parent == null) {
            builder.setNoParent();
        } else {
            builder.setParent(Context.root().with(io.opentelemetry.api.trace.Span.wrap(context(parent))));
        }
        io.opentelemetry.api.trace.Span begun = builder.startSpan();
        return begun.isRecording() ? new Recorded(begun) : Span.NONE;
    }

    private static SpanKind kind(Span.Kind kind) {
        return switch (kind) {
            case CLIENT -> SpanKind.CLIENT;
            case SERVER -> SpanKind.SERVER;
        };
    }

    private static SpanContext context(TraceParent parent) {
        return SpanContext.createFromRemoteParent(
                parent.traceId(),
                parent.spanId(),
                parent.sampled() ? TraceFlags.getSampled() : TraceFlags.getDefault(),
                TraceState.getDefault());
    }

    /** A span that will be sent. */
    private record Recorded(io.opentelemetry.api.trace.Span span) implements Span {
        @Override
        public TraceParent link() {
            SpanContext context = span.getSpanContext();
            String trace = context.getTraceId();
            int half = trace.length() / 2;
            return new TraceParent(
                    HexFormat.fromHexDigitsToLong(trace, 0, half),
                    HexFormat.fromHexDigitsToLong(trace, half, trace.length()),
                    HexFormat.fromHexDigitsToLong(context.getSpanId()),
                    context.isSampled());
        }

        @Override
        public void rename(String name) {
            span.updateName(name);
        }

        @Override
        public void put(String key, String value) {
            span.setAttribute(key, value);
        }

        @Override
        public void put(String key, long value) {
            span.setAttribute(key, value);
        }

        @Override
        public void fail(String why) {
            span.setStatus(StatusCode.ERROR, why);
        }

        @Override
        public void end() {
            span.end();
        }
    }

    /** Sends the queued spans, and waits a limited time for that. */
    @Override
    public void close() {
        provider.shutdown().join(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
