package io.coffer.gateway.api.s3;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.cors.Cors;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Permit;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.SenderCheck;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.OperationSpec;
import io.coffer.gateway.api.s3.operation.SystemFiles;
import io.coffer.gateway.api.s3.operation.bucket.NewBucketName;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Keys;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.BucketCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes one S3 request from its head to its response. {@link #runSteps} shows the steps in order. Before authentication, only a
 * bucket's CORS rules are revealed. Before authorisation, the body is not read, except for the fields of a form. Used by the request's
 * thread.
 */
final class RequestSteps {
    /** The longest bucket name that Amazon ever allowed. A name outside the old limits is reported as invalid. */
    private static final int MAX_NAME_LENGTH = 255;

    /** Operations on buckets that partitions answer. */
    static final Set<String> LISTINGS =
            Set.of("ListObjects", "ListObjectsV2", "ListObjectVersions", "ListMultipartUploads", "SearchObjects");

    private static final String DELETE_OBJECTS = "DeleteObjects";
    private static final String CREATE_BUCKET = "s3:CreateBucket";

    private final Shared shared;
    private final Entrance entrance;
    private final Exchange exchange;
    private final CountedBody body;
    private final Admission.Place place;
    private final RequestFacts facts;

    /** The services that all requests use. */
    record Shared(
            SwitchGate gate,
            Cors cors,
            RouteTable routes,
            UnaryOperator<Operation> systemFiles,
            BucketCache buckets,
            AccessCheck access,
            BodyPolicies bodies,
            OperationRunner runner) {}

    /**
     * The parts that differ between requests from S3 clients, from browsers and from other protocols.
     *
     * @param variation replaces the operation that a request is routed to
     */
    record Entrance(S3Service.Parser parser, SenderCheck senders, S3Audit audit, UnaryOperator<Operation> variation) {}

    RequestSteps(
            Shared shared,
            Entrance entrance,
            Exchange exchange,
            CountedBody body,
            Admission.Place place,
            RequestFacts facts) {
        this.shared = shared;
        this.entrance = entrance;
        this.exchange = exchange;
        this.body = body;
        this.place = place;
        this.facts = facts;
    }

    /** Returns the response to send. This is the one place where an exception becomes an error response. */
    S3Response answer() {
        try {
            place.work();
            Request parsed = parse();
            S3Response response;
            if (exchange.head().method().equals("OPTIONS")) {
                response = preflight(parsed);
            } else {
                prepare(parsed);
                response = parsed.readsKeyWithPlus()
                        ? PlusInKeys.answer(parsed, body, facts, this::runSteps)
                        : runSteps(parsed);
            }
            reserveForSending(response);
            return response;
        } catch (RequestException | IOException | RuntimeException e) {
            if (facts.operation().equals(RequestFacts.NO_OPERATION)) {
                facts.attempted(attemptedOperation());
            }
            return ErrorAnswers.of(e, facts);
        }
    }

    /** The steps of a parsed request. Those from the authorisation on see one state of the bucket, and are repeated once if a cached bucket was stale. */
    private S3Response runSteps(Request parsed) throws RequestException, IOException {
        Request sent = authenticate(parsed);
        addCorsOfTenant(parsed, sent);
        Operation operation = route(parsed, sent);
        OperationSpec spec = operation.spec();
        requirePossibleNames(sent.target(), spec);
        Bucket bucket = findBucket(sent, spec);
        for (boolean repeated = false; ; repeated = true) {
            try {
                Request request = enterBucket(sent, bucket);
                AccessQuestion question = accessQuestion(request, spec, bucket);
                Permit permit = authorize(question, spec);
                requireOffered(request, spec, bucket);
                RequestClass kind = charge(request, spec);
                Request authorized = openBody(request, spec).authorized(bucket, permit);
                return runOperation(operation, authorized, question, kind);
            } catch (RequestException e) {
                if (repeated || bucket == null || !mayUseCachedBucket(sent, spec)) {
                    throw e;
                }
                bucket = findRecreatedBucket(sent, bucket, e);
                sent = Forms.isForm(parsed) ? authenticate(parsed) : sent;
            }
        }
    }

    private Request parse() throws RequestException {
        RequestHead head = exchange.head();
        Request parsed = entrance.parser().parse(head.method(), head.target(), head.headers());
        facts.parsed(parsed);
        shared.gate().admit(exchange.peer(), facts);
        return parsed;
    }

    /** Browsers sign no preflight, not even that of a presigned request. */
    private S3Response preflight(Request parsed) throws RequestException {
        return shared.cors().preflight(exchange.head().headers(), parsed.target(), parsed.tenant(Identity.ANONYMOUS));
    }

    /** Notes the CORS headers that even an error needs, keeps the body for a repetition, and refuses the APIs that Coffer lacks. */
    private void prepare(Request parsed) throws RequestException {
        facts.answeredWith(shared.cors().headers(parsed, Identity.ANONYMOUS));
        if (parsed.target() instanceof Target.ObjectTarget || Forms.isForm(parsed)) {
            body.keep();
        }
        OtherApis.refuseMissing(parsed);
    }

    private Request authenticate(Request parsed) throws RequestException, IOException {
        ClientInfo peer = exchange.peer();
        if (Forms.isForm(parsed)) {
            return new Forms(entrance.senders(), shared.gate(), shared.buckets())
                    .authenticate(parsed, peer, body, place, facts);
        }
        long now = facts.ids().nowMillis();
        Authentication sender = entrance.senders().authenticate(parsed, now);
        facts.authenticated(sender.identity());
        place.sentBy(sender.identity());
        return shared.gate().ofSender(parsed.authenticated(facts.ids().requestId(), sender, peer, now), facts);
    }

    /** The bucket's tenant may be known only from the access key. */
    private void addCorsOfTenant(Request parsed, Request sent) throws RequestException {
        if (!sent.tenant().equals(parsed.tenant(Identity.ANONYMOUS))) {
            facts.answeredWith(shared.cors().headers(parsed, sent.identity()));
        }
    }

    /** Finds the operation, and wraps it for Veeam's system files, for the request of another protocol, and for an administrative change. */
    private Operation route(Request parsed, Request sent) throws RequestException {
        Operation routed = shared.routes().require(parsed);
        Operation special =
                SystemFiles.isNamedBy(sent.target()) ? shared.systemFiles().apply(routed) : routed;
        Operation operation = entrance.audit().watch(entrance.variation().apply(special), sent, facts);
        facts.routed(operation.spec().name());
        return operation;
    }

    private static void requirePossibleNames(Target target, OperationSpec spec) throws RequestException {
        if (target instanceof Target.ObjectTarget(String _, String key)) {
            Keys.check(key);
        }
        String name = target.bucketName();
        if (name != null && !spec.actions().contains(CREATE_BUCKET) && !mayBeBucketName(name)) {
            throw new RequestException(RequestError.INVALID_BUCKET_NAME).with("BucketName", name);
        }
    }

    private static boolean mayBeBucketName(String name) {
        if (name.length() < 3 || name.length() > MAX_NAME_LENGTH) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean possible = c >= 'a' && c <= 'z'
                    || c >= '0' && c <= '9'
                    || c >= 'A' && c <= 'Z'
                    || c == '-'
                    || c == '.'
                    || c == '_';
            if (!possible) {
                return false;
            }
        }
        return true;
    }

    /** Returns null if the request names no bucket, or one that it is to create. */
    private @Nullable Bucket findBucket(Request sent, OperationSpec spec) throws RequestException {
        String name = sent.target().bucketName();
        if (name == null) {
            return null;
        }
        if (spec.actions().contains(CREATE_BUCKET)) {
            facts.creates(NewBucketName.of(sent).name());
            return null;
        }
        // A long form needs the current bucket, because its body cannot be read again for a retry.
        return facts.found(
                mayUseCachedBucket(sent, spec) && body.canRewind()
                        ? shared.buckets().getCached(name, sent.tenant())
                        : shared.buckets().fetch(name, sent.tenant()));
    }

    /** A partition refuses requests for a deleted bucket, so a cached bucket is safe for them, unlike for operations on the bucket itself. */
    private static boolean mayUseCachedBucket(Request sent, OperationSpec spec) {
        return sent.target() instanceof Target.ObjectTarget || LISTINGS.contains(spec.name());
    }

    /** Returns the bucket that has replaced a deleted one of the same name, and rewinds the body. Any other refusal stands. */
    private Bucket findRecreatedBucket(Request sent, Bucket cached, RequestException refusal) throws RequestException {
        if (refusal.error() != RequestError.NO_SUCH_BUCKET) {
            throw refusal;
        }
        Bucket found = facts.found(shared.buckets().fetch(sent.bucket(), sent.tenant()));
        if (found.id().equals(cached.id())) {
            throw refusal;
        }
        if (!body.rewind()) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
        return found;
    }

    /** Counts the request towards its sender's share, and puts it under the bucket's profile. */
    private Request enterBucket(Request sent, @Nullable Bucket bucket) throws RequestException {
        place.isFor(bucket);
        return shared.gate().ofBucket(sent, bucket, facts);
    }

    private static AccessQuestion accessQuestion(Request request, OperationSpec spec, @Nullable Bucket bucket) {
        return new AccessQuestion(
                request,
                spec.actions(),
                request.target(),
                bucket,
                request.query().first(VersionIds.PARAMETER));
    }

    private Permit authorize(AccessQuestion question, OperationSpec spec) throws RequestException {
        facts.asked(question);
        if (S3AccessLog.isLogged(question.bucket())) {
            body.time(System.nanoTime());
        }
        return spec.decidesItself()
                ? shared.access().requirePossible(question)
                : shared.access().require(question);
    }

    /** Refuses the operations and checksums that the profile or a view does not offer. */
    private static void requireOffered(Request request, OperationSpec spec, @Nullable Bucket bucket)
            throws RequestException {
        SwitchGate.requireOffered(spec.name(), request, bucket);
        if (bucket != null && bucket.isView()) {
            ViewGate.requireRead(spec.name(), request.method());
        }
        ChecksumGate.check(request, spec);
    }

    /** Charges the request to its owner, which may wait for a rate limit. Returns the class that it counts in. */
    private RequestClass charge(Request request, OperationSpec spec) throws RequestException {
        RequestClass kind = classOf(spec, request.method());
        if (spec.decidesItself() && place.isForeign()) {
            // Any bucket policy lets a stranger get this far. The owner's requests wait before their documents take
            // memory.
            request.notes().defersCharge(() -> place.charge(kind));
        } else {
            place.charge(kind);
        }
        request.notes().chargesSourcesWith(place::chargeSource);
        request.notes().admitsTransfersWith(place::awaitTransfer);
        return kind;
    }

    private static RequestClass classOf(OperationSpec spec, String method) {
        if (spec.name().startsWith("List") || LISTINGS.contains(spec.name())) {
            return RequestClass.LIST;
        }
        return switch (method) {
            case "GET", "HEAD" -> RequestClass.READ;
            case "DELETE" -> RequestClass.DELETE;
            default -> spec.name().equals(DELETE_OBJECTS) ? RequestClass.DELETE : RequestClass.WRITE;
        };
    }

    /** Takes the slot and the memory for the body, and wraps it in the checks of the operation's policy. */
    private Request openBody(Request request, OperationSpec spec) throws RequestException, IOException {
        if (spec.name().equals(DELETE_OBJECTS)) {
            place.expectDeletions(body.length());
        }
        if (spec.body() instanceof OperationSpec.BodyPolicy.Data) {
            place.awaitTransfer(body.length());
        }
        place.upload();
        Request opened = request.isBodyOpen()
                ? request
                : request.withBody(shared.bodies().open(spec.body(), body, request, place));
        return ChecksumGate.withoutIgnored(opened, spec);
    }

    private S3Response runOperation(Operation operation, Request authorized, AccessQuestion question, RequestClass kind)
            throws RequestException, IOException {
        try (Turns.Turn _ = kind == RequestClass.LIST ? place.list(question.request()) : null) {
            return shared.runner()
                    .run(operation, authorized, question, body, facts.ids().hostId());
        }
    }

    /** Exchanges the request's slot for a download slot, or for the memory of a long document. */
    private void reserveForSending(S3Response response) throws RequestException {
        facts.refusedInPart(response.refusedPart());
        if (response.content() instanceof S3Response.Content.Stream(long _, S3Response.Body object)) {
            beginDownload(object);
        } else if (response.content() instanceof S3Response.Content.Xml(ByteBuffer document)) {
            place.answerWith(document, Admission.isRead(exchange.head().method(), facts.operation()));
        }
    }

    private void beginDownload(S3Response.Body object) throws RequestException {
        boolean begun = false;
        try {
            place.download();
            begun = true;
        } finally {
            if (!begun) {
                object.close();
            }
        }
    }

    /** Names a request that failed before it was routed. */
    private String attemptedOperation() {
        Request request = facts.request();
        String method = exchange.head().method();
        return request == null
                ? method
                : switch (shared.routes().match(request)) {
                    case RouteTable.Match.Found(Operation operation) ->
                        operation.spec().name();
                    case RouteTable.Match.NotOffered(String name) -> name;
                    case RouteTable.Match.NotAllowed _ -> method;
                };
    }
}
