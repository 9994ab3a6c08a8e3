package io.coffer.it.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Seeds;
import java.net.URI;
import java.time.Duration;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/**
 * Clients of a cluster that is being broken, and the judgement of what they saw: linearizable per key, conditional writes included,
 * every object whole, no request without an answer after ordinary retries, listings that agree with the objects, and redundancy that comes
 * back by itself. The seed is printed and replays with {@code -Dseed=}.
 */
public final class ClusterHistory {
    /** The words of {@code coffer admin} that make the policy of {@link #startHalfCoded}. It codes short objects too, and bears one loss. */
    static final String[] CREATE_CODED_POLICY = {
        "protection", "create", "all-coded", "--large", "ec-2+1", "--small", "replica-3", "--small-below", "0"
    };

    private static final int CLIENTS = 6;
    private static final int SMALL = 4_000;
    private static final int IN_CHUNKS = 200_000;
    private static final int MOST_UNANSWERED = 200;

    /** The answers that a client gets between two steps of a test. */
    private static final int PROGRESS = 8;

    /** A client that has no answer for so long is stuck. Shorter waits are only printed. */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(2);

    private final History history = new History();
    private final String test;
    private final String bucket;
    private final long seed;
    private final Random random;
    private final List<URI> gateways;
    private final List<String> keys;
    private final SpreadLoad load;

    private ClusterHistory(String test, List<URI> gateways, int clients, List<String> keys) {
        this.keys = keys;
        this.test = test;
        this.bucket = test.toLowerCase(Locale.ROOT);
        this.seed = Seeds.one();
        this.random = new Random(seed);
        this.gateways = gateways;
        System.out.println(test + ": seed " + seed);
        try (RecordingClient client = new RecordingClient(CLIENTS, gateways.getFirst(), bucket, history)) {
            client.s3().createBucket(request -> request.bucket(bucket));
            if (keys.equals(RandomRequests.HALF_CODED)) {
                client.s3()
                        .createBucket(request -> request.bucket(client.bucketOf(RecordingClient.CODED))
                                .overrideConfiguration(more -> more.putHeader("x-coffer-protection", "all-coded")));
            }
        }
        this.load = new SpreadLoad(
                clients,
                random,
                gateways,
                (number, at) -> new RecordingClient(number, at, bucket, history),
                (client, own) -> RandomRequests.send(client, own, keys));
    }

    /**
     * Starts the clients.
     *
     * @param test whose it is; also names the bucket, so that tests can share a cluster
     */
    public static ClusterHistory start(String test, List<URI> gateways) {
        return new ClusterHistory(test, gateways, CLIENTS, RandomRequests.KEYS);
    }

    /** The same with half of the keys in a second bucket, whose policy {@link #CREATE_CODED_POLICY} has made. */
    static ClusterHistory startHalfCoded(String test, List<URI> gateways) {
        return new ClusterHistory(test, gateways, CLIENTS, RandomRequests.HALF_CODED);
    }

    /** The same with half as many clients, for a test that has another load beside them. */
    public static ClusterHistory startLight(String test, List<URI> gateways) {
        return new ClusterHistory(test, gateways, CLIENTS / 2, RandomRequests.KEYS);
    }

    /** Says what happens next, and how it went since the last time. */
    public void say(String what) {
        System.out.println(LocalTime.now().truncatedTo(ChronoUnit.SECONDS) + " " + test + ": " + what + " (until now "
                + history.answered() + " answers, the longest wait since the last line "
                + load.longestRecently().toMillis() + " ms)");
    }

    /** Waits until every client has got some more answers. */
    public void awaitProgress() {
        awaitProgressOf(load.answers().length);
    }

    /** The same while a gateway is silent: its clients wait for their timeout, so one other client is enough. */
    void awaitSomeProgress() {
        awaitProgressOf(1);
    }

    private void awaitProgressOf(int clients) {
        long[] before = load.answers();
        Awaitility.await(clients + " clients get answers")
                .atMost(PROGRESS_TIMEOUT)
                .failFast(() -> assertThat(load.failures()).isEmpty())
                .until(() -> {
                    long[] now = load.answers();
                    return IntStream.range(0, now.length)
                                    .filter(client -> now[client] - before[client] >= PROGRESS)
                                    .count()
                            >= clients;
                });
    }

    /** Lets a fault last, where its duration is the subject of the test. */
    void endure(Duration duration) throws InterruptedException {
        Thread.sleep(duration);
    }

    String pick(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    /** Requests that were answered so far. */
    long answered() {
        return history.answered();
    }

    /** Ends the clients, whatever they saw. */
    public void stop() throws InterruptedException {
        load.stop();
    }

    /** While no majority of metaservers is there: every gateway says so. */
    void expectUnavailable() {
        for (URI gateway : gateways) {
            try (RecordingClient client = new RecordingClient(CLIENTS, gateway, bucket, history)) {
                long start = System.nanoTime();
                assertThatThrownBy(() -> client.s3()
                                .putObject(request -> request.bucket(bucket).key("nobody"), RequestBody.empty()))
                        .isInstanceOfSatisfying(S3Exception.class, e -> {
                            assertThat(e.statusCode()).isEqualTo(503);
                            assertThat(e.awsErrorDetails().errorCode()).isEqualTo("ServiceUnavailable");
                        });
                say(gateway + " answered 503 after "
                        + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
            }
        }
    }

    /** Some time after a trouble is over, every gateway takes writes again by itself. */
    void expectService() {
        for (URI gateway : gateways) {
            try (RecordingClient client = new RecordingClient(CLIENTS, gateway, bucket, history)) {
                Awaitility.await("writes at " + gateway)
                        .atMost(PROGRESS_TIMEOUT)
                        .until(() -> client.write("key-0", SMALL));
            }
        }
    }

    /** Every gateway writes and reads every key at the first attempt. The objects are too long to stay in the metadata. */
    void expectEveryAnswer() {
        for (URI gateway : gateways) {
            try (RecordingClient client = new RecordingClient(CLIENTS, gateway, bucket, history)) {
                for (String key : keys) {
                    if (!client.write(key, IN_CHUNKS) || client.read(key).isEmpty()) {
                        throw new AssertionError(gateway + " does not serve " + key, history.lastFailure());
                    }
                }
            }
        }
    }

    /**
     * Judges, after the clients have stopped and everything runs again.
     *
     * @param status asks for {@code admin status}
     */
    public void judge(Callable<JsonNode> status) {
        say(history.operations().size() + " operations, " + history.unanswered() + " without an answer, longest wait "
                + load.longestWithoutAnswer() + ", last failure " + history.lastFailure());
        assertThat(load.failures()).isEmpty();
        assertThat(load.longestWithoutAnswer())
                .as("how long a client tried in vain")
                .isLessThan(PROGRESS_TIMEOUT);
        // Each may have happened at any time since: with many, nothing can be told, and finding that out takes all
        // memory.
        assertThat(history.unanswered()).as("requests without an answer").isLessThan(MOST_UNANSWERED);
        Awaitility.await("every volume is whole again")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    JsonNode now = status.call();
                    assertThat(now.path("nodesDown").asInt()).isZero();
                    assertThat(now.path("degradedVolumes").asInt()).isZero();
                    assertThat(now.path("redundancy").asString()).isEqualTo("WHOLE");
                });
        gateways.forEach(at -> RandomRequests.readEverythingOnce(CLIENTS, at, bucket, history, keys));
        assertThat(LinearizabilityChecker.findViolation(history.operations()))
                .as("seed %s", seed)
                .isEmpty();
    }
}
