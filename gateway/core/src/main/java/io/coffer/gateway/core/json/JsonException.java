package io.coffer.gateway.core.json;

import org.jspecify.annotations.Nullable;

/** The input is not JSON, or has a duplicate member. Carries no stack trace. */
public final class JsonException extends Exception {
    private final @Nullable String duplicate;

    private final boolean overLimit;

    private JsonException(String message, @Nullable String duplicate, boolean overLimit) {
        super(message, null, false, false);
        this.duplicate = duplicate;
        this.overLimit = overLimit;
    }

    /** @param cause the place, and what is wrong there, which people may not see */
    static JsonException malformed(String cause) {
        return new JsonException(cause, null, false);
    }

    static JsonException overLimit(String cause) {
        return new JsonException(cause, null, true);
    }

    /** Whether the document exceeds a limit of the reader. The message then quotes nothing of it. */
    public boolean isOverLimit() {
        return overLimit;
    }

    static JsonException duplicate(String name) {
        return new JsonException("comes twice: " + name, name, false);
    }

    /** The name that comes twice; null when that isn't what is wrong. */
    public @Nullable String duplicate() {
        return duplicate;
    }
}
