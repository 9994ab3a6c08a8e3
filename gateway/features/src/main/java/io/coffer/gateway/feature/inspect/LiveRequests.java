package io.coffer.gateway.feature.inspect;

import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.gateway.core.audit.SearchText;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows the {@link RecentRequests} of all gateways. The caller's cursor holds the start time and a position for each gateway, so no gateway
 * keeps anything for a trace. Thread-safe.
 */
public final class LiveRequests {
    /** Keeps an answer well below the largest message of the relay. */
    private static final int MAX_PER_ANSWER = 500;

    /** A gateway, the run of its process, and the number of its next request. */
    private static final Pattern POSITION = Pattern.compile("([0-9a-f]{1,8})-(\\d{1,9})-(\\d{1,18})");

    /** Tells the positions of this process from those before a restart. */
    private final int run = ThreadLocalRandom.current().nextInt(1, 1_000_000_000);

    private final Peers peers;
    private final RecentRequests recent;
    private final Peers.Topic<Question, Answer> topic;

    /**
     * The conditions that a request must all meet.
     *
     * @param bucket empty for all
     * @param errors whether only requests with a status from 400, or with a refused part, match
     * @param text a part of any of its texts; empty for all
     */
    public record Filter(String bucket, boolean errors, long slowerThanMillis, String text) {}

    /**
     * The requests since a cursor.
     *
     * @param requests the oldest first
     * @param missed the requests that gateways forgot before they could be examined
     * @param more whether further requests are ready
     */
    public record Batch(
            List<RecentRequest> requests, String next, long missed, boolean more, List<Omission> omissions) {}

    record Position(int run, long next) {
        static final Position UNKNOWN = new Position(0, 0);
    }

    record Question(Filter filter, long sinceMillis, Position from) {}

    record Answer(List<RecentRequest> requests, Position reached, long missed, boolean more) {}

    LiveRequests(Peers peers, RecentRequests recent) {
        this.peers = peers;
        this.recent = recent;
        this.topic = peers.serve(
                new Peers.Topic<>("live-requests", Question.class, Answer.class, this::answer, Runnable::run));
    }

    /** The cursor of a trace that starts now. */
    public static String start(long nowMillis) {
        return Long.toString(nowMillis);
    }

    /** @throws IllegalArgumentException if the cursor is not from {@link #start} or a batch */
    public Batch after(String cursor, Filter filter) {
        String[] parts = cursor.split("_", -1);
        long since = Long.parseLong(parts[0]);
        Map<String, Position> positions = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            Matcher one = POSITION.matcher(parts[i]);
            if (!one.matches()) {
                throw new IllegalArgumentException("not a cursor");
            }
            positions.put(one.group(1), new Position(Integer.parseInt(one.group(2)), Long.parseLong(one.group(3))));
        }
        Peers.Answers<Answer> answers = peers.ask(
                topic,
                peers.of(Set.of(Node.Role.GATEWAY)),
                peer -> new Question(filter, since, positions.getOrDefault(key(peer), Position.UNKNOWN)));
        List<RecentRequest> requests = new ArrayList<>();
        answers.given().forEach((peer, answer) -> {
            requests.addAll(answer.requests());
            positions.put(key(peer), answer.reached());
        });
        requests.sort(Comparator.comparing(request -> Instant.parse(request.time())));
        StringBuilder next = new StringBuilder(parts[0]);
        positions.forEach((key, at) -> next.append('_' + key + '-' + at.run() + '-' + at.next()));
        return new Batch(
                requests,
                next.toString(),
                answers.given().values().stream().mapToLong(Answer::missed).sum(),
                answers.given().values().stream().anyMatch(Answer::more),
                answers.omissions());
    }

    private static String key(Peers.Peer peer) {
        return Integer.toHexString(peer.id().value().hashCode());
    }

    private Answer answer(Question question) {
        // Without a position, the start time decides, and older requests are not missed.
        boolean follows = question.from().run() == run;
        Ring.Slice<RecentRequests.Noted> slice =
                recent.from(follows ? question.from().next() : 0);
        Filter filter = question.filter();
        SearchText text = new SearchText(filter.text());
        List<RecentRequest> found = new ArrayList<>();
        int examined = 0;
        while (examined < slice.items().size() && found.size() < MAX_PER_ANSWER) {
            RecentRequests.Noted noted = slice.items().get(examined++);
            if ((follows || noted.endMillis() >= question.sinceMillis()) && matches(noted, filter)) {
                RecentRequest request = recent.describe(noted);
                if (RecentRequests.mentions(request, text)) {
                    found.add(request);
                }
            }
        }
        return new Answer(
                found,
                new Position(run, slice.first() + examined),
                follows ? slice.first() - question.from().next() : 0,
                examined < slice.items().size());
    }

    private static boolean matches(RecentRequests.Noted noted, Filter filter) {
        return (filter.bucket().isEmpty() || isFor(noted, filter.bucket()))
                && (!filter.errors() || noted.status() >= 400 || !noted.why().isEmpty())
                && noted.nanos() / 1_000_000 >= filter.slowerThanMillis();
    }

    /** Operators name a bucket with its tenant, whereas the tenant's own clients name it without. */
    private static boolean isFor(RecentRequests.Noted noted, String bucket) {
        BucketName wanted = BucketName.parse(bucket);
        String target = noted.target() + '/';
        return target.startsWith('/' + bucket + '/')
                || (wanted.tenant().equals(noted.tenant()) && target.startsWith('/' + wanted.name() + '/'));
    }
}
