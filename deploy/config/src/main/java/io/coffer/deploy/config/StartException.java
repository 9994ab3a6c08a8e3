package io.coffer.deploy.config;

import org.jspecify.annotations.Nullable;

/** A failed start, with a one-line reason for the operator. */
public class StartException extends Exception {
    public StartException(String message) {
        this(message, null);
    }

    public StartException(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }
}
