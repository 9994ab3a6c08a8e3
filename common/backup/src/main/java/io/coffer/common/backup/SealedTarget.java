package io.coffer.common.backup;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** A target that seals each file with the repository's key when it is written, and opens it when it is read. Thread-safe. */
record SealedTarget(BackupTarget target, RepositoryKey key) {
    /** The directory of the closing records. */
    static final String BACKUPS = "backups";

    /** The directory of the pieces. */
    static final String PIECES = "pieces";

    void put(String name, byte[] content) throws IOException {
        target.put(name, key.seal(name, content));
    }

    /** @throws DamagedException also if the file is missing, because callers ask only for files that must exist */
    byte[] get(String name) throws IOException {
        byte[] sealed;
        try {
            sealed = target.get(name);
        } catch (FileNotFoundException e) {
            throw new DamagedException(name + " is missing in " + target);
        }
        return key.open(name, sealed);
    }

    List<String> list(String directory) throws IOException {
        return target.list(directory);
    }

    void delete(Collection<String> names) throws IOException {
        target.delete(names);
    }

    @Override
    public String toString() {
        return target.toString();
    }
}
