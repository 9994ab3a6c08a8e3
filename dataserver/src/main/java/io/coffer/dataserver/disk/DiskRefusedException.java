package io.coffer.dataserver.disk;

/** Signals that this node must not use a directory. The message is one line for the operator, and nothing was changed. */
public final class DiskRefusedException extends Exception {
    private final boolean adoptable;

    public DiskRefusedException(String path, String why) {
        this(path, why, false);
    }

    DiskRefusedException(String path, String why, boolean adoptable) {
        super(path + ": " + why);
        this.adoptable = adoptable;
    }

    /** Whether it is a disk of another node of this cluster, which an operator may give to this one. */
    public boolean isAdoptable() {
        return adoptable;
    }
}
