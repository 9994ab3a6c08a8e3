package io.coffer.gateway.access.browser;

import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.HttpServer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The URL that S3 clients should use, as the console tells it. Thread-safe. */
public final class S3Address {
    private final String configured;
    private final List<String> domains;
    private volatile Optional<HttpServer.Port> port = Optional.empty();

    public S3Address(ConsoleSettings settings, List<String> domains) {
        this.configured = settings.s3Url().replaceFirst("/$", "");
        this.domains = List.copyOf(domains);
    }

    /** The port is known only when the listener is open. */
    public void listensAt(HttpServer.Port opened) {
        port = Optional.of(opened);
    }

    /** The URL for the sender of a request, without a slash at its end; empty if this process serves no S3. */
    public String forSenderOf(Headers headers) {
        if (!configured.isEmpty()) {
            return configured;
        }
        String host = domains.isEmpty()
                ? Objects.requireNonNullElse(headers.first("Host"), "localhost").replaceFirst(":\\d*$", "")
                : HostNames.normalize(domains.getFirst());
        return port.map(known -> url(host, known)).orElse("");
    }

    private static String url(String host, HttpServer.Port port) {
        int number = port.address().getPort();
        return (port.secure() ? "https://" : "http://")
                + host
                + (number == (port.secure() ? 443 : 80) ? "" : ":" + number);
    }
}
