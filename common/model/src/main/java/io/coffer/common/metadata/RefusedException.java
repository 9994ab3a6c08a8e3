package io.coffer.common.metadata;

/** Signals that the rules refused a command or query and changed nothing. It has no stack trace. */
public final class RefusedException extends Exception {
    private final Refusal refusal;
    private final String detail;
    private final boolean lasting;

    public RefusedException(Refusal refusal) {
        this(refusal, "");
    }

    /** @param detail the subject of the refusal, such as a part number or the current ETag; may be empty */
    public RefusedException(Refusal refusal, String detail) {
        this(refusal, detail, false);
    }

    private RefusedException(Refusal refusal, String detail, boolean lasting) {
        super(detail.isEmpty() ? refusal.name() : refusal + ": " + detail, null, false, false);
        this.refusal = refusal;
        this.detail = detail;
        this.lasting = lasting;
    }

    /** Returns the same refusal, marked as one that no other server can resolve until an operator acts. */
    public RefusedException asPermanent() {
        return new RefusedException(refusal, detail, true);
    }

    /** Whether retrying is useless until an operator has acted. */
    public boolean isUntilHelped() {
        return lasting;
    }

    public Refusal refusal() {
        return refusal;
    }

    public String detail() {
        return detail;
    }
}
