package io.coffer.gateway.api.s3;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.api.s3.operation.bucket.ResourceTags;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.xml.ErrorDocument;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns any failure into the client's error response. Server faults are logged here, once. */
final class ErrorAnswers {
    private static final Logger LOG = LoggerFactory.getLogger(ErrorAnswers.class);

    private ErrorAnswers() {}

    static S3Response of(Throwable failure, Outcome outcome) {
        return of(refusal(failure, outcome), outcome);
    }

    private static RequestException refusal(Throwable failure, Outcome outcome) {
        return switch (failure) {
            case RequestException refused -> refused;
            case RequestBodyException broken ->
                switch (broken.reason()) {
                    case INCOMPLETE, MALFORMED -> new RequestException(RequestError.INCOMPLETE_BODY);
                    case TIMEOUT -> new RequestException(RequestError.REQUEST_TIMEOUT);
                };
            default -> {
                LOG.error("{} failed", outcome.operation(), failure);
                yield new RequestException(RequestError.INTERNAL_ERROR);
            }
        };
    }

    private static S3Response of(RequestException refusal, Outcome outcome) {
        RequestError error = refusal.error();
        outcome.failedWith(refusal);
        if (error == RequestError.NOT_MODIFIED) {
            return S3Response.empty(error.status(), refusal.headers());
        }
        Map<String, String> details = new LinkedHashMap<>(refusal.details());
        details.putIfAbsent("Resource", outcome.resource());
        RequestIds.Ids ids = CommonHeaders.shown(outcome.ids(), outcome.switches());
        Request request = outcome.request();
        boolean control = request != null && request.isControlCall();
        // The operations of S3 Control are named like their actions.
        String message = control && error == RequestError.ACCESS_DENIED && outcome.question() != null
                ? ResourceTags.notAuthorized("s3:" + outcome.operation())
                : String.valueOf(refusal.getMessage());
        ErrorDocument document = new ErrorDocument(error.code(), message, details, ids.requestId(), ids.hostId());
        return S3Response.xml(error.status(), headers(refusal), control ? document.toControlXml() : document.toXml());
    }

    /** A body with another digest than its client named may have another length, too: then the rest of it would begin the next request. */
    private static Headers headers(RequestException refusal) {
        return refusal.error() == RequestError.BAD_DIGEST
                ? new Headers.Builder()
                        .addAll(refusal.headers())
                        .add("Connection", "close")
                        .build()
                : refusal.headers();
    }
}
