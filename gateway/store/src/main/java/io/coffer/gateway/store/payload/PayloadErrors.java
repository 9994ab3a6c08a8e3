package io.coffer.gateway.store.payload;

import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.RequestBodyException;

/** Creates the S3 errors for bodies that do not match their declared length, digest or signature. */
final class PayloadErrors {
    private PayloadErrors() {}

    /** Fewer or more bytes than the head declared. */
    static RequestException wrongLength() {
        return new RequestException(RequestError.INCOMPLETE_BODY);
    }

    /** Framing that isn't aws-chunked, or ends early; S3 has one answer for both. */
    static RequestException brokenFraming() {
        return new RequestException(RequestError.INCOMPLETE_BODY, "The request body terminated unexpectedly");
    }

    static RequestException of(RequestBodyException e) {
        return switch (e.reason()) {
            case INCOMPLETE -> wrongLength();
            case TIMEOUT -> new RequestException(RequestError.REQUEST_TIMEOUT);
            case OVERLOADED -> new RequestException(RequestError.SLOW_DOWN);
            case MALFORMED ->
                new RequestException(
                        RequestError.INVALID_REQUEST, "The transfer coding of the request body is malformed.");
        };
    }
}
