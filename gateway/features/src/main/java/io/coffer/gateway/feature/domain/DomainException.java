package io.coffer.gateway.feature.domain;

/** A change of a domain or of an installed certificate that is refused. Carries no stack trace. */
public final class DomainException extends Exception {
    private final Reason reason;

    /** Why it is refused. */
    public enum Reason {
        INVALID,
        INVALID_CERTIFICATE,
        NO_SUCH_DOMAIN,
        TAKEN,
        TOO_MANY,
        NO_SUCH_CERTIFICATE,
        TOO_MANY_CERTIFICATES
    }

    DomainException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
