package io.coffer.metaserver.store;

/** The kind of a metadata group. */
public enum GroupKind {
    SYSTEM((byte) 'S'),
    BUCKET((byte) 'B');

    private final byte mark;

    GroupKind(byte mark) {
        this.mark = mark;
    }

    static GroupKind of(byte mark) {
        for (GroupKind kind : values()) {
            if (kind.mark == mark) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no kind of group: " + mark);
    }

    /** The byte for this kind in the format row. */
    byte mark() {
        return mark;
    }
}
