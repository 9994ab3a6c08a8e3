package io.coffer.gateway.core.outbound;

import io.coffer.gateway.core.policy.IpRange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/** The operator's HTTP proxy, and the hosts that are reached without it. Immutable. */
public final class HttpProxy {
    static final int CREDENTIALS_REQUIRED = 407;

    private static final Pattern DOMAIN =
            Pattern.compile("(?:\\*?\\.)?((?:[a-z0-9_-]+\\.)*[a-z0-9_-]*[a-z][a-z0-9_-]*)\\.?");

    private final String host;
    private final int port;
    private final String user;
    private final String password;
    private final List<String> directDomains = new ArrayList<>();
    private final List<IpRange> directRanges = new ArrayList<>();

    /**
     * @param user empty if the proxy needs no credentials
     * @param except domains, addresses and ranges
     * @throws IllegalArgumentException with the cause, which repeats neither the URL nor the password
     */
    public HttpProxy(String url, String user, String password, List<String> except) {
        URI uri = parse(url);
        this.host = unbracketed(uri.getHost());
        this.port = uri.getPort();
        this.user = user;
        this.password = password;
        if (user.contains(":") || (user.isEmpty() && !password.isEmpty())) {
            throw new IllegalArgumentException("a password needs a user, whose name has no colon");
        }
        for (String entry : except) {
            String text = entry.strip().toLowerCase(Locale.ROOT);
            IpRange.parse(text).ifPresentOrElse(directRanges::add, () -> directDomains.add(domain(text)));
        }
    }

    private static URI parse(String url) {
        try {
            URI uri = new URI(url);
            if (WebClient.canAsk(uri) && url.matches("http://[^/?#]+/?") && uri.getPort() > 0) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // Its message would repeat a password.
        }
        throw new IllegalArgumentException(
                "url must be like http://proxy.example.com:3128, with a port and without a user");
    }

    private static String domain(String text) {
        var matcher = DOMAIN.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "except takes domains such as example.com, addresses, and ranges such as 10.0.0.0/8, not " + text);
        }
        return matcher.group(1);
    }

    static String unbracketed(String host) {
        return host.replace("[", "").replace("]", "");
    }

    String host() {
        return host;
    }

    int port() {
        return port;
    }

    String user() {
        return user;
    }

    String password() {
        return password;
    }

    /** Whether a name or an address is reached through the proxy. At a proxy on another host, loopback would mean that host. */
    boolean serves(String target) {
        String name = target.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        if (isLoopback(name) && !isLoopback(host)) {
            return false;
        }
        return literal(name)
                .map(address -> directRanges.stream().noneMatch(range -> range.contains(address)))
                .orElseGet(() -> directDomains.stream().noneMatch(one -> name.equals(one) || name.endsWith("." + one)));
    }

    private static boolean isLoopback(String name) {
        return literal(name).map(InetAddress::isLoopbackAddress).orElse(name.equalsIgnoreCase("localhost"));
    }

    private static Optional<InetAddress> literal(String name) {
        try {
            return Optional.of(InetAddress.ofLiteral(name));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Adds the credentials, if there are any. */
    void authorize(ClassicHttpRequest request) {
        if (!user.isEmpty()) {
            byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
            request.addHeader(
                    "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
    }

    /** Turns a connection to the proxy into one to the target, or closes it. */
    Socket tunnel(Socket socket, String target, int targetPort) throws IOException {
        String authority = (target.contains(":") ? "[" + target + "]" : target) + ":" + targetPort;
        ClassicHttpRequest request = new BasicClassicHttpRequest("CONNECT", null, null, authority);
        request.addHeader("Host", authority);
        authorize(request);
        try {
            // In HTTP and TLS the client speaks first, so the buffer of this exchange takes no bytes of the target.
            WebAnswer answer = new WebExchange(socket).call(request, WebClient.NO_BODY);
            if (!answer.isSuccess()) {
                throw refusal(answer.status());
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Tenants may read these messages, so they do not name the proxy. */
    static IOException refusal(int status) {
        return new IOException("the HTTP proxy answers with status " + status
                + (status == CREDENTIALS_REQUIRED || status == 401
                        ? "; check outbound.proxy.user and its password"
                        : "; it forbids the host or the port, or cannot reach it"));
    }

    static IOException unreachable(IOException cause) {
        IOException failure = new IOException("the HTTP proxy cannot be reached; check outbound.proxy.url");
        failure.addSuppressed(cause);
        return failure;
    }
}
