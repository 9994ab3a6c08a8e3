package io.coffer.gateway.api.s3;

import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.trace.Span;
import io.coffer.common.trace.Timing;
import io.coffer.common.trace.TraceParent;
import io.coffer.common.trace.Tracing;
import io.coffer.common.trace.Work;
import io.coffer.gateway.access.cors.Cors;
import io.coffer.gateway.access.log.AccessLog;
import io.coffer.gateway.access.meter.MeteredExchange;
import io.coffer.gateway.access.meter.Metering;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.access.request.SenderCheck;
import io.coffer.gateway.access.share.FairShares;
import io.coffer.gateway.api.s3.operation.Operation;
import io.coffer.gateway.api.s3.operation.SystemFiles;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The front end of S3. It gives each request an id, a trace and a meter, has {@link RequestSteps} find its response, sends that and
 * reports it. Thread-safe; each request runs on its own virtual thread.
 */
public final class S3Service implements ExchangeHandler, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(S3Service.class);

    private final MetricSet metrics;
    private final RequestIds ids;
    private final Metering metering;
    private final Admission admission;
    private final RequestSteps.Shared shared;
    private final RequestSteps.Entrance entrance;
    private final Responder responder;
    private final RequestReports reports;

    /** Decodes a request's head. */
    @FunctionalInterface
    public interface Parser {
        Request parse(String method, String target, Headers headers) throws RequestException;
    }

    /**
     * The dependencies of the pipeline.
     *
     * @param systemFiles lets an operation serve the {@link SystemFiles}
     */
    public record Dependencies(
            RequestIds ids,
            SenderCheck senders,
            AccessCheck access,
            BucketCache buckets,
            BucketDocuments documents,
            SwitchSource switches,
            Hosts hosts,
            RequestObserver observer,
            AuditLog audit,
            AccessLog accessLog,
            FairShares shares,
            Metering metering,
            UnaryOperator<Operation> systemFiles) {}

    /** @throws IllegalArgumentException if two of the operations could answer the same request */
    public S3Service(S3Settings settings, Dependencies dependencies, List<? extends Operation> operations) {
        this.metrics = new MetricSet();
        this.ids = dependencies.ids();
        this.metering = dependencies.metering();
        this.admission = new Admission(
                settings.maxInFlight(),
                metering.transfers().patience(),
                dependencies.shares(),
                dependencies.buckets()::tenantOf);
        this.shared = new RequestSteps.Shared(
                new SwitchGate(dependencies.switches(), dependencies.senders()),
                new Cors(dependencies.buckets(), dependencies.documents(), settings.corsOrigins()),
                new RouteTable(operations),
                dependencies.systemFiles(),
                dependencies.buckets(),
                dependencies.access(),
                new BodyPolicies(dependencies.shares().documents()),
                new OperationRunner(dependencies.access()));
        this.entrance = new RequestSteps.Entrance(
                new RequestParser(dependencies.hosts())::parse,
                dependencies.senders(),
                new S3Audit(dependencies.audit()),
                UnaryOperator.identity());
        this.responder = new Responder(settings);
        this.reports = new RequestReports(
                entrance.audit(),
                dependencies.observer(),
                new S3AccessLog(dependencies.accessLog(), dependencies.buckets(), dependencies.access()));
        metrics.gauge(
                "coffer.s3.requests.available",
                "S3 requests that may still begin before further ones wait",
                admission::available);
        metrics.include(admission);
    }

    private S3Service(
            S3Service main, Parser parser, SenderCheck senders, S3Audit audit, UnaryOperator<Operation> variation) {
        this.metrics = main.metrics;
        this.ids = main.ids;
        this.metering = main.metering;
        this.admission = main.admission;
        this.shared = main.shared;
        this.entrance = new RequestSteps.Entrance(parser, senders, audit, variation);
        this.responder = main.responder;
        this.reports = main.reports.with(audit);
    }

    /** Returns the same pipeline, with the same limits and logs, for the requests of people in a browser. It also audits deletions of objects. */
    public ExchangeHandler through(Parser otherParser, SenderCheck otherSenders) {
        return new S3Service(this, otherParser, otherSenders, entrance.audit().withDeletions(), entrance.variation());
    }

    /** Returns the same pipeline for the translated requests of another protocol, whose name their audit records carry. */
    public ExchangeHandler through(Parser otherParser, SenderCheck otherSenders, AuditEvent.Api protocol) {
        return new S3Service(
                this, otherParser, otherSenders, entrance.audit().at(protocol, null), entrance.variation());
    }

    /** Answers one translated request with a variation of the operation that it is routed to. Returns the refusal that it has sent, if any. */
    public Optional<RequestException> handleVaried(
            Exchange exchange,
            Parser otherParser,
            SenderCheck otherSenders,
            AuditEvent.Api protocol,
            @Nullable Identity actor,
            UnaryOperator<Operation> varied) {
        return Optional.ofNullable(
                new S3Service(this, otherParser, otherSenders, entrance.audit().at(protocol, actor), varied)
                        .serve(exchange)
                        .refusal());
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** Whether nearly all download slots are taken. */
    public boolean isShortOfDownloads() {
        return admission.isShortOfDownloads();
    }

    @Override
    public void handle(Exchange exchange) {
        serve(exchange);
    }

    private RequestFacts serve(Exchange exchange) {
        long start = System.nanoTime();
        Switches ofCluster = shared.gate().last();
        RequestFacts facts = new RequestFacts(CommonHeaders.shown(ids.next(), ofCluster));
        facts.governedBy(ofCluster);
        Span span = Tracing.isOn()
                ? Tracing.begin(
                        "S3", TraceParent.parse(exchange.head().headers().first(TraceParent.HEADER)))
                : Span.NONE;
        try (Work.Scope scope = new Work(facts.ids().requestId(), span.link(), Timing.begin()).enter();
                MeteredExchange metered = metering.open(exchange)) {
            answerAndReport(metered, facts, start, span);
        } finally {
            span.end();
        }
        return facts;
    }

    private void answerAndReport(MeteredExchange exchange, RequestFacts facts, long start, Span span) {
        CountedBody body = new CountedBody(exchange.body());
        Responder.Sent sent = new Responder.Sent(0, 0);
        boolean complete = false;
        long turnAround = -1;
        try (Admission.Place place = admission.arrive(exchange)) {
            S3Response response = new RequestSteps(shared, entrance, exchange, body, place, facts).answer();
            turnAround = body.nanosSinceRead();
            sent = new Responder.Sent(response.status(), 0);
            sent = responder.send(exchange, response, facts);
            complete = true;
        } catch (IOException e) {
            LOG.debug("{}: the response was interrupted", facts.operation(), e);
        } catch (RuntimeException e) {
            LOG.error("{}: the response was interrupted", facts.operation(), e);
        } finally {
            if (AuditEvent.isError(sent.status())) {
                exchange.charge().failed(facts.identity());
            }
            reports.finished(exchange, body, facts, span, sent, complete, System.nanoTime() - start, turnAround);
        }
    }
}
