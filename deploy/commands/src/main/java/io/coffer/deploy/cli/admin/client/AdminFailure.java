package io.coffer.deploy.cli.admin.client;

import io.coffer.gateway.core.error.RequestError;

/** A command that failed, and why in one line for the person who gave it. Carries no stack trace. */
public final class AdminFailure extends Exception {
    private final String code;

    public AdminFailure(String message) {
        this(message, "");
    }

    /** @param code the admin interface's error code */
    public AdminFailure(String message, String code) {
        super(message, null, false, false);
        this.code = code;
    }

    public boolean is(RequestError error) {
        return code.equals(error.code());
    }

    /** The admin interface's error code; empty if the failure did not come from there. */
    public String code() {
        return code;
    }
}
