package io.coffer.gateway.feature.alert;

import java.io.IOException;
import java.time.Duration;

/** A receiver of alarm messages. Thread-safe. */
public abstract class Destination {
    /** The longest wait for a connection, and for each response. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Gives a password or token for each message; it is empty if there is none. */
    @FunctionalInterface
    public interface Credential {
        String get() throws IOException;
    }

    Destination() {}

    /** The name in metrics and stored values. */
    public abstract String name();

    /** The recipients or the host, without secrets. */
    abstract String address();

    /** The same for all destinations whose messages arrive at the same place. It may contain a secret. */
    String place() {
        return address();
    }

    /** Whether a program reads the messages, which expects the beginning and the end of every single alarm. */
    boolean takesConsequences() {
        return false;
    }

    /** Returns once at least one recipient has the message. Only one thread may send alarms. */
    abstract void send(Message message) throws IOException;

    /** Whether some recipients still lack a message that was sent. */
    boolean defers() {
        return false;
    }

    /** Offers those recipients their messages again. */
    void retry(long nowMillis) {}

    /** The recipients that lack or have missed a message, with the reasons; empty for none. */
    String warning() {
        return "";
    }
}
