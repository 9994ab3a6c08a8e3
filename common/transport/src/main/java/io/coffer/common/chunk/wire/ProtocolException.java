package io.coffer.common.chunk.wire;

/** The peer has violated the protocol, so the connection cannot be used any more. */
public final class ProtocolException extends Exception {
    public ProtocolException(String message) {
        super(message);
    }

    ProtocolException(String message, Throwable cause) {
        super(message, cause);
    }
}
