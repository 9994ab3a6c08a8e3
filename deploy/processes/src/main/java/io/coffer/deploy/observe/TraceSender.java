package io.coffer.deploy.observe;

import io.coffer.common.io.GivenFile;
import io.coffer.common.trace.Tracing;
import io.coffer.common.trace.otlp.OtlpTracer;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.config.TraceHeaders;
import io.coffer.deploy.config.TracingConfig;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the traces of a process to a collector until it is closed, if tracing is configured. */
public final class TraceSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TraceSender.class);
    private static final int MAX_HEADER_BYTES = 16 << 10;

    private final Runnable stop;

    private TraceSender(Runnable stop) {
        this.stop = stop;
    }

    /**
     * Starts tracing, or does nothing if no collector is configured.
     *
     * @param service the kind of this process
     * @param instance the name of this process among those of its kind
     * @throws StartException if a file that the configuration names cannot be used
     */
    public static TraceSender start(TracingConfig config, String service, String instance) throws StartException {
        if (config.endpoint().isEmpty()) {
            return new TraceSender(() -> {});
        }
        OtlpTracer tracer;
        try {
            Trust trust = Trust.ofSection(config.ca(), config.caFile());
            tracer = new OtlpTracer(new OtlpTracer.Settings(
                    URI.create(config.endpoint()),
                    config.sample(),
                    service,
                    instance,
                    ProgramVersion.text(),
                    headers(config),
                    trust.equals(Trust.SYSTEM)
                            ? null
                            : (X509TrustManager) trust.factory().getTrustManagers()[0]));
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException("tracing: " + e.getMessage(), e);
        }
        Tracing.install(tracer);
        return new TraceSender(() -> {
            Tracing.remove(tracer);
            tracer.close();
        });
    }

    private static Supplier<Map<String, String>> headers(TracingConfig config) throws IOException {
        String file = config.headersFile();
        if (file.isEmpty()) {
            Map<String, String> given = TraceHeaders.parse(config.headers());
            return () -> given;
        }
        AtomicReference<Map<String, String>> last = new AtomicReference<>(read(file));
        return () -> {
            try {
                last.set(read(file));
            } catch (IOException e) {
                LOG.debug("cannot read the headers for the trace collector; using the previous ones", e);
            }
            return Objects.requireNonNull(last.get());
        };
    }

    private static Map<String, String> read(String name) throws IOException {
        try {
            return TraceHeaders.parse(GivenFile.text(name, MAX_HEADER_BYTES));
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(name + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        stop.run();
    }
}
