package io.coffer.common.metadata;

/** The rules refused a command or query; nothing changed. Carries no stack trace. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Refusal refusal;
    private final String detail;
    private final boolean lasting;

    public RefusedException(Refusal refusal) {
        this(refusal, "");
    }

    /** @param detail what it was about (a part number, a current ETag); may be empty */
    public RefusedException(Refusal refusal, String detail) {
        this(refusal, detail, false);
    }

    private RefusedException(Refusal refusal, String detail, boolean lasting) {
        super(detail.isEmpty() ? refusal.name() : refusal + ": " + detail, null, false, false);
        this.refusal = refusal;
        this.detail = detail;
        this.lasting = lasting;
    }

    /** The same, of something that nobody else can do either until a person has done something. */
    public RefusedException asPermanent() {
        return new RefusedException(refusal, detail, true);
    }

    /** Whether a repeat is of no use until a person has done something. */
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
