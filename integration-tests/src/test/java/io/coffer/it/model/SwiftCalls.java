package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The requests of one client to Swift's API. Each has a new token, because the steps of the clock end the old ones. */
final class SwiftCalls implements AutoCloseable {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    RawResponse send(String method, Key key, byte[] body, String... headers) {
        Site site = key.bucket.site;
        RootKey root = site.rootKey();
        try {
            HttpResponse<byte[]> login =
                    send(HttpRequest.newBuilder(site.anyHost().swift().resolve("/auth/v1.0"))
                            .headers("X-Auth-User", root.accessKey(), "X-Auth-Key", root.secretKey()));
            if (login.statusCode() != 200) {
                boolean isExplained = login.statusCode() == 401 && site.isChangingKey();
                return new RawResponse(isExplained ? Site.NO_ANSWER : login.statusCode(), List.of(), login.body());
            }
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                            login.headers().firstValue("X-Storage-Url").orElseThrow() + key.path()))
                    .header(
                            "X-Auth-Token",
                            login.headers().firstValue("X-Auth-Token").orElseThrow())
                    .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
            HttpResponse<byte[]> answer = send(headers.length == 0 ? request : request.headers(headers));
            // A step of the clock may end the token, and an archived object is refused without S3's code.
            boolean isExplained = answer.statusCode() == 401
                    || (answer.statusCode() == 403
                            && new String(answer.body(), StandardCharsets.UTF_8)
                                    .matches("(?s).*(storage class|must be restored first).*"));
            return new RawResponse(isExplained ? Site.NO_ANSWER : answer.statusCode(), List.of(), answer.body());
        } catch (IOException e) {
            return Site.noAnswer(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Site.noAnswer(e);
        }
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.timeout(Waits.PATIENCE).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
