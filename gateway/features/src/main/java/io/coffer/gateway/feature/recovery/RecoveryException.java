package io.coffer.gateway.feature.recovery;

/** A rollback, an undeletion or a moment of a bucket's past is refused. Carries no stack trace. */
public final class RecoveryException extends Exception {
    private final Reason reason;

    /** The kinds of cause. */
    public enum Reason {
        INVALID_ARGUMENT,
        ACCESS_DENIED,
        NO_SUCH_KEY,
        NO_SUCH_ROLLBACK,
        OUTSIDE_WINDOW,
        NO_RECOVERY_WINDOW,
        BUCKET_NOT_DELETED,
        BUCKET_ALREADY_EXISTS,
        ROLLBACK_RUNNING
    }

    RecoveryException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    static RecoveryException denied(String message) {
        return new RecoveryException(Reason.ACCESS_DENIED, message);
    }

    /** The name for a view or a new bucket is in use. */
    public static RecoveryException taken(String name) {
        return new RecoveryException(
                Reason.BUCKET_ALREADY_EXISTS, "a bucket or a view is already named " + name + ": choose another name");
    }

    public Reason reason() {
        return reason;
    }
}
