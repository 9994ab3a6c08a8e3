package io.coffer.gateway.api.web;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.log.AccessLog;
import io.coffer.gateway.access.log.LoggedRequest;
import io.coffer.gateway.access.meter.Charge;
import io.coffer.gateway.access.meter.MeteredExchange;
import io.coffer.gateway.access.meter.Metering;
import io.coffer.gateway.access.meter.RequestClass;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.RequestPlaces;
import io.coffer.gateway.access.share.Ticket;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.Header;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.core.http.ResponseHead;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.delivery.Visit;
import io.coffer.gateway.store.payload.ShortBodies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way of every request to a delivery host or a website: it gets an id and a place, its host answers it, and it is counted and
 * recorded in the access log, and a refusal in the audit log. Visitors have places of their own, so that they cannot crowd out S3's clients. Thread-safe.
 */
public final class Visits {
    private static final Logger LOG = LoggerFactory.getLogger(Visits.class);

    /** As with S3: downloads wait for their clients, and are bounded by the buffers too. */
    private static final int DOWNLOADS_PER_REQUEST = 2;

    private static final int MAX_FORM_BYTES = 8192;
    private static final Header NO_SNIFFING = new Header("X-Content-Type-Options", "nosniff");

    private final Dependencies dependencies;
    private final Semaphore work;
    private final RequestPlaces downloads;
    private final FairShares shares;

    /** The dependencies of the pipeline. */
    public record Dependencies(
            RequestIds ids,
            RequestObserver observer,
            AccessLog log,
            AuditLog audit,
            Metering metering,
            InstantSource clock) {}

    /** A host's handler for requests. */
    @FunctionalInterface
    public interface Answerer {
        /** A small body of any type is a {@link S3Response.Content.Xml} with a {@code Content-Type} among the headers. */
        S3Response answer(Visit visit, Slot slot) throws RequestException;
    }

    /** One visit's slot and connection. */
    final class Slot implements Charge.Slot, AutoCloseable {
        private final Exchange exchange;
        private final Charge charge;
        private RequestPlaces.Place connection = RequestPlaces.Place.NONE;
        private MemoryLease answer = MemoryLease.NONE;
        private Turns.@Nullable Turn listing;
        private boolean working;
        private boolean charged;

        private Slot(MeteredExchange exchange) {
            this.exchange = exchange;
            this.charge = exchange.charge();
        }

        /** Charges a visit that the host will serve, and may wait for a rate limit. Call it before an object is opened; only the first call counts. SlowDown. */
        void charge(Bucket bucket, RequestClass kind) throws RequestException {
            if (!charged) {
                charged = true;
                connection = shares.connections().take(Identity.ANONYMOUS, bucket);
                charge.admit(Identity.ANONYMOUS, bucket, kind, this);
                if (kind == RequestClass.LIST) {
                    listing = shares.listings().enter(partyOf(bucket));
                }
            }
        }

        /** Charges a further step of the visit like a request of its own, also while the answer is sent. SlowDown. */
        void chargeMore(Bucket bucket, RequestClass kind) throws RequestException {
            charge.admit(Identity.ANONYMOUS, bucket, kind, working ? this : () -> {});
        }

        Party partyOf(Bucket bucket) throws RequestException {
            return shares.owners().partyOf(Identity.ANONYMOUS, bucket);
        }

        /** Reads a short form without holding the slot, because its sender may be slow. */
        String readForm() throws RequestException {
            release();
            byte[] form;
            try (Ticket ticket = shares.ticket(exchange.transfer())) {
                ticket.expectBody(Party.at(exchange.peer().address().getAddress(), ""));
                form = ShortBodies.read(exchange.body()::read, MAX_FORM_BYTES, _ -> {})
                        .orElseThrow(() -> new RequestException(RequestError.MAX_MESSAGE_LENGTH_EXCEEDED));
            } catch (IOException e) {
                throw new RequestException(RequestError.INCOMPLETE_BODY);
            }
            reclaim();
            return new String(form, StandardCharsets.ISO_8859_1);
        }

        /** Counts a document until the slot is closed. SlowDown. */
        private void answerWith(ByteBuffer document, @Nullable Bucket bucket) throws RequestException {
            if (document.remaining() > Exchange.SHORT_BODY_BYTES) {
                answer =
                        shares.answers().hold(shares.owners().partyOf(Identity.ANONYMOUS, bucket), document.capacity());
            }
        }

        @Override
        public void reclaim() throws RequestException {
            working = work.tryAcquire();
            if (!working) {
                throw new RequestException(RequestError.SLOW_DOWN);
            }
        }

        @Override
        public void release() {
            if (listing != null) {
                listing.close();
            }
            if (working) {
                working = false;
                work.release();
            }
        }

        @Override
        public void close() {
            answer.close();
            connection.close();
        }
    }

    /** How a host shows an error. The headers of the refusal belong into the answer. */
    @FunctionalInterface
    public interface ErrorPages {
        S3Response page(Visit visit, RequestException refusal);
    }

    /** @param maxInFlight requests that are worked on at once; the next one is told SlowDown */
    public Visits(Dependencies dependencies, int maxInFlight, FairShares shares, RequestPlaces.Owners owners) {
        this.shares = shares;
        this.dependencies = dependencies;
        this.work = new Semaphore(maxInFlight);
        this.downloads = new RequestPlaces(DOWNLOADS_PER_REQUEST * maxInFlight, owners);
    }

    /** Whether so many visitors take objects that hardly another one may. */
    public boolean isShortOfDownloads() {
        return downloads.isShort();
    }

    /** Answers a request. The metrics count it under the operation {@code Delivery} or {@code Website}. */
    public void handle(Exchange exchange, LoggedRequest.Host host, Answerer answerer, ErrorPages errors) {
        long start = System.nanoTime();
        Visit visit = new Visit(
                exchange.head(),
                exchange.peer(),
                dependencies.ids().nextId(),
                dependencies.clock().millis());
        try (Work.Scope scope = new Work(visit.id(), null, Timing.begin()).enter();
                MeteredExchange metered = dependencies.metering().open(exchange);
                Slot slot = new Slot(metered)) {
            S3Response response = answer(visit, slot, answerer, errors);
            RequestPlaces.Place download = RequestPlaces.Place.NONE;
            if (response.content() instanceof S3Response.Content.Stream(long _, S3Response.Body object)) {
                try {

                    download = downloads.take(Identity.ANONYMOUS, visit.bucket());
                } catch (RequestException e) {
                    object.close();
                    response = refuse(visit, errors, e);
                }
            }
            long sent = -1;
            try {
                long announced = send(metered, visit, response);
                sent = announced < 0 ? metered.charge().sentBytes() : announced;
            } catch (IOException e) {
                LOG.debug("the response to a visitor was interrupted", e);
            } finally {
                download.close();
                observe(host, visit, response.status(), sent, System.nanoTime() - start);
            }
        }
    }

    private S3Response answer(Visit visit, Slot slot, Answerer answerer, ErrorPages errors) {
        try {
            slot.reclaim();
            S3Response response = answerer.answer(visit, slot);
            if (response.content() instanceof S3Response.Content.Xml(ByteBuffer document)) {
                slot.answerWith(document, visit.bucket());
            }
            return response;
        } catch (RequestException e) {
            return refuse(visit, errors, e);
        } catch (RuntimeException e) {
            LOG.error("a visitor's request failed", e);
            return refuse(visit, errors, new RequestException(RequestError.INTERNAL_ERROR));
        } finally {
            slot.release();
        }
    }

    private static S3Response refuse(Visit visit, ErrorPages errors, RequestException refusal) {
        visit.refusedWith(refusal);
        return errors.page(visit, refusal);
    }

    /** Sends an answer with the request's id, and returns the length of the body that was sent. */
    public static long send(Exchange exchange, Visit visit, S3Response response) throws IOException {
        Headers headers = new Headers.Builder()
                .add("x-amz-request-id", visit.id())
                .add(NO_SNIFFING)
                .addAll(visit.answerHeaders())
                .addAll(response.headers())
                .build();
        ResponseHead head = new ResponseHead(response.status(), headers);
        switch (response.content()) {
            case S3Response.Content.Stream(long length, S3Response.Body body) -> {
                try (body;
                        ResponseSink sink = exchange.begin(head, length)) {
                    body.writeTo(sink);
                }
                return length;
            }
            case S3Response.Content.Xml(ByteBuffer document) -> {
                int length = document.remaining();
                if (!visit.isHead()) {
                    exchange.respond(head, document);
                    return length;
                }
                exchange.respondHead(head, length);
            }
            case S3Response.Content.Length(long length) -> exchange.respondHead(head, length);
            case S3Response.Content.Empty() -> exchange.respondHead(head, 0);
            case S3Response.Content.Slow _ -> throw new IllegalArgumentException("visitors get no slow documents");
        }
        return 0;
    }

    /** @param sent the length of the body, or -1 if the answer broke off */
    private void observe(LoggedRequest.Host host, Visit visit, int status, long sent, long nanos) {
        RequestError error = visit.error();
        RequestException refusal = visit.refusal();
        long bytes = Math.max(0, sent);
        Bucket bucket = visit.bucket();
        Timing timing = Timing.current();
        timing.end();
        dependencies
                .observer()
                .answered(new RequestObserver.Answered(
                        visit.id(),
                        host == LoggedRequest.Host.DELIVERY ? "Delivery" : "Website",
                        visit.head().method(),
                        "/",
                        Identity.ANONYMOUS,
                        visit.peer().address(),
                        status,
                        error,
                        refusal == null ? "" : refusal.reason(),
                        0,
                        bytes,
                        nanos,
                        sent >= 0,
                        "",
                        bucket,
                        timing));
        if (refusal != null && !AuditEvent.isEveryday(refusal.error().status())) {
            dependencies.audit().record(audited(host, visit).refused(refusal));
        }
        if (bucket != null) {
            dependencies
                    .log()
                    .record(
                            bucket,
                            () -> logged(
                                    host,
                                    visit,
                                    new LoggedRequest.Answer(
                                            status,
                                            error == null ? null : error.code(),
                                            bytes,
                                            visit.objectSize(),
                                            nanos)));
        }
    }

    private static AuditEvent.Builder audited(LoggedRequest.Host host, Visit visit) {
        AuditEvent.Api api = host == LoggedRequest.Host.DELIVERY ? AuditEvent.Api.DELIVERY : AuditEvent.Api.WEBSITE;
        Bucket bucket = visit.bucket();
        String key = visit.key();
        return AuditEvent.begin(api, visit.id(), visit.nowMillis(), visit.peer().address())
                .operation(visit.head().method())
                .target(bucket == null ? "" : '/' + bucket.qualifiedName() + (key == null ? "" : '/' + key));
    }

    private static LoggedRequest logged(LoggedRequest.Host host, Visit visit, LoggedRequest.Answer answer) {
        RequestHead head = visit.head();
        return new LoggedRequest(
                new LoggedRequest.Origin(head, visit.peer(), visit.nowMillis(), visit.id(), ""),
                LoggedRequest.Sender.VISITOR,
                host + "." + head.method() + ".OBJECT",
                visit.key(),
                answer);
    }
}
