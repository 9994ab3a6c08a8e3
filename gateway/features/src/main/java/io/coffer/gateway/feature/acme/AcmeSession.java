package io.coffer.gateway.feature.acme;

import io.coffer.gateway.core.outbound.WebAnswer;
import io.coffer.gateway.core.outbound.WebClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.JSON;
import software.amazon.awssdk.utils.async.InputStreamSubscriber;

/**
 * A session of acme4j whose requests go through a {@link WebClient}. The library's own client would ignore the forbidden networks, follow
 * redirects, and read responses of any size for any time. For one thread.
 */
final class AcmeSession extends Session {
    private static final List<String> USED_HEADERS = List.of("Content-Type", "Location", "Replay-Nonce", "Retry-After");

    private final WebClient web;
    private int lastStatus;
    private Duration retryAfter = Duration.ZERO;

    AcmeSession(String directory, WebClient web) {
        super(URI.create(directory), new Provider());
        this.web = web;
    }

    /** The status of the last response; 0 if the last request got none. */
    int lastStatus() {
        return lastStatus;
    }

    /** The longest delay that a response has asked for. */
    Duration retryAfter() {
        return retryAfter;
    }

    @Override
    public Connection connect() {
        return new Guarded();
    }

    private static final class Provider extends GenericAcmeProvider {
        @Override
        public @Nullable JSON directory(Session session, URI serverUri) throws AcmeException {
            if (session.hasDirectory()) {
                return null;
            }
            try (Connection connection = session.connect()) {
                connection.sendRequest(resolve(serverUri), session, null);
                return connection.readJsonResponse();
            }
        }
    }

    private final class Guarded extends DefaultConnection {
        Guarded() {
            super(new HttpConnector(networkSettings(), null));
        }

        /** A nonce is fetched with GET instead of HEAD, which RFC 8555 allows. */
        @Override
        protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> details) throws IOException {
            HttpRequest.Builder builder = httpConnector.createRequestBuilder(url);
            details.accept(builder);
            HttpRequest request = builder.build();
            Map<String, String> headers = new HashMap<>();
            for (String name : List.of("Accept", "Content-Type")) {
                request.headers().firstValue(name).ifPresent(value -> headers.put(name, value));
            }
            lastStatus = 0;
            WebAnswer answer = request.method().equals("POST")
                    ? web.post(
                            request.uri(),
                            headers,
                            bytes(request.bodyPublisher().orElseThrow()))
                    : web.get(request.uri(), headers);
            lastStatus = answer.status();
            lastResponse = new Response(request, answer);
            getRetryAfter()
                    .map(end -> Duration.between(Instant.now(), end))
                    .filter(delay -> delay.compareTo(retryAfter) > 0)
                    .ifPresent(delay -> retryAfter = delay);
        }
    }

    private static byte[] bytes(HttpRequest.BodyPublisher body) throws IOException {
        try (InputStreamSubscriber stream = new InputStreamSubscriber()) {
            FlowAdapters.toPublisher(body).subscribe(stream);
            return stream.readAllBytes();
        }
    }

    private record Response(HttpRequest request, WebAnswer answer) implements HttpResponse<InputStream> {
        @Override
        public int statusCode() {
            return answer.status();
        }

        @Override
        public HttpHeaders headers() {
            Map<String, List<String>> headers = new HashMap<>();
            USED_HEADERS.forEach(name -> answer.header(name).ifPresent(value -> headers.put(name, List.of(value))));
            return HttpHeaders.of(headers, (_, _) -> true);
        }

        @Override
        public InputStream body() {
            return new ByteArrayInputStream(answer.body());
        }

        @Override
        public URI uri() {
            return request.uri();
        }

        @Override
        public HttpClient.Version version() {
            return HttpClient.Version.HTTP_1_1;
        }

        @Override
        public Optional<HttpResponse<InputStream>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }
    }
}
