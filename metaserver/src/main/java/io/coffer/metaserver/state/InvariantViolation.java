package io.coffer.metaserver.state;

/** Signals that stored values contradict one another, through a bug or damage. The group must stop to avoid further harm. */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
