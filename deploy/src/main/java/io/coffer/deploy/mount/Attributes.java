package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileEntry;
import java.time.Instant;

/**
 * The attributes of a file or folder.
 *
 * @param etag the only content that the file's handles may see; empty while a new file is not stored, and the identity of a share for its top folder
 * @param modified the time that clients see and may set
 * @param changed the time of the last change of any kind, by which NFS clients validate their caches
 */
record Attributes(boolean folder, String etag, long size, Instant modified, Instant changed) {
    static Attributes of(FileEntry entry, Instant now) {
        return new Attributes(entry.folder(), entry.etag(), entry.size(), entry.folder() ? now : entry.modified(), now);
    }

    Attributes withContent(String newEtag, long newSize) {
        return new Attributes(folder, newEtag, newSize, modified, changed);
    }

    Attributes withTimes(Instant newModified, Instant newChanged) {
        return new Attributes(folder, etag, size, newModified, newChanged);
    }
}
