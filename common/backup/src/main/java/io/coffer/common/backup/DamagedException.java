package io.coffer.common.backup;

/** Something in a repository is missing, or isn't what was written. */
public final class DamagedException extends BackupException {
    public DamagedException(String message) {
        super(message);
    }
}
