package io.coffer.gateway.feature.inspect;

import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.audit.AuditFiles;
import io.coffer.gateway.core.audit.AuditFiles.Position;
import io.coffer.gateway.core.audit.AuditFiles.Scan;
import io.coffer.gateway.core.audit.AuditFilter;
import io.coffer.gateway.core.audit.AuditRecord;
import io.coffer.gateway.core.audit.Series;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Searches the audit files of all gateways and metaservers. For each page, every node scans a bounded piece of each series. Thread-safe. */
public final class AuditSearch {
    private static final Logger LOG = LoggerFactory.getLogger(AuditSearch.class);
    private static final int THREADS = 2;
    private static final int QUEUED = 32;

    private final Peers peers;
    private final String name;
    private final Optional<AuditFiles> files;
    private final Sealer sealer;
    private final IsolatedCalls copyReads = new IsolatedCalls("audit-copies", Duration.ofSeconds(10));
    private final Peers.Topic<Question, Answer> topic;

    /**
     * @param next empty on the last page
     * @param omissions the following pages leave these out as well, without repeating it
     */
    public record Result(List<AuditRecord> records, String next, List<Omission> omissions) {}

    record Question(AuditFilter filter, Map<Series, Position> from, int limit) {}

    record Answer(Map<Series, Scan> scans, Omission.@Nullable Reason omitted) {}

    AuditSearch(Peers peers, String name, Optional<AuditFiles> files, Sealer sealer) {
        this.name = name;
        this.peers = peers;
        this.files = files;
        this.sealer = sealer;
        this.topic = peers.serve(new Peers.Topic<>(
                "audit", Question.class, Answer.class, question -> scan(files, question), scanners()));
    }

    /** Scans have their own threads, so that neither their work nor a hanging disk takes those of requests. Idle ones end. */
    private static Executor scanners() {
        return new ElasticPool(new NamedThreads("audit-search"), THREADS, QUEUED, Duration.ofSeconds(10));
    }

    /**
     * @param after empty for the first page
     * @throws GeneralSecurityException if {@code after} does not come from a search for the same tenant
     */
    public Result search(AuditFilter filter, Set<Series> series, String after, int limit)
            throws GeneralSecurityException {
        List<Peers.Peer> all = peers.of(Set.of(Node.Role.GATEWAY, Node.Role.METASERVER));
        List<Omission> omissions = new ArrayList<>();
        Map<NodeId, AuditFiles> copies = copies(omissions);
        List<NodeId> logs = Stream.concat(all.stream().map(Peers.Peer::id), copies.keySet().stream())
                .toList();
        AuditCursor from = after.isEmpty() ? newest(logs, series) : AuditCursor.open(after, sealer, filter.tenant());
        Peers.Answers<Answer> answers = peers.ask(
                topic,
                all.stream().filter(peer -> !from.of(peer.id()).isEmpty()).toList(),
                peer -> new Question(filter, from.of(peer.id()), limit));
        omissions.addAll(answers.omissions());
        List<Source> sources = new ArrayList<>();
        answers.given().forEach((peer, answer) -> take(peer.id(), peer.name(), answer, sources, omissions));
        copies.forEach((id, log) ->
                take(id, name, scanCopy(log, new Question(filter, from.of(id), limit)), sources, omissions));
        List<AuditRecord> records = merge(sources, limit);
        AuditCursor next = new AuditCursor();
        sources.forEach(source -> next.put(source.node, source.series, source.position()));
        return new Result(
                records,
                next.seal(sealer, filter.tenant()),
                filter.tenant().isEmpty()
                        ? omissions.stream().distinct().toList()
                        : omissions.stream()
                                .map(omission -> new Omission("", omission.reason()))
                                .distinct()
                                .toList());
    }

    /** The logs from the other directories of a single-node deployment. Each is searched like that of a further node. */
    private Map<NodeId, AuditFiles> copies(List<Omission> omissions) {
        Map<NodeId, AuditFiles> copies = new LinkedHashMap<>();
        try {
            if (files.isPresent()) {
                copyReads.call(files.get()::copies).forEach((id, copy) -> copies.put(new NodeId(id), copy));
            }
        } catch (IOException e) {
            LOG.warn("the copies of the audit files cannot be searched: {}", e.getMessage());
            omissions.add(new Omission(name, Omission.Reason.UNREADABLE));
        }
        return copies;
    }

    private Answer scanCopy(AuditFiles copy, Question question) {
        try {
            return copyReads.call(() -> scan(Optional.of(copy), question));
        } catch (IOException e) {
            return new Answer(Map.of(), Omission.Reason.UNREADABLE);
        }
    }

    private static void take(NodeId log, String name, Answer answer, List<Source> sources, List<Omission> omissions) {
        answer.scans().forEach((which, scan) -> sources.add(new Source(log, which, scan)));
        if (answer.omitted() != null) {
            omissions.add(new Omission(name, answer.omitted()));
        }
    }

    private static AuditCursor newest(List<NodeId> logs, Set<Series> series) {
        AuditCursor cursor = new AuditCursor();
        logs.forEach(log -> series.forEach(which -> cursor.put(log, which, Position.NEWEST)));
        return cursor;
    }

    /** Takes the newest records, until a source may have a newer one among those that it has not scanned yet. */
    private static List<AuditRecord> merge(List<Source> sources, int limit) {
        PriorityQueue<Source> newestFirst = new PriorityQueue<>(
                Comparator.comparing(Source::time).thenComparing(Source::hasHit).reversed());
        newestFirst.addAll(sources);
        List<AuditRecord> records = new ArrayList<>();
        while (records.size() < limit && !newestFirst.isEmpty()) {
            Source source = newestFirst.remove();
            if (source.hasHit()) {
                records.add(source.scan.hits().get(source.taken++).found());
                newestFirst.add(source);
            } else if (!source.position().equals(Position.DONE)) {
                break;
            }
        }
        return records;
    }

    private static Answer scan(Optional<AuditFiles> files, Question question) {
        Map<Series, Scan> scans = new EnumMap<>(Series.class);
        if (files.isEmpty()) {
            return new Answer(scans, Omission.Reason.FILES_OFF);
        }
        Omission.Reason omitted = null;
        for (Map.Entry<Series, Position> from : question.from().entrySet()) {
            try {
                Scan scan = files.get().scan(from.getKey(), from.getValue(), question.filter(), question.limit());
                scans.put(from.getKey(), scan);
                omitted = scan.overtaken() ? Omission.Reason.ROTATED : omitted;
            } catch (IOException e) {
                LOG.warn(
                        "the audit files of {} cannot be searched: {}",
                        from.getKey().label(),
                        e.getMessage());
                omitted = Omission.Reason.UNREADABLE;
            }
        }
        return new Answer(scans, omitted);
    }

    /** The scan of one series on one node, while it is merged with the others. */
    private static final class Source {
        final NodeId node;
        final Series series;
        final Scan scan;
        int taken;

        Source(NodeId node, Series series, Scan scan) {
            this.node = node;
            this.series = series;
            this.scan = scan;
        }

        boolean hasHit() {
            return taken < scan.hits().size();
        }

        String time() {
            return hasHit() ? scan.hits().get(taken).found().time() : scan.reached();
        }

        Position position() {
            return hasHit() ? scan.hits().get(taken).at() : scan.next();
        }
    }
}
