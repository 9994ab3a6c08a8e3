package io.coffer.it.compare;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Unsigned requests over the same kind of connections as those of S3, so that the ratios compare the servers. Any refusal is thrown. */
record Http(SdkHttpClient connections) implements SdkAutoCloseable {
    static Http of(Turn turn) throws Exception {
        return turn.once(
                "http",
                Http.class,
                () -> new Http(turn.connections(Workload.CONNECTIONS).build()));
    }

    InputStream get(String url, Map<String, String> headers) throws IOException {
        return content(send(request(SdkHttpMethod.GET, url, headers), null));
    }

    /** The headers of the answer to a GET. */
    Map<String, String> headers(String url, Map<String, String> headers, String... names) throws IOException {
        HttpExecuteResponse response = send(request(SdkHttpMethod.GET, url, headers), null);
        content(response).close();
        return Stream.of(names)
                .collect(Collectors.toMap(
                        name -> name,
                        name -> response.httpResponse()
                                .firstMatchingHeader(name)
                                .orElseThrow()));
    }

    void put(String url, Map<String, String> headers, Path file) throws IOException {
        try (InputStream body = Files.newInputStream(file);
                InputStream answer = content(send(
                        request(SdkHttpMethod.PUT, url, headers)
                                .putHeader("Content-Length", Long.toString(Files.size(file))),
                        body))) {
            answer.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static SdkHttpRequest.Builder request(SdkHttpMethod method, String url, Map<String, String> headers) {
        SdkHttpRequest.Builder request = SdkHttpRequest.builder().method(method).uri(URI.create(url));
        headers.forEach(request::putHeader);
        return request;
    }

    private HttpExecuteResponse send(SdkHttpRequest.Builder request, @Nullable InputStream body) throws IOException {
        HttpExecuteResponse response = connections
                .prepareRequest(HttpExecuteRequest.builder()
                        .request(request.build())
                        .contentStreamProvider(body == null ? null : () -> body)
                        .build())
                .call();
        if (!response.httpResponse().isSuccessful()) {
            try (InputStream error = content(response)) {
                throw new IOException("status %d: %s"
                        .formatted(
                                response.httpResponse().statusCode(),
                                Testbed.tail(new String(error.readAllBytes(), StandardCharsets.UTF_8))));
            }
        }
        return response;
    }

    private static InputStream content(HttpExecuteResponse response) {
        return response.responseBody().map(InputStream.class::cast).orElseGet(InputStream::nullInputStream);
    }

    @Override
    public void close() {
        connections.close();
    }
}
