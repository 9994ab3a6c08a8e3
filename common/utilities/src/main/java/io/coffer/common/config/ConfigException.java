package io.coffer.common.config;

/** The configuration can't be used; the message is one line for the person who wrote it. */
public final class ConfigException extends Exception {
    ConfigException(String message) {
        super(message);
    }
}
