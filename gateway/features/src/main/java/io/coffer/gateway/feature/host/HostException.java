package io.coffer.gateway.feature.host;

/** The cluster cannot spare a host, node or disk, or its state forbids the change. Carries no stack trace. */
public final class HostException extends Exception {
    private final Reason reason;

    /** The kinds of cause. */
    public enum Reason {
        ONE_PROCESS,
        IN_USE,
        HOLDS_LAST_COPIES,
        ALREADY_REPLACED,
        DRAIN_CANNOT_FINISH,
        NODE_IS_DRAINING,
        NODE_IS_LOST,
        MAINTENANCE_UNSAFE,
        DISK_CLASS_NEEDED
    }

    HostException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
