package io.coffer.gateway.api.s3;

import io.coffer.common.trace.Span;
import io.coffer.common.trace.Timing;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.RequestHead;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a finished request to the server's log, the audit log, the metrics, the access log and the trace. Thread-safe. */
record RequestReports(S3Audit audit, RequestObserver observer, S3AccessLog accessLog) {
    /** Operators know the line of each request by the name of the service. */
    private static final Logger LOG = LoggerFactory.getLogger(S3Service.class);

    private static final int FIRST_SERVER_ERROR = 500;

    RequestReports with(S3Audit other) {
        return new RequestReports(other, observer, accessLog);
    }

    /**
     * @param complete whether the whole response was sent
     * @param turnAroundNanos measured only for buckets with logging
     */
    void finished(
            Exchange exchange,
            CountedBody body,
            RequestFacts facts,
            Span span,
            Responder.Sent sent,
            boolean complete,
            long nanos,
            long turnAroundNanos) {
        observe(exchange, body, facts, sent, complete, nanos);
        if (accessLog.mayConcern(facts)) {
            accessLog.record(new S3AccessLog.Answered(exchange, facts, sent, nanos, turnAroundNanos));
        }
        if (span.link() != null) {
            describe(span, exchange.head(), body, facts, sent, complete);
        }
    }

    private void observe(
            Exchange exchange,
            CountedBody body,
            RequestFacts facts,
            Responder.Sent sent,
            boolean complete,
            long nanos) {
        RequestHead head = exchange.head();
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "{} {} ({}): {}{}, {} bytes in, {} out, {} us",
                    head.method(),
                    head.path(),
                    facts.operation(),
                    sent.status(),
                    facts.error() == null ? "" : " " + facts.error().code(),
                    body.bytes(),
                    sent.bytes(),
                    nanos / 1000);
        }
        audit.answered(facts, exchange.peer().address(), sent.status());
        Timing timing = Timing.current();
        timing.end();
        observer.answered(new RequestObserver.Answered(
                facts.ids().requestId(),
                facts.operation(),
                head.method(),
                facts.target(),
                facts.identity(),
                exchange.peer().address(),
                sent.status(),
                facts.error(),
                facts.why(),
                body.bytes(),
                sent.bytes(),
                nanos,
                complete,
                facts.claimedKey(),
                facts.foundBucket(),
                timing));
    }

    private static void describe(
            Span span, RequestHead head, CountedBody body, RequestFacts facts, Responder.Sent sent, boolean complete) {
        span.rename("S3 " + facts.operation());
        span.put("rpc.method", facts.operation());
        span.put("http.request.method", head.method());
        span.put("http.response.status_code", sent.status());
        span.put("http.request.body.size", body.bytes());
        span.put("http.response.body.size", sent.bytes());
        span.put("aws.request_id", facts.ids().requestId());
        String bucket = facts.bucket();
        if (bucket != null) {
            span.put("aws.s3.bucket", bucket);
        }
        RequestError error = facts.error();
        if (error != null) {
            span.put("error.type", error.code());
        }
        if (!complete || sent.status() >= FIRST_SERVER_ERROR) {
            span.fail(error == null ? "the answer broke off" : error.code());
        }
    }
}
