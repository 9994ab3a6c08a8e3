package io.coffer.deploy.role;

import io.coffer.common.config.HostPort;
import io.coffer.common.io.CloseStack;
import io.coffer.common.metric.Measured;
import io.coffer.deploy.observe.Metrics;
import io.coffer.gateway.api.admin.HealthService;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.server.HttpErrorRenderer;
import io.coffer.gateway.core.http.server.HttpLimits;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.tls.TlsSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Opens the admin endpoint that every process has, and builds the URLs of endpoints. */
public final class Endpoints {
    private static final int MAX_SCRAPERS = 64;

    private Endpoints() {}

    /** Opens an admin endpoint. It serves HTTPS if there is a certificate. */
    public static HttpServer listenAdmin(
            RoleContext context,
            HostPort address,
            Optional<? extends TlsSource> tls,
            int maxConnections,
            ExchangeHandler handler)
            throws IOException {
        return register(context, "admin", open("admin", address, tls, maxConnections, handler, context.time()));
    }

    /** Opens an endpoint with only metrics and health, for a process that has no role. The caller closes the stack. */
    public static void listenMetrics(HostPort address, Measured part, CloseStack resources) throws IOException {
        Metrics metrics = resources.add(new Metrics());
        metrics.observe(part);
        resources.add(new DrainingServer(open(
                "metrics",
                address,
                Optional.empty(),
                MAX_SCRAPERS,
                new HealthService(Optional::empty, metrics::scrape),
                InstantSource.system())));
    }

    private static HttpServer open(
            String name,
            HostPort address,
            Optional<? extends TlsSource> tls,
            int maxConnections,
            ExchangeHandler handler,
            InstantSource clock)
            throws IOException {
        return new HttpServer(
                new HttpServer.Settings(
                        name, address.resolve(), tls, HttpLimits.DEFAULT.withMaxConnections(maxConnections)),
                handler,
                HttpErrorRenderer.PLAIN_TEXT,
                clock);
    }

    /** Registers a server so that the process exports its metrics and closes it. */
    static HttpServer register(RoleContext context, String name, HttpServer server) {
        context.resources().add(new DrainingServer(server));
        context.metrics().observe(name, server);
        return server;
    }

    /** Closes a server after its requests in flight have ended. */
    private record DrainingServer(HttpServer server) implements AutoCloseable {
        private static final Duration TIMEOUT = Duration.ofSeconds(30);

        @Override
        public void close() {
            server.close(TIMEOUT);
        }
    }

    /** Where a client on this host reaches a server's first port. */
    public static URI uri(HttpServer server) {
        return uri(server.ports().getFirst());
    }

    static URI uri(HttpServer.Port port) {
        InetSocketAddress address = port.address();
        String host = address.getAddress().isAnyLocalAddress()
                ? "127.0.0.1"
                : address.getAddress().getHostAddress();
        return URI.create((port.secure() ? "https://" : "http://") + (host.indexOf(':') >= 0 ? "[" + host + "]" : host)
                + ":" + address.getPort());
    }
}
