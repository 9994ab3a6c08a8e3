package io.coffer.gateway.core.json;

import org.jspecify.annotations.Nullable;

/** What was read isn't JSON, or says something twice. Carries no stack trace. */
public final class JsonException extends Exception {
    private static final long serialVersionUID = 1L;

    private final @Nullable String duplicate;

    private JsonException(String message, @Nullable String duplicate) {
        super(message, null, false, false);
        this.duplicate = duplicate;
    }

    /** @param cause the place, and what is wrong there, which people may not see */
    static JsonException malformed(String cause) {
        return new JsonException(cause, null);
    }

    static JsonException duplicate(String name) {
        return new JsonException("comes twice: " + name, name);
    }

    /** The name that comes twice; null when that isn't what is wrong. */
    public @Nullable String duplicate() {
        return duplicate;
    }
}
