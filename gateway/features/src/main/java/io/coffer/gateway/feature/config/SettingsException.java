package io.coffer.gateway.feature.config;

/** Settings cannot be stored or applied. The message names the cause, and holds no secret. */
public final class SettingsException extends Exception {
    /** The kinds of cause. */
    public enum Reason {
        INVALID,
        NOT_ALLOWED,
        FIXED,
        TEST_FAILED
    }

    private final Reason reason;

    public SettingsException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public static SettingsException invalid(String message) {
        return new SettingsException(Reason.INVALID, message);
    }

    public Reason reason() {
        return reason;
    }
}
