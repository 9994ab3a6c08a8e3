package io.coffer.gateway.core.outbound;

import io.coffer.common.unit.Durations;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * A small HTTP/1.1 client whose connections pass an {@link OutboundGuard}. The JDK's client cannot be used, because it resolves names and
 * connects by itself. Each call has a connection of its own, follows no redirect, and ends within its time however slowly the server or
 * the resolver answers. Messages of exceptions name the host, but never the path, the query or a header. Thread-safe.
 *
 * <p>Unlike {@link StoreConnections}, it calls the servers of tenants, for which a proxy's tunnel must lead to the checked address. The guard therefore
 * makes the connection, and Apache's library only speaks HTTP on it.
 */
public final class WebClient {
    /** As the longest body, it has the body of every answer ignored. */
    public static final int NO_BODY = -1;

    private static final int MAX_PORT = 65_535;

    private final OutboundGuard guard;
    private final Trust trust;
    private final Duration timeout;
    private final int maxAnswerBytes;

    /**
     * @param timeout the timeout of a whole call
     * @param maxAnswerBytes the longest body that is accepted
     */
    public WebClient(OutboundGuard guard, Trust trust, Duration timeout, int maxAnswerBytes) {
        this.guard = guard;
        this.trust = trust;
        this.timeout = timeout;
        this.maxAnswerBytes = maxAnswerBytes;
    }

    /** Whether the address is one that this client can ask: {@code http} or {@code https}, with a host and without a user. */
    public static boolean canAsk(URI uri) {
        return ("http".equalsIgnoreCase(uri.getScheme()) || isSecure(uri))
                && uri.getHost() != null
                && uri.getRawUserInfo() == null
                && uri.getPort() <= MAX_PORT;
    }

    /** Returns the answer whatever its status is, a redirect included. */
    public WebAnswer get(URI uri, Map<String, String> headers) throws IOException {
        return call("GET", uri, headers, new byte[0]);
    }

    /** Returns the answer whatever its status is, a redirect included. */
    public WebAnswer post(URI uri, Map<String, String> headers, byte[] body) throws IOException {
        return call("POST", uri, headers, body);
    }

    private WebAnswer call(String method, URI uri, Map<String, String> headers, byte[] body) throws IOException {
        if (!canAsk(uri)) {
            throw new IOException("an address must begin with http:// or https:// and name a host, but no user");
        }
        URI ascii = URI.create(uri.toASCIIString());
        ClassicHttpRequest request = request(method, ascii, headers, body);
        // Interrupting a virtual thread closes the socket that it waits for.
        FutureTask<WebAnswer> call = new FutureTask<>(() -> exchange(ascii, request));
        Thread.ofVirtual().name("outbound-http").start(call);
        try {
            return call.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new SocketTimeoutException(uri.getHost() + " has not answered within " + Durations.print(timeout));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(uri.getHost() + " could not be asked", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + uri.getHost() + " was asked");
        } finally {
            call.cancel(true);
        }
    }

    private WebAnswer exchange(URI uri, ClassicHttpRequest request) throws IOException {
        String host = HttpProxy.unbracketed(uri.getHost());
        int port = uri.getPort() >= 0 ? uri.getPort() : isSecure(uri) ? 443 : 80;
        OutboundGuard.WebConnection connection = guard.connectWeb(host, port, isSecure(uri), timeout);
        HttpProxy forwarder = connection.forwarder();
        if (forwarder != null) {
            request.setPath("http://" + uri.getRawAuthority() + request.getPath());
            forwarder.authorize(request);
        }
        try (Socket plain = connection.socket();
                Socket socket = isSecure(uri) ? trust.secure(plain, host) : plain) {
            WebAnswer answer = new WebExchange(socket).call(request, maxAnswerBytes);
            if (forwarder != null && answer.status() == HttpProxy.CREDENTIALS_REQUIRED) {
                throw HttpProxy.refusal(answer.status());
            }
            return answer;
        }
    }

    private static ClassicHttpRequest request(String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException {
        String target = (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath())
                + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, null, null, target);
        request.addHeader("Host", uri.getRawAuthority());
        request.addHeader("User-Agent", "Coffer");
        request.addHeader("Connection", "close");
        if (method.equals("POST")) {
            request.addHeader("Content-Length", body.length);
            request.setEntity(new ByteArrayEntity(body, null));
        }
        for (Map.Entry<String, String> header : headers.entrySet()) {
            if (!(header.getKey() + header.getValue()).chars().allMatch(c -> c >= ' ' && c <= '~')) {
                throw new IOException("a header of the request has a character that is not visible ASCII");
            }
            request.addHeader(header.getKey(), header.getValue());
        }
        return request;
    }

    private static boolean isSecure(URI uri) {
        return "https".equalsIgnoreCase(uri.getScheme());
    }
}
