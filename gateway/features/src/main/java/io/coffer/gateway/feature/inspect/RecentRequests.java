package io.coffer.gateway.feature.inspect;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.trace.Timing;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.audit.SearchText;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.policy.Principal;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last S3 requests of all gateways. Noting a request only stores references; texts are made when somebody asks. Thread-safe. */
public final class RecentRequests {
    /** With 4,096, a trace that polls twice a second misses nothing up to 8,000 requests a second. */
    static final int TRACED = HeapShare.TRACED_REQUESTS.entries(1 << 10);

    private static final int MAX_TARGET = 1100;
    private static final int MAX_WHY = 500;

    private final Ring<Noted> recent = new Ring<>(TRACED);
    private final Ring<Noted> slow = new Ring<>(Ring.SIZE);
    private final Ring<Noted> refused = new Ring<>(Ring.SIZE);

    /** Separate, so that a scanner does not displace the refusals of real users. */
    private final Ring<Noted> strangers = new Ring<>(Ring.SIZE);

    private final Peers peers;
    private final String node;
    private final Supplier<ClusterMap> map;
    private final Peers.Topic<Question, Answer> topic;

    /** Each kind has its own room, which a flood of another kind does not take. */
    public enum Kind {
        RECENT,
        SLOW,
        REFUSED
    }

    /** @param requests the newest first */
    public record Result(List<RecentRequest> requests, List<Omission> omissions) {}

    record Question(Kind kind, String text, int limit) {}

    record Answer(List<RecentRequest> requests) {}

    /** It does not hold the sender's identity, whose policies can be large. */
    record Noted(
            long endMillis,
            String id,
            String operation,
            String method,
            String target,
            String account,
            String tenant,
            @Nullable Principal principal,
            String key,
            InetSocketAddress from,
            int status,
            @Nullable RequestError error,
            String why,
            long received,
            long sent,
            long nanos,
            boolean complete,
            String claimed,
            TimeSpent spent,
            @Nullable DiskId slowestDisk) {}

    RecentRequests(Peers peers, String node, Supplier<ClusterMap> map) {
        this.map = map;
        this.peers = peers;
        this.node = node;
        this.topic =
                peers.serve(new Peers.Topic<>("requests", Question.class, Answer.class, this::answer, Runnable::run));
    }

    public void note(RequestObserver.Answered request, long nowMillis) {
        Identity.Signed signer = request.identity() instanceof Identity.Signed signed ? signed : null;
        Noted noted = new Noted(
                nowMillis,
                request.requestId(),
                request.operation(),
                request.method(),
                request.resource(),
                signer == null ? "" : signer.account().name(),
                signer == null ? "" : signer.account().tenant(),
                signer == null ? null : signer.principal(),
                signer == null ? "" : signer.accessKey(),
                request.remote(),
                request.status(),
                request.error(),
                request.why(),
                request.received(),
                request.sent(),
                request.nanos(),
                request.complete(),
                request.claimed(),
                TimeSpent.of(request.timing()),
                slowest(request.timing().disks()));
        recent.add(noted);
        if (request.isSlow()) {
            slow.add(noted);
        }
        if (!request.why().isEmpty() && !AuditEvent.isEveryday(request.status())) {
            (signer == null ? strangers : refused).add(noted);
        }
    }

    private static @Nullable DiskId slowest(List<Timing.DiskUse> disks) {
        return disks.isEmpty()
                ? null
                : Collections.max(disks, Comparator.comparingLong(Timing.DiskUse::nanos))
                        .disk();
    }

    /** @param text a part of any of a request's texts or of its status, or its time */
    public Result list(Kind kind, String text, int limit) {
        Question question = new Question(kind, text, limit);
        Peers.Answers<Answer> answers = peers.ask(topic, peers.of(Set.of(Node.Role.GATEWAY)), _ -> question);
        List<RecentRequest> newest = answers.given().values().stream()
                .flatMap(answer -> answer.requests().stream())
                .sorted(Comparator.comparing((RecentRequest request) -> Instant.parse(request.time()))
                        .reversed())
                .limit(limit)
                .toList();
        return new Result(newest, answers.omissions());
    }

    private Answer answer(Question question) {
        SearchText text = new SearchText(question.text());
        Stream<Noted> noted = switch (question.kind()) {
            case RECENT -> recent.items();
            case SLOW -> slow.items();
            case REFUSED -> Stream.concat(refused.items(), strangers.items());
        };
        return new Answer(
                noted.sorted(Comparator.comparingLong(Noted::endMillis).reversed())
                        .map(this::describe)
                        .filter(request -> mentions(request, text))
                        .limit(question.limit())
                        .toList());
    }

    Ring.Slice<Noted> from(long number) {
        return recent.from(number);
    }

    RecentRequest describe(Noted noted) {
        InetSocketAddress from = noted.from();
        return new RecentRequest(
                Instant.ofEpochMilli(noted.endMillis()).toString(),
                node,
                noted.id(),
                noted.operation(),
                Redaction.forLog(noted.method(), MAX_WHY),
                Redaction.forLog(noted.target(), MAX_TARGET),
                noted.account(),
                noted.principal() == null ? "" : noted.principal().arn(),
                noted.key(),
                from.getAddress() == null
                        ? from.getHostString()
                        : from.getAddress().getHostAddress(),
                noted.status(),
                noted.error() == null ? "" : noted.error().code(),
                Redaction.forLog(noted.why(), MAX_WHY),
                noted.received(),
                noted.sent(),
                TimeSpent.millis(noted.nanos()),
                noted.complete(),
                Redaction.forLog(Redaction.claim(noted.claimed()), MAX_WHY),
                noted.slowestDisk() == null
                        ? noted.spent()
                        : noted.spent().withSlowestDisk(map.get().label(noted.slowestDisk())));
    }

    static boolean mentions(RecentRequest request, SearchText text) {
        return text.is(request.method()) || text.isTime(request.time()) || text.isPartOf(texts(request));
    }

    private static Stream<String> texts(RecentRequest request) {
        return Stream.of(
                request.node(),
                request.request(),
                request.operation(),
                request.target(),
                request.account(),
                request.principal(),
                SearchText.sender(request.account(), request.principal(), request.claimed()),
                request.key(),
                request.claimed(),
                request.from(),
                Integer.toString(request.status()),
                request.code(),
                request.why());
    }
}
