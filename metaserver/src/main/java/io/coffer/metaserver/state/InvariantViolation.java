package io.coffer.metaserver.state;

/** Signals that stored values contradict one another, through a bug or damage. The group must stop to avoid further harm. */
public final class InvariantViolation extends RuntimeException {
    public InvariantViolation(String message) {
        super(message);
    }
}
