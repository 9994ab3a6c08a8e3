package io.coffer.gateway.feature.event.sender;

import java.time.Duration;

/** A connection to a target. Thread-safe. */
interface EventSender extends AutoCloseable {
    /** The limit of connecting, and of each message. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** Returns once the target has acknowledged the message. Each library has its own exceptions. */
    void send(EventMessage message) throws Exception;

    @Override
    void close();
}
