package io.coffer.gateway.s3;

import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.http.Headers;
import io.coffer.gateway.request.Identity;
import io.coffer.gateway.request.Request;
import org.jspecify.annotations.Nullable;

/**
 * What came of a request, collected for its answer, the logs and the metrics. It exists even when the request cannot be decoded. Nothing is
 * decided from it. Used by the request's own thread.
 */
final class Outcome {
    /** The operation's name while none was found. */
    static final String NO_OPERATION = "None";

    private final RequestIds.Ids ids;
    private @Nullable Request request;
    private String operation = NO_OPERATION;
    private Identity identity = Identity.ANONYMOUS;
    private @Nullable RequestError error;
    private String why = "";
    private Headers answerHeaders = Headers.EMPTY;

    Outcome(RequestIds.Ids ids) {
        this.ids = ids;
    }

    void parsed(Request decoded) {
        this.request = decoded;
    }

    void authenticated(Identity who) {
        this.identity = who;
    }

    void routed(String name) {
        this.operation = name;
    }

    void failedWith(RequestException refusal) {
        this.error = refusal.error();
        this.why = refusal.why().isEmpty() ? String.valueOf(refusal.getMessage()) : refusal.why();
    }

    /** Sets the headers that every answer to the request has, whether it succeeds or not. */
    void answeredWith(Headers headers) {
        this.answerHeaders = headers;
    }

    RequestIds.Ids ids() {
        return ids;
    }

    Headers answerHeaders() {
        return answerHeaders;
    }

    String resource() {
        return request == null ? "/" : request.resource();
    }

    @Nullable
    String bucket() {
        return request == null ? null : request.target().bucketName();
    }

    String operation() {
        return operation;
    }

    Identity identity() {
        return identity;
    }

    @Nullable
    RequestError error() {
        return error;
    }

    /** Why the request was refused, for the operator; empty when it wasn't. */
    String why() {
        return why;
    }
}
