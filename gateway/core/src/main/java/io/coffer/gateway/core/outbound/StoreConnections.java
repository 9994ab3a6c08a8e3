package io.coffer.gateway.core.outbound;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.ContextBuilder;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * A pool of connections to an S3 store, which pass a guard and its proxy. Each character of a header is one byte. The SDK's own adapter for the same
 * library cannot be set up so: it sends a question mark for the bytes 0x80 to 0x9f, which most text in UTF-8 has. A blocked write ends only when its virtual
 * thread is interrupted. Thread-safe.
 */
public final class StoreConnections implements SdkHttpClient {
    private static final TimeValue MAX_IDLE = TimeValue.ofSeconds(60);
    private static final Set<String> SET_BY_LIBRARY = Set.of("content-length", "transfer-encoding");
    private static final int WRITE_BYTES = 64 << 10;
    private static final String ROUTE = "coffer.route";

    private final OutboundGuard guard;
    private final CloseableHttpClient http;

    public StoreConnections(OutboundGuard guard, Trust trust) {
        this.guard = guard;
        Timeout connecting = Timeout.of(S3Clients.CONNECT_TIMEOUT);
        Timeout reading = Timeout.of(S3Clients.READ_TIMEOUT);
        http = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                                .charCodingConfig(CharCodingConfig.custom()
                                        .setCharset(StandardCharsets.ISO_8859_1)
                                        .build())
                                .build())
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                                trust.context().orElseGet(SSLContexts::createDefault), new DefaultHostnameVerifier()))
                        .setDnsResolver(new GuardedNames())
                        .setMaxConnTotal(S3Clients.MAX_CONNECTIONS)
                        .setMaxConnPerRoute(S3Clients.MAX_CONNECTIONS)
                        .setDefaultSocketConfig(SocketConfig.custom()
                                .setSoKeepAlive(true)
                                .setSoTimeout(reading)
                                .build())
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(connecting)
                                .setSocketTimeout(reading)
                                .build())
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setConnectionRequestTimeout(connecting)
                        .setConnectionKeepAlive(MAX_IDLE)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setRoutePlanner((_, context) -> (HttpRoute) context.getAttribute(ROUTE))
                .disableAutomaticRetries()
                .disableContentCompression()
                .disableCookieManagement()
                .disableRedirectHandling()
                .build();
    }

    private final class GuardedNames extends SystemDefaultDnsResolver {
        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            InetAddress[] addresses = super.resolve(host);
            try {
                for (InetAddress address : addresses) {
                    guard.check(address);
                }
                return addresses;
            } catch (ForbiddenAddressException e) {
                UnknownHostException refused = new UnknownHostException();
                refused.initCause(e);
                throw refused;
            }
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        HttpUriRequestBase call = new HttpUriRequestBase(
                request.httpRequest().method().name(), request.httpRequest().getUri());
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return send(request, call);
            }

            @Override
            public void abort() {
                call.abort();
            }
        };
    }

    private HttpExecuteResponse send(HttpExecuteRequest request, HttpUriRequestBase call) throws IOException {
        SdkHttpRequest head = request.httpRequest();
        HttpHost target = new HttpHost(head.protocol(), HttpProxy.unbracketed(head.host()), head.port());
        HttpProxy proxy = guard.proxyByName(target.getHostName());
        boolean secure = head.protocol().equals("https");
        head.forEachHeader((name, values) -> {
            if (!SET_BY_LIBRARY.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> call.addHeader(name, value));
            }
        });
        if (proxy != null && !secure) {
            // Tinyproxy passes no answer on before it has the body, and then hangs up without notice.
            call.removeHeaders("Expect");
            call.setHeader("Connection", "close");
        }
        long length =
                head.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(-1L);
        request.contentStreamProvider().ifPresent(body -> call.setEntity(entity(body.newStream(), length)));
        HttpClientContext context = context(target, proxy, secure);
        ClassicHttpResponse response;
        try {
            response = http.executeOpen(target, call, context);
        } catch (ConnectException | ConnectTimeoutException | UnknownHostException e) {
            throw proxy == null ? e : HttpProxy.unreachable(e);
        }
        // The library returns the refusal of a tunnel as if it were the answer to the request.
        if (proxy != null && ((secure && context.getSSLSession() == null) || isOfProxy(response, secure))) {
            call.abort();
            response.close();
            throw HttpProxy.refusal(response.getCode());
        }
        return answer(call, response);
    }

    /**
     * The library's own entity writes 4 KiB at a time, and each write costs a TLS record and a system call.
     *
     * @param length negative if it is unknown
     */
    private static HttpEntity entity(InputStream body, long length) {
        return new HttpEntityWrapper(new InputStreamEntity(body, length, null)) {
            @Override
            public void writeTo(OutputStream out) throws IOException {
                try (body) {
                    long left = length < 0 ? Long.MAX_VALUE : length;
                    byte[] piece = new byte[Math.clamp(left, 1, WRITE_BYTES)];
                    while (left > 0) {
                        int count = body.read(piece, 0, (int) Math.min(left, piece.length));
                        if (count < 0) {
                            return;
                        }
                        out.write(piece, 0, count);
                        left -= count;
                    }
                }
            }
        };
    }

    private static HttpClientContext context(HttpHost target, @Nullable HttpProxy proxy, boolean secure) {
        ContextBuilder builder = ContextBuilder.create();
        HttpHost via = proxy == null ? null : new HttpHost(proxy.host(), proxy.port());
        if (proxy != null && !proxy.user().isEmpty()) {
            builder.preemptiveBasicAuth(
                    via,
                    new UsernamePasswordCredentials(
                            proxy.user(), proxy.password().toCharArray()));
        }
        HttpClientContext context = builder.build();
        context.setAttribute(
                ROUTE, via == null ? new HttpRoute(target, null, secure) : new HttpRoute(target, null, via, secure));
        return context;
    }

    /** The refusal of a proxy must not pass for a missing permission or object at the store, whose errors are never web pages. */
    private static boolean isOfProxy(ClassicHttpResponse response, boolean tunnelled) {
        int status = response.getCode();
        Header type = response.getFirstHeader("Content-Type");
        return status == HttpProxy.CREDENTIALS_REQUIRED
                || ((status == 401 || status == 403 || (status == 404 && !tunnelled) || status >= 500)
                        && type != null
                        && type.getValue().startsWith("text/html"));
    }

    private static HttpExecuteResponse answer(HttpUriRequestBase call, ClassicHttpResponse response)
            throws IOException {
        SdkHttpResponse.Builder head =
                SdkHttpResponse.builder().statusCode(response.getCode()).statusText(response.getReasonPhrase());
        for (Header header : response.getHeaders()) {
            head.appendHeader(header.getName(), header.getValue());
        }
        HttpExecuteResponse.Builder answer = HttpExecuteResponse.builder().response(head.build());
        HttpEntity body = response.getEntity();
        if (body == null || body.getContentLength() == 0) {
            response.close();
            return answer.responseBody(body == null ? null : AbortableInputStream.create(InputStream.nullInputStream()))
                    .build();
        }
        return answer.responseBody(AbortableInputStream.create(body.getContent(), call::abort))
                .build();
    }

    /** Ends the calls that are under way. */
    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
