package io.coffer.gateway.feature.backuptarget;

/** A bucket cannot become a backup target, or its record cannot be changed. Carries no stack trace. */
public final class TargetException extends Exception {
    private final Reason reason;

    /** The kinds of cause. */
    public enum Reason {
        UNFIT,
        NEEDS_OPERATOR
    }

    TargetException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
