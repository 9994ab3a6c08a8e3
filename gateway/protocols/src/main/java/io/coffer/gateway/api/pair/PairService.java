package io.coffer.gateway.api.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.request.Authentication;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.FrontEnd;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.outbound.Failures;
import io.coffer.gateway.core.policy.Evaluator;
import io.coffer.gateway.core.policy.Verdict;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.xml.ErrorDocument;
import io.coffer.gateway.feature.replication.link.PairedPeer;
import io.coffer.gateway.feature.replication.pair.PairAnswers;
import io.coffer.gateway.feature.replication.pair.PairException;
import io.coffer.gateway.feature.replication.pair.PairedReplicas;
import io.coffer.gateway.store.payload.ObjectBodies;
import io.coffer.gateway.store.payload.ObjectBody;
import io.coffer.gateway.store.payload.ShortBodies;
import io.coffer.gateway.store.remote.RemoteClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that a FULL operator has signed a call of the other site under {@link #PREFIX}, and passes it on. Thread-safe.
 *
 * @param atAdminAddress whether a pairing may start here. It hands out all secrets, so an operator's key must not be enough at the S3 address
 */
public record PairService(
        RequestIds ids,
        Authenticator authenticator,
        Identities identities,
        PairAnswers answers,
        PairedReplicas replicas,
        DocumentMemory documents,
        AuditLog audit,
        InstantSource clock,
        boolean atAdminAddress)
        implements FrontEnd {
    private static final Logger LOG = LoggerFactory.getLogger(PairService.class);

    public static final String PREFIX = PairedPeer.PATH + '?';

    /** A policy that denies this action denies both halves of a pairing. */
    public static final String ACTION = "admin:StartPair";

    private static final int MAX_BODY_BYTES = 32 << 20;

    @Override
    public boolean answer(Exchange exchange) {
        RequestHead head = exchange.head();
        String label = head.method().equals("POST") ? head.headers().first(PairedPeer.HEADER) : null;
        if (label == null) {
            return false;
        }
        String id = ids.nextId();
        try (Work.Scope scope = new Work(id).enter()) {
            AuditEvent.Builder event = AuditEvent.begin(
                            AuditEvent.Api.ADMIN,
                            id,
                            clock.millis(),
                            exchange.peer().address())
                    .operation("PairCall")
                    .target(PairedPeer.PATH);
            try {
                PairAnswers.Answer answer = run(exchange, id, label, event);
                if (answer.changed() != null) {
                    audit.record(event.detail("call", label.substring(0, label.indexOf(' ')))
                            .detail("items", String.join(", ", answer.changed()))
                            .succeeded(200));
                }
                send(exchange, 200, id, answer.body());
            } catch (PairException e) {
                refuse(exchange, id, event, 409, "PairRefused", e);
            } catch (RefusedException e) {
                refuse(exchange, id, event, 409, "Refused", e);
            } catch (RequestException e) {
                refuse(exchange, id, event, e.error().status(), e.error().code(), e);
            } catch (IOException e) {
                refuse(exchange, id, event, 503, "ServiceUnavailable", new IOException(Failures.reason(e)));
            } catch (RuntimeException e) {
                LOG.error("a call from the paired cluster failed", e);
                refuse(exchange, id, event, 500, "InternalError", new RequestException(RequestError.INTERNAL_ERROR));
            }
        }
        return true;
    }

    private PairAnswers.Answer run(Exchange exchange, String id, String label, AuditEvent.Builder event)
            throws IOException, PairException, RefusedException, RequestException {
        RequestHead head = exchange.head();
        long now = clock.millis();
        Request unsigned = Request.parse(head.method(), head.target(), head.headers(), null);
        Authentication authentication = authenticator.authenticate(unsigned, now);
        Request request = unsigned.authenticated(id, authentication, exchange.peer(), now);
        event.by(request.identity());
        Caller caller = identities.caller(request, "pair");
        Identity.Signed who = caller.identity();
        if (caller.operator() != OperatorRole.FULL
                || Evaluator.evaluate(who.principal(), who.rights(), ACTION, "*", caller.facts())
                                .outcome()
                        == Verdict.Outcome.EXPLICIT_DENY) {
            throw new RequestException(RequestError.ACCESS_DENIED, "Pairing takes the key of a FULL operator.");
        }
        if (!atAdminAddress && (PairAnswers.startsPairing(label) || PairAnswers.asksForSession(label))) {
            throw new RequestException(
                    RequestError.ACCESS_DENIED,
                    "A pairing is started at the admin address, and this is the S3 address.");
        }
        if (PairAnswers.startsPairing(label) && identities.safeguards().lacksSecondFactor(who)) {
            throw new RequestException(
                    RequestError.SECOND_FACTOR_REQUIRED,
                    "Give a one-time code of the key's owner, with --remote-code.");
        }
        if (!request.query().contains(PairedPeer.VERSION)) {
            throw new PairException("the two sites run releases that cannot be paired");
        }
        ObjectBody body = ObjectBodies.open(exchange.body(), authentication.payload(), head.headers());
        if (PairedReplicas.takes(label)) {
            return new PairAnswers.Answer(ByteBuffer.wrap(replicas.answer(label, who.accessKey(), body)), null);
        }
        try (DocumentMemory.Share memory = documents.share(Party.of(who))) {
            byte[] all = ShortBodies.read(body::read, MAX_BODY_BYTES, memory::take)
                    .orElseThrow(() -> new RequestException(RequestError.ENTITY_TOO_LARGE));
            return answerQuestion(label, request, who, all);
        }
    }

    private PairAnswers.Answer answerQuestion(String label, Request request, Identity.Signed who, byte[] all)
            throws PairException, RefusedException, RequestException {
        identities.access().gate().requireOpenTo(Caller.of(who, request.peer(), clock.millis()));
        PairSigner signer = new PairSigner(identities, request, who);
        try {
            return answers.answer(label, signer, RemoteClient.cipher(authenticator.secretOf(request)), all);
        } catch (PairException | RefusedException | RequestException e) {
            signer.failed();
            throw e;
        }
    }

    private void refuse(
            Exchange exchange, String id, AuditEvent.Builder event, int status, String code, Exception cause) {
        String message = String.valueOf(cause.getMessage());
        audit.record(event.refused(status, code, message));
        send(exchange, status, id, new ErrorDocument(code, message, Map.of(), id, "").toXml());
    }

    private static void send(Exchange exchange, int status, String id, ByteBuffer body) {
        exchange.send(
                new ResponseHead(
                        status,
                        Headers.of(
                                "x-amz-request-id",
                                id,
                                "Cache-Control",
                                "no-store",
                                "Content-Type",
                                status == 200 ? "application/octet-stream" : "application/xml")),
                body);
    }
}
