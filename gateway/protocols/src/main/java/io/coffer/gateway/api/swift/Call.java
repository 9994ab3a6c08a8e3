package io.coffer.gateway.api.swift;

import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.DocumentMemory;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.store.payload.ShortBodies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request to Swift's API, with its sender and its answer. Used by the request's thread. */
final class Call implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Call.class);
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    /** Headers of the pipeline's answers that this class sets by itself. */
    private static final Set<String> OWN = Set.of("x-trans-id", "x-openstack-request-id", "content-length");

    final SwiftDependencies dependencies;
    final Exchange exchange;
    final long nowMillis;
    final AuditEvent.Builder event;

    private String id;
    private QueryParameters query = QueryParameters.EMPTY;
    private Client client = Client.ANONYMOUS;
    private Headers common = Headers.EMPTY;
    private @Nullable RequestException ofPipeline;
    private DocumentMemory.@Nullable Share memory;
    private int status;

    Call(SwiftDependencies dependencies, Exchange exchange) {
        this.dependencies = dependencies;
        this.exchange = exchange;
        this.nowMillis = dependencies.clock().millis();
        this.id = dependencies.ids().nextId();
        this.event = AuditEvent.begin(
                        AuditEvent.Api.SWIFT, id, nowMillis, exchange.peer().address())
                .operation(exchange.head().method())
                .target(exchange.head().path());
    }

    /** Decodes the target, and returns its path. */
    String parse() throws RequestException {
        RequestHead head = exchange.head();
        String path = Texts.decodePath(head.path());
        query = Request.parse(head.method(), head.target(), head.headers(), null)
                .query();
        return path;
    }

    String method() {
        return exchange.head().method();
    }

    Headers headers() {
        return exchange.head().headers();
    }

    /** The first of these headers that the request has; empty if it has none. */
    String header(String... names) {
        return Stream.of(names)
                .map(headers()::first)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    boolean hasParameter(String name) {
        return query.contains(name);
    }

    /** Empty if it is missing. */
    String parameter(String name) {
        return Objects.requireNonNullElse(query.first(name), "");
    }

    Client client() {
        return client;
    }

    void sentBy(Client sender) {
        client = sender;
        event.by(sender.identity());
    }

    Party stranger(String claimed) {
        return Party.at(exchange.peer().address().getAddress(), claimed);
    }

    /** Counts memory that the request holds until it ends. SlowDown if there is none. */
    void hold(int bytes) throws RequestException {
        if (memory == null) {
            memory = dependencies.identities().shares().documents().share(Party.of(client.identity()));
        }
        memory.take(bytes);
    }

    /** Reads a body that is a document. */
    byte[] document(int maxBytes) throws RequestException, IOException {
        try (Ticket ticket = dependencies.identities().shares().ticket(exchange.transfer())) {
            ticket.expectBody(client.identity());
            return ShortBodies.read(exchange.body()::read, maxBytes, this::hold)
                    .orElseThrow(() -> new RequestException(
                            RequestError.ENTITY_TOO_LARGE, "The document has more than " + maxBytes + " bytes."));
        }
    }

    /** Takes over the id under which the pipeline has logged its last request, and its headers for browsers. */
    void learn(Headers ofS3) {
        id = Objects.requireNonNullElse(ofS3.first("x-amz-request-id"), id);
        common = ofS3.without(name -> !isCommon(name));
    }

    private static boolean isCommon(String name) {
        return name.startsWith("access-control-") || name.equals("vary") || name.equals("server");
    }

    RequestException refusedByPipeline(RequestException refusal) {
        ofPipeline = refusal;
        return refusal;
    }

    /** Whether the pipeline has seen this refusal, and so has logged it. */
    boolean isOfPipeline(RequestException refusal) {
        return refusal.equals(ofPipeline);
    }

    /** The status of the answer; 0 before it has begun. */
    int status() {
        return status;
    }

    /** Completes the head of the answer, which the caller must then send. */
    ResponseHead answer(int answered, Headers given) {
        status = answered;
        String transaction =
                new RequestIds.Ids(id, "", nowMillis).asTransaction().requestId();
        Headers.Builder all = new Headers.Builder()
                .addAll(given.without(name -> name.startsWith("x-amz-") || isCommon(name) || OWN.contains(name)))
                .addAll(common)
                .add("X-Trans-Id", transaction)
                .add("X-Openstack-Request-Id", transaction);
        if (!given.contains("Content-Type") && status != NOT_MODIFIED) {
            all.add("Content-Type", "text/html; charset=UTF-8");
        }
        if (status == NO_CONTENT) {
            all.add("Content-Length", "0");
        }
        return new ResponseHead(status, all.build());
    }

    void reply(int answered, Headers headers) {
        if (answered != NO_CONTENT && answered != NOT_MODIFIED) {
            reply(answered, headers, "");
            return;
        }
        try {
            exchange.respondHead(answer(answered, headers), -1);
        } catch (IOException e) {
            LOG.debug("a response of Swift's API was interrupted", e);
        }
    }

    void reply(int answered, Headers headers, String body) {
        exchange.send(answer(answered, headers), ByteBuffer.wrap(Texts.utf8(body)));
    }

    @Override
    public void close() {
        if (memory != null) {
            memory.close();
        }
    }
}
