package io.coffer.gateway.api.admin;

import io.coffer.common.backup.BackupException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.meter.MeteredExchange;
import io.coffer.gateway.access.meter.Metering;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes;
import io.coffer.gateway.api.admin.language.Language;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Archive;
import io.coffer.gateway.api.admin.route.Csv;
import io.coffer.gateway.api.admin.route.Download;
import io.coffer.gateway.api.admin.route.Failure;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.RouteTable;
import io.coffer.gateway.api.admin.route.Scope;
import io.coffer.gateway.api.web.Visits;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.http.WithHeaders;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.payload.ObjectBodies;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.PayloadCheck;
import io.coffer.gateway.store.payload.ShortBodies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * The admin endpoint: {@code /healthz}, {@code /readyz} and {@code /metrics} for anybody who reaches the port, and the routes under
 * {@code /v1} for those whom each of them names. Thread-safe; each request runs on a virtual thread of its own.
 */
public final class AdminService implements ExchangeHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AdminService.class);

    /** Names of the credential scope that the authenticator must accept; the first is preferred. */
    public static final List<String> SIGNING_SERVICES = List.of(AdminService.SIGNING_SERVICE, "s3");

    /** A constant, so that a client can use it without initialising this class and its log. */
    public static final String SIGNING_SERVICE = "coffer-admin";

    /** The routes for which {@linkplain Safeguards#isRootOnHost root on a host} needs no second factor. */
    private static final Set<String> OPEN_TO_ROOT_ON_HOST = Set.of("PrepareRenewal", "StartRenewal");

    private static final int MAX_BODY_BYTES = 64 * 1024;

    private static final Headers OWN_PAGES_ONLY = Headers.of("Cross-Origin-Resource-Policy", "same-origin");

    private final Dependencies dependencies;
    private final AdminSenders senders;
    private final RouteTable routes;

    /** Made when the first document is written: most processes are never asked. */
    private static final class Json {
        static final JsonMapper MAPPER = JsonMapper.shared();
    }

    /**
     * @param authenticator accepts the {@link #SIGNING_SERVICES}
     * @param outage names the metaservers that do not answer, if any
     */
    public record Dependencies(
            RequestIds ids,
            Authenticator authenticator,
            Hosts hosts,
            BrowserSessions browsers,
            Identities identities,
            AuditLog audit,
            Metering metering,
            HealthService health,
            ScrapeService scrapes,
            Supplier<Optional<String>> outage,
            InstantSource clock) {}

    public AdminService(Dependencies dependencies, List<Route> routes) {
        this.dependencies = dependencies;
        this.senders = new AdminSenders(dependencies);
        this.routes = new RouteTable(routes);
    }

    List<Route> routes() {
        return routes.routes();
    }

    /** @param download is sent in place of the rest; null for any other answer */
    private record Answer(
            int status,
            String type,
            ByteBuffer body,
            @Nullable Download download,
            @Nullable Csv table) {
        Answer(int status, String type, ByteBuffer body) {
            this(status, type, body, null, null);
        }

        long heldBytes() {
            return table == null ? body.capacity() : table.heldBytes();
        }

        static Answer json(int status, Object document) {
            return new Answer(status, "application/json", ByteBuffer.wrap(Json.MAPPER.writeValueAsBytes(document)));
        }
    }

    @Override
    public void handle(Exchange exchange) {
        String requestId = dependencies.ids().nextId();
        try (Work.Scope scope = new Work(requestId).enter();
                Ticket ticket = dependencies.identities().shares().ticket(exchange.transfer());
                MeteredExchange metered = dependencies.metering().open(exchange)) {
            handle(metered, requestId, ticket);
        }
    }

    private void handle(MeteredExchange exchange, String requestId, Ticket ticket) {
        AuditNotes audit = new AuditNotes(
                dependencies.audit(),
                AuditEvent.begin(
                                AuditEvent.Api.ADMIN,
                                requestId,
                                dependencies.clock().millis(),
                                exchange.peer().address())
                        .operation(exchange.head().method()));
        Answer answer;
        try {
            answer = answer(exchange, requestId, audit, ticket);
            ticket.answerWith(answer.heldBytes(), exchange.peer().address().getAddress());
        } catch (AdminException | RequestException | RefusedException | IOException | RuntimeException e) {
            AdminException refusal = outage(e, exchange).orElseGet(() -> refusal(e));
            boolean ofConsole = exchange.head().headers().contains(BrowserSessions.HEADER);
            if (!audit.isEveryday(refusal, ofConsole, route -> senders.isIdlePage(exchange, route))) {
                audit.refused(refusal, e);
            }
            answer = Answer.json(refusal.status(), Failure.of(refusal, requestId));
        }
        ticket.endTurn();
        try {
            send(exchange, answer, requestId, audit.browser().cookies());
        } catch (IOException e) {
            LOG.debug("the response to an admin request was interrupted", e);
        }
    }

    /** Without the metadata no sender can be authenticated, so the silent metaservers are named to those who may read the metrics. */
    private Optional<AdminException> outage(Exception failure, Exchange exchange) {
        return failure instanceof RequestException e
                        && e.error() == RequestError.SERVICE_UNAVAILABLE
                        && dependencies
                                .browsers()
                                .settings()
                                .showsMetricsTo(exchange.peer().address().getAddress())
                ? dependencies
                        .outage()
                        .get()
                        .map(Language.of(exchange.head().headers())::sentences)
                        .map(text -> new AdminException(503, e.error().code(), text))
                : Optional.empty();
    }

    private static AdminException refusal(Exception failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case AdminException e -> e;
            case RequestException e
            when e.error() == RequestError.NO_SUCH_BUCKET && e.details().containsKey("BucketName") ->
                new AdminException(
                        e.error().status(),
                        e.error().code(),
                        "there is no bucket '" + e.details().get("BucketName") + "'");
            case RequestException e ->
                new AdminException(e.error().status(), e.error().code(), message);
            case RefusedException e -> AdminException.of(e);
            case BackupException _ -> new AdminException(503, "ServiceUnavailable", message);
            case RequestBodyException _ -> AdminException.invalid("the body didn't arrive: " + message);
            default -> {
                LOG.error("an admin request failed", failure);
                yield new AdminException(500, "InternalError", "an internal error, see the log");
            }
        };
    }

    private static void send(Exchange exchange, Answer answer, String requestId, Headers cookies) throws IOException {
        Download download = answer.download();
        if (download != null) {
            Visits.send(new WithHeaders(exchange, OWN_PAGES_ONLY), download.visit(), download.response());
            return;
        }
        Headers.Builder headers = new Headers.Builder()
                .add("x-amz-request-id", requestId)
                .add("Cache-Control", "no-store")
                .addAll(cookies);
        Csv table = answer.table();
        if (table != null || answer.body().hasRemaining()) {
            headers.add("Content-Type", answer.type());
        }
        ResponseHead head = new ResponseHead(answer.status(), headers.build());
        if (table == null) {
            exchange.send(head, answer.body());
        } else if (exchange.head().method().equals("HEAD")) {
            exchange.respondHead(head, table.length());
        } else {
            try (ResponseSink sink = exchange.begin(head, table.length())) {
                table.writeTo(sink);
            }
        }
    }

    private Answer answer(MeteredExchange exchange, String requestId, AuditNotes audit, Ticket ticket)
            throws BackupException, AdminException, RefusedException, RequestException, IOException {
        RequestHead head = exchange.head();
        Request request = Request.parse(head.method(), head.target(), head.headers(), null);
        boolean reads = head.method().equals("GET") || head.method().equals("HEAD");
        if ((request.path().equals("/metrics") || request.path().startsWith("/metrics/"))
                && !dependencies
                        .browsers()
                        .settings()
                        .showsMetricsTo(exchange.peer().address().getAddress())) {
            throw AdminException.denied("this address is not in admin.console.metrics-from");
        }
        if (reads) {
            Optional<HealthService.Answer> said = dependencies.health().at(request.path());
            if (said.isEmpty()) {
                said = dependencies.scrapes().at(request, exchange.peer().secure());
            }
            if (said.isPresent()) {
                return new Answer(
                        said.get().status(),
                        said.get().type(),
                        StandardCharsets.UTF_8.encode(said.get().text()));
            }
        }
        List<String> segments = routes.segments(request.path());
        Optional<Route> found = routes.find(head.method(), segments);
        found.ifPresent(route -> audit.routed(route, segments));
        long now = dependencies.clock().millis();
        if (found.isPresent() && found.get().access().level() == Access.Level.UNSIGNED) {
            Authentication anonymous = new Authentication(Identity.ANONYMOUS, PayloadCheck.UNSIGNED, head.headers());
            Request unsigned = request.authenticated(requestId, anonymous, exchange.peer(), now);
            String body = reads ? "" : readSignIn(exchange, ticket);
            return run(
                    new AdminRequest(found.get(), null, Scope.ACCOUNT, segments, unsigned, audit.browser(), body),
                    audit,
                    ticket);
        }
        Authentication authentication =
                senders.authenticate(request, exchange.peer().secure(), found, audit.browser());
        audit.by(authentication.identity());
        Request signed = request.authenticated(requestId, authentication, exchange.peer(), now);
        Caller caller = dependencies.identities().caller(signed, "admin");
        Route route = found.orElseThrow(() -> routes.missing(segments));
        Scope scope = Scope.of(route, caller);
        if (SecondFactorRoutes.isNeededFor(route)
                && !(OPEN_TO_ROOT_ON_HOST.contains(route.name())
                        && dependencies.identities().safeguards().isRootOnHost(caller.identity()))) {
            dependencies.identities().safeguards().requireSecondFactor(caller.identity());
        }
        ticket.sentBy(caller.identity());
        String body = read(
                ObjectBodies.open(exchange.body(), authentication.payload(), head.headers()),
                caller.identity(),
                ticket);
        ticket.awaitTurn(caller.identity());
        if (route.changes()) {
            dependencies.identities().access().gate().requireStanding(caller.identity());
        }
        AdminRequest.Charger charger =
                (bucket, kind) -> exchange.charge().admit(caller.identity(), bucket, kind, ticket::endTurn);
        return run(
                new AdminRequest(route, caller, scope, segments, signed, audit.browser(), body).chargedBy(charger),
                audit,
                ticket);
    }

    /** An unsigned route with a body is part of a sign-in, and takes its turn among those. */
    private static String readSignIn(Exchange exchange, Ticket ticket)
            throws AdminException, RequestException, IOException {
        Headers headers = exchange.head().headers();
        AdminSenders.requireOwnPage(headers);
        String body =
                read(ObjectBodies.open(exchange.body(), PayloadCheck.UNSIGNED, headers), Identity.ANONYMOUS, ticket);
        ticket.awaitLogin(Party.at(exchange.peer().address().getAddress(), ""));
        return body;
    }

    private Answer run(AdminRequest request, AuditNotes audit, Ticket ticket)
            throws BackupException, AdminException, RefusedException, RequestException {
        audit.runs(request);
        ActCheck check = request.checkedBy(dependencies.identities().safeguards());
        Object document;
        try {
            document = request.route().operation().run(request);
        } catch (AdminException | BackupException | RefusedException | RequestException e) {
            check.failed(refusal(e).status());
            throw e;
        }
        Answer answer = switch (document) {
            case null -> new Answer(204, "", ByteBuffer.allocate(0));
            case Csv table -> new Answer(200, "text/csv; charset=utf-8", ByteBuffer.allocate(0), null, table);
            case Archive archive -> new Answer(200, "application/zip", archive.bytes());
            case Download download -> beginDownload(download, request.caller(), ticket);
            default -> Answer.json(200, document);
        };
        audit.succeeded(request, answer.status());
        return answer;
    }

    private static Answer beginDownload(Download download, Caller caller, Ticket ticket) throws RequestException {
        if (download.response().content() instanceof S3Response.Content.Stream(long _, S3Response.Body object)) {
            try {
                ticket.download(caller.identity());
            } catch (RequestException e) {
                object.close();
                throw e;
            }
        }
        return new Answer(download.response().status(), "", ByteBuffer.allocate(0), download, null);
    }

    private static String read(ObjectBody body, Identity sender, Ticket ticket)
            throws AdminException, RequestException, IOException {
        ticket.expectBody(sender);
        byte[] all = ShortBodies.read(body::read, MAX_BODY_BYTES, bytes -> ticket.received(sender, bytes))
                .orElseThrow(() ->
                        new AdminException(413, "BodyTooLarge", "a body has at most " + MAX_BODY_BYTES + " bytes"));
        String text = new String(all, StandardCharsets.UTF_8);
        if (!text.isEmpty()) {
            // The reader gets the text, in which malformed bytes are replaced.
            ticket.expectTree(sender, text.getBytes(StandardCharsets.UTF_8));
        }
        return text;
    }
}
