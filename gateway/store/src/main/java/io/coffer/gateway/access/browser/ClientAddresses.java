package io.coffer.gateway.access.browser;

import io.coffer.gateway.core.host.HostNames;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.server.HttpServer;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The URLs that clients should use, as the console and sign-ins tell them. None ends in a slash. Thread-safe. */
public final class ClientAddresses {
    private static final Pattern HOST =
            Pattern.compile("([A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}])(:[0-9]{1,5})?");

    private final String configuredS3;
    private final List<String> domains;
    private final Supplier<String> sharedName;

    private volatile Function<String, Optional<X509Certificate>> certificates = _ -> Optional.empty();

    /** The ports are known only when the listeners are open. */
    private volatile Optional<HttpServer.Port> s3 = Optional.empty();

    private volatile Optional<HttpServer.Port> swift = Optional.empty();
    private volatile String configuredSwift = "";
    private volatile int sftp;

    public ClientAddresses(ConsoleSettings settings, List<String> domains, Supplier<String> sharedName) {
        this.sharedName = sharedName;
        this.configuredS3 = settings.s3Url().replaceFirst("/$", "");
        this.domains = List.copyOf(domains);
    }

    public void servesS3At(HttpServer.Port port) {
        s3 = Optional.of(port);
    }

    /** @param byHost the certificate that the port of S3 presents for a host name */
    public void presents(Function<String, Optional<X509Certificate>> byHost) {
        certificates = byHost;
    }

    /** @param url the URL to give to clients; empty for the host that they have asked, with this port */
    public void servesSwiftAt(HttpServer.Port port, String url) {
        configuredSwift = url.replaceFirst("/$", "");
        swift = Optional.of(port);
    }

    public void servesSftpAt(int port) {
        sftp = port;
    }

    /** The URL of S3 for the sender of a request; empty if this process serves no S3. */
    public String s3(Headers request) {
        return configuredS3.isEmpty()
                ? s3.map(port -> url(hostOfS3(request), port)).orElse("")
                : configuredS3;
    }

    private String hostOfS3(Headers request) {
        String shared = sharedName.get();
        if (!domains.isEmpty()) {
            return HostNames.normalize(domains.getFirst());
        }
        return shared.isEmpty() ? hostOf(request) : shared;
    }

    /** Whether that URL names the host that the request has reached, for lack of a name for all of them. */
    public boolean namesOneHost() {
        return configuredS3.isEmpty() && domains.isEmpty() && sharedName.get().isEmpty();
    }

    /** The certificate that clients get at that URL, if this authority has issued it. A configured URL with another port is that of a proxy. */
    public Optional<X509Certificate> certificateFrom(X509Certificate authority, Headers request) {
        String url = s3(request);
        String host = url.replaceFirst("^https://([^/]+?)(:[0-9]+)?$", "$1");
        return s3.filter(port -> port.secure() && url(host, port).equals(url))
                .flatMap(_ -> certificates.apply(host))
                .filter(shown -> shown.getIssuerX500Principal().equals(authority.getSubjectX500Principal()));
    }

    /** The same for Swift's API. */
    public String swift(Headers request) {
        return configuredSwift.isEmpty()
                ? swift.map(port -> url(hostOf(request), port)).orElse("")
                : configuredSwift;
    }

    /** The same for SFTP. */
    public String sftp(Headers request) {
        return sftp == 0 ? "" : "sftp://" + hostOf(request) + ":" + sftp;
    }

    private static String hostOf(Headers request) {
        Matcher host = HOST.matcher(Objects.toString(request.first("Host"), ""));
        return host.matches() ? host.group(1) : "localhost";
    }

    private static String url(String host, HttpServer.Port port) {
        int number = port.address().getPort();
        return (port.secure() ? "https://" : "http://")
                + host
                + (number == (port.secure() ? 443 : 80) ? "" : ":" + number);
    }
}
