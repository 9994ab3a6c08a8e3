package io.coffer.gateway.feature.inspect.load;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Activity;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.time.Ticker;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Timing.Phase;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the requests of this gateway, and ranks those of all gateways. Thread-safe. */
public final class Load implements RequestObserver {
    public static final int MAX_ROWS = 100;

    /** A subject may rank high in the cluster and lower at each gateway, so each sends more rows than are shown. */
    private static final int SENT_ROWS = 2 * MAX_ROWS;

    private static final int MAX_KEY = 64;
    private static final String UNSIGNED = "anonymous";

    final Ranking<String> keys = new Ranking<>();
    final Ranking<InetAddress> addresses = new Ranking<>();
    final Ranking<DiskId> disks = new Ranking<>();
    final SlowRequests slow;
    final Activity activity;
    private final Ranking<String> buckets = new Ranking<>();
    private final Peers peers;
    private final Supplier<ClusterMap> map;
    private final RequestPlaces.Owners owners;
    private final Ticker ticker;
    private final Peers.Topic<Question, Top> topic;

    /**
     * The first rows of each ranking.
     *
     * @param disks empty for a tenant
     * @param omissions the gateways whose requests are missing
     */
    public record Top(
            List<LoadRow> keys,
            List<LoadRow> addresses,
            List<LoadRow> buckets,
            List<LoadRow> disks,
            List<Omission> omissions) {}

    record Question(String tenant, LoadRow.Order order) {}

    public Load(Peers peers, Supplier<ClusterMap> map, RequestPlaces.Owners owners, Ticker ticker) {
        this.peers = peers;
        this.map = map;
        this.owners = owners;
        this.ticker = ticker;
        this.slow = new SlowRequests(ticker.nanos());
        this.activity = new Activity(ticker);
        this.topic = peers.serve(
                new Peers.Topic<>("load", Question.class, Top.class, this::answer, Thread::startVirtualThread));
    }

    @Override
    public void answered(Answered request) {
        long now = ticker.nanos();
        activity.note();
        slow.add(request, now);

        Identity.Signed signer = request.identity() instanceof Identity.Signed signed ? signed : null;
        String tenant = signer == null ? "" : signer.account().tenant();
        long bytes = request.received() + request.sent();
        String error = errorOf(request);
        Ranking.Request counted =
                new Ranking.Request(signer == null ? "" : signer.account().name(), bytes, error, request.nanos());
        Timing delays = request.isSlow() ? request.timing() : Timing.NONE;

        keys.add(new Ranking.Subject<>(tenant, keyOf(request, signer)), counted, delays.nanos(Phase.LIMIT), now);
        InetAddress address = request.remote().getAddress();
        if (address != null) {
            addresses.add(new Ranking.Subject<>(tenant, address), counted, delays.nanos(Phase.CLIENT), now);
        }
        Bucket bucket = request.bucket();
        if (bucket != null) {
            buckets.add(
                    new Ranking.Subject<>(bucket.owner().value(), bucket.qualifiedName()),
                    new Ranking.Request("", bytes, error, request.nanos()),
                    0,
                    now);
        }
        for (Timing.DiskUse use : request.timing().disks()) {
            disks.add(
                    new Ranking.Subject<>("", use.disk()),
                    new Ranking.Request("", use.bytes(), use.failed() ? "" : null, use.nanos()),
                    0,
                    now);
        }
    }

    private static @Nullable String errorOf(Answered request) {
        if (!AuditEvent.isError(request.status())) {
            return null;
        }
        return request.error() == null ? "" : request.error().code();
    }

    /** A key that was named without proof is shown too, because a client with a wrong secret is a common source of errors. */
    private static String keyOf(Answered request, Identity.@Nullable Signed signer) {
        if (signer != null) {
            return signer.accessKey().isEmpty() ? signer.principal().arn() : signer.accessKey();
        }
        return request.claimed().isEmpty()
                ? UNSIGNED
                : Redaction.forLog(Redaction.claim(request.claimed()), MAX_KEY) + " (unproven)";
    }

    /** @param tenant empty for the whole store */
    public Top top(String tenant, LoadRow.Order order, int limit) {
        Question question = new Question(tenant, order);
        Peers.Answers<Top> answers = peers.ask(topic, peers.of(Set.of(Node.Role.GATEWAY)), _ -> question);
        Function<Function<Top, List<LoadRow>>, List<LoadRow>> merged = ranking -> first(
                answers.given().values().stream()
                        .flatMap(answer -> ranking.apply(answer).stream())
                        .collect(Collectors.toMap(LoadRow::name, row -> row, LoadRow::plus))
                        .values(),
                order,
                limit);
        return new Top(
                merged.apply(Top::keys),
                merged.apply(Top::addresses),
                merged.apply(Top::buckets),
                merged.apply(Top::disks),
                answers.omissions());
    }

    private Top answer(Question question) {
        ClusterMap names = map.get();
        String tenant = question.tenant();
        Predicate<String> tenants = owner -> tenant.isEmpty() || tenant.equals(owner);
        Predicate<String> accounts = owner -> tenant.isEmpty() || tenant.equals(tenantOf(owner));
        return new Top(
                own(keys, tenants, name -> name, question.order()),
                own(addresses, tenants, InetAddress::getHostAddress, question.order()),
                own(buckets, accounts, name -> name, question.order()),
                own(disks, tenants, names::label, question.order()),
                List.of());
    }

    /** A failure makes this gateway one of the answer's omissions. */
    private String tenantOf(String account) {
        try {
            return owners.tenantOf(new AccountId(account));
        } catch (RequestException e) {
            throw new CompletionException(e);
        }
    }

    private <K> List<LoadRow> own(
            Ranking<K> ranking, Predicate<String> shown, Function<K, String> names, LoadRow.Order order) {
        return first(ranking.rows(shown, names, ticker.nanos()).values(), order, SENT_ROWS);
    }

    private static List<LoadRow> first(Collection<LoadRow> rows, LoadRow.Order order, int limit) {
        return rows.stream().sorted(order.highestFirst()).limit(limit).toList();
    }

    /** Returns whether any row is left. */
    boolean forgetIdle() {
        long now = ticker.nanos();
        return Stream.of(keys, addresses, buckets, disks)
                .map(ranking -> ranking.forgetIdle(now))
                .toList()
                .contains(true);
    }

    long nowNanos() {
        return ticker.nanos();
    }
}
