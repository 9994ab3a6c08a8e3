package io.coffer.gateway.core.http;

import java.io.IOException;

/** Signals that a request's body cannot be read to its end. */
public final class RequestBodyException extends IOException {
    /** The cause of the failure. */
    public enum Reason {
        /** The connection ended before the body did. */
        INCOMPLETE,
        /** No byte arrived for the idle limit, or fewer than the least rate. */
        TIMEOUT,
        /** The client has closed its side, so the rest came at once, and there was no memory for it. */
        OVERLOADED,
        /** Transfer coding that isn't. */
        MALFORMED
    }

    private final Reason reason;

    public RequestBodyException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
