package io.coffer.deploy.cli.bench;

import io.coffer.deploy.cli.bench.PreparedRequests.Form;
import io.coffer.deploy.cli.bench.PreparedRequests.Request;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The most common requests, for the training run of the class cache: PUT, GET, HEAD and DELETE of small and large
 * objects, in every form of signature. The requests are prepared once and sent again and again over one connection, so
 * that the client leaves the processors, and the profiles of the JDK's methods, to the server and its compilers.
 */
public final class UsualTraffic {

    /** Read-heavy traffic on three objects: an inline object, one in a small extent, and one of many pieces. */
    public static final UsualTraffic READS =
            new UsualTraffic(new Kind(4 << 10, 200), new Kind(20 << 10, 40), new Kind(1200 << 10, 1));

    /** The objects of {@link #READS} with few reads, because most of a cluster's code serves writes. */
    public static final UsualTraffic WRITES =
            new UsualTraffic(new Kind(4 << 10, 8), new Kind(20 << 10, 3), new Kind(1200 << 10, 1));

    /** Objects of the size that backup software writes. */
    public static final UsualTraffic BACKUPS = new UsualTraffic(new Kind(1 << 20, 1), new Kind(3 << 20, 1));

    /** The additional time for the last round. */
    private static final Duration GRACE = Duration.ofSeconds(20);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final List<Kind> kinds;

    /** Objects of one size, and how often each is read before it is deleted. */
    private record Kind(int bytes, int reads) {}

    private UsualTraffic(Kind... kinds) {
        this.kinds = List.of(kinds);
    }

    /** Sends rounds of all requests for the given time, and accepts any certificate. Fails if one of them is refused as wrong. */
    public void send(String url, String bucket, String accessKey, String secretKey, Duration duration)
            throws IOException {
        Endpoint endpoint = Endpoint.parse(url);
        PreparedRequests requests = new PreparedRequests(
                endpoint,
                new BenchSettings.Credentials(accessKey, secretKey),
                InstantSource.system().instant());
        List<Request> round = round(requests, bucket);
        try (S3Connection connection = new S3Connection(endpoint, true, true)) {

            long end = System.nanoTime() + duration.toNanos();
            long deadline = end + GRACE.toNanos();
            boolean inTime = send(connection, requests.of("PUT", "/" + bucket, Form.HASHED_BODY), deadline);
            do {
                for (Request request : round) {
                    inTime = inTime && send(connection, request, deadline);
                }
            } while (System.nanoTime() - end < 0);
        }
    }

    private List<Request> round(PreparedRequests requests, String bucket) {
        List<Request> round = new ArrayList<>();
        for (Form form : Form.values()) {
            for (Kind kind : kinds) {
                String path = "/" + bucket + "/" + form + "/object-" + kind.bytes();
                round.add(requests.of("PUT", path, form, new byte[kind.bytes()]));
                round.add(requests.of("HEAD", path, form));
                round.addAll(Collections.nCopies(kind.reads(), requests.of("GET", path, form)));
                round.add(requests.of("DELETE", path, form));
            }
        }
        return round;
    }

    /** Returns false if the server is unavailable until the deadline, as a cluster in one process of a busy machine can be. */
    private static boolean send(S3Connection connection, Request request, long deadline) throws IOException {
        while (System.nanoTime() - deadline < 0) {
            if (attempt(connection, request)) {
                return true;
            }
            connection.close();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return false;
    }

    private static boolean attempt(S3Connection connection, Request request) throws IOException {
        S3Connection.Response response = connection.exchange(
                request.head(),
                request.body().length,
                (target, offset) -> target.put(request.body(), (int) offset, target.remaining()),
                _ -> {},
                request.head().startsWith("HEAD"));
        // 409 means that an earlier attempt has already created the bucket.
        if (!response.ok() && response.status() != 503 && response.status() != 409) {
            throw new IOException("HTTP " + response.status() + " for "
                    + request.head().lines().findFirst().orElseThrow());
        }
        return response.ok();
    }
}
