package io.coffer.common.chunk.wire;

/** The peer said something that isn't the protocol: the connection is of no use any more. */
public final class ProtocolException extends Exception {
    public ProtocolException(String message) {
        super(message);
    }

    ProtocolException(String message, Throwable cause) {
        super(message, cause);
    }
}
