package io.coffer.deploy.mount;

import io.coffer.gateway.api.files.FileEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The attributes of a file or folder.
 *
 * @param etag the only content that the file's handles may see; empty while a new file is not stored, and the identity of a share for its top folder
 * @param modified the time that clients see and may set
 * @param changed the time of the last change of any kind, by which NFS clients validate their caches
 */
record Attributes(boolean folder, String etag, long size, Instant modified, Instant changed) {
    /**
     * A prime below the number of nanoseconds in a second, so that the fractions that {@link #forNfs} computes at
     * regular intervals do not repeat.
     */
    private static final int FRACTIONS = 999_999_937;

    static Attributes of(FileEntry entry, Instant now) {
        return new Attributes(entry.folder(), entry.etag(), entry.size(), entry.folder() ? now : entry.modified(), now);
    }

    Attributes withContent(String newEtag, long newSize) {
        return new Attributes(folder, newEtag, newSize, modified, changed);
    }

    /**
     * Returns the attributes for an NFS client. A bucket does not report whether a folder has changed, so a folder
     * appears modified each time its cached listing expires. NFS clients watch the later of its two times. Programs
     * must not notice: tar fails if the change time moves, and rsync compares the seconds of the modification time. So
     * only the fraction of that second changes. SMB clients do not need this, and Samba would show it as the change
     * time.
     */
    Attributes forNfs(Instant now) {
        if (!folder) {
            return this;
        }
        Instant claim = Instant.ofEpochMilli(now.toEpochMilli() - now.toEpochMilli() % Tree.CACHE_LIFE.toMillis());
        Instant second = modified.truncatedTo(ChronoUnit.SECONDS);
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, claim.isAfter(changed) ? claim : changed);
        return withTimes(second.plusNanos(Math.floorMod(micros, FRACTIONS)), second);
    }

    Attributes withTimes(Instant newModified, Instant newChanged) {
        return new Attributes(folder, etag, size, newModified, newChanged);
    }
}
