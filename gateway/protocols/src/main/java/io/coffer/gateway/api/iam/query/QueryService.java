package io.coffer.gateway.api.iam.query;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.request.SenderCheck;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.FrontEnd;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.xml.XmlWriter;
import io.coffer.gateway.store.payload.PayloadCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The front end of IAM and STS, at the root path. It reads the parameters, finds the action, authenticates, waits for a turn, runs the
 * action and sends its answer. Thread-safe; each request runs on a virtual thread of its own.
 */
public final class QueryService implements FrontEnd {
    private static final Logger LOG = LoggerFactory.getLogger(QueryService.class);

    /** The services that the scope of a signature may name. */
    public static final List<String> SIGNING_SERVICES = List.of("iam", "sts");

    private static final String PAYLOAD_HASH = "x-amz-content-sha256";

    private final Dependencies dependencies;
    private final List<QueryApi> apis;

    /** The dependencies of the pipeline. */
    public record Dependencies(
            RequestIds ids, SenderCheck senders, AuditLog audit, InstantSource clock, FairShares shares) {}

    /** The facts gathered about a request so far, for its response and the audit log. */
    private static final class Progress {
        final String id;
        QueryApi api;
        AuditEvent.@Nullable Builder event;

        Progress(String id, QueryApi api) {
            this.id = id;
            this.api = api;
        }
    }

    /** @param apis the APIs; the first answers requests that name none of them */
    public QueryService(Dependencies dependencies, List<QueryApi> apis) {
        this.dependencies = dependencies;
        this.apis = List.copyOf(apis);
    }

    @Override
    public boolean answer(Exchange exchange) {
        return QueryTraits.mayBeQuery(exchange.head()) && handle(exchange);
    }

    /** Returns false, without an answer, for a form that turns out to have no action. S3 refuses that by its head. */
    private boolean handle(Exchange exchange) {
        RequestHead head = exchange.head();
        String service = QueryTraits.signedService(head);
        Progress progress = new Progress(
                dependencies.ids().nextId(),
                find(api -> api.name().equals(service)).orElse(apis.getFirst()));
        try (Work.Scope scope = new Work(progress.id).enter()) {
            try (Ticket ticket = dependencies.shares().ticket(exchange.transfer())) {
                byte[] body = FormBodies.read(exchange, ticket);
                Parameters parameters =
                        Parameters.parse(QueryTraits.query(head), new String(body, StandardCharsets.ISO_8859_1));
                if (parameters.optional("Action") == null && !QueryTraits.isSignedForQuery(head)) {
                    return false;
                }
                ByteBuffer document = run(exchange, body, parameters, ticket, progress);
                ticket.answerWith(document.capacity(), exchange.peer().address().getAddress());
                ticket.endTurn();
                send(exchange, 200, document, progress);
            } catch (RequestException | IOException | RuntimeException e) {
                RequestException refusal = refusal(e);
                QueryFailure failure = QueryFailure.of(refusal);
                String why = refusal.why().isEmpty() ? failure.message() : refusal.why();
                dependencies.audit().record(event(exchange, progress).refused(failure.status(), failure.code(), why));
                send(exchange, failure.status(), failure.document(progress.api, progress.id), progress);
            }
            return true;
        }
    }

    /** The event begins only when it is needed, because it names the service, which the parameters may tell. */
    private AuditEvent.Builder event(Exchange exchange, Progress progress) {
        if (progress.event == null) {
            AuditEvent.Api api = AuditEvent.Api.valueOf(progress.api.name().toUpperCase(Locale.ROOT));
            progress.event = AuditEvent.begin(
                            api,
                            progress.id,
                            dependencies.clock().millis(),
                            exchange.peer().address())
                    .operation(exchange.head().method());
        }
        return progress.event;
    }

    private Optional<QueryApi> find(Predicate<QueryApi> wanted) {
        return apis.stream().filter(wanted).findFirst();
    }

    private ByteBuffer run(Exchange exchange, byte[] body, Parameters parameters, Ticket ticket, Progress progress)
            throws RequestException {
        QueryAction action = route(parameters, progress);
        RequestHead head = exchange.head();
        AuditEvent.Builder event =
                event(exchange, progress).operation(action.name()).claimed(QueryTraits.claimedKey(head));
        if (!action.changes()) {
            event.changesNothing();
        }
        // A plus in the query is a space here, unlike in S3, and clients sign it as one.
        Request request = Request.parse(head.method(), head.target().replace("+", "%20"), head.headers(), null);
        long now = dependencies.clock().millis();
        Authentication sender = action.signed()
                ? authenticate(request, body, now)
                : new Authentication(Identity.ANONYMOUS, PayloadCheck.UNSIGNED, head.headers());
        QueryCall call = new QueryCall(
                progress.api.name() + ':' + action.name(),
                request.authenticated(progress.id, sender, exchange.peer(), now),
                parameters,
                event.by(sender.identity()));
        if (action.signed()) {
            ticket.sentBy(sender.identity());
            ticket.awaitTurn(sender.identity());
        } else {
            ticket.awaitLogin(Party.at(exchange.peer().address().getAddress(), action.name()));
        }
        QueryResult result = action.handler().run(call);
        ByteBuffer document = document(action.name(), result, progress);
        if (action.changes()) {
            dependencies.audit().record(event.succeeded(200));
        }
        return document;
    }

    /** No two services have an action of the same name, so scripts may leave out the version. */
    private QueryAction route(Parameters parameters, Progress progress) throws RequestException {
        String name = parameters.optional("Action", "");
        String version = parameters.optional("Version", "");
        progress.api = find(api -> api.version().equals(version))
                .or(() -> find(api -> api.actions().containsKey(name)))
                .orElse(progress.api);
        QueryAction action = progress.api.actions().get(name);
        if (action == null || !version.isEmpty() && !version.equals(progress.api.version())) {
            throw new RequestException(
                    RequestError.INVALID_ACTION,
                    name.matches("\\w{1,64}") && version.matches("[0-9-]{0,10}")
                            ? "Could not find operation " + name + " for version "
                                    + (version.isEmpty() ? progress.api.version() : version)
                            : RequestError.INVALID_ACTION.message());
        }
        return action;
    }

    /** The signature must cover the body, which holds the action, whatever a header says about it. */
    private Authentication authenticate(Request request, byte[] body, long now) throws RequestException {

        Headers.Builder headers = new Headers.Builder();
        for (Header line : request.headers()) {
            if (!line.name().equalsIgnoreCase(PAYLOAD_HASH)) {
                headers.add(line.name(), line.value());
            }
        }
        headers.add(PAYLOAD_HASH, HexFormat.of().formatHex(ChecksumAlgorithm.SHA256.digest(body)));
        Authentication sender = dependencies.senders().authenticate(request.withHeaders(headers.build()), now);
        if (sender.identity() instanceof Identity.Anonymous) {
            throw new RequestException(RequestError.MISSING_AUTHENTICATION_TOKEN);
        }
        return sender;
    }

    private static ByteBuffer document(String action, QueryResult result, Progress progress) {
        XmlWriter xml = new XmlWriter().openWith(action + "Response", "xmlns=\"" + progress.api.namespace() + '"');
        if (!result.equals(QueryResult.NONE)) {
            result.write(xml.open(action + "Result"));
            xml.close(action + "Result");
        }
        return xml.open("ResponseMetadata")
                .element("RequestId", progress.id)
                .close("ResponseMetadata")
                .close(action + "Response")
                .document();
    }

    private static RequestException refusal(Exception failure) {
        return switch (failure) {
            case RequestException refused -> refused;
            case RequestBodyException _ -> new RequestException(RequestError.INCOMPLETE_BODY);
            default -> {
                LOG.error("a request to IAM or STS failed", failure);
                yield new RequestException(RequestError.INTERNAL_ERROR);
            }
        };
    }

    private static void send(Exchange exchange, int status, ByteBuffer document, Progress progress) {
        Headers headers = Headers.of(
                "x-amzn-RequestId",
                progress.id,
                "x-amz-request-id",
                progress.id,
                "Content-Type",
                "text/xml",
                "Cache-Control",
                "no-store");
        exchange.send(new ResponseHead(status, headers), document);
    }
}
