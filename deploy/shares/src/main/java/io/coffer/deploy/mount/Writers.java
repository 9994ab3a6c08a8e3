package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets only one user of a share have unstored changes of a file. {@link Views} share no drafts, so the changes of a second user would be lost at a
 * close, whose failure SMB clients do not report. Thread-safe.
 */
final class Writers {
    /** The files of views that have a draft, or had one lately. */
    private final Set<Inode> changed = new HashSet<>();

    /** Gives a file its draft, unless another user has one for its path. */
    synchronized void begin(Inode file, Draft draft) throws FileException {
        requireNoOther(file);
        resume(file, draft);
    }

    /** Gives a file the draft that it had before a restart. */
    synchronized void resume(Inode file, Draft draft) {
        if (file.export.isView()) {
            changed.add(file);
        }
        file.draft = draft;
    }

    /** Refuses if another user has unstored changes of a file, or of any file in a folder. */
    synchronized void requireNoOther(Inode node) throws FileException {
        changed.removeIf(file -> file.draft == null);
        for (Inode other : changed) {
            if (other.export.name().equals(node.export.name())
                    && other.export.user() != node.export.user()
                    && (other.path() + "/").startsWith(node.path() + "/")) {
                throw new FileException(Reason.DENIED, "Another user is changing the file.");
            }
        }
    }
}
