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

    static S3Response of(Throwable failure, RequestFacts facts) {
        return of(refusal(failure, facts), facts);
    }

    private static RequestException refusal(Throwable failure, RequestFacts facts) {
        return switch (failure) {
            case RequestException refused -> refused;
            case RequestBodyException broken ->
                switch (broken.reason()) {
                    case INCOMPLETE, MALFORMED -> new RequestException(RequestError.INCOMPLETE_BODY);
                    case TIMEOUT -> new RequestException(RequestError.REQUEST_TIMEOUT);
                    case OVERLOADED -> new RequestException(RequestError.SLOW_DOWN);
                };
            default -> {
                LOG.error("{} failed", facts.operation(), failure);
                yield new RequestException(RequestError.INTERNAL_ERROR);
            }
        };
    }

    private static S3Response of(RequestException refusal, RequestFacts facts) {
        RequestError error = refusal.error();
        facts.failedWith(refusal);
        if (error == RequestError.NOT_MODIFIED) {
            return S3Response.empty(error.status(), refusal.headers());
        }
        Map<String, String> details = new LinkedHashMap<>(refusal.details());
        details.putIfAbsent("Resource", facts.resource());
        RequestIds.Ids ids = CommonHeaders.shown(facts.ids(), facts.switches());
        Request request = facts.request();
        boolean control = request != null && request.isControlCall();
        // The operations of S3 Control are named like their actions.
        String message = control && error == RequestError.ACCESS_DENIED && facts.question() != null
                ? ResourceTags.notAuthorized("s3:" + facts.operation())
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
