package io.coffer.deploy.cli.bench;

import io.coffer.deploy.cli.bench.PreparedRequests.Form;
import io.coffer.deploy.cli.bench.PreparedRequests.Request;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What servers are asked most often, for the training run of the class cache: PUT, GET, HEAD and DELETE of small and large objects, in every
 * form of signature. The requests are prepared once and sent again and again over one connection, so that the client leaves the processors, and
 * the profiles of the JDK's methods, to the server and its compilers.
 */
public final class UsualTraffic {
    private static final String BUCKET = "/usual-traffic";

    /** An object that is stored with its metadata, one in a small extent, and one of many pieces. */
    private static final List<Kind> KINDS =
            List.of(new Kind(4 << 10, 200), new Kind(20 << 10, 40), new Kind(1200 << 10, 1));

    /** Objects of one size, and how often each is read before it is deleted. */
    private record Kind(int bytes, int reads) {}

    private UsualTraffic() {}

    /** Sends each request at least once, and goes on for the given time. Fails if one of them is refused. */
    public static void send(String url, String accessKey, String secretKey, Duration duration) throws IOException {
        Endpoint endpoint = Endpoint.parse(url);
        PreparedRequests requests = new PreparedRequests(
                endpoint,
                new BenchSettings.Credentials(accessKey, secretKey),
                InstantSource.system().instant());
        List<Request> round = round(requests);
        try (S3Connection connection = new S3Connection(endpoint, false, true)) {
            send(connection, requests.of("PUT", BUCKET, Form.HASHED_BODY));
            long end = System.nanoTime() + duration.toNanos();
            do {
                for (Request request : round) {
                    send(connection, request);
                }
            } while (System.nanoTime() - end < 0);
        }
    }

    private static List<Request> round(PreparedRequests requests) {
        List<Request> round = new ArrayList<>();
        for (Form form : Form.values()) {
            for (Kind kind : KINDS) {
                String path = BUCKET + "/" + form + "/object-" + kind.bytes();
                round.add(requests.of("PUT", path, form, new byte[kind.bytes()]));
                round.add(requests.of("HEAD", path, form));
                round.addAll(Collections.nCopies(kind.reads(), requests.of("GET", path, form)));
                round.add(requests.of("DELETE", path, form));
            }
        }
        return round;
    }

    private static void send(S3Connection connection, Request request) throws IOException {
        S3Connection.Response response = connection.exchange(
                request.head(),
                request.body().length,
                (target, offset) -> target.put(request.body(), (int) offset, target.remaining()),
                _ -> {},
                request.head().startsWith("HEAD"));
        if (!response.ok()) {
            throw new IOException("HTTP " + response.status() + " for "
                    + request.head().lines().findFirst().orElseThrow());
        }
    }
}
