package io.coffer.gateway.api.s3;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.api.s3.operation.DeleteConditions;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.S3Limits;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.audit.AuditRecord;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.xml.DeleteResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Selects S3 requests for the audit log: refusals, and changes to buckets, their permissions and the protection of objects, and deletions if the log wants them. Any
 * other request costs only a few comparisons. Thread-safe.
 */
final class S3Audit {
    private static final Set<String> ADMINISTRATIVE_ON_OBJECTS = Set.of("PutObjectAcl", "PutObjectLegalHold");

    /** These are administrative only when they bypass governance retention. */
    private static final Set<String> MAY_BYPASS = Set.of("DeleteObject", "DeleteObjects", "PutObjectRetention");

    private static final Set<String> DELETING = Set.of("DeleteObject", "DeleteObjects", "ForceDeleteBucket");

    /** The beginnings of the names of the headers that say what is changed. None of these headers holds a credential. */
    private static final List<String> TELLING_HEADERS = List.of(
            "x-amz-acl", "x-amz-grant-", "x-amz-object-ownership", "x-amz-bucket-object-lock-enabled", "x-amz-bypass-");

    /** Policies and access control lists are recorded whole. For DeleteObjects, only the first keys are. */
    private static final int MAX_KEYS_BYTES = 4096;

    /** A list of keys fits into one detail, so that no key is split between two records, and into the 8 KiB that rsyslog takes by default. */
    private static final int MAX_LIST_CHARS = 2000;

    private final AuditLog log;
    private final AuditEvent.Api api;
    private final boolean deletions;
    private final @Nullable Identity actor;

    S3Audit(AuditLog log) {
        this(log, AuditEvent.Api.S3, false, null);
    }

    /** @param deletions whether every deletion of objects counts as a change */
    private S3Audit(AuditLog log, AuditEvent.Api api, boolean deletions, @Nullable Identity actor) {
        this.actor = actor;
        this.api = api;
        this.log = log;
        this.deletions = deletions;
    }

    S3Audit withDeletions() {
        return new S3Audit(log, api, true, actor);
    }

    /** @param actor the administrator who sends the requests in an account's name; null if the sender acts for itself */
    S3Audit at(AuditEvent.Api other, @Nullable Identity actor) {
        return new S3Audit(log, other, deletions, actor);
    }

    /** If the request is an administrative change or a recorded deletion, notes that in its facts and returns an operation that also notes its document. */
    Operation watch(Operation operation, Request request, RequestFacts facts) {
        boolean administrative = isAdministrative(operation.spec().name(), request);
        boolean deletion =
                log.recordsDeletions() && DELETING.contains(operation.spec().name());
        if (!administrative && !deletion) {
            return operation;
        }
        Change change = new Change(operation, request, administrative, deletion);
        facts.changes(change);
        return change;
    }

    private boolean isAdministrative(String operation, Request request) {
        if (request.method().equals("GET") || request.method().equals("HEAD")) {
            return false;
        }
        if (MAY_BYPASS.contains(operation)) {
            return DeleteConditions.bypasses(request.headers()) || (deletions && operation.startsWith("Delete"));
        }
        return request.target() instanceof Target.BucketTarget || ADMINISTRATIVE_ON_OBJECTS.contains(operation);
    }

    /** Records the request if it was a change or was refused. One that was refused in part can be both. */
    void answered(RequestFacts facts, InetSocketAddress client, int status) {
        RequestException refusal = facts.refusal();
        Change change = facts.change();
        if (change != null && change.deletion) {
            recordDeletion(change, begin(facts, client).deletion(), refusal, status);
        }
        if (refusal != null) {
            if (!AuditEvent.isEveryday(refusal.error().status())) {
                log.record(event(facts, client).refused(refusal));
            }
            return;
        }
        if (change != null && change.administrative && deletions && change.isBatch()) {
            recordKeys(change, begin(facts, client), status);
        } else if (change != null && change.administrative) {
            log.record(event(facts, client).succeeded(status));
        }
        RequestException part = facts.refusedPart();
        if (part != null) {
            log.record(event(facts, client).refused(status, part.error().code(), part.why()));
        }
    }

    /** A deletion that has failed in the server may have taken effect. */
    private void recordDeletion(
            Change change, AuditEvent.Builder event, @Nullable RequestException refusal, int status) {
        if (refusal != null) {
            AuditEvent ended = change.describe(event).refused(refusal);
            if (ended.outcome() == AuditEvent.Outcome.FAILED) {
                log.record(ended);
            }
        } else if (change.isBatch()) {
            recordKeys(change, event, status);
        } else {
            log.record(change.describeHead(event).succeeded(status));
        }
    }

    private void recordKeys(Change change, AuditEvent.Builder event, int status) {
        change.describeHead(event);
        for (String keys : lists(change.asked.notes().deletions())) {
            log.record(event.detail(AuditRecord.KEYS, keys).succeeded(status));
        }
    }

    /** The keys that were deleted, one on each line. */
    private static List<String> lists(List<DeleteResult.Outcome> outcomes) {
        List<StringJoiner> lists = new ArrayList<>();
        for (DeleteResult.Outcome outcome : outcomes) {
            if (outcome instanceof DeleteResult.Outcome.Deleted deleted) {
                String line = deleted.key().replace("\n", "%0A").replace("\r", "%0D")
                        + (deleted.versionId() == null ? "" : "?versionId=" + deleted.versionId());
                if (lists.isEmpty() || lists.getLast().length() + line.length() > MAX_LIST_CHARS) {
                    lists.add(new StringJoiner("\n"));
                }
                lists.getLast().add(line);
            }
        }
        return lists.stream().map(StringJoiner::toString).toList();
    }

    private AuditEvent.Builder begin(RequestFacts facts, InetSocketAddress client) {
        return AuditEvent.begin(api, facts.ids().requestId(), facts.ids().nowMillis(), client)
                .by(actor == null ? facts.identity() : actor)
                .detail(
                        "account",
                        actor == null ? "" : AuditEvent.Who.of(facts.identity()).account())
                .operation(facts.auditedOperation())
                .target(facts.target());
    }

    private AuditEvent.Builder event(RequestFacts facts, InetSocketAddress client) {
        AuditEvent.Builder event = begin(facts, client);
        Change change = facts.change();
        return change == null || !change.administrative ? event.changesNothing() : change.describe(event);
    }

    /** A recorded operation for one request, which keeps the beginning of the document that it reads. */
    static final class Change implements Operation {
        private final Operation operation;
        private final Request asked;
        private final ByteArrayOutputStream document = new ByteArrayOutputStream();
        private final boolean administrative;
        private final boolean deletion;
        private final int maxBytes;
        private boolean cut;

        private Change(Operation operation, Request asked, boolean administrative, boolean deletion) {
            this.operation = operation;
            this.asked = asked;
            this.administrative = administrative;
            this.deletion = deletion;
            this.maxBytes = isBatch() ? MAX_KEYS_BYTES : S3Limits.MAX_LIST_BYTES;
        }

        private boolean isBatch() {
            return operation.spec().name().equals("DeleteObjects");
        }

        @Override
        public OperationSpec spec() {
            return operation.spec();
        }

        @Override
        public S3Response handle(Request request) throws RequestException, IOException {
            document.reset();
            return operation.handle(request.withBody(new WatchedBody(request.body(), (piece, _) -> keep(piece))));
        }

        private AuditEvent.Builder describe(AuditEvent.Builder event) {
            return describeHead(event).detail("document", document.toString(StandardCharsets.UTF_8) + (cut ? "…" : ""));
        }

        private AuditEvent.Builder describeHead(AuditEvent.Builder event) {
            event.detail("versionId", asked.query().first(VersionIds.PARAMETER));
            for (Header header : asked.headers()) {
                String name = header.name().toLowerCase(Locale.ROOT);
                if (TELLING_HEADERS.stream().anyMatch(name::startsWith)) {
                    event.detail(name, header.value());
                }
            }
            return event;
        }

        private void keep(ByteBuffer piece) {
            byte[] kept = new byte[Math.min(piece.remaining(), maxBytes - document.size())];
            cut |= kept.length < piece.remaining();
            piece.get(piece.position(), kept);
            document.writeBytes(kept);
        }
    }
}
