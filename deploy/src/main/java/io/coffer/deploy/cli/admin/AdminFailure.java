package io.coffer.deploy.cli.admin;

/** A command that failed, and why in one line for the person who gave it. Carries no stack trace. */
public final class AdminFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final String code;

    AdminFailure(String message) {
        this(message, "");
    }

    /** @param code what the admin interface calls the refusal */
    AdminFailure(String message, String code) {
        super(message, null, false, false);
        this.code = code;
    }

    /** What the admin interface calls the refusal; empty if it was none of its. */
    public String code() {
        return code;
    }
}
